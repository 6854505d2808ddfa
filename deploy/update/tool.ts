/**
 * Runs a system program in the C locale, so that its messages are in English. A failure is returned, not
 * thrown.
 */
import { execFile } from "node:child_process";

const MAX_OUTPUT_BYTES = 4 * 1024 * 1024;
/** How much of the end of the output is reported, which is where programs explain their failure. */
const REPORTED_CHARACTERS = 600;

/** The result of running a program. */
export type ToolResult = {
  readonly isDone: boolean;
  /** The exit status, or null if the program did not start or was killed. */
  readonly exit: number | null;
  readonly out: string;
  /** The end of the program's output, joined into one line. */
  readonly why: string;
};

/**
 * Runs a program without a shell.
 *
 * @param program a program name or path
 * @param timeoutMs the time after which the program is killed, or 0 for no limit
 */
export function tool(program: string, args: readonly string[], timeoutMs = 0): Promise<ToolResult> {
  const env = { ...process.env, LC_ALL: "C", DEBIAN_FRONTEND: "noninteractive" };
  const options = { env, timeout: timeoutMs, maxBuffer: MAX_OUTPUT_BYTES, killSignal: "SIGKILL" } as const;
  return new Promise((resolve) => {
    execFile(program, [...args], options, (error, out, stderr) => {
      const output = (stderr.trim() || out.trim() || error?.message) ?? "";
      const why = output
        .slice(-REPORTED_CHARACTERS)
        .trim()
        .replace(/\s*\n\s*/g, "; ");
      const code = error === null ? 0 : error.code;
      resolve({ isDone: error === null, exit: typeof code === "number" ? code : null, out, why });
    });
  });
}
