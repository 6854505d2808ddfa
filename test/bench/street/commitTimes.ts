/** P5: from the cut-off until a gateway has the block on its disk, by the wall clock. */
import { generateKeyPairSync, sign, verify } from "node:crypto";
import { availableParallelism, loadavg } from "node:os";
import { quorum } from "../../../agent/core/consensus/quorum.ts";
import { graceMs, roundTimeoutMs } from "../../../agent/core/consensus/timing.ts";
import { round } from "../../../agent/core/units.ts";
import { statusOf } from "../../rigs/chaos/commitWatch.ts";
import type { Figure, Run } from "../targets/figure.ts";
import { median } from "../timing.ts";
import { blocksOf } from "./gatewayLog.ts";
import { LongLines } from "./longLines.ts";
import {
  type MeasuredStreet,
  type StreetPlan,
  untilQuiet,
  untilSteady,
  withStreet,
} from "./measuredStreet.ts";

const ROUND_TRIPS_MS = [20, 100] as const;
const VERIFICATIONS_TIMED = 500;

/** @param blocks measured at each round trip @returns median and slow end for each, then the median without the DSO */
export async function commitFigures(run: Run, plan: StreetPlan, blocks: number): Promise<readonly Figure[]> {
  const { gateways } = plan;
  const lines = new LongLines();
  const verifyMs = verificationMs();
  const allowedMs = () => Math.round(3 * lines.roundTripMs + 1.5 * (gateways + quorum(gateways)) * verifyMs);
  const figure = (what: string, value: number, atMost: number, baseline: string): Figure => {
    const street = `${gateways} gateways, round trip ${lines.roundTripMs} ms`;
    return { id: "P5", what: `${street}: ${what}`, unit: "ms", value, target: { atMost }, baseline };
  };
  const measure = async (street: MeasuredStreet) => {
    const figures: Figure[] = [];
    await untilSteady(street);
    if (lines.carried < (gateways * (gateways - 1)) / 2) throw new Error("some links have no delay");
    for (lines.roundTripMs of ROUND_TRIPS_MS) {
      const delays = await delaysMs(street, blocks);
      const machine = `all share ${availableParallelism()} cores, load ${loadavg()[0]?.toFixed(0)}`;
      const slowEnd = delays.toSorted((left, right) => left - right)[Math.ceil(0.99 * delays.length) - 1]!;
      figures.push(
        figure(
          "commit after the cut-off, p50",
          median(delays),
          allowedMs(),
          `a verification ${verifyMs.toFixed(2)} ms; ${machine}`,
        ),
        figure("p99", slowEnd, 2 * median(delays), `${delays.length} commits of ${blocks} blocks`),
      );
    }
    await killDso(street);
    const timeoutMs = roundTimeoutMs({ ...street, round: round(0), recentProposalDelaysMs: [] });
    const without = median(await delaysMs(street, 1));
    return [
      ...figures,
      figure("DSO dead", without, allowedMs() + timeoutMs, `shortest time-out ${timeoutMs} ms`),
    ];
  };
  return withStreet(run, { ...plan, addressesOf: lines.addressesOf }, measure).finally(() => lines.close());
}

/** @returns for the next intervals to end, at each gateway that runs */
async function delaysMs(street: MeasuredStreet, intervals: number): Promise<readonly number[]> {
  const { intervalMs, firstIntervalAtMs } = street;
  const from = Math.floor((Date.now() - firstIntervalAtMs) / intervalMs);
  const running = street.gateways.filter(({ pid }) => pid !== null);
  const delays = () =>
    running.flatMap((gateway) =>
      blocksOf(gateway)
        .flatMap((block) => Array<number>(block.intervals).fill(block.atMs))
        .map((atMs, index) => atMs - (firstIntervalAtMs + (index + 1) * intervalMs + graceMs(intervalMs)))
        .slice(from, from + intervals),
    );
  await street.until(`${intervals} more settled`, () => delays().length === intervals * running.length);
  return delays();
}

async function killDso(street: MeasuredStreet): Promise<void> {
  const name = (await statusOf(street.gateways[0]!))?.office?.dsoName;
  const dso = street.gateways.find((gateway) => gateway.name === name);
  if (dso === undefined) throw new Error("nobody says who is DSO");
  await untilQuiet(street);
  await dso.kill();
}

function verificationMs(): number {
  const { privateKey, publicKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const message = new Uint8Array(128);
  const signature = sign("sha256", message, privateKey);
  const before = process.cpuUsage();
  for (let done = 0; done < VERIFICATIONS_TIMED; done += 1) verify("sha256", message, publicKey, signature);
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000 / VERIFICATIONS_TIMED;
}
