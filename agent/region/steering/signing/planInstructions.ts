/** Plans the grid instructions of a deployment. The service estimates each street, and the signer divides. */
import { figureTable } from "../../../cli/shared/terminal/text.ts";
import { toHex } from "../../../core/bytes.ts";
import type { InstructionContent } from "../../../core/grid/instruction.ts";
import type { GridPeriod } from "../../../core/grid/periods.ts";
import { ceilDivided } from "../../../core/integers.ts";
import { coinsWithUnit } from "../../../core/market/coins.ts";
import { kwhText, pricePerKwh } from "../../../core/units.ts";
import { LocalTime } from "../../../input/localTime.ts";
import type { DeploymentTerms } from "../api.ts";
import { divide, intervalsWithin, spread } from "../division.ts";
import { earliestInterval } from "../leadTime.ts";
import { type Ability, omitted } from "../signingApi.ts";
import { localText, termsText } from "../termsText.ts";
import { collectStreets, type Plan, plannedEnergy } from "./plan.ts";
import { groupedLines, type Session, streetCount } from "./session.ts";

/** A deficit or a feed-in request. */
export type SharedTerms = Extract<DeploymentTerms, { kind: "deficit" | "feed-in" }>;

/** Plans the Regulator's instructions that name the supplier's key. */
export async function planSupplierKey(session: Session, key: Uint8Array): Promise<Plan> {
  const terms = { kind: "supplier-key", key: toHex(key) } as const;
  const collected = await collectStreets(session, terms, ({ number }) => ({
    content: { kind: "supplier", key, number } as const,
  }));
  const lines = [`the supplier's key is ${terms.key}`, "what a former supplier declared no longer applies"];
  return { ...collected, terms, shown: groupedLines(collected.planned.map(({ name }) => ({ name, lines }))) };
}

/** Divides a deficit or a feed-in request among the streets. `time` is the zone in which times are shown. */
export async function planShares(
  session: Session,
  terms: SharedTerms,
  time = new LocalTime(session.settings.timeZone),
): Promise<Plan> {
  type Able = { readonly period: GridPeriod; readonly ability: Ability };
  const collected = await collectStreets<Able>(
    session,
    terms,
    ({ identity: { intervalMs } }, { ability }) => {
      const period = intervalsWithin(terms, intervalMs);
      const earliest = earliestInterval(session.nowMs, intervalMs);
      if (period === null || ability === null) return omitted("no-interval");
      if (period.from >= earliest) return { period, ability };
      return omitted("too-soon", `the earliest start is ${localText(time, earliest * intervalMs)}`);
    },
  );
  const shares = divide(
    Math.max(0, terms.energyWh - collected.served.energyWh),
    collected.planned.map(({ ability }) => ability),
    terms.kind === "deficit",
  );
  const all = collected.planned.map((target, place) => ({
    ...target,
    wh: 0,
    unprovenWh: 0,
    ...shares[place],
  }));
  // A deficit of 0 Wh still carries the supplier's prices, and replaces an earlier deficit.
  const isSent = ({ wh }: { readonly wh: number }) => wh > 0 || terms.kind === "deficit";
  const planned = all
    .filter(isSent)
    .map((one) => ({ ...one, content: { ...contentOf(terms, one.wh, one.period), number: one.number } }));
  const idle = all
    .filter((one) => !isSent(one))
    .map(({ street, name }) => ({ street, name, ...omitted("no-share") }));
  const rows = planned.map((one) => [one.name, kwhText(one.wh), kwhText(one.unprovenWh)]);
  const shown = [
    ...(rows.length === 0 ? [] : figureTable(["street", "share kWh", "above its estimate"], rows)),
    `${termsText(terms, time, session.settings.currency)} (${time.zone})`,
    ...sumLines(session, terms, { ...collected, planned }),
  ];
  return { ...collected, terms, planned, shown, leftOut: [...collected.leftOut, ...idle] };
}

function contentOf(terms: SharedTerms, shareWh: number, period: GridPeriod): InstructionContent {
  const spans = spread(shareWh, period);
  if (terms.kind === "feed-in") {
    const price = pricePerKwh(BigInt(terms.priceMicroPerKwh));
    return { kind: "call", spans: spans.filter(({ wh }) => wh > 0n).map((span) => ({ ...span, price })) };
  }
  const stated = (micro: string | null) => (micro === null ? null : pricePerKwh(BigInt(micro)));
  const prices = { sells: stated(terms.sellsMicroPerKwh), buys: stated(terms.buysMicroPerKwh) };
  return { kind: "supply", spans: spans.map(({ from, to, wh }) => ({ from, to, deficit: wh, ...prices })) };
}

function sumLines(
  { settings }: Session,
  terms: SharedTerms,
  plan: Pick<Plan, "planned" | "served">,
): string[] {
  const nowWh = plannedEnergy(plan);
  const { served } = plan;
  const lackingWh = terms.energyWh - nowWh - served.energyWh;
  const lines = [`${kwhText(nowWh)} kWh are divided among ${streetCount(plan.planned.length)}`];
  if (served.streets > 0) lines.push(`${kwhText(served.energyWh)} kWh were signed before`);
  if (terms.kind === "feed-in") {
    const cost = ceilDivided(BigInt(nowWh + served.energyWh) * BigInt(terms.priceMicroPerKwh), 1_000n);
    lines.push(`the supplier pays at most ${coinsWithUnit(cost, settings.currency)} for the energy`);
  }
  if (lackingWh > 0)
    lines.push(`warning: the streets cannot give enough; ${kwhText(lackingWh)} kWh are missing`);
  return lines;
}
