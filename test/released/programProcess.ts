/** Runs many commands in one process, with the program's real composition and output. */
import { fork } from "node:child_process";
import { once } from "node:events";
import { resolve } from "node:path";

const DRIVER = resolve(import.meta.dirname, "everyCommand.mjs");
/** The entry point of the sources. */
const SOURCES = resolve(import.meta.dirname, "../../agent/main.ts");

/** The result of a command. */
export type Ended = {
  readonly exit: number;
  readonly stdout: string;
  /** The same output in base64, for binary data. */
  readonly bytes: string;
  readonly stderr: string;
};

/** Runs a command line. A command that runs until Ctrl-C is interrupted once it has printed `until`. */
export type Run = (args: readonly string[], until?: string) => Promise<Ended>;

/**
 * Calls `use` with the running program, and returns its result after the process has exited.
 * @param program a bundle to run instead of the sources
 */
export async function withProgram<T>(
  use: (run: Run) => Promise<T>,
  program: string = SOURCES,
  nodeOptions: readonly string[] = [],
): Promise<T> {
  // A bundle needs no loader.
  const execArgv = [...nodeOptions, ...(program === SOURCES ? ["--import", "tsx"] : [])];
  const child = fork(DRIVER, [program], { env: environment(), stdio: "inherit", execArgv });
  const ended = once(child, "exit").then(() => [{ exit: -1, bytes: "", stderr: "the process ended" }]);
  const answer = async (): Promise<Ended> => {
    const [told] = await Promise.race([once(child, "message"), ended]);
    return { ...told, stdout: Buffer.from(told.bytes ?? "", "base64").toString() };
  };
  await answer();
  try {
    return await use((args, until) => {
      // The runner takes output as progress, and one test may run a hundred commands.
      console.log(`edso ${args.join(" ")}`);
      child.send({ args, until: until ?? null });
      return answer();
    });
  } finally {
    child.kill("SIGKILL");
    await ended;
  }
}

/** Removes the environment's settings, which would override those in the files. */
function environment(): NodeJS.ProcessEnv {
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith("EDSO_")));
}
