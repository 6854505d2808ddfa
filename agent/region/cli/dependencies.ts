/** What every command of the regional service gets. Tests replace it. */
import type { Terminal } from "../../cli/shared/terminal/terminal.ts";
import type { Environment } from "../../config/settings/environment.ts";
import type { Send } from "./send.ts";

export type RegionDependencies = {
  readonly version: string;
  readonly env: Environment;
  readonly terminal: Terminal;
  /** Returns the time in Unix milliseconds. */
  readonly now: () => number;
  readonly send: Send;
  /** Receives the lines of the log instead of stdout. */
  readonly writeLog?: (line: string) => void;
};
