/**
 * The part of `edso update` that runs as root. It is small and loads all its code at startup, because dpkg
 * replaces its files while it runs. Progress goes to stderr, and the result goes to stdout as JSON.
 */

import { CODES } from "../../agent/codes/codes.ts";
import { noteNeighbours, systemPostponement } from "./lostNeighbours.ts";
import { agentStatus } from "./probes.ts";
import { resultOf } from "./result.ts";
import { bytesOf } from "./source.ts";
import { msUntilTurn } from "./turns.ts";
import { update } from "./update.ts";
import { exitOf } from "./updateError.ts";
import { UPDATE_PATHS } from "./updatePaths.ts";
import { requestedBytes } from "./webRequest.ts";

/** The flag that the update timer's service passes. */
const UNATTENDED = "--unattended";
/** The argument with which the request is read from standard input. */
const REQUESTED = "--requested";
/** With this argument, the program only prints the seconds until this gateway's turn. */
const TURN = "--turn";
/** With this argument after {@link TURN}, it notes who is offline instead. */
const NOTE = "--note-neighbours";
/** With this argument, it only prints why the system's update or restart is postponed, or an empty line if it is not. */
const POSTPONE = "--postpone-restart";

// The user may close the terminal. The update must continue and store its result regardless.
for (const signal of ["SIGHUP", "SIGINT", "SIGPIPE"] as const) process.on(signal, () => {});
for (const stream of [process.stdout, process.stderr]) stream.on("error", () => {});

const args = process.argv.slice(2);
if (args[0] === TURN && args[1] === NOTE)
  await noteNeighbours(await agentStatus(), UPDATE_PATHS.absences, Date.now());
else if (args[0] === TURN) console.log(Math.ceil(msUntilTurn(await agentStatus(), Date.now()) / 1000));
else if (args[0] === POSTPONE)
  console.log((await systemPostponement(await agentStatus(), UPDATE_PATHS.absences, Date.now())) ?? "");
else await runUpdate();

async function runUpdate(): Promise<void> {
  const isUnattended = args[0] === UNATTENDED;
  const [source, ...others] = isUnattended ? args.slice(1) : args;
  const report = (text: string) => void process.stderr.write(`edso: ${text}\n`);
  const result =
    source === undefined || others.length > 0
      ? resultOf("refused", { from: null, to: null }, Date.now(), {
          code: "UPDATE_USAGE",
          what: CODES.UPDATE_USAGE.what,
          next: CODES.UPDATE_USAGE.next,
        })
      : await update({ bundle: bundleOf(source), isUnattended, report });
  const exit = result.code === null ? 0 : exitOf(result.code);
  process.stdout.write(`${JSON.stringify({ ...result, exit })}\n`);
  process.exitCode = exit;
  if (source !== REQUESTED) return;
  // The result goes to the web UI, so the journal would not have it otherwise.
  report(result.what);
  // The web UI could not read the result if the rest of a file that is not needed were refused.
  process.stdin.on("error", () => {}).resume();
}

function bundleOf(source: string): AsyncGenerator<Buffer> {
  return source === REQUESTED ? requestedBytes(process.stdin, process.env.EDSO_UPDATE_URL) : bytesOf(source);
}
