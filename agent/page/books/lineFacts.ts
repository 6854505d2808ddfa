/** One line of a statement and its reading, found in the same way by the gateway and by the browser that checks it. */
import type { LineView, ProofView } from "../../api/household/books.ts";
import { type Excerpt, refWithin } from "../../core/ledger/reports/excerpt.ts";
import { formatLineRef, type LineRef, SECTIONS } from "../../core/ledger/reports/lineRef.ts";
import { changeOf, type StatementLine, statementLines } from "../../core/ledger/reports/statementLine.ts";
import type { Correction } from "../../core/ledger/settlement/correction.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { Reading, SignedReading } from "../../core/metering/reading.ts";

/** A payment rests on no reading. */
export type LineFacts = {
  readonly line: StatementLine;
  readonly signed: SignedReading | null;
  readonly adjustment: Correction | undefined;
  /** Of the gap to a site's main meter, Wh. */
  readonly gapShare: bigint;
};

/** @returns null when the reference is of no line of those keys */
export function lineFacts(excerpt: Excerpt, keys: ReadonlySet<MemberId>, ref: LineRef): LineFacts | null {
  const within = refWithin(excerpt, ref);
  if (within === null) return null;
  const line = statementLines(excerpt.block, keys).find(
    (one) => formatLineRef(one.ref) === formatLineRef(within),
  );
  const settled = excerpt.block.body.intervals.find(({ interval }) => interval === ref.interval);
  const [adjustment, gapShare] = [settled?.adjustments?.[0], settled?.main?.shares[0]?.wh ?? 0n];
  return line === undefined
    ? null
    : { line: { ...line, ref }, signed: readingOf(excerpt, within) ?? null, adjustment, gapShare };
}

export function lineFigures(line: StatementLine): Omit<LineView, "counterparty"> {
  return {
    reference: formatLineRef(line.ref),
    interval: line.interval,
    kind: line.kind,
    reason: line.payment?.reason ?? null,
    ...(line.isRestOfCondition && { isRestOfCondition: true }),
    receivedWh: Number(line.received),
    givenWh: Number(line.given),
    price: line.price === null ? null : String(line.price),
    amount: String(line.amount),
    fee: String(line.fee),
    carbon: String(line.carbon),
    change: String(changeOf(line)),
  };
}

/** @param enrolled the household's meters @returns their counters in that reading */
export function metersOf(
  { content }: Reading,
  enrolled: readonly Pick<ProofView["meters"][number], "role">[],
): ProofView["meters"] {
  return enrolled.flatMap(({ role }, at) => {
    const found = content.kind === "missing" ? undefined : content.meters[at];
    return found === undefined
      ? []
      : [{ role, startWh: found.start.map(Number), endWh: found.end.map(Number) }];
  });
}

function readingOf({ block: { body } }: Excerpt, { section, interval, place }: LineRef) {
  if (section === SECTIONS.transaction) return undefined;
  if (section === SECTIONS.correction) return body.late[place]?.signed;
  return body.intervals.find((settled) => settled.interval === interval)?.readings[0];
}
