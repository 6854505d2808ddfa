/** Starts a scenario's meters and processes, and takes them through the ends of intervals. */
import { execFile } from "node:child_process";
import { cp, rm } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { type SimulatedLine, startSimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { TIME_ZONE } from "../../bench/agedLedger/processes.ts";
import { INTERVAL_MS } from "../../bench/agedLedger/writeLedger.ts";
import { SETTINGS } from "../../support/devices/simulatedLine.ts";
import { PROGRAM } from "../../support/processes/demoProcess.ts";
import { EdsoProcess, type LogEvent } from "../../support/processes/edsoProcess.ts";
import { FOLLOW_CLOCK, SteppedClock } from "../../support/processes/steppedClock.ts";
import type { Part, SmallComputer } from "./controlGroups.ts";
import type { Place, Scenario } from "./scenarios.ts";

export type Running = {
  readonly agent: EdsoProcess;
  readonly page: EdsoProcess;
  /** Makes a full backup with the command, and replaces the file. @throws Error if the command fails */
  readonly backUp: (file: string) => Promise<void>;
  /** Skips to shortly before the end of the current interval, and waits for the next block. */
  readonly nextBlock: () => Promise<CommittedBlock>;
};

/** The agent's log event, and the time from the end of the interval until it was logged. */
export type CommittedBlock = { readonly logged: LogEvent; readonly delayMs: number };

export const PAGE_PORT = 8080;
const PATIENCE_MS = 600_000;
const STOP_LIMIT_MS = 60_000;
const THINK_TIME_MS = 20;
/** A page that is already cached counts for the group that has read it first, so these files leave the cache. */
const UNCACHE =
  'find "$1" -type f -exec sync {} + && find "$1" -type f -size +64k -exec dd if={} iflag=nocache count=0 status=none ";"';
const run = promisify(execFile);

/**
 * Runs `use` once the gateway has settled the interval in which it started, and stops every process afterwards.
 *
 * @param interrupted ends the processes, so that every wait for them fails
 */
export async function withProcesses<Result>(
  { root, passphraseFile }: Place,
  scenario: Scenario,
  { computer, interrupted }: { readonly computer: SmallComputer; readonly interrupted: AbortSignal },
  use: (running: Running) => Promise<Result>,
): Promise<Result> {
  const { directory, neighbours, time, leadMs } = scenario;
  const lines: SimulatedLine[] = [];
  const started: EdsoProcess[] = [];
  const commands: Promise<unknown>[] = [];
  const node = join(root, "node");
  await cp(process.execPath, node);
  await run("sh", ["-c", UNCACHE, "sh", root]);
  const clock = await SteppedClock.start(root, time.startedAtMs);
  const env = { PATH: process.env.PATH, TZ: TIME_ZONE, ...clock.env };
  // The environment of a systemd unit may replace `NODE_OPTIONS`.
  const edsoIn = (part: Part) => computer.inside(part, [node, ...FOLLOW_CLOCK, PROGRAM]);
  const start = (command: readonly string[], ...words: readonly string[]) => {
    interrupted.throwIfAborted();
    started.push(new EdsoProcess(words, { command, env }));
    return started.at(-1)!;
  };
  const stopAll = () => Promise.all(started.map((one) => one.stop("SIGTERM", STOP_LIMIT_MS)));
  interrupted.addEventListener("abort", stopAll);
  try {
    await scenario.connect(async (meters) => {
      const wire = { settings: SETTINGS, thinkTimeMs: THINK_TIME_MS, hasWireTime: true };
      lines.push(await startSimulatedLine({ ...time, ...wire, meters, nowMs: clock.nowMs }));
      return lines.at(-1)!.path;
    });
    const agents: EdsoProcess[] = [];
    // Handshakes time out if all gateways start at once.
    for (const neighbour of neighbours) {
      agents.push(start([process.execPath, PROGRAM], "start", "--no-page", "--data", neighbour));
      await agents.at(-1)!.logged("agent.started", 1, PATIENCE_MS);
    }
    // The gateway starts last, because it logs an error if it waits long for a quorum.
    const agent = start(edsoIn("agent"), "start", "--no-page", "--data", directory);
    agents.push(agent);
    await agent.logged("agent.started", 1, PATIENCE_MS);
    const page = start(
      edsoIn("page"),
      "page",
      "--data",
      directory,
      "--address",
      "127.0.0.1",
      "--port",
      `${PAGE_PORT}`,
    );
    await page.logged("page.listening", 1, PATIENCE_MS);
    if (neighbours.length > 0)
      for (const one of agents) await one.logged("peer_connected", neighbours.length, PATIENCE_MS);
    const nextBlock = async () => {
      const endMs = (Math.floor(clock.nowMs() / INTERVAL_MS) + 1) * INTERVAL_MS;
      const count = agent.named("block.committed").length + 1;
      await clock.stepTo(endMs - leadMs);
      const logged = await agent.logged("block.committed", count, PATIENCE_MS);
      const delayMs = clock.nowMs() - endMs;
      for (const one of agents) await one.logged("block.committed", count, PATIENCE_MS);
      console.log(`The gateway has committed block ${logged.height}.`);
      return { logged, delayMs };
    };
    const backUp = async (file: string) => {
      await rm(file, { force: true });
      const [program, ...args] = edsoIn("shell");
      const words = [
        "backup",
        "--full",
        "--data",
        directory,
        "--out",
        file,
        "--passphrase-file",
        passphraseFile,
      ];
      commands.push(run(program, [...args, ...words], { env }));
      await commands.at(-1);
    };
    await nextBlock();
    return await use({ agent, page, backUp, nextBlock });
  } finally {
    interrupted.removeEventListener("abort", stopAll);
    await stopAll();
    await Promise.allSettled([...commands, ...lines.map((line) => line.stop()), clock.stop()]);
  }
}
