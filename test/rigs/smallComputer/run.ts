/**
 * `npm run rig -- small-computer` runs a street's gateway and a site within the memory of a Raspberry Pi Zero 2 W.
 *
 * @source docs/contributing/rigs.md, "A small computer"
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFile, statfs, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PASSWORD } from "../../support/accounts/accountsManager.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { buildProgram } from "../../support/processes/demoProcess.ts";
import { endOfRun, IGNORE_TIMING, leftOut, oneOf, parseFlags, runRig, valueFlag, whole } from "../rig.ts";
import { controlGroupsLack, SmallComputer, type Usage } from "./controlGroups.ts";
import { type CommittedBlock, withProcesses } from "./processes.ts";
import { billChecks, type Check, ledgerChecks } from "./results.ts";
import { type Place, prepareSite, prepareStreet, type Scenario } from "./scenarios.ts";
import { runWorkload } from "./workload.ts";

type Options = ReturnType<typeof readOptions>;

/** The memory that the Pi's kernel leaves of 512 MB. */
const TOTAL_MIB = 426;
/** The DSO proposes a block after the grace period of 30 s. */
const MAX_BLOCK_DELAY_MS = 60_000;
const MAX_SILENCE_MS = 5_000;
/** @source statfs(2), TMPFS_MAGIC */
const TMPFS = 0x01021994;

process.exitCode = await runRig({
  name: "small-computer",
  usage: `npm run rig -- small-computer [--only street|site] [--members 20] [--flats 60] [--days 365]
                              [--late-homes 0] [--system-mib 100] [--ignore-timing]
--late-homes is the number of homes in the street whose readings of the last month have only just arrived.
--system-mib is the part of the ${TOTAL_MIB} MiB that is left to the operating system.`,
  read: readOptions,
  run: async (options) => {
    const isInMemory = (await statfs(tmpdir())).type === TMPFS;
    const lack = isInMemory ? "TMPDIR must name a directory on a disk" : controlGroupsLack();
    if (lack !== null) return leftOut("the small-computer rig", lack);
    const { only, members, flats, days, limitMiB } = options;
    const interrupted = endOfRun();
    await buildProgram();
    console.log(
      `edso has ${limitMiB} of ${TOTAL_MIB} MiB, and no swap. The clocks skip the middle of each quarter hour.`,
    );
    const checks = report("The limit", await limitChecks(limitMiB));
    const run = async (title: string, prepare: (place: Place) => Promise<Scenario>) =>
      checks.push(
        ...report(
          `${title}, with a ledger of ${days} days`,
          await scenarioChecks(prepare, options, interrupted),
        ),
      );
    if (only !== "site")
      await run(`A gateway in a street of ${members}`, (place) =>
        prepareStreet(place, members, options.lateHomes),
      );
    if (only !== "street") await run(`A site of ${flats} flats`, (place) => prepareSite(place, flats));
    const failed = checks.filter(([holds]) => !holds).length;
    return { passed: checks.length - failed, failed };
  },
});

function readOptions(args: readonly string[]) {
  const sizes = {
    members: valueFlag(20),
    flats: valueFlag(60),
    days: valueFlag(365),
    "late-homes": valueFlag(0),
    "system-mib": valueFlag(100),
  };
  const { values } = parseFlags({
    args: [...args],
    options: { ...sizes, only: { type: "string" }, ...IGNORE_TIMING },
  });
  return {
    only: values.only === undefined ? null : oneOf("only", values.only, ["street", "site"]),
    members: whole("members", values.members, 2, 60),
    lateHomes: whole("late-homes", values["late-homes"], 0, 59),
    flats: whole("flats", values.flats, 2, 60),
    days: whole("days", values.days, 2, 365),
    limitMiB: TOTAL_MIB - whole("system-mib", values["system-mib"], 0, 400),
    ignoresTiming: values["ignore-timing"],
  };
}

function report(title: string, checks: readonly Check[]): Check[] {
  console.log(`\n${title}`);
  for (const [holds, statement] of checks) console.log(`  ${holds ? "ok    " : "FAILED"}  ${statement}`);
  return [...checks];
}

/** Fills a buffer of half the limit, and then one above the limit. */
function limitChecks(limitMiB: number): Promise<Check[]> {
  return SmallComputer.run(limitMiB, async (computer) => {
    const allocate = async (sizeMiB: number) => {
      const fill = ["dd", "if=/dev/zero", "of=/dev/null", `bs=${sizeMiB}M`, "count=1", "iflag=fullblock"];
      const [program, ...args] = computer.inside("shell", fill);
      const [code, signal] = await once(spawn(program, args, { stdio: "ignore" }), "close");
      return signal ?? code;
    };
    const belowMiB = Math.floor(limitMiB / 2);
    const aboveMiB = limitMiB + 1;
    return [
      [(await allocate(belowMiB)) === 0, `a process can allocate ${belowMiB} MiB`],
      [
        (await allocate(aboveMiB)) === "SIGKILL" && computer.usage.killed === 1,
        `the kernel kills a process that allocates ${aboveMiB} MiB, and counts it`,
      ],
    ];
  });
}

function scenarioChecks(
  prepare: (place: Place) => Promise<Scenario>,
  options: Options,
  interrupted: AbortSignal,
) {
  return withTemporaryDirectory(async (root) => {
    const place = { root, passphraseFile: join(root, "passphrase"), days: options.days };
    await writeFile(place.passphraseFile, PASSWORD, { mode: 0o600 });
    const scenario = await prepare(place);
    return SmallComputer.run(options.limitMiB, async (computer) => {
      const checks = await workChecks(place, scenario, { computer, interrupted }, options).catch(
        (error: unknown): Check[] => [[false, `the work is not finished: ${error}`]],
      );
      interrupted.throwIfAborted();
      return [...usageChecks(computer.usage), ...checks];
    });
  });
}

async function workChecks(
  place: Place,
  scenario: Scenario,
  machine: Parameters<typeof withProcesses>[2],
  { ignoresTiming }: Options,
): Promise<Check[]> {
  const backupFile = join(place.root, "full.backup");
  const { own, shown, ...done } = await withProcesses(place, scenario, machine, async (running) => {
    const own = [running.agent, running.page];
    const shown = await Promise.all(
      own.map(({ pid }) => readFile(`/proc/${pid}/root/proc/meminfo`, "latin1")),
    );
    return { own, shown, ...(await runWorkload(running, scenario, backupFile)) };
  });
  const { counts, silence, state, bankFile, payments } = done;
  const errors = own
    .flatMap(({ events }) => events.filter(({ level }) => level === "error"))
    .map((line) => JSON.stringify(line));
  return [
    [
      shown.every((text) => text.startsWith(`MemTotal: ${TOTAL_MIB * 1_024} kB`)),
      `the agent and the web UI see ${TOTAL_MIB} MiB`,
    ],
    [
      own.every(({ child }) => child.exitCode === 0) && errors.length === 0,
      `both run until they are stopped, and log ${errors.join(", ") || "no error"}`,
    ],
    [
      Object.values(counts).every((count) => count > 0),
      `${counts.backups} backups, ${counts.zipFiles} ZIP files and ${counts.bankFiles} previews of the bank file are made side by side`,
    ],
    ...done.blocks.map((block) => blockCheck(block, ignoresTiming)),
    [
      ignoresTiming || silence.wallMs <= MAX_SILENCE_MS,
      `the web UI's longest silence is ${Math.round(silence.wallMs)} ms, and at most ${Math.round(silence.cpuMs)} ms of its CPU time`,
    ],
    [ignoresTiming || done.timeouts === 0, `${done.timeouts} requests to the agent time out`],
    ...billChecks(done.reviewed, done.bills, done.zip),
    ...(await ledgerChecks(scenario, backupFile, payments)),
    [
      bankFile.groups.recorded.count === payments.length && state.waiting + state.lost.length === 0,
      `the web UI shows ${bankFile.groups.recorded.count} rows as recorded, ${state.waiting} changes as waiting and ${state.lost.length} as lost`,
    ],
  ];
}

function usageChecks({ anonymousMiB, peakMiB, majorFaults, killed, refusedTasks }: Usage): Check[] {
  const { all, agent, page, shell } = anonymousMiB;
  const [sum, ...parts] = [all, agent, page, shell].map(Math.round);
  return [
    [
      Math.min(agent, page, shell) > 0,
      `anonymous memory peaks at ${sum} MiB (agent ${parts[0]}, web UI ${parts[1]}, backup ${parts[2]}), and all memory with the page cache at ${Math.round(peakMiB)} MiB, with ${majorFaults} major page faults`,
    ],
    [killed + refusedTasks === 0, `the kernel kills ${killed} processes and refuses ${refusedTasks} tasks`],
  ];
}

function blockCheck({ logged, delayMs }: CommittedBlock, ignoresTiming: boolean): Check {
  const { height, intervals, missing, round } = logged;
  return [
    intervals === 1 && missing === 0 && (ignoresTiming || (round === 0 && delayMs <= MAX_BLOCK_DELAY_MS)),
    `block ${height} is committed ${(delayMs / 1_000).toFixed(1)} s after its interval, in round ${round}, and lacks ${missing} readings`,
  ];
}
