/**
 * Finds the energy of meters whose gateways have reported that their counters disagreed with their power.
 *
 * @source docs/reference/doubts.md, "Causes"
 */

import { mismatchReportsFile } from "../../../config/stored/mismatchReportsFile.ts";
import { least } from "../../../core/integers.ts";
import type { Block } from "../../../core/ledger/blocks/block.ts";
import { statementLines } from "../../../core/ledger/reports/statementLine.ts";
import { oldestOpen } from "../../../core/metering/coverage.ts";
import { type MismatchPeriod, PPM, periodKey } from "../../../core/metering/mismatchPeriods.ts";
import { type Part, without } from "../bills/runParts.ts";
import { limitedEnergyIn } from "../lateEntries.ts";
import { chargedFor } from "./doubtfulPrices.ts";
import {
  addFinding,
  type Finding,
  isWithin,
  type MeterTime,
  overlapsOf,
  type Span,
  UNKNOWN_SIZE,
} from "./findings.ts";
import {
  asPeriod,
  blocksIn,
  inCurrencyOf,
  isPaidToOwnSupplier,
  type LedgerSearch,
  meterNames,
  type Owner,
  ownerOf,
  supplierCharge,
  unstatedTimes,
} from "./ledgerSearch.ts";
import { findNeighbourTrades, type WrongCounter } from "./neighbourTrades.ts";
import { byEarlierAmounts } from "./proposedEnergy.ts";

/** What a meter counted in each direction, and what its owner was billed. The index is 1 for export. */
type Counted = {
  readonly wh: [bigint, bigint];
  readonly billedWh: [bigint, bigint];
  readonly charged: [bigint, bigint];
  /** The import above the rating, which is a doubt of its own. */
  overRatingWh: bigint;
  /** How many intervals of the time have a reading. */
  intervals: number;
  /** The interval after the last block that was read. */
  until: number;
  /** A grid meter alone determines what its home buys and sells. */
  isBehindGridMeter: boolean;
};

/**
 * Adds the gateways' reports to a search.
 *
 * @param pointNamed returns the owner of a site's metering point
 */
export function readReports(
  search: LedgerSearch,
  dataDirectory: string,
  pointNamed: (name: string) => Owner | undefined,
): void {
  const kept = mismatchReportsFile(dataDirectory).read();
  if (kept === null)
    for (const { part } of search.scopes)
      addFinding(search.findings, part, {
        from: part.from,
        to: part.to,
        cause: "unreadable-reports",
        ...UNKNOWN_SIZE,
      });

  // After a change of keys, the report under the new key comes last and replaces the former one.
  const reported = new Map<Owner, Map<string, MismatchPeriod>>();
  for (const { member, periods } of [...(kept?.former ?? []), ...(kept?.reports ?? [])])
    for (const period of periods) {
      const owner = period.point === null ? ownerOf(search, member) : pointNamed(period.point);
      if (owner) reported.set(owner, (reported.get(owner) ?? new Map()).set(periodKey(period), period));
    }

  for (const [owner, periods] of reported) search.reported.set(owner.keys, [...periods.values()]);
}

export async function findMiscountedEnergy(search: LedgerSearch): Promise<void> {
  for (const owner of search.owners)
    await findInPeriods(search, owner, search.reported.get(owner.keys) ?? []);
}

async function findInPeriods(
  search: LedgerSearch,
  owner: Owner,
  periods: readonly MismatchPeriod[],
): Promise<void> {
  const end = search.ledger.head.nextInterval;
  const spanOf = ({ from, to }: MismatchPeriod) => asPeriod({ from, to: Math.min(to ?? end, end) });
  const begun = periods.filter(({ from }) => from < end);
  const wholeMetersFirst = begun.sort(
    (one, other) => Number(other.role === "grid") - Number(one.role === "grid"),
  );

  for (const [at, period] of wholeMetersFirst.entries()) {
    // Periods can overlap, and the energy of a counter must be corrected only once.
    const cause = causeOf(period);
    const isSameCounter = (one: MismatchPeriod) =>
      one.meter === period.meter &&
      causeOf(one) === cause &&
      (one.role === "grid" || one.role === period.role);
    const spans = without(spanOf(period), wholeMetersFirst.slice(0, at).filter(isSameCounter).map(spanOf));

    const isExport = directionOf(period);
    const names = meterNames(owner, period.meter);

    // The time before the stored blocks has no known amount, which must not cost the later time its proposal.
    const held = overlapsOf(spans, [{ from: search.ledger.base.nextInterval, to: end }]);
    const pruned = overlapsOf(spans, [{ from: 0, to: search.ledger.base.nextInterval }]);

    for (const span of [...pruned, ...held])
      for (const { part, meter, ...open } of await unstatedTimes(search, owner, cause, span, names, isExport))
        for (const { time, figures } of await byEarlierAmounts(search, part, open))
          for (const finding of await findingsOf(search, owner, period, { ...time, meter }, part))
            addFinding(search.findings, part, { ...finding, ...figures });

    // On a site, the main meter shows such energy as a metering difference.
    if (period.point !== null || cause === "uncounted") continue;
    const meterIn = async (time: Span) => {
      const counted = await countedIn(search, owner, period, time);
      const counters = wrongCounters(period, counted);
      return counters.length === 0 ? null : { countersAt: () => counters, until: counted.until };
    };
    await findNeighbourTrades(search, owner, held, meterIn, {
      isCertain: cause !== "direction",
      isExport,
      names,
    });
  }
}

export function causeOf({ cause, factorPpm }: MismatchPeriod): Finding["cause"] {
  return cause === "scale" && factorPpm === 0 ? "uncounted" : cause;
}

/** Returns true if a counter of an owner was reported to have counted wrong energy within a time. */
export function isMiscounted({ reported }: LedgerSearch, { keys }: Pick<Owner, "keys">, time: Span): boolean {
  return (reported.get(keys) ?? []).some(
    (one) => causeOf(one) !== "uncounted" && one.from < time.to && time.from < (one.to ?? Infinity),
  );
}

/** Returns true if a period concerns only export, false if only import, and undefined if both. */
export function directionOf({ cause, role }: MismatchPeriod): boolean | undefined {
  return cause === "scale" && role !== "grid" ? role === "generation" : undefined;
}

async function findingsOf(
  search: LedgerSearch,
  owner: Owner,
  period: MismatchPeriod,
  time: MeterTime,
  part: Part,
): Promise<readonly Finding[]> {
  const cause = causeOf(period);
  const factor = cause === "scale" ? period.factorPpm / PPM : undefined;
  const known = { ...time, cause, factor, times: [time] };

  const counted = await countedIn(search, owner, period, time);

  if (counted.isBehindGridMeter) return [];
  if (cause === "uncounted" || counted.wh.every((wh) => wh === 0n))
    return [{ ...known, ...UNKNOWN_SIZE, isSale: directionOf(period) ?? false }];

  // Without a joint contract, the doubt about the missing answer already proposes to charge nothing.
  const isCertain = cause !== "direction" && !isPaidToOwnSupplier(search, time.from);
  return wrongCounters(period, counted).flatMap(({ isExport: isSale, ownWh: own, realWh: real }) => {
    const side = isSale ? 1 : 0;

    // Both doubts together must not credit more than was counted too much.
    const wh = real < own && !isSale ? least(0n, real - own + counted.overRatingWh) : real - own;
    const stake =
      counted.billedWh[side] > 0n
        ? inCurrencyOf(search, part, (wh * counted.charged[side]) / counted.billedWh[side], time.from)
        : supplierCharge(search, time, wh, isSale, part);
    return wh === 0n ? [] : { ...known, isSale, wh, stake, proposed: isCertain ? stake : 0n };
  });
}

function wrongCounters(
  { role, cause, factorPpm }: MismatchPeriod,
  counted: Counted,
): readonly WrongCounter[] {
  const [importWh, exportWh] = counted.wh;
  const counters = [
    { isExport: false, ownWh: importWh, realWh: exportWh, homeWh: counted.billedWh[0] },
    { isExport: true, ownWh: exportWh, realWh: importWh, homeWh: counted.billedWh[1] },
  ];
  if (counted.isBehindGridMeter || importWh + exportWh === 0n) return [];
  if (cause !== "scale") return counters;

  return counters
    .filter(({ isExport }) => role !== (isExport ? "consumption" : "generation"))
    .map((one) => ({ ...one, realWh: (one.ownWh * BigInt(PPM)) / BigInt(factorPpm) }));
}

/** A reading can be settled up to 35 days after its time, so this reads on until the time has all of its readings. */
async function countedIn(
  search: LedgerSearch,
  owner: Owner,
  period: MismatchPeriod,
  time: Span,
): Promise<Counted> {
  const { base, context } = search.ledger;
  const counted: Counted = {
    wh: [0n, 0n],
    billedWh: [0n, 0n],
    charged: [0n, 0n],
    overRatingWh: 0n,
    intervals: 0,
    until: time.to,
    isBehindGridMeter: false,
  };
  if (time.from < base.nextInterval) return counted;

  for await (const block of blocksIn(search, { from: time.from, to: Number.POSITIVE_INFINITY })) {
    addBlock(search, counted, block, owner, period, time);
    counted.until = block.header.to + 1;
    const isClosed = oldestOpen(block.header.to, context.genesis.intervalMs) > time.to;
    if (isClosed || counted.intervals >= time.to - time.from) break;
  }
  return counted;
}

/** A catch-up reading that reaches beyond the time counts in proportion. */
function addBlock(
  search: LedgerSearch,
  counted: Counted,
  block: Block,
  { keys }: Owner,
  { meter, role }: MismatchPeriod,
  time: Span,
): void {
  const signed = [
    ...block.body.late.map((late) => late.signed),
    ...block.body.intervals.flatMap(({ readings }) => readings),
  ];
  for (const { member, interval, content } of signed.map(({ reading }) => reading)) {
    if (!keys.has(member) || content.kind === "missing") continue;
    const from = content.kind === "spanning" ? content.from : interval;
    const within = Math.min(interval + 1, time.to) - Math.max(from, time.from);
    if (within <= 0) continue;

    counted.intervals += within;
    const { start = [], end = [] } = content.meters.find((one) => one.meter === meter) ?? {};
    counted.isBehindGridMeter ||= end.length < 2 && content.meters.some((one) => one.end.length > 1);
    for (const [at, register] of end.entries())
      counted.wh[(end.length > 1 ? at > 0 : role === "generation") ? 1 : 0] +=
        ((register - (start[at] ?? register)) * BigInt(within)) / BigInt(interval + 1 - from);
  }

  for (const { member, to, overRating } of limitedEnergyIn(block))
    if (keys.has(member) && isWithin(time, to - 1)) counted.overRatingWh += overRating;

  for (const line of statementLines(block, keys).filter(({ interval }) => isWithin(time, interval))) {
    if (line.received > 0n === line.given > 0n) continue;
    const side = line.given > 0n ? 1 : 0;
    counted.billedWh[side] += line.received + line.given;
    counted.charged[side] += chargedFor(search, line);
  }
}
