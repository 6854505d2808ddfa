/**
 * Runs the updater. Under systemd it runs as a separate service, so it outlives the terminal and the SSH
 * session that started it. If it is killed anyway, the previous version is restored.
 */
import { spawn } from "node:child_process";
import { AppError } from "../../app/failures/appError.ts";

/** The fields of the updater's output that this command uses. */
export type UpdaterAnswer = {
  readonly code: string | null;
  readonly what: string;
  readonly why: string | null;
  readonly next: string | null;
  /** The exit status. */
  readonly exit: number;
};

const AS_SERVICE = [
  "systemd-run",
  "--quiet",
  "--collect",
  "--pipe",
  "--wait",
  "--description=edso update",
  "--property=OnFailure=edso-return.service",
];
const MAX_ANSWER_CHARACTERS = 65_536;
/** The updater's exit status when another process holds its lock. */
const EXIT_BUSY = 75;

/**
 * Runs the updater and returns its result.
 *
 * @param updater path of the updater
 * @param source absolute path or URL of the update bundle
 * @throws AppError `UPDATE_BUSY`, `UPDATE_ENDED`
 */
export async function runUpdater(
  updater: string,
  source: string,
  hasSystemd: boolean,
): Promise<UpdaterAnswer> {
  // systemd expands variables in the command line, so each `$` is escaped as `$$`.
  const command = hasSystemd ? [...AS_SERVICE, updater, source.replaceAll("$", "$$$$")] : [updater, source];
  const [program = updater, ...args] = command;
  const { out, exit } = await outputOf(program, args);
  const answer = answerIn(out);
  if (answer !== null) return answer;
  if (exit === EXIT_BUSY)
    throw new AppError("UPDATE_BUSY", { why: "another process holds the updater's lock" });
  throw new AppError("UPDATE_ENDED", { why: `the updater exited with ${exit} and reported no result` });
}

function outputOf(program: string, args: readonly string[]): Promise<{ out: string; exit: number | string }> {
  return new Promise((resolve, reject) => {
    const child = spawn(program, args, { stdio: ["ignore", "pipe", "inherit"] });
    let out = "";
    child.stdout.setEncoding("utf8").on("data", (text: string) => {
      out = `${out}${text}`.slice(0, MAX_ANSWER_CHARACTERS);
    });
    child.on("error", reject);
    child.on("close", (exit, signal) => resolve({ out, exit: exit ?? signal ?? "nothing" }));
  });
}

function answerIn(out: string): UpdaterAnswer | null {
  try {
    const answer = JSON.parse(out);
    return answer?.schema === "edso.update/1" ? answer : null;
  } catch {
    return null;
  }
}
