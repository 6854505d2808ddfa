/** Checks the ledger, its pruning and the disconnections against the true time. */

import { CUT_HOURS, KEEP_DAYS } from "./bounds.ts";
import { sumOf } from "./range.ts";
import type { Books, Records, Sighting, Violation } from "./records.ts";
import { DAY_MS, HOUR_MS, overlaps, QUARTER_MS, timeText } from "./time.ts";
import { isFollowed, type Truth } from "./truth.ts";

type Finding = (truth: Truth, sighting: Sighting, books: Books) => string | null;

/** Returns the first violation of each check, because one fault is seen many times in a row. */
export function checkTime(truth: Truth, { sightings, books }: Records): readonly Violation[] {
  const seen = sightings.filter(({ atMs }) => atMs >= truth.plan.startMs);
  const checks = { "ledger-ahead": ahead, "ledger-stalled": stalled, pruning: prunedEarly, cut: wrongCut };
  return Object.entries(checks).flatMap(([check, find]) => {
    const first = seen.find((sighting) => find(truth, sighting, books) !== null);
    return first === undefined
      ? []
      : [{ check, detail: `at ${timeText(first.atMs)} ${find(truth, first, books)}` }];
  });
}

/** Returns the true time, or the latest time that a followed wrong clock has shown if that is later. */
function latestShownMs(truth: Truth, atMs: number): number {
  const shownMs = truth.plan.incidents
    .filter(isFollowed)
    .filter(({ fromMs }) => fromMs <= atMs)
    .map(({ toMs, offsetMs }) => Math.min(atMs, toMs) + offsetMs);
  return Math.max(atMs, ...shownMs);
}

const ahead: Finding = (truth, { atMs, closedUntilMs }) =>
  closedUntilMs > atMs && closedUntilMs > latestShownMs(truth, atMs)
    ? `the ledger is closed until ${timeText(closedUntilMs)}`
    : null;

const stalled: Finding = (truth, { atMs, closedUntilMs }) => {
  const isOut = truth.gatewayOutages.some((one) => overlaps(one, { fromMs: atMs, toMs: atMs + 1 }));
  return isOut || closedUntilMs > atMs - QUARTER_MS
    ? null
    : `the ledger stands at ${timeText(closedUntilMs)}`;
};

/** Age is counted from the ledger's end. So while a followed wrong clock makes it lead, blocks age by that lead. */
const prunedEarly: Finding = (truth, { atMs, prunedUntilMs }) => {
  if (prunedUntilMs === null || atMs - prunedUntilMs >= KEEP_DAYS * DAY_MS) return null;
  const isEarly = latestShownMs(truth, atMs) - prunedUntilMs < KEEP_DAYS * DAY_MS;
  return isEarly ? `the blocks up to ${timeText(prunedUntilMs)} are pruned` : null;
};

/** Only a tenant in debt is disconnected, and only by day. A followed wrong clock shifts the day. */
const wrongCut: Finding = (truth, { atMs, cut }, { lines }) => {
  if (cut.length === 0 || truth.isMisdated({ fromMs: atMs, toMs: atMs + 1 })) return null;
  const hour = (atMs % DAY_MS) / HOUR_MS;
  if (hour < CUT_HOURS.from || hour >= CUT_HOURS.until) return `${cut.join(" and ")} is cut off at night`;
  const { payments, standingCharges } = truth.plan;
  const mayOwe = (flat: string) => {
    const tenancy = truth.tenanciesUntil(atMs).find((one) => one.flat === flat && one.toMs === atMs);
    if (tenancy === undefined) return false;
    const { tenant, fromMs } = tenancy;
    const paid = payments.filter((one) => one.tenant === tenant && one.atMs < atMs - QUARTER_MS);
    const used = lines.filter((line) => line.tenant === tenant && line.toMs <= atMs);
    const standing =
      ((atMs - fromMs) / QUARTER_MS) * Math.max(...standingCharges.map(({ amount }) => amount));
    return sumOf(paid.map(({ amount }) => amount)) < standing + sumOf(used.map(({ cost }) => cost));
  };
  const wronged = cut.find((flat) => !mayOwe(flat));
  return wronged === undefined ? null : `${wronged} is cut off without a debt`;
};
