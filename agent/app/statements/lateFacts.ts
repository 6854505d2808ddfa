/**
 * Works out the period, the priced energy and the reasons of late energy. It needs only the household's part of the
 * block. `edso explain` and the dashboard put the result into words, and the browser recomputes the amount from it.
 *
 * @source docs/reference/protocol/late-energy.md
 */
import type { LateView } from "../../api/household/accounts.ts";
import { greatest, least } from "../../core/integers.ts";
import type { Block } from "../../core/ledger/blocks/block.ts";
import { type LineRef, SECTIONS } from "../../core/ledger/reports/lineRef.ts";
import type { StatementLine } from "../../core/ledger/reports/statementLine.ts";
import type { Correction } from "../../core/ledger/settlement/correction.ts";
import { closingsIn } from "../../core/ledger/settlement/settledTransaction.ts";
import { costOf, worthOf } from "../../core/market/settle.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import { MAIN_METERING_POINT } from "../../core/membership/meteringPoints.ts";
import { oldestOpen } from "../../core/metering/coverage.ts";
import { laterInterval } from "../../core/metering/interval.ts";
import type { IntervalIndex } from "../../core/units.ts";

/** A correction or an adjustment, with the first and the last interval of its reading. */
export type LateEntry = {
  readonly correction: Correction;
  readonly source: LateView["cause"];
  readonly from: IntervalIndex;
  readonly last: IntervalIndex;
};

/** The energy of one direction that has a price. `amount` is negative if the member pays. */
type PricedPart = {
  readonly direction: LateView["parts"][number]["direction"];
  readonly wh: bigint;
  readonly price: bigint;
  readonly amount: bigint;
};

/** Returns the late energy that a reference points to, or null if it points to something else. */
export function lateEntryAt({ body }: Block, { section, interval, place }: LineRef): LateEntry | null {
  if (section === SECTIONS.transaction) {
    const closing = closingsIn(body.transactions).find((one) => one.place === place);
    if (closing === undefined) return null;
    const { correction, reading } = closing;
    return { correction, source: "closing", from: reading.content.from, last: reading.interval };
  }

  if (section === SECTIONS.adjustment) {
    const correction = body.intervals.find((one) => one.interval === interval)?.adjustments?.[place];
    return correction ? { correction, source: "generator-unread", from: interval, last: interval } : null;
  }

  const late = section === SECTIONS.correction ? body.late[place] : undefined;
  if (late === undefined) return null;
  const { content } = late.signed.reading;
  return content.kind === "spanning"
    ? { correction: late.correction, source: "gap", from: content.from, last: interval }
    : { correction: late.correction, source: "reported-late", from: interval, last: interval };
}

/**
 * Describes late energy from the side of the member that used or generated it.
 *
 * @param block the block that settled it
 * @param isPoint true if the member is a site's metering point
 */
export function lateView(
  entry: LateEntry,
  { header }: Block,
  { mode, intervalMs }: Pick<GenesisBody, "mode" | "intervalMs">,
  isPoint: boolean,
): LateView {
  const figures = lateFigures(entry);
  const rule = ruleOf(entry.correction, mode, isPoint);

  // The prices came from the state before the block, which had dropped those that were replaced before this interval.
  const oldestPriced = oldestOpen(laterInterval(header.from, -1), intervalMs);
  const needsPrices = figures.parts.length > 0 || rule === "no-prices";

  return { ...figures, rule, mayLackPrices: needsPrices && figures.from < oldestPriced };
}

/** Returns the part of {@link lateView} that follows from the entry alone, so that a browser can verify it. */
export function lateFigures(entry: LateEntry): Omit<LateView, "rule" | "mayLackPrices"> {
  const { correction, source, from, last } = entry;
  const { basis } = correction;
  const parts = pricedParts(entry);

  // Only generation is priced from the time at which its meter was last read.
  const hasPricedGeneration = parts.some(({ direction }) => direction === "generated");

  return {
    from: hasPricedGeneration ? (basis?.since ?? from) : from,
    to: last + 1,
    cause: source,
    nettedWh: Number(greatest(nettedIn(entry), 0n)),
    parts: parts.map(({ direction, wh, price, amount }) => {
      return { direction, wh: Number(wh), price: String(price), amount: String(amount) };
    }),
    excludedWh: Number(basis ? basis.apart.generated + basis.apart.consumed : 0n),
  };
}

/**
 * Checks that a line's amount equals energy times price. Returns null for a line that has no price.
 *
 * @param line one of the block's lines, with its reference within that block
 */
export function isPricedRight(block: Block, line: StatementLine): boolean | null {
  const amount = line.amount + (line.direct ?? 0n);
  const late = line.kind === "correction" ? lateEntryAt(block, line.ref) : null;
  if (late === null)
    return line.price === null
      ? null
      : amount === worthOf(line.given, line.price) - costOf(line.received, line.price);
  if (late.correction.policyVersion === null) return null;

  // A site's house is the other party to its points' late energy, so its line has the opposite amount.
  const sum = pricedParts(late).reduce((total, part) => total + part.amount, 0n);
  return amount === (line.counterparty === late.correction.member ? -sum : sum);
}

function ruleOf(
  { member, against, generated, consumed, policyVersion, basis }: Correction,
  mode: GenesisBody["mode"],
  isPoint: boolean,
): LateView["rule"] {
  if (against === "quarantined") return "over-rating";
  if (generated === 0n && consumed === 0n) return "no-energy";
  if (policyVersion === null) return "no-prices";
  if (member === MAIN_METERING_POINT) return "main-meter";
  if (against === "house" && isPoint) return "house-price";
  return basis !== undefined && mode === "islanded" ? "island" : "least-favourable";
}

/** Before protocol version 3, a correction has no basis, and only that of a single interval was netted. */
function nettedIn({ correction: { basis, generated, consumed }, from, last }: LateEntry): bigint {
  return basis?.met ?? (from === last ? least(generated, consumed) : 0n);
}

function pricedParts(entry: LateEntry): readonly PricedPart[] {
  const { generated, consumed, prices, policyVersion, basis } = entry.correction;
  if (policyVersion === null) return [];
  const netted = nettedIn(entry);
  const takenWh = consumed - netted;
  const givenWh = generated - netted;

  // Before protocol version 3, a negative consumption was settled at the price of generated energy.
  const takenPrice = basis === undefined && takenWh < 0n ? prices.generated : prices.consumed;

  const parts: readonly PricedPart[] = [
    { direction: "consumed", wh: takenWh, price: takenPrice, amount: -costOf(takenWh, takenPrice) },
    {
      direction: "generated",
      wh: givenWh,
      price: prices.generated,
      amount: worthOf(givenWh, prices.generated),
    },
  ];
  return parts.filter(({ wh }) => wh !== 0n);
}
