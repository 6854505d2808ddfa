/** Checks that the energy in the ledger is the energy that crossed each connection. */

import { UNMETERED } from "./building.ts";
import { outside, sumOf } from "./range.ts";
import type { Books, Line, Violation } from "./records.ts";
import { contains, joined, overlaps, quartersOf, type Span, spanText, timeText } from "./time.ts";
import type { Tenancy, Truth } from "./truth.ts";

export function checkEnergy(truth: Truth, books: Books): readonly Violation[] {
  const { connections, endMs } = truth.plan;
  const linesOf = (name: string) =>
    books.lines.filter(({ point }) => point === name).sort((one, other) => one.fromMs - other.fromMs);
  return [
    ...connections
      .filter(({ kind }) => kind !== "main")
      .flatMap(({ name }) => checkPoint(truth, name, linesOf(name))),
    ...truth.tenanciesUntil(endMs).flatMap((tenancy) => checkTenancy(truth, tenancy, books.lines)),
    ...checkLosses(truth, books.lines),
    ...checkSupplier(truth, books),
  ];
}

/** Every interval is booked once, in time if it could be read, and the running total follows the true one. */
function checkPoint(truth: Truth, point: string, lines: readonly Line[]): readonly Violation[] {
  const { startMs, endMs } = truth.plan;
  const violations: Violation[] = [];
  let total = { fromMs: startMs, toMs: startMs, wh: 0 };
  for (const line of lines.filter(({ toMs }) => toMs > startMs)) {
    const what = `${point}, ${spanText(line)}`;
    if (line.fromMs !== total.toMs)
      violations.push({ check: "coverage", detail: `${what} follows ${timeText(total.toMs)}` });
    if (line.lateSpan !== null && !truth.outagesOf(point).some((one) => contains(one, line)))
      violations.push({ check: "settled-in-time", detail: `${what} is settled late, but could be read` });
    total = { fromMs: total.fromMs, toMs: line.toMs, wh: total.wh + line.wh };
    if (truth.isMisdated({ fromMs: line.toMs, toMs: line.toMs })) continue;
    const trueWh = truth.building.netWh(point, total);
    const range = { low: trueWh, high: trueWh, tolerance: truth.toleranceWh(point, total) };
    const wrong = outside("point-energy", `Wh of ${point}, ${spanText(total)}`, total.wh, range);
    violations.push(...wrong);
    // One error is reported once.
    if (wrong.length > 0) total = { fromMs: line.toMs, toMs: line.toMs, wh: 0 };
  }
  if (total.toMs !== endMs)
    violations.push({ check: "coverage", detail: `${point} is settled until ${timeText(total.toMs)}` });
  return violations;
}

/**
 * Nobody knows the register at a move during an outage, unless the manager read it. The house then pays for that
 * outage, and the tenant pays for no more than was drawn. Only a followed wrong clock can shift energy between tenants.
 */
function checkTenancy(truth: Truth, tenancy: Tenancy, lines: readonly Line[]): readonly Violation[] {
  const { flat, tenant, fromMs, toMs } = tenancy;
  const around = (spans: readonly Span[], atMs: number): Span => {
    const isRead = truth.plan.moves.some(
      (move) => move.flat === flat && move.atMs === atMs && move.isRegisterRead,
    );
    const instant = { fromMs: atMs, toMs: atMs };
    return (isRead ? undefined : spans.find((one) => overlaps(one, instant))) ?? instant;
  };
  const outages = truth.outagesOf(flat);
  const least = { fromMs: around(outages, fromMs).toMs, toMs: around(outages, toMs).fromMs };
  const most = { fromMs: around(truth.misdated, fromMs).fromMs, toMs: around(truth.misdated, toMs).toMs };
  const range = {
    low: Math.max(0, truth.building.netWh(flat, least)),
    high: truth.building.netWh(flat, most),
    tolerance: truth.toleranceWh(flat, tenancy),
  };
  const chargedWh = sumOf(lines.filter((line) => line.tenant === tenant).map(({ wh }) => wh));
  return outside(
    "tenancy-energy",
    `Wh of tenant ${tenant} in ${flat}, ${spanText(tenancy)}`,
    chargedWh,
    range,
  );
}

/** Between outages, the points together are charged no more for losses than the unmetered energy. */
function checkLosses(truth: Truth, lines: readonly Line[]): readonly Violation[] {
  const { startMs, endMs, lossesPaidBy } = truth.plan;
  const quarters = quartersOf({ fromMs: startMs, toMs: endMs });
  return joined(quarters.filter((quarter) => truth.isAllRead(quarter))).flatMap((span) => {
    const chargedWh = sumOf(lines.filter((line) => contains(span, line)).map(({ lossWh }) => lossWh));
    const high = lossesPaidBy === "house" ? 0 : truth.building.netWh(UNMETERED, span);
    const tolerance = lossesPaidBy === "house" ? 0 : truth.siteToleranceWh(span);
    return outside("losses", `Wh of losses, ${spanText(span)}`, chargedWh, { low: 0, high, tolerance });
  });
}

/** The site is charged for what crossed the grid connection. Without a main meter, nobody knows of the losses. */
function checkSupplier(truth: Truth, { supplier, mainRead, lines }: Books): readonly Violation[] {
  const { startMs, endMs } = truth.plan;
  const span = { fromMs: startMs, toMs: endMs };
  const unread = { fromMs: mainRead.at(-1)?.toMs ?? startMs, toMs: endMs };
  if (unread.fromMs < endMs && truth.mainUntilMs > endMs)
    return [{ check: "coverage", detail: `main is settled until ${timeText(unread.fromMs)}` }];
  const chargedWh = sumOf(supplier.filter((line) => contains(span, line)).map(({ wh }) => wh));
  const high = truth.building.netWh("main", span);
  const low = high - truth.building.netWh(UNMETERED, unread);
  const unknownWh = sumOf(lines.map((line) => shorterPartWh(truth, line, unread.fromMs)));
  const range = { low, high, tolerance: truth.siteToleranceWh(span) + unknownWh };
  return outside("supplier-energy", `Wh from the supplier, ${spanText(span)}`, chargedWh, range);
}

/**
 * Nobody knows a silent point's register at the moment when the main meter is retired. Its late energy is settled
 * either with the house or with the supplier, which is wrong for the part of the span on the other side of that moment.
 */
function shorterPartWh(truth: Truth, { point, fromMs, toMs }: Line, retiredMs: number): number {
  if (retiredMs <= fromMs || toMs <= retiredMs) return 0;
  const part =
    retiredMs - fromMs < toMs - retiredMs ? { fromMs, toMs: retiredMs } : { fromMs: retiredMs, toMs };
  return Math.abs(truth.building.netWh(point, part));
}
