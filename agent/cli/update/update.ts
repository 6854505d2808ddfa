/**
 * `edso update`: passes an update bundle to the updater, which runs independently of the terminal, and prints
 * the result.
 */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { Command } from "commander";
import { AppError } from "../../app/failures/appError.ts";
import { ExplainedFailure } from "../../app/failures/failures.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { print } from "../shared/terminal/print.ts";
import { runUpdater, type UpdaterAnswer } from "./runUpdater.ts";

/** Where the Debian package installs the updater. */
const UPDATER = "/usr/lib/edso/libexec/update";
const ADDRESS = /^https?:\/\//i;

/**
 * This directory exists while systemd is running.
 *
 * @source sd_booted(3)
 */
const SYSTEMD = "/run/systemd/system";

/** The properties of the system that the command depends on. */
export type UpdateEnvironment = {
  readonly updater: string;
  readonly isRoot: boolean;
  readonly hasSystemd: boolean;
};

const OWN: UpdateEnvironment = {
  updater: UPDATER,
  isRoot: process.getuid?.() === 0,
  hasSystemd: existsSync(SYSTEMD),
};

export function updateCommand(
  { terminal }: Pick<CliDependencies, "terminal">,
  { updater, isRoot, hasSystemd }: UpdateEnvironment = OWN,
): Command {
  return new Command()
    .argument("<source>", "path or URL of a release's .edso-update file")
    .option("--json", "print the result as JSON")
    .action(async (source: string, flags: { readonly json?: boolean }) => {
      if (!existsSync(updater)) throw new AppError("UPDATE_NO_PACKAGE", { why: `${updater} does not exist` });
      if (!isRoot) throw new AppError("UPDATE_NOT_ROOT", { why: "it replaces the installed program" });
      const answer = await runUpdater(updater, ADDRESS.test(source) ? source : resolve(source), hasSystemd);
      const { exit, ...result } = answer;
      if (answer.code !== null) throw new ExplainedFailure(failureOf(answer));
      print(flags, { terminal }, result, ({ what, why }) => `${what}${why === null ? "" : `: ${why}`}\n`);
    });
}

function failureOf({ code, what, why, next, exit }: UpdaterAnswer) {
  return { code: code ?? "", what, why: why ?? "", next: next ?? "", exit };
}
