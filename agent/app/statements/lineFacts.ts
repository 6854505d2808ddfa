/**
 * Finds a statement line and its reading. The gateway and the browser that verifies the line share this code.
 */

import type { LineView, ProofView } from "../../api/household/accounts.ts";
import type { Difference } from "../../core/ledger/reports/difference.ts";
import { type FilteredBlock, refWithin } from "../../core/ledger/reports/filteredBlock.ts";
import { formatLineRef, type LineRef, SECTIONS } from "../../core/ledger/reports/lineRef.ts";
import { possibleSaving, savedBy } from "../../core/ledger/reports/savings.ts";
import { changeOf, type StatementLine, statementLines } from "../../core/ledger/reports/statementLine.ts";
import type { Correction } from "../../core/ledger/settlement/correction.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { Reading, SignedReading } from "../../core/metering/reading.ts";
import { isPricedRight, type LateEntry, lateEntryAt } from "./lateFacts.ts";

/** A statement line with the data it is based on. `signed` is null for a payment, which has no reading. */
export type LineFacts = {
  readonly line: StatementLine;
  readonly signed: SignedReading | null;
  readonly adjustment: Correction | undefined;
  /** The share of a site's metering difference, in Wh. */
  readonly meterDifferenceShare: bigint;
  readonly late: LateEntry | null;
  /** Whether the amount equals energy times price, or null if the line has no price. */
  readonly isPricedRight: boolean | null;
};

/** Looks up a line in an inclusion proof. Returns null if the reference matches no line of the given keys. */
export function lineFacts(
  filtered: FilteredBlock,
  keys: ReadonlySet<MemberId>,
  ref: LineRef,
): LineFacts | null {
  const within = refWithin(filtered, ref);
  if (within === null) return null;
  const line = statementLines(filtered.block, keys).find(
    (one) => formatLineRef(one.ref) === formatLineRef(within),
  );
  const settled = filtered.block.body.intervals.find(({ interval }) => interval === ref.interval);
  const adjustment = settled?.adjustments?.[0];
  const meterDifferenceShare = settled?.main?.shares[0]?.wh ?? 0n;
  return line === undefined
    ? null
    : {
        line: { ...line, ref },
        signed: readingOf(filtered, within) ?? null,
        adjustment,
        meterDifferenceShare,
        late: lateEntryAt(filtered.block, within),
        isPricedRight: isPricedRight(filtered.block, line),
      };
}

/** Converts a statement line to its JSON form, without the counterparty's name. */
export function lineFigures(line: StatementLine | Difference): Omit<LineView, "counterparty"> {
  return {
    reference: formatLineRef(line.ref),
    interval: line.interval,
    kind: line.kind,
    reason: line.payment?.reason ?? null,
    ...(typeof line.payment?.booksBack === "number" && { isReversal: true }),
    ...(line.isRestOfCondition && { isRestOfCondition: true }),
    ...("cause" in line && { cause: line.cause }),
    receivedWh: Number(line.received),
    givenWh: Number(line.given),
    price: line.price === null ? null : String(line.price),
    amount: String(line.amount),
    fee: String(line.fee),
    carbon: String(line.carbon),
    change: String(changeOf(line)),
    ...(line.direct !== undefined && { direct: String(line.direct) }),
    ...(line.alone !== undefined && { saved: String(savedBy(line)) }),
    ...(line.networkCharge !== undefined && { networkCharge: String(line.networkCharge) }),
    ...(line.isUnregistered && { wouldSave: String(possibleSaving(line)) }),
  };
}

/**
 * Returns the opening and closing registers of each meter in a reading.
 *
 * @param enrolled the household's meters
 */
export function metersOf(
  { content }: Reading,
  enrolled: readonly Pick<ProofView["meters"][number], "role">[],
): ProofView["meters"] {
  return enrolled.flatMap(({ role: enrolledRole }, at) => {
    const found = content.kind === "missing" ? undefined : content.meters[at];
    // A grid meter with one register was a consumption meter at the time.
    const role = enrolledRole === "grid" && found?.start.length === 1 ? "consumption" : enrolledRole;
    return found === undefined
      ? []
      : [{ role, startWh: found.start.map(Number), endWh: found.end.map(Number) }];
  });
}

function readingOf({ block: { body } }: FilteredBlock, { section, interval, place }: LineRef) {
  if (section === SECTIONS.transaction) return undefined;
  if (section === SECTIONS.correction) return body.late[place]?.signed;
  return body.intervals.find((settled) => settled.interval === interval)?.readings[0];
}
