/**
 * Gives the run its own copy of the program. Gateways restart for many minutes, and a concurrent build must not change
 * what they run.
 */
import { execFile } from "node:child_process";
import { copyFile, rm } from "node:fs/promises";
import { resolve } from "node:path";
import { promisify } from "node:util";
import * as shared from "../../support/processes/demoProcess.ts";

const run = promisify(execFile);
const ROOT = resolve(import.meta.dirname, "../../..");
/** The file name suffixes of a built program. */
const ENDINGS = ["", ".parts", ".bytecode"];
/** The time limit for one command. */
const COMMAND_LIMIT_MS = 600_000;

/** The copy is stored beside the product's bundle, so that it finds the native modules. */
export const PROGRAM = resolve(ROOT, `dist/chaos-${process.pid}.js`);

/** How a command ended. */
export type CommandResult = { readonly code: number; readonly output: string };

/** Builds the program, unless this test run has built it already, and makes a copy for this process. */
export async function buildProgram(): Promise<void> {
  await shared.buildProgram();
  for (const ending of ENDINGS) await copyFile(`${shared.PROGRAM}${ending}`, `${PROGRAM}${ending}`);
}

/** Removes the program with its parts. */
export async function removeProgram(): Promise<void> {
  for (const ending of ENDINGS) await rm(`${PROGRAM}${ending}`, { force: true });
}

/** Runs `edso` with these arguments, and returns the result even if the command fails. */
export async function edso(...args: readonly string[]): Promise<CommandResult> {
  try {
    const { stdout, stderr } = await run(process.execPath, [PROGRAM, ...args], { timeout: COMMAND_LIMIT_MS });
    return { code: 0, output: stdout + stderr };
  } catch (error) {
    const { code, stdout, stderr } = error as { code?: number | string; stdout: string; stderr: string };
    return { code: typeof code === "number" ? code : -1, output: stdout + stderr };
  }
}
