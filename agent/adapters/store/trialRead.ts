/**
 * Reads a whole database in a child process. LevelDB ends its process with a failed assertion on some kinds of damage,
 * such as a page of zeros in a table, so only another process can observe that.
 */
import { spawn } from "node:child_process";
import { realpath } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { MAX_OPEN_FILES } from "./checksummedDatabase.ts";
import { isDamageReport } from "./levelFault.ts";

/** What the child process found. `unknown` means that something else stopped it, such as a kill or a held lock. */
export type TrialResult =
  { readonly kind: "readable" | "unknown" } | { readonly kind: "damaged"; readonly reason: string };

/**
 * The time limit and the signal that end a trial early with the result `unknown`, and the progress callback.
 */
export type TrialOptions = {
  readonly limitMs?: number;
  readonly signal?: AbortSignal | undefined;
  /** Receives the number of entries that the child has read so far. */
  readonly onEntries?: (count: number) => void;
};

/** The limit is short because no meter is read while the startup waits for the child. */
const TIME_LIMIT_MS = 120_000;
/** The child prints a dot for this many entries. */
const ENTRIES_PER_DOT = 1_000;
/** A process receives these signals for a fault of its own. A kill from outside uses SIGKILL or SIGTERM. */
const CRASH_SIGNALS: readonly unknown[] = ["SIGABRT", "SIGSEGV", "SIGBUS"];

/**
 * The script that the child runs. It prints a line once the library has loaded and a first file operation has
 * started Node's threads, so that an earlier crash is not blamed on the database. It exits with its parent,
 * so that it never holds the database's lock during the next start. It both scans and looks up each key,
 * because a lookup takes a different path through a table.
 */
const SCRIPT = `
const [, directory] = process.argv;
process.stdin.on("end", () => process.exit(1)).resume();
const { ClassicLevel } = require("classic-level");
(async () => {
  await require("node:fs/promises").access(directory);
  require("node:fs").writeSync(1, "started\\n");
  const database = new ClassicLevel(directory, { createIfMissing: false, maxOpenFiles: ${MAX_OPEN_FILES}, keyEncoding: "view", valueEncoding: "view" });
  await database.open();
  let count = 0;
  for await (const key of database.keys()) {
    await database.get(key, { fillCache: false });
    if (++count % ${ENTRIES_PER_DOT} === 0) require("node:fs").writeSync(1, ".");
  }
  await database.close();
})().then(
  () => process.exit(0),
  (error) => {
    const { code, message } = error.cause ?? error;
    require("node:fs").writeSync(1, "\\n" + code + " " + message);
    process.exit(1);
  },
);`;

/** Reads every entry of the closed database in `directory`. It never throws. */
export function trialRead(directory: string, options: TrialOptions = {}): Promise<TrialResult> {
  return readInChild(directory, options).catch(() => ({ kind: "unknown" }));
}

async function readInChild(
  directory: string,
  { limitMs = TIME_LIMIT_MS, signal, onEntries }: TrialOptions,
): Promise<TrialResult> {
  // The LevelDB binding is not part of the bundle. The child finds it from the program's folder, as the program does.
  const program = await realpath(process.argv[1] ?? "");

  return new Promise((settle, fail) => {
    const child = spawn(process.execPath, ["--eval", SCRIPT, "--", resolve(directory)], {
      cwd: dirname(program),
      // The error output of Node or LevelDB in the child goes into the agent's log.
      stdio: ["pipe", "pipe", "inherit"],
      timeout: limitMs,
      signal,
      killSignal: "SIGKILL",
    });

    let printed = "";
    child.stdout?.setEncoding("utf8").on("data", (text: string) => {
      printed += text;
      onEntries?.((printed.split("\n")[1]?.length ?? 0) * ENTRIES_PER_DOT);
    });

    // After an abort the child is killed, and it holds the lock until it has closed.
    child.once("error", (error) => signal?.aborted || fail(error));
    child.once("close", (code, endedBy) => settle(resultOf(code, endedBy, printed)));
  });
}

function resultOf(exitCode: number | null, signal: string | null, printed: string): TrialResult {
  const [started, , failure = ""] = printed.split("\n");
  if (started !== "started") return { kind: "unknown" };
  if (CRASH_SIGNALS.includes(signal))
    return { kind: "damaged", reason: `reading it crashes LevelDB with ${signal}` };
  if (isDamageReport(failure.split(" ", 1)[0], failure))
    return { kind: "damaged", reason: `LevelDB reports ${failure}` };
  return { kind: exitCode === 0 ? "readable" : "unknown" };
}
