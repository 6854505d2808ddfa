/** The reader of the Raspberry Pi guide, who types its commands, uses a phone, and counts each action. */
import { execFile } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Tab } from "../../support/browser/chromium.ts";
import { guideBlock } from "../../support/guides/guideCommands.ts";
import type { SshKey } from "../image/shell.ts";
import { HOST_NAME, PASSWORD } from "./guestSystem.ts";

export const GUIDE = "docs/guides/install.md";
const COMMAND_LIMIT_MS = 1_200_000;
/** Gives the guide's `ssh` and `scp` the settings of this run. `-tt` provides the terminal that a person has. */
const TOOLS = 'ssh() { command ssh -tt -F ssh-config "$@"; }; scp() { command scp -F ssh-config "$@"; }';

/** Performs the guide's actions from a PC whose working directory has the package. */
export class Installer {
  readonly counts = { commands: 0, "actions in the wizard": 0 };
  readonly #directory: string;

  /** This machine cannot resolve `.local` names, so the SSH configuration has the gateway's address. */
  constructor(directory: string, address: string, key: SshKey) {
    this.#directory = directory;
    const settings = [
      `HostName ${address}`,
      `IdentityFile ${key.file}`,
      "IdentitiesOnly yes",
      "BatchMode yes",
    ];
    const quiet = ["StrictHostKeyChecking no", "UserKnownHostsFile /dev/null", "LogLevel ERROR"];
    writeFileSync(
      join(directory, "ssh-config"),
      [`Host ${HOST_NAME}.local`, ...settings, ...quiet, ""].join("\n"),
    );
  }

  /** Types the guide's command that contains `words` on the PC, and returns its output. */
  onPc(words: string): Promise<string> {
    this.counts.commands += 1;
    return this.#bash(guideBlock(GUIDE, words));
  }

  /** Logs in with the guide's command, types the command that contains `words`, and returns its output. */
  onGateway(words: string): Promise<string> {
    this.counts.commands += 2;
    return this.#bash(`${guideBlock(GUIDE, "ssh ")} "$1"`, guideBlock(GUIDE, words));
  }

  /** Performs steps in the wizard. A step is a button, a field with its text, or any other action. */
  async inWizard(
    tab: Tab,
    ...steps: readonly (string | readonly [string, string] | (() => unknown))[]
  ): Promise<void> {
    for (const step of steps) {
      this.counts["actions in the wizard"] += 1;
      if (typeof step === "function") await step();
      else await (typeof step === "string" ? tab.press(step) : tab.fill(...step));
    }
  }

  async #bash(script: string, argument = ""): Promise<string> {
    const options = { cwd: this.#directory, timeout: COMMAND_LIMIT_MS };
    const running = promisify(execFile)(
      "bash",
      ["--norc", "-c", `${TOOLS}\n${script}`, "bash", argument],
      options,
    );
    running.child.stdout?.on("data", (text: string) => {
      if (text.includes("[sudo] password")) running.child.stdin?.write(`${PASSWORD}\n`);
    });
    const { stdout } = await running.catch((error: Error & { stdout?: string }) => {
      throw new Error(`${error.message}\n${error.stdout ?? ""}`);
    });
    return stdout.replaceAll("\r", "");
  }
}
