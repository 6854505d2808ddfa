/** Measures what it costs to read an old ledger: for a backup, for the proof of a record, and for a new SD card. */
import { cp, rm, stat, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { CONFIG_FILE_NAME } from "../../../agent/config/settings/configPath.ts";
import { renderConfig } from "../../../agent/config/settings/template.ts";
import { cidOf } from "../../../agent/core/records/entry.ts";
import { gatewayConfig } from "../../../agent/demo/street/setup.ts";
import { DEFAULT_STREET, planStreet } from "../../../agent/demo/street/street.ts";
import { memberNamed } from "../../support/ledger/chainBuilder.ts";
import { EdsoProcess } from "../../support/processes/edsoProcess.ts";
import { OwnNetwork } from "../../support/processes/ownNetwork.ts";
import { streetAt } from "../../support/storage/streetAt.ts";
import { AGES, type Age, withAgedGateway } from "../agedLedger/agedGateway.ts";
import { cpuMsIn, peakMemoryOf, SERVICE_ENV, timedNode, withAgent } from "../agedLedger/processes.ts";
import { withQuestions } from "../agedLedger/questions.ts";
import { INTERVALS_A_DAY, recordDigest } from "../agedLedger/streetBlocks.ts";
import { GATEWAY } from "../agedLedger/writeLedger.ts";
import { cpuMsOf } from "../street/costs.ts";
import { median } from "../timing.ts";
import { type Figure, type Run, ratioFigure, type Size } from "./figure.ts";
import { memoryOf, onSmallMachine } from "./smallMachine.ts";

const ROUNDS = { whole: 3, quick: 3, smoke: 1 };
/** The agent is left alone for this long before its memory is read. */
const REST_MS = { whole: 10_000, quick: 10_000, smoke: 0 };
/** A catch-up that has taken this much CPU time is not repeated. */
const ENOUGH_MS = 15_000;
const CATCH_UP_LIMIT_MS = 1_800_000;
const SIGNATURE_BYTES = 64;
const NEW_CARD = "dep2";

/** All three measurements share the streets that have records, because a year takes minutes to write. */
function agesOf(size: Size): Readonly<Record<"old" | "young", Age>> {
  const { old, young } = AGES[size];
  return { old: { ...old, hasRecords: true }, young: { ...young, hasRecords: true } };
}

export function measureBackup({ program, size, tell }: Run): Promise<readonly Figure[]> {
  const { days, members } = AGES[size].old;
  return withAgedGateway(agesOf(size).old, tell, ({ stopped }) =>
    withAgent([program], stopped, async (agent) => {
      const out = `${stopped}.backup`;
      const passphrase = `${stopped}.passphrase`;
      await writeFile(passphrase, "a passphrase for the benchmark\n", { mode: 0o600 });
      await agent.logged("totals.updated");
      // The first request loads the agent's API, as the web UI does on a real gateway.
      await timedNode(program, "status", "--data", stopped);
      const restingMiB = () => sleep(REST_MS[size]).then(() => memoryOf(agent.pid).anonymousMiB);
      const before = await restingMiB();
      const flags = ["--data", stopped, "--out", out, "--passphrase-file", passphrase];
      const peak = await peakMemoryOf(program, "backup", "--full", ...flags);
      if ((await stat(out)).size < days * INTERVALS_A_DAY * members * SIGNATURE_BYTES)
        throw new Error("the backup is too small to contain the ledger");
      const what = "anonymous memory of the agent after a full backup of a year, relative to before";
      return [
        ratioFigure("backup", [what, await restingMiB(), before, 1.3, "MiB"]),
        {
          id: "backup",
          what: "peak anonymous memory of `backup --full` for a year",
          unit: "MiB",
          value: peak,
          target: null,
          baseline: "",
        },
      ];
    }),
  );
}

export function measureProof({ program, size, tell }: Run): Promise<readonly Figure[]> {
  return withAgedGateway(agesOf(size).old, tell, (gateway) => {
    // The first block of a day registers the day before.
    const dayBefore = (interval: number) => Math.floor(interval / INTERVALS_A_DAY) - 1;
    const oldest = dayBefore(gateway.firstInterval) + 1;
    const newest = dayBefore(gateway.nextInterval - 1);
    const out = `${gateway.stopped}.proof`;
    const prove = async (day: number) => {
      const cid = `${cidOf(recordDigest(GATEWAY, day))}`;
      await rm(out, { force: true });
      const args = [program, "proof", "record", cid, "--data", gateway.stopped, "--out", out, "--json"];
      const { cpuMs, output } = await timedNode(...args).catch(failedRun);
      if (!output.includes(day < oldest ? "PROOF_NO_FACT" : `"cid":"${cid}"`)) throw new Error(output);
      return cpuMs;
    };
    return withQuestions(program, gateway, ROUNDS[size], async (questions) => {
      const today = await questions.withAgentMs(questions.asked.today);
      const figures: Figure[] = [];
      for (const [which, day] of [
        ["the oldest record", oldest],
        ["a record of the middle of the year", Math.floor((oldest + newest) / 2)],
        ["the newest record", newest],
        ["a record that does not exist", oldest - 1],
      ] as const) {
        const what = `CPU time of \`proof record\` for ${which}, relative to today's summary`;
        figures.push(ratioFigure("proof", [what, await questions.withAgentMs(() => prove(day)), today, 2]));
      }
      return figures;
    });
  });
}

export async function measureNewCard(run: Run): Promise<readonly Figure[]> {
  const { young, old } = agesOf(run.size);
  const what = "CPU time until a new SD card is current in a month-old street, relative to a year-old one";
  return [ratioFigure("new-card", [what, await catchUpMs(run, young), await catchUpMs(run, old), 1.5])];
}

/**
 * Returns the CPU time of a gateway with an empty ledger, from its start until it has its neighbour's newest block.
 * That block is the last before a snapshot, which is the worst case at every age.
 */
function catchUpMs({ program, size, tell }: Run, age: Age): Promise<number> {
  return withAgedGateway(age, tell, async ({ stopped, cut }) => {
    const network = await OwnNetwork.open();
    const started: EdsoProcess[] = [];
    const start = async (name: string, directory: string) => {
      await configure(name, directory, age.members);
      const command = network.inside(onSmallMachine([process.execPath, program]));
      const words = ["start", "--no-page", "--data", directory];
      started.push(new EdsoProcess(words, { command, env: SERVICE_ENV }));
      return started.at(-1)!;
    };
    try {
      const neighbour = await start(GATEWAY, cut);
      await neighbour.logged("agent.started");
      const { height } = await neighbour.logged("ledger.opened");
      const all: number[] = [];
      while (all.length < ROUNDS[size] && all.every((ms) => ms < ENOUGH_MS)) {
        const card = `${cut}-${all.length}`;
        await cp(join(dirname(stopped), NEW_CARD), card, { recursive: true });
        const agent = await start(NEW_CARD, card);
        // It logs the event too early if its link breaks.
        for (
          let count = 1;
          (await agent.logged("sync.caught-up", count, CATCH_UP_LIMIT_MS)).height !== height;
        )
          count += 1;
        all.push(cpuMsOf(agent.pid));
        await agent.stop();
      }
      return median(all);
    } finally {
      await Promise.all(started.map((agent) => agent.stop()));
      await network.close();
    }
  });
}

/** Lets a gateway listen at the address that its neighbours know from the genesis. */
async function configure(name: string, directory: string, members: number): Promise<void> {
  const household = planStreet(members, "42", DEFAULT_STREET).find((one) => one.name === name)!;
  const place = { household, directory, socketPath: join(directory, "agent.sock"), port: 0 };
  const listen = [...memberNamed(await streetAt(directory), name).addresses];
  const config = { ...gatewayConfig(place, join(directory, "line")), listen, page: { port: 0 } };
  await writeFile(join(directory, CONFIG_FILE_NAME), renderConfig(config));
}

/** Returns the CPU time and the message of a command for which `timedNode` has thrown. */
function failedRun({ stderr }: { stderr: string }): { cpuMs: number; output: string } {
  return { cpuMs: cpuMsIn(stderr), output: stderr };
}
