/** Starts a home that the wizard has set up in a street of its own, and lets its meter count a known amount. */

import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import * as assert from "uvu/assert";
import { agentClient } from "../../../../agent/adapters/http/client.ts";
import { freePorts } from "../../../support/base/freePorts.ts";
import { until } from "../../../support/base/until.ts";
import { edso } from "../../../support/processes/demoProcess.ts";
import { type EdsoProcess, startGateway } from "../../../support/processes/edsoProcess.ts";
import type { SteppedClock } from "../../../support/processes/steppedClock.ts";
import { HOUR_MS, type MeterKind, type Registers } from "./meterKinds.ts";

export type Home = {
  readonly kind: MeterKind;
  readonly data: string;
  readonly registers: Registers;
  readonly clock: SteppedClock;
};

/** What the meter counted, what the statement shows, and the agent's log. */
export type Settled = { readonly countedWh: number; readonly settledWh: number; readonly log: string };

export const LIMIT_MS = 240_000;
/** Six seconds stand for a quarter of an hour. */
const SHORT_INTERVALS = ["--interval-seconds", "6", "--time-lapse", "150"];
/** Time for the agent to start or to wake up before a full hour. */
const LEAD_MS = 30_000;
const STEPS = 13;
const STEP_WH = 7;
const STEP_MS = 1_000;
const HOURLY_WH = 1_230;

export async function settle(home: Home): Promise<Settled> {
  const { kind, data, clock } = home;
  const hour = Math.floor(clock.nowMs() / HOUR_MS) + 2;
  const timing = kind.isHourly
    ? ["--interval-seconds", "3600", "--first-interval", `${hour}`]
    : SHORT_INTERVALS;
  const files = [
    join(data, "enrolment.cbor"),
    "--out",
    join(data, "genesis.cbor"),
    "--admin-keys",
    `${data}-admin`,
  ];
  const signed = await edso(
    "admin",
    "genesis",
    ...files,
    "--street",
    "street",
    "--mode",
    "grid-tied",
    ...timing,
  );
  assert.is(signed.code, 0, signed.stderr);
  const [port, pagePort] = await freePorts(2);
  const place = { EDSO_LISTEN: `/ip4/127.0.0.1/tcp/${port}`, EDSO_PAGE_PORT: `${pagePort}` };
  if (kind.isHourly) await clock.stepTo(hour * HOUR_MS - LEAD_MS);
  const agent = startGateway(data, { ...place, ...(kind.isHourly && clock.env) });
  try {
    await agent.logged("metering.began", 1, LIMIT_MS);
    const countedWh = await (kind.isHourly ? countAnHour(home, agent, hour) : countInSteps(home, agent));
    return { countedWh, settledWh: await settledWh(home), log: JSON.stringify(agent.events) };
  } catch (error) {
    console.log(agent.events.slice(-12));
    throw error;
  } finally {
    await agent.stop();
  }
}

/** Counts across several intervals. Each end lies between two measured intervals, so that no energy is outside them. */
async function countInSteps({ kind, data, registers }: Home, agent: EdsoProcess): Promise<number> {
  await untilMeasured(data, agent);
  for (let step = 0; step < STEPS; step++) {
    registers[kind.counts] += STEP_WH;
    await sleep(STEP_MS);
  }
  await agent.logged("block.committed", agent.named("block.committed").length + 2, LIMIT_MS);
  await untilMeasured(data, agent);
  // A catch-up reading for a missed interval follows the next measured one.
  await agent.logged("block.committed", agent.named("block.committed").length + 2, LIMIT_MS);
  return STEPS * STEP_WH;
}

/** Counts between two full hours, and skips most of the time between them. */
async function countAnHour(
  { kind, registers, clock }: Home,
  agent: EdsoProcess,
  hour: number,
): Promise<number> {
  await until("the first counters have passed", () => clock.nowMs() > hour * HOUR_MS + 15_000, LIMIT_MS);
  registers[kind.counts] += HOURLY_WH;
  await clock.stepTo((hour + 1) * HOUR_MS - LEAD_MS);
  await agent.logged("block.committed", 1, LIMIT_MS);
  return HOURLY_WH;
}

async function untilMeasured(data: string, agent: EdsoProcess): Promise<void> {
  const client = agentClient(join(data, "agent.sock"));
  const endsAtMs = performance.now() + LIMIT_MS;
  for (;;) {
    await agent.logged("block.committed", agent.named("block.committed").length + 1, LIMIT_MS);
    const intervals = await client.intervals(agent.named("block.committed").at(-1)?.height as never);
    if (intervals?.at(-1)?.members.every(({ missing }) => !missing)) return;
    assert.ok(performance.now() < endsAtMs, "no interval was measured");
  }
}

/** Returns the energy on the statement in the direction that counted, and checks that the other has none. */
async function settledWh({ kind, data }: Home): Promise<number> {
  const { stdout, stderr } = await edso("statement", "--data", data, "--json");
  const { generated, lateGenerated, consumed, lateConsumed } = JSON.parse(stdout || stderr).energyWh;
  const importWh = consumed + lateConsumed;
  const exportWh = generated + lateGenerated;
  assert.is(kind.counts === "importWh" ? exportWh : importWh, 0);
  return { importWh, exportWh }[kind.counts];
}
