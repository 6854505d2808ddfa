/** Runs `edso region` in this process. */
import manifest from "../../../package.json" with { type: "json" };
import { processTerminal } from "../../cli/shared/terminal/terminal.ts";
import { runRegionCommand } from "./program.ts";
import { send } from "./send.ts";

/** Returns the exit code. The command line may begin with the word `region`, which a program named `edso` gets. */
export function runRegion(given: readonly string[]): Promise<number> {
  const { env } = process;
  const place = given[0] === "help" ? 1 : 0;
  const words = given[place] === "region" ? given.toSpliced(place, 1) : given;
  const dependencies = {
    version: manifest.version,
    env,
    terminal: processTerminal(env),
    now: Date.now,
    send,
  };
  return runRegionCommand(words, dependencies);
}
