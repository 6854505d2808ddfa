/**
 * The street that a release stored: its data directories, that release's output for them, and the final registers of
 * its meters.
 */
import { execFile } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { systemClock } from "../../agent/adapters/clock/systemClock.ts";
import type { UnixMs } from "../../agent/core/units.ts";
import { plannedMeter } from "../../drivers/simulator/plannedLine.ts";
import { type SimulatedLine, startSimulatedLine } from "../../drivers/simulator/simulatedLine.ts";

const run = promisify(execFile);

/** Metered seconds per second, as in the genesis of the stored street. */
const TIME_LAPSE = 180;
const NOON = 12 * 60;
/** The kinds of meter in every household, by unit id. */
const KINDS = {
  1: { role: "generation", definition: "eastron-sdm120", curve: { kind: "steady", ratedW: 1_000 } },
  2: { role: "consumption", definition: "eastron-sdm630", curve: { kind: "household", seed: 7 } },
} as const;
/** The rating of the connection, and therefore of the limiter that obeys curtailment orders. */
const RATED_W = 17_250;
/** More than the whole street consumes, and less than the meter can measure. */
const SOLE_PRODUCER_W = 9_000;

const FACTS_FILE = "street.json";

/** The commands whose output is stored with a street. */
export const QUESTIONS = {
  verify: ["ledger", "verify"],
  statement: ["statement"],
  trades: ["trades"],
} as const;

/** One meter, and its registers at the end of the newest stored interval. */
type StoredMeter = {
  readonly member: string;
  readonly unitId: 1 | 2;
  readonly serial: string;
  readonly importWh: number;
  readonly exportWh: number;
};

type Facts = {
  readonly height: number;
  readonly until: string;
  readonly meters: readonly StoredMeter[];
};

/** An unpacked stored street. */
export type StoredStreet = {
  /** The height of its newest block. */
  readonly height: number;
  /** The end of the newest stored interval, in Unix ms. */
  readonly untilMs: number;
  readonly members: readonly string[];
  /** The ports on 127.0.0.1 that the genesis names. */
  readonly ports: readonly number[];
  /** Returns a member's data directory. */
  directoryOf(member: string): string;
  /** Returns what the release printed for a member's `verify`, `statement` or `trades`. */
  expected(member: string, question: string): Promise<string>;
  /** Starts a household's meters, and writes their bus into its configuration. */
  startMeters(member: string, nowMs?: () => UnixMs): Promise<SimulatedLine>;
};

/** Lists the releases that have a stored street. */
export function streetVersions(): readonly string[] {
  return readdirSync(import.meta.dirname).filter((name) =>
    existsSync(join(import.meta.dirname, name, FACTS_FILE)),
  );
}

/**
 * Unpacks a release's street into an empty directory. It keeps the archive's file modes, because the agent refuses keys
 * that other users can read.
 */
export async function unpackStreet(
  version: string,
  directory: string,
  soleProducer?: string,
): Promise<StoredStreet> {
  const kept = join(import.meta.dirname, version);
  await run("tar", ["-xpzf", join(kept, "street.tar.gz"), "--no-same-owner", "-C", directory]);
  const { height, until, meters }: Facts = JSON.parse(readFileSync(join(kept, FACTS_FILE), "utf8"));
  const directoryOf = (member: string) => join(directory, "street", member);
  const members = [...new Set(meters.map(({ member }) => member))];
  const ports = members.map((member) => {
    const config = readFileSync(join(directoryOf(member), "edso.yaml"), "utf8");
    return Number(/^listen: .*\/tcp\/(\d+)/m.exec(config)?.[1]);
  });
  return {
    height,
    untilMs: Date.parse(until),
    members,
    ports,
    directoryOf,
    expected: (member, question) => readFile(join(kept, "expected", `${member}.${question}.json`), "utf8"),
    startMeters: async (member, nowMs = systemClock({ trust: "assume" }).nowMs) => {
      const line = await startLine(
        meters.filter((meter) => meter.member === member),
        plantW(member, soleProducer),
        nowMs,
      );
      const config = join(directoryOf(member), "edso.yaml");
      const text = await readFile(config, "utf8");
      await writeFile(config, text.replace(/^([ -]+port: ).*$/m, `$1${JSON.stringify(line.path)}`));
      return line;
    },
  };
}

/** Homes with equal plants rarely trade. A sole producer sells to the others in every interval. */
function plantW(member: string, soleProducer: string | undefined): number {
  if (soleProducer === undefined) return KINDS[1].curve.ratedW;
  return member === soleProducer ? SOLE_PRODUCER_W : 0;
}

function startLine(
  meters: readonly StoredMeter[],
  ratedW: number,
  nowMs: () => UnixMs,
): Promise<SimulatedLine> {
  const time = { startedAtMs: nowMs(), startMinute: NOON, timeLapse: TIME_LAPSE };
  return startSimulatedLine({
    ...time,
    settings: { baudRate: 9600, parity: "none", dataBits: 8, stopBits: 1 },
    nowMs,
    thinkTimeMs: 20,
    hasWireTime: true,
    meters: meters.map(({ unitId, serial, importWh, exportWh }) => {
      const limiter = unitId === 2 ? { ratedW: RATED_W, isObeyed: true } : null;
      const curve = unitId === 1 ? { ...KINDS[1].curve, ratedW } : KINDS[2].curve;
      const plan = { ...KINDS[unitId], curve, unitId, serial, limiter, registerSeed: 0 };
      const initial = { importWh: BigInt(importWh), exportWh: BigInt(exportWh) };
      return { ...plannedMeter(plan, time), initial };
    }),
  });
}
