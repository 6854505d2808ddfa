/** Verifies one row of a tenant's day in the browser, starting from the genesis. Loaded on demand. */

import { type IntervalRow, intervalRowOf, lateRowOf } from "../../app/statements/intervalRow.ts";
import { isPricedRight } from "../../app/statements/lateFacts.ts";
import { fromHex, toHex } from "../../core/bytes.ts";
import { decode } from "../../core/codec.ts";
import type { Block, BlockHeader } from "../../core/ledger/blocks/block.ts";
import { checkProof } from "../../core/ledger/proofs/checkProof.ts";
import { readProof } from "../../core/ledger/proofs/proofFile.ts";
import type { ProvenReading } from "../../core/ledger/proofs/provenFacts.ts";
import { readingsIn } from "../../core/ledger/proofs/shownFacts.ts";
import { statementLines } from "../../core/ledger/reports/statementLine.ts";
import { isShareOf } from "../../core/ledger/settlement/meterDifference.ts";
import type { SettledInterval } from "../../core/ledger/settlement/settledInterval.ts";
import { streetLeaf, streetTotalsDecoder } from "../../core/ledger/settlement/streetTotals.ts";
import { rootAlong } from "../../core/ledger/state/merkle.ts";
import { encodeReading } from "../../core/metering/reading.ts";
import { latePeriodOf } from "../../core/site/tenancy.ts";
import { wh } from "../../core/units.ts";
import type { IntervalRowProof } from "../../web/site/siteViews.ts";

/** The result of verifying a row. A check is null if it was skipped, and omitted if the row has no such share. */
export type CheckedIntervalRow = {
  readonly checks: Partial<Record<"signed" | "row" | "price" | "gap" | "solar", boolean | null>>;
  readonly chainId: string;
  readonly meters: ProvenReading["meters"];
};

const REFUSED: CheckedIntervalRow = { checks: { signed: false }, chainId: "", meters: [] };

/**
 * Verifies the proof of a row and compares it with the displayed figures.
 *
 * @param isTampered changes a register by 1 Wh first, to demonstrate that verification can fail
 */
export function checkIntervalRow(
  shown: IntervalRow,
  given: IntervalRowProof,
  isTampered: boolean,
): CheckedIntervalRow {
  const read = readProof(fromHex(given.proof));
  const block = read.kind === "accept" ? read.value.inclusionProofs[0]?.block : undefined;
  if (block === undefined) return REFUSED;
  const checked = checkProof(
    fromHex(isTampered ? tampered(given.proof, block) : given.proof),
    fromHex(given.genesis),
  );
  if (!checked.isProven) return REFUSED;
  const {
    header,
    body: {
      late: [late],
      intervals: [settled],
    },
  } = block;
  const proven = late
    ? lateRowOf(latePeriodOf(late.signed.reading, late.correction), header.height, late.correction.member)
    : settled && intervalRowOf(settled, header.height, shown.point);
  const priced = statementLines(block, new Set([shown.point])).flatMap(
    (line) => isPricedRight(block, line) ?? [],
  );
  return {
    checks: {
      signed: true,
      row:
        !!proven &&
        Object.entries(proven).every(([name, value]) => shown[name as keyof IntervalRow] === value),
      price: priced.length === 0 ? null : !priced.includes(false),
      ...(settled?.main &&
        (shown.gapWh !== 0 || settled.main.rule === "consumption") && {
          gap: isShareOf(settled.main, consumedIn(settled), BigInt(shown.gapWh)),
        }),
      ...solarCheck(shown, given, header),
    },
    chainId: checked.steps.find((step) => step.kind === "genesis")?.chainId ?? "",
    meters: checked.readings[0]?.meters ?? [],
  };
}

function consumedIn({ readings: [signed] }: SettledInterval): bigint {
  return signed?.reading.content.kind === "measured" ? signed.reading.content.consumed : 0n;
}

function solarCheck(
  { from, isLate, meteredWh, gapWh, localWh }: IntervalRow,
  { totals }: IntervalRowProof,
  { bodyRoot }: BlockHeader,
) {
  if (isLate || meteredWh + gapWh <= 0) return {};
  if (totals === null) return { solar: null };
  const read = decode(fromHex(totals.encoded), streetTotalsDecoder, totals.encoded.length);
  const path = totals.path.map(([isLeft, hash]) => ({ isLeft, hash: fromHex(hash) }));
  if (read.kind !== "accept" || rootAlong(streetLeaf(from, read.value), path) !== bodyRoot)
    return { signed: false };
  const { traded, baseLoad, uncovered } = read.value;
  const demand = traded + baseLoad + uncovered;
  const off = BigInt(localWh) * demand - traded * BigInt(meteredWh + gapWh);
  return traded === 0n ? {} : { solar: -demand < off && off < demand };
}

/** Flips the lowest bit of a register, which keeps the proof's length and structure valid. */
function tampered(proof: string, { body }: Block): string {
  const [signed] = readingsIn(body);
  const content = signed?.reading.content;
  if (signed === undefined || content === undefined || content.kind === "missing") return "";
  const meters = content.meters.map((meter, at) => ({
    ...meter,
    end: meter.end.map((value, place) => (at + place === 0 ? wh(value ^ 1n) : value)),
  }));
  return proof.replace(
    toHex(encodeReading(signed)),
    toHex(encodeReading({ ...signed, reading: { ...signed.reading, content: { ...content, meters } } })),
  );
}
