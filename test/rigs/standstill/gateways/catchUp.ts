/** Takes four real gateways through a standstill, and measures their catch-up. */
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { nodeVerifier } from "../../../../agent/adapters/signer/nodeVerifier.ts";
import { readOwnStreet } from "../../../../agent/config/stored/directoryFiles.ts";
import { candidates } from "../../../../agent/core/consensus/candidates.ts";
import { blockHash } from "../../../../agent/core/ledger/blocks/block.ts";
import { seatingOf } from "../../../../agent/core/ledger/state/context.ts";
import type { Roster } from "../../../../agent/core/membership/roster.ts";
import { cpuMsOf } from "../../../bench/street/costs.ts";
import { onSmallMachine, SMALL_MACHINE_ENV } from "../../../bench/targets/smallMachine.ts";
import { QUARTER_MS } from "../../../support/base/quarterMs.ts";
import { type GatewayProcess, startGateway } from "../../../support/processes/edsoProcess.ts";
import { agentAt, nextBlock, untilAnswering } from "../../../support/processes/nextBlock.ts";
import type { RewiredHome, RewiredStreet } from "../../../support/processes/rewiredStreet.ts";
import type { SteppedStreet } from "../../../support/processes/steppedStreet.ts";
import { drawFor } from "../../sim/draw.ts";
import type { Flow } from "../market.ts";
import { fillOutbox } from "./fillOutbox.ts";
import { readChain, type StoredChain } from "./storedChain.ts";

export const HOMES = ["oak-1", "oak-2", "oak-3", "oak-4"] as const;

const START_WH = 100_000;
/** The meters send kWh as 32-bit floats, which are exact for multiples of this energy. */
const EXACT_WH = 125;
/** A gateway runs alone for this long, so that it finishes the work of its start. */
const ALONE_MS = 5_000;
/** The kernel reports the CPU time of ended children in ticks of this length. */
const TICK_MS = 10;
const POLL_MS = 250;
/** A street that has not caught up after this time is stalled. */
const STALLED_MS = 1_200_000;
/** The blocks after the catch-up in which all late energy must be settled. */
const MOST_BLOCKS_AFTER = 60;

export type CatchUpPlan = {
  readonly intervals: number;
  /** The program that founds the street. */
  readonly founder: string;
  /** Returns the program that a home runs during the standstill, given whether it may begin the catch-up. */
  readonly programOf: (mayBeDso: boolean) => string;
};

/** What one gateway did in the catch-up. */
export type GatewayResult = {
  readonly name: string;
  readonly program: string;
  readonly cpuMs: number;
  readonly peakResidentMiB: number;
  readonly soldWh: number;
  readonly boughtWh: number;
  /** The energy that was settled late, and therefore not traded. */
  readonly lateWh: number;
  /** The metered energy that no block has settled. */
  readonly unsettledWh: number;
  /** The number of blocks of the catch-up that this gateway built. */
  readonly built: number;
};

export type CatchUp = {
  readonly gateways: readonly GatewayResult[];
  readonly durationMs: number;
  /** The CPU time that `edso ledger verify` needs for the blocks since the standstill began. */
  readonly validationCpuMs: number;
  readonly recalls: number;
  readonly isOneChain: boolean;
  /** The energy that the homes could trade: in each interval, the smaller of their surplus and their demand. */
  readonly tradableWh: number;
};

/** Founds the street, fills its outboxes, and lets all gateways reconnect at the same moment. */
export async function catchUp(street: RewiredStreet, plan: CatchUpPlan): Promise<CatchUp> {
  const { commands } = street;
  commands.program = plan.founder;
  const homes = await runFirstBlocks(street);
  const before = await readChain(commands.path(HOMES[0]));
  const verifiedBeforeMs = await verifyCpuMs(commands);

  const paths = { dataDirectory: commands.path(HOMES[0]), genesisFile: commands.path("genesis.cbor") };
  const context = await readOwnStreet(paths, nodeVerifier().verify);
  const { roster } = context;
  const flows = drawFlows(plan.intervals);
  await standStill(commands, homes, roster, before, flows);

  // The first candidate begins the catch-up, or the second one if round 0 has timed out.
  const firstTwo = candidates(seatingOf(context, before.state)).slice(0, 2);
  const names = roster.members.filter(({ id }) => firstTwo.includes(id)).map(({ name }) => name);
  const programs = HOMES.map((name) => plan.programOf(names.includes(name)));
  const { durationMs, costs } = await reconnect(commands, programs, plan.intervals);

  const chains = await Promise.all(HOMES.map((name) => readChain(commands.path(name))));
  const { blocks, state } = chains[0]!;
  const caughtUp = blocks
    .slice(before.blocks.length)
    .filter(({ header }) => header.from < before.state.nextInterval + plan.intervals);
  const gateways = HOMES.map((name, at) => {
    const { id } = roster.members.find((member) => member.name === name)!;
    const { sold, bought, generated, consumed, corrected } = state.members.get(id)!.totals;
    const lateWh = Number(corrected.generated + corrected.consumed);
    const meteredWh = sum(flows[at]!.map(({ generatedWh, consumedWh }) => generatedWh + consumedWh));
    return {
      name,
      program: programs[at]!,
      ...costs[at]!,
      soldWh: Number(sold),
      boughtWh: Number(bought),
      lateWh,
      unsettledWh: meteredWh - lateWh - Number(generated + consumed),
      built: caughtUp.filter(({ header }) => header.dso === id).length,
    };
  });

  return {
    gateways,
    durationMs,
    validationCpuMs: (await verifyCpuMs(commands)) - verifiedBeforeMs,
    recalls: caughtUp.filter(({ header }) => header.mandate === "recall").length,
    isOneChain: new Set(chains.map((chain) => blockHash(chain.blocks.at(-1)!.header))).size === 1,
    tradableWh: tradableWh(flows),
  };
}

/** Runs a new street without any power until each gateway has a reading in a block, and stops it. */
async function runFirstBlocks(street: RewiredStreet): Promise<readonly RewiredHome[]> {
  const { commands } = street;
  const homes: RewiredHome[] = [];
  for (const [at, name] of HOMES.entries()) {
    const serial = serialOf(at, 1);
    const home = await street.wire(name, serial);
    home.connect(2, serialOf(at, 2), 0, START_WH);
    await street.init(home, name, serial, `generation:eastron-sdm120:2:${serialOf(at, 2)}:solar`);
    homes.push(home);
  }
  await commands.found(HOMES);

  await Promise.all(HOMES.map((name) => commands.start(name)));
  for (let passed = 0; passed < 3; passed += 1) await commands.nextBlock();
  await Promise.all(HOMES.map((name) => commands.end(name)));
  return homes;
}

/** Puts the outboxes, the meters and the clock where they would be after the standstill. */
async function standStill(
  commands: SteppedStreet,
  homes: readonly RewiredHome[],
  roster: Roster,
  { blocks }: StoredChain,
  flows: readonly (readonly Flow[])[],
): Promise<void> {
  const { readings } = blocks.at(-1)!.body.intervals.at(-1)!;
  for (const [at, home] of homes.entries()) {
    const { id } = roster.members.find(({ name }) => name === home.name)!;
    const last = readings.find(({ reading }) => reading.member === id)!.reading;
    await fillOutbox(commands.path(home.name), roster, last, flows[at]!);
    home.connect(1, serialOf(at, 1), START_WH + sum(flows[at]!.map(({ consumedWh }) => consumedWh)));
    home.connect(2, serialOf(at, 2), 0, START_WH + sum(flows[at]!.map(({ generatedWh }) => generatedWh)));
  }
  await commands.clock.stepTo(commands.clock.nowMs() + flows[0]!.length * QUARTER_MS);

  // A gateway that starts weeks after its last block distrusts its clock, unlike one that has kept running.
  for (const name of HOMES)
    await commands.run(
      `clock confirm --time ${new Date(commands.clock.nowMs()).toISOString().slice(0, 19)}Z --data ~/${name}`,
    );
}

/** Starts each gateway alone and suspends it, so that the measurement leaves out the starts. */
async function reconnect(commands: SteppedStreet, programs: readonly string[], intervals: number) {
  const gateways: GatewayProcess[] = [];
  try {
    for (const [at, name] of HOMES.entries()) {
      const command = onSmallMachine([process.execPath, programs[at]!]);
      const settings = { ...SMALL_MACHINE_ENV, NODE_OPTIONS: process.env.NODE_OPTIONS, EDSO_PAGE_PORT: "0" };
      const gateway = startGateway(commands.path(name), settings, { command });
      gateways.push(gateway);
      await untilAnswering([gateway]);
      await sleep(ALONE_MS);
      gateway.child.kill("SIGSTOP");
    }

    const cpuBeforeMs = gateways.map(({ pid }) => cpuMsOf(pid));
    const fromMs = performance.now();
    for (const { child } of gateways) child.kill("SIGCONT");
    await untilSettled(gateways, intervals);
    const durationMs = performance.now() - fromMs;
    const cpuMs = gateways.map(({ pid }, at) => cpuMsOf(pid) - cpuBeforeMs[at]!);

    // The street must go on, and settle any energy that the catch-up has left behind.
    await untilOutboxesEmpty(commands, gateways);
    const costs = gateways.map(({ pid }, at) => ({
      cpuMs: cpuMs[at]!,
      peakResidentMiB: peakResidentMiB(pid),
    }));
    return { durationMs, costs };
  } finally {
    for (const { child } of gateways) child.kill("SIGCONT");
    await Promise.all(gateways.map((gateway) => gateway.stop()));
  }
}

/** Follows the logs, because requests for the status would cost the gateways CPU time. */
async function untilSettled(gateways: readonly GatewayProcess[], intervals: number): Promise<void> {
  const hasSettled = (gateway: GatewayProcess) =>
    sum(gateway.named("block.committed").map((block) => Number(block.intervals))) >= intervals;
  for (const endMs = performance.now() + STALLED_MS; !gateways.every(hasSettled); await sleep(POLL_MS)) {
    const stuck = gateways.find(({ isRunning }) => !isRunning || performance.now() > endMs);
    if (stuck !== undefined)
      throw new Error(`${stuck.directory} did not catch up:\n${stuck.output.slice(-3_000)}`);
  }
}

async function untilOutboxesEmpty(
  commands: SteppedStreet,
  gateways: readonly GatewayProcess[],
): Promise<void> {
  for (let blocks = 0; blocks < MOST_BLOCKS_AFTER; blocks += 1) {
    await nextBlock(commands.clock, gateways);
    const statuses = await Promise.all(gateways.map(({ directory }) => agentAt(directory).status()));
    if (statuses.every(({ outboxReadings }) => outboxReadings === 0)) return;
  }
}

/** The homes take turns to generate, so that nobody reaches the credit limit. */
function drawFlows(intervals: number): readonly (readonly Flow[])[] {
  const draw = drawFor(1, "flows");
  return HOMES.map((_, at) =>
    Array.from({ length: intervals }, (_, interval) => ({
      generatedWh: interval % HOMES.length === at ? EXACT_WH * draw.integer(2, 12) : 0,
      consumedWh: EXACT_WH * draw.integer(1, 2),
    })),
  );
}

function tradableWh(flows: readonly (readonly Flow[])[]): number {
  const inInterval = (interval: number) => {
    const positions = flows.map((home) => home[interval]!.generatedWh - home[interval]!.consumedWh);
    return Math.min(sum(positions.filter((wh) => wh > 0)), -sum(positions.filter((wh) => wh < 0)));
  };
  return sum(flows[0]!.map((_, interval) => inInterval(interval)));
}

/** Returns the CPU time of `edso ledger verify`, in all its threads. No other child may end meanwhile. */
async function verifyCpuMs(commands: SteppedStreet): Promise<number> {
  // @source proc_pid_stat(5): cutime and cstime are the 14th and 15th field after the command's name.
  const childrenMs = () =>
    TICK_MS *
    sum(readFileSync("/proc/self/stat", "latin1").split(") ")[1]!.split(" ").slice(13, 15).map(Number));
  const beforeMs = childrenMs();
  await commands.run(`ledger verify --data ~/${HOMES[0]}`);
  return childrenMs() - beforeMs;
}

function peakResidentMiB(pid: number): number {
  return Number(/^VmHWM:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, "latin1"))?.[1]) / 1_024;
}

function serialOf(place: number, unitId: number): number {
  return 100 * (place + 1) + unitId;
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
