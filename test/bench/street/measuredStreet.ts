/** A street of real processes of any release on 127.0.0.1. Each process sees the memory size of a Pi Zero 2 W. */

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { rm, writeFile } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { CONFIG_FILE_NAME } from "../../../agent/config/settings/configPath.ts";
import type { ConfigInput } from "../../../agent/config/settings/schema.ts";
import { renderConfig } from "../../../agent/config/settings/template.ts";
import {
  gatewayConfig,
  layOutStreet,
  type Street,
  type StreetOptions,
} from "../../../agent/demo/street/setup.ts";
import { DEFAULT_STREET, timeLapseOf } from "../../../agent/demo/street/street.ts";
import type { SimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { GatewayProcess, type UnaskedEnd } from "../../rigs/chaos/gatewayProcess.ts";
import { DEPENDENCIES, startHouseholdLine } from "../../rigs/chaos/simulatedMeters.ts";
import { OwnNetwork } from "../../support/processes/ownNetwork.ts";
import type { Run } from "../targets/figure.ts";
import { onSmallMachine, SMALL_MACHINE_ENV } from "../targets/smallMachine.ts";
import { blocksOf, isListening, peersOf } from "./gatewayLog.ts";

/**
 * A generous estimate of a start's CPU time. Intervals that end before all are linked leave a backlog of many minutes.
 */
const START_MS = { gateway: 5_000, link: 80 } as const;
/**
 * The number of gateways that start together. With too many for the cores, handshakes keep timing out and repeating.
 */
const WAVE = 5 * availableParallelism();
const PATIENCE_MS = 900_000;
const LOOK_MS = 1_000;
const PRIVATE_DHT = join(import.meta.dirname, "../../support/network/runPrivateDht.ts");

/** The street to run. Without `addressesOf` it has its own network, in which every packet is the street's. */
export type StreetPlan = Pick<
  StreetOptions,
  "gateways" | "intervalSeconds" | "addressesOf" | "isShowcase"
> & {
  /** The default is `islanded`. */
  readonly mode?: StreetOptions["mode"];
  /** If set, the first interval is the one in which the gateways start, and so has no readings. */
  readonly hasBegun?: true;
  /** If set, the gateways have no addresses, and connect automatically through a DHT in their own network. */
  readonly isAutomatic?: true;
  /** Settings that replace those of the demo on every gateway. */
  readonly settings?: Partial<ConfigInput>;
  /** Returns the flags for Node, by the gateway's index. */
  readonly nodeFlags?: (index: number) => readonly string[];
  /** Returns the path of Node, by the gateway's index. The default is that of this process. */
  readonly nodeOf?: (index: number) => string;
  /** The factor by which all clocks of this process and its children are slowed. The default is 1. */
  readonly slowed?: number;
};

/** A street whose gateways are all linked with each other. */
export type MeasuredStreet = {
  readonly gateways: readonly GatewayProcess[];
  readonly intervalMs: number;
  readonly firstIntervalAtMs: number;
  /**
   * Wraps a command so that it runs in the gateways' network and sees their memory size. It may begin with
   * `NAME=value`.
   */
  readonly beside: (command: readonly string[]) => readonly [string, ...string[]];
  /** Wraps a command so that it runs in the gateways' network. */
  readonly inside: MeasuredStreet["beside"];
  /** Waits for a condition. Throws if a gateway ends unexpectedly, or after a quarter of an hour. */
  readonly until: (what: string, holds: () => boolean) => Promise<void>;
};

/** Runs `use` with the street, and then stops and removes the street. */
export async function withStreet<Result>(
  run: Pick<Run, "program" | "tell">,
  plan: StreetPlan,
  use: (street: MeasuredStreet) => Promise<Result>,
): Promise<Result> {
  const laidOut = await layOut(plan);
  const network = plan.addressesOf === undefined ? await OwnNetwork.open() : null;
  const lines: SimulatedLine[] = [];
  const ends: string[] = [];
  const inside: MeasuredStreet["inside"] = (command) => network?.inside(command) ?? ["env", ...command];
  const beside = (command: readonly string[]) => inside(commandOf(command));
  const gateways = laidOut.places.map((place, index) => {
    const node = [plan.nodeOf?.(index) ?? process.execPath, ...(plan.nodeFlags?.(index) ?? [])];
    const onEnd = (end: UnaskedEnd) => ends.push(`${end.name} has ended`, ...end.tail);
    return new GatewayProcess(place, onEnd, beside([...node, run.program]));
  });
  const until = async (what: string, holds: () => boolean) => {
    const fromMs = Date.now();
    for (; !holds(); await sleep(LOOK_MS)) {
      if (ends.length > 0) throw new Error(ends.join("\n"));
      if (Date.now() - fromMs > PATIENCE_MS) throw new Error(`still not so: ${what}`);
    }
    run.tell(`${plan.gateways} gateways: ${what}, after ${Math.round((Date.now() - fromMs) / 1000)} s`);
  };
  const dht = plan.isAutomatic ? startDht(inside) : null;
  try {
    const automatic = dht && { autoConnect: true, bootstrapNodes: [await bootstrapNodeOf(dht)] };
    await startLines(laidOut, { ...plan, settings: { ...plan.settings, ...automatic } }, lines);
    await startInWaves({ gateways, until }, WAVE * (plan.slowed ?? 1));
    return await use({
      ...laidOut,
      gateways,
      intervalMs: plan.intervalSeconds * 1000,
      beside,
      inside,
      until,
    });
  } finally {
    dht?.kill();
    await Promise.all(gateways.map((gateway) => gateway.kill()));
    await Promise.allSettled([
      ...lines.map((line) => line.stop()),
      network?.close(),
      laidOut.removeSockets(),
    ]);
    await rm(laidOut.dataDir, { recursive: true, force: true });
  }
}

/** Waits until the start has no more effect: the newest block has one interval, and every reading arrived in time. */
export function untilSteady({ gateways, until }: MeasuredStreet): Promise<void> {
  return until("a block has every reading", () =>
    gateways.every((gateway) => {
      const block = blocksOf(gateway).at(-1);
      return block?.intervals === 1 && block.missing === 0;
    }),
  );
}

/** Waits for the idle time before the next interval ends, when no meter is being read for it yet. */
export function untilQuiet({ intervalMs }: MeasuredStreet): Promise<void> {
  return sleep(intervalMs - ((Date.now() + intervalMs / 10) % intervalMs) + 5);
}

async function layOut(plan: StreetPlan): Promise<Street> {
  const startMs = plan.gateways * (START_MS.gateway + plan.gateways * START_MS.link);
  const street = {
    ...plan,
    ...(plan.isAutomatic && { addressesOf: () => [] }),
    seed: "42",
    mode: plan.mode ?? "islanded",
    plan: DEFAULT_STREET,
    dataDir: null,
  } as const;
  const leadMs = Math.round(startMs / availableParallelism() / (plan.slowed ?? 1));
  return layOutStreet(street, DEPENDENCIES, plan.hasBegun ? leadMs - plan.intervalSeconds * 1000 : leadMs);
}

function startDht(inside: MeasuredStreet["inside"]): ChildProcess {
  const [file, ...args] = inside([process.execPath, "--import", "tsx", PRIVATE_DHT]);
  return spawn(file, args, { stdio: ["ignore", "pipe", "inherit"] });
}

async function bootstrapNodeOf(dht: ChildProcess): Promise<string> {
  const [line] = await once(dht.stdout!, "data", { signal: AbortSignal.timeout(PATIENCE_MS) });
  return String(line).trim().split(" ").at(-1)!;
}

async function startLines(street: Street, plan: StreetPlan, started: SimulatedLine[]): Promise<void> {
  for (const place of street.places) {
    const line = await startHouseholdLine(
      place.household,
      street.firstIntervalAtMs,
      timeLapseOf(plan.intervalSeconds),
    );
    started.push(line);
    const config = gatewayConfig(place, line.path);
    // Unless its first port is fixed, a gateway does not use mDNS, which would bypass the enrolled addresses.
    const listen = [
      ...(plan.addressesOf === undefined && !plan.isAutomatic ? [] : ["/ip4/127.0.0.1/tcp/0"]),
      ...(config.listen ?? []),
    ];
    await writeFile(
      join(place.directory, CONFIG_FILE_NAME),
      renderConfig({ ...config, ...plan.settings, listen, page: { port: 0 } }),
    );
  }
}

async function startInWaves(
  { gateways, until }: Pick<MeasuredStreet, "gateways" | "until">,
  wave: number,
): Promise<void> {
  for (let count = wave; count < gateways.length + wave; count += wave) {
    const started = gateways.slice(0, count);
    for (const gateway of started) gateway.start();
    await until(`${started.length} are linked`, () =>
      started.every((one) => isListening(one) && peersOf(one) === started.length - 1),
    );
  }
}

function commandOf(command: readonly string[]): readonly [string, ...string[]] {
  const settings = Object.entries(SMALL_MACHINE_ENV).map(([name, value]) => `${name}=${value}`);
  return onSmallMachine(["env", ...settings, ...command]);
}
