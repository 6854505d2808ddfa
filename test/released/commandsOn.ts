/** Runs the built program's commands on one data directory, with a clock that the caller sets. */
import * as assert from "uvu/assert";
import { PROGRAM } from "../support/processes/demoProcess.ts";
import { withProgram } from "./programProcess.ts";

/** Runs a command line that must succeed, and returns its output. In the line, `DATA` is the data directory. */
export type Command = (line: string, ...more: readonly string[]) => Promise<string>;

/** @param clock the options of Node that {@link clockAt} or {@link clockFrom} returns */
export function withCommands<Result>(
  data: string,
  clock: readonly string[],
  use: (command: Command) => Promise<Result>,
  program: string = PROGRAM,
): Promise<Result> {
  return withProgram(
    (run) =>
      use(async (line, ...more) => {
        const words = line.split(" ").map((word) => word.replace("DATA", data));
        const { exit, stdout, stderr } = await run([...words, ...more, "--data", data]);
        assert.is(exit, 0, `${line}: ${stderr}`);
        return stdout;
      }),
    program,
    clock,
  );
}

/** Returns the options that make Node run a script first. */
export function preload(script: string): readonly string[] {
  return ["--import", `data:text/javascript,${encodeURIComponent(script)}`];
}

/** Returns the options for a clock that stands still. */
export function clockAt(nowMs: number): readonly string[] {
  return preload(`Date.now = () => ${nowMs};`);
}

/** Returns the options for a clock that shows `nowMs` now and keeps running, also in processes that start later. */
export function clockFrom(nowMs: number): readonly string[] {
  return preload(`const { now } = Date; Date.now = () => now() + ${nowMs - Date.now()};`);
}
