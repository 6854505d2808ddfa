/**
 * `npm run rig -- bench-late-month` measures what the final settlement costs, with and without late energy.
 *
 * @source docs/contributing/benchmarking.md, "A late month"
 */
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { cp, rm, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { BILL_FILE_NAME } from "../../agent/config/policy/billFileName.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../agent/core/membership/contracts.ts";
import { differenceFiles } from "../../agent/history/totals/differenceFiles.ts";
import { askSocket } from "../released/askSocket.ts";
import { IGNORE_TIMING, leftOut, parseFlags, runRig, valueFlag, whole } from "../rigs/rig.ts";
import { controlGroupsLack, SmallComputer } from "../rigs/smallComputer/controlGroups.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { buildProgram, PROGRAM } from "../support/processes/demoProcess.ts";
import { EdsoProcess } from "../support/processes/edsoProcess.ts";
import { type AgedGateway, withAgedGateway } from "./agedLedger/agedGateway.ts";
import { SERVICE_ENV, timedNode, withAgent } from "./agedLedger/processes.ts";
import { INTERVAL_MS } from "./agedLedger/writeLedger.ts";

type Figure = { readonly holds: boolean; readonly says: string; readonly isTimed?: true };

const MOST_OF_VERIFY = 3;
const MOST_OF_EARLIER = 1.2;
/** A Pi Zero 2 W takes about ten times as long, and the first round of a block lasts at least 3 s. */
const MOST_BUSY_MS = 300;
/** The memory that the rig `small-computer` leaves to edso. */
const LIMIT_MIB = 326;
/** The agent pauses for longer than this between two steps of its work. */
const ASK_EVERY_MS = 150;
const REPEATS = 3;
/** @source proc_pid_stat(5), with the usual 100 clock ticks a second */
const TICK_MS = 10;

process.exitCode = await runRig({
  name: "bench-late-month",
  usage: `npm run rig -- bench-late-month [--members 60] [--days 33] [--late-homes 1] [--ignore-timing]
npm run rig -- bench-late-month --earlier PROGRAM [--members 60] [--days 33]
With --earlier no reading is late, and a run of bills is compared with that of another build's dist/edso.js.`,
  read: readOptions,
  run: async (options) => {
    const { members, days, earlier, lateHomes } = options;
    const lack = earlier === null ? controlGroupsLack() : null;
    if (lack !== null) return leftOut("the benchmark of a late month", lack);

    await buildProgram();
    const age = {
      members,
      days,
      protocolVersion: NEWEST_PROTOCOL_VERSION,
      lateHomes: earlier === null ? lateHomes : 0,
    };
    const figures = await withAgedGateway(age, console.error, (gateway) =>
      earlier === null ? lateFigures(gateway) : punctualFigures(gateway, earlier),
    );

    for (const { holds, says } of figures) console.log(`${holds ? "ok    " : "MISSED"}  ${says}`);
    const failed = figures.filter(
      ({ holds, isTimed }) => !holds && !(isTimed && options.ignoresTiming),
    ).length;
    return { passed: figures.length - failed, failed };
  },
});

function readOptions(args: readonly string[]) {
  const sizes = { members: valueFlag(60), days: valueFlag(33), "late-homes": valueFlag(1) };
  const { values } = parseFlags({
    args: [...args],
    options: { ...sizes, earlier: { type: "string" }, ...IGNORE_TIMING },
  });
  const members = whole("members", values.members, 2, 200);
  return {
    members,
    days: whole("days", values.days, 4, 60),
    lateHomes: whole("late-homes", values["late-homes"], 1, members - 1),
    earlier: values.earlier === undefined ? null : resolve(values.earlier),
    ignoresTiming: values["ignore-timing"],
  };
}

/** The agent's CPU time includes its start and its daily totals, so it is more than that of the final settlement. */
function lateFigures(gateway: AgedGateway): Promise<readonly Figure[]> {
  return withCopy(gateway, async (directory) => {
    const verify = await timedNode(PROGRAM, "ledger", "verify", "--data", directory);

    return SmallComputer.run(LIMIT_MIB, async (computer) => {
      const command = computer.inside("agent", [process.execPath, PROGRAM]);
      const agent = new EdsoProcess(["start", "--no-page", "--data", directory], {
        command,
        env: SERVICE_ENV,
      });
      try {
        const busyMs = await longestBusyMs(agent, join(directory, "agent.sock"));
        const cpuMs = cpuMsOf(agent.pid);
        if ((await differenceFiles(directory).names()).length === 0)
          throw new Error("the agent has stored no result");

        const [program, ...args] = computer.inside("shell", [
          process.execPath,
          PROGRAM,
          ...billing(gateway, directory),
        ]);
        await promisify(execFile)(program, args, { maxBuffer: 2 ** 30 });

        const { anonymousMiB, killed } = computer.usage;
        return [
          ratioFigure(
            "the agent's final settlement",
            cpuMs,
            "edso ledger verify",
            verify.cpuMs,
            MOST_OF_VERIFY,
          ),
          {
            holds: busyMs <= MOST_BUSY_MS,
            isTimed: true,
            says: `the agent works for at most ${Math.round(busyMs)} ms between two responses (target ${MOST_BUSY_MS} ms)`,
          },
          {
            holds: killed === 0 && agent.isRunning,
            says: `the agent and a run of bills fit into ${LIMIT_MIB} MiB: anonymous memory peaks at ${Math.round(anonymousMiB.all)} MiB (agent ${Math.round(anonymousMiB.agent)}, bills ${Math.round(anonymousMiB.shell)})`,
          },
        ];
      } finally {
        await agent.stop();
      }
    });
  });
}

/** Asks the agent until it has stored its results, and returns its main thread's most CPU time between two responses. */
async function longestBusyMs(agent: EdsoProcess, socket: string): Promise<number> {
  const mainThreadMs = () =>
    Number.parseInt(readFileSync(`/proc/${agent.pid}/schedstat`, "latin1"), 10) / 1e6;
  let lastMs: number | null = null;
  let longestMs = 0;
  while (agent.named("totals.updated").length === 0) {
    if (!agent.isRunning || agent.named("totals.not-updated").length > 0) throw new Error(agent.output);
    await sleep(ASK_EVERY_MS);
    if ((await askSocket(socket, "/api/v1/dso")).status !== 200) continue;

    const usedMs = mainThreadMs();
    longestMs = Math.max(longestMs, usedMs - (lastMs ?? usedMs));
    lastMs = usedMs;
  }
  return longestMs;
}

function cpuMsOf(pid: number): number {
  const [user, system] = readFileSync(`/proc/${pid}/stat`, "latin1").split(") ")[1]!.split(" ").slice(11, 13);
  return TICK_MS * (Number(user) + Number(system));
}

/** Each program bills its own copy with its own daily totals. They take turns, and the fastest run of each counts. */
function punctualFigures(gateway: AgedGateway, earlier: string): Promise<readonly Figure[]> {
  return withCopy(gateway, (own) =>
    withCopy(gateway, async (other) => {
      await rm(join(other, "totals"), { recursive: true });
      await withAgent([earlier], other, (agent) => agent.logged("totals.updated"));

      let ownMs = Infinity;
      let earlierMs = Infinity;
      for (let repeat = 0; repeat < REPEATS; repeat += 1) {
        earlierMs = Math.min(earlierMs, (await timedNode(earlier, ...billing(gateway, other))).cpuMs);
        ownMs = Math.min(ownMs, (await timedNode(PROGRAM, ...billing(gateway, own))).cpuMs);
      }
      return [ratioFigure("a run of bills", ownMs, "that of the other build", earlierMs, MOST_OF_EARLIER)];
    }),
  );
}

function ratioFigure(what: string, cpuMs: number, base: string, baseMs: number, most: number): Figure {
  const seconds = `${(cpuMs / 1_000).toFixed(1)} s against ${(baseMs / 1_000).toFixed(1)} s`;
  return {
    holds: cpuMs <= most * baseMs,
    isTimed: true,
    says: `${what} costs ${(cpuMs / baseMs).toFixed(2)} times the CPU time of ${base} (${seconds}, target ${most})`,
  };
}

/** Returns the arguments that draft every home's bill. They write no PDFs, whose cost would hide a difference. */
function billing({ firstInterval, nextInterval }: AgedGateway, directory: string): readonly string[] {
  const dayOf = (interval: number) => new Date(interval * INTERVAL_MS).toISOString().slice(0, 10);
  const period = ["--from", dayOf(firstInterval), "--to", dayOf(nextInterval)];
  return ["bill", "--all", "--draft", "--json", ...period, "--data", directory];
}

/** Copies the data directory to a disk, because files in memory would count towards a control group's limit. */
function withCopy<Result>(
  { stopped }: AgedGateway,
  use: (directory: string) => Promise<Result>,
): Promise<Result> {
  return withTemporaryDirectory(async (directory) => {
    await cp(stopped, directory, { recursive: true });
    await writeFile(
      join(directory, BILL_FILE_NAME),
      "issuer: The street's treasurer\ncurrency: EUR\ntimeZone: UTC\n",
    );
    return use(directory);
  });
}
