/**
 * Derives statement lines from a block. Each line is one change to a household's account, with a reference to
 * the ledger entry that proves it.
 *
 * @source docs/reference/protocol/settlement.md, "Statements"
 */

import type { AccountId, NamedAccount } from "../../market/accounts.ts";
import type { Residual } from "../../market/balance.ts";
import type { Payment } from "../../market/payment.ts";
import type { FuelAmounts } from "../../market/provenance.ts";
import { costOf, type Settlement, worthOf } from "../../market/settle.ts";
import { accountNumber } from "../../market/siteAccount.ts";
import type { MemberId } from "../../membership/address.ts";
import type { Fuel } from "../../membership/enrolment.ts";
import {
  type Height,
  type IntervalIndex,
  type MicroCoins,
  microCoins,
  type PricePerKwh,
  type Wh,
  wh,
} from "../../units.ts";
import type { Block } from "../blocks/block.ts";
import type { Correction } from "../settlement/correction.ts";
import { counterpartyOf, sidesFor } from "../settlement/correction.ts";
import type { SettledInterval } from "../settlement/settledInterval.ts";
import { bookedPostings, type CoinLine, chargeSides } from "./coinLines.ts";
import { type LineRef, SECTIONS } from "./lineRef.ts";
import { rewardLines } from "./rewardLines.ts";

/** The kind of a line. Supplier lines occur in grid-tied streets, and imbalance lines in islanded ones. */
export type LineKind =
  | "bought"
  | "sold"
  | "supplier-bought"
  | "supplier-fed-in"
  | "call-reward"
  | "imbalance"
  | "correction"
  | "beyond-rating"
  | CoinLine["kind"];

/** One change to a household's account. */
export type StatementLine = {
  readonly ref: LineRef;
  /**
   * The interval that the line concerns. For a correction over several intervals this is the last of them,
   * and for issued units it is the block's last interval.
   */
  readonly interval: IntervalIndex;
  /**
   * The interval to which the line is posted. For a correction this is later than `interval`, because closed
   * intervals never change.
   */
  readonly booked: IntervalIndex;
  readonly kind: LineKind;
  /** The other party. Null for issued units, and for late energy beyond the connection's rating. */
  readonly counterparty: AccountId | null;
  /**
   * The energy that the household received. `given` is what it delivered. A correction may have both, and its
   * `received` may be slightly negative.
   */
  readonly received: Wh;
  readonly given: Wh;
  /** The fuels of the energy, where the ledger records them. */
  readonly fuels: FuelAmounts;
  /** Null if no price was in force, or if a correction has a different price for each direction. */
  readonly price: PricePerKwh | null;
  /** What the energy cost (negative) or earned (positive), or the amount issued. */
  readonly amount: MicroCoins;
  /** Paid in addition to the price, ≥ 0. */
  readonly fee: MicroCoins;
  readonly carbon: MicroCoins;
  /**
   * What the energy cost (negative) or earned at the household's own supplier, at the street's prices. It is
   * not part of the balance. Absent if the street pays the supplier.
   */
  readonly direct?: MicroCoins;
  /**
   * What the energy would have cost (negative) or earned with the supplier alone. Absent for late energy, and
   * if the street has no currency or no supplier.
   */
  readonly alone?: MicroCoins;
  /** What the grid operator charges for a purchase from a neighbour. It is not part of the balance. */
  readonly networkCharge?: MicroCoins;
  /** Set on a compared line of a street that was not registered, whose suppliers billed all energy. */
  readonly isUnregistered?: true;
  /**
   * Set on energy from the supplier if the neighbours had no more that met the household's source
   * restriction.
   */
  readonly isRestOfCondition?: true;
  /**
   * Set only for a payment: the GridAdmin's reason, its sequence number, and that of the payment that it
   * reverses.
   */
  readonly payment?: Pick<Payment, "reason" | "booksBack"> & { readonly sequence: number };
};

/** The part of an interval that its market decides. */
export type TradedPart = Pick<SettledInterval, "interval" | "outcome" | "settlement" | "grid">;

const NOTHING = microCoins(0n);
const NO_ENERGY = wh(0n);

/** Returns the net change that a line makes to the balance. */
export function changeOf({ amount, fee, carbon }: StatementLine): MicroCoins {
  return microCoins(amount - fee - carbon);
}

/**
 * Returns a household's lines from one block, in the order in which the ledger settled them.
 *
 * @param keys all keys that the household has had
 * @param supplierFuel returns the supplier's fuel under a policy version, or null if it is not known
 */
export function statementLines(
  { header, body }: Block,
  keys: ReadonlySet<MemberId>,
  supplierFuel: (policyVersion: number) => Fuel | null = () => null,
): readonly StatementLine[] {
  return [
    ...body.late.flatMap(({ signed: { reading }, correction }, place) => {
      const ref = { height: header.height, section: SECTIONS.correction, interval: reading.interval, place };
      return correctionLines(ref, header.from, correction, keys);
    }),
    ...body.intervals.flatMap((settled) => [
      ...marketLines(header.height, settled, keys, supplierFuel),
      ...adjustmentLines(header.height, settled, keys),
      ...rewardLines(header.height, settled, keys),
      ...chargeLines(header.height, settled, keys),
    ]),
    ...body.transactions.flatMap(({ signed, refusal, closed }, place) => {
      const { content, sequence } = signed.transaction;
      const ref = { height: header.height, section: SECTIONS.transaction, interval: header.to, place };
      if (closed !== undefined) return correctionLines(ref, header.to, closed.correction, keys);
      return (refusal === null ? bookedPostings(content) : [])
        .filter(({ account }) => keys.has(account as MemberId))
        .map((side) => ({
          ...coinLine(ref, side),
          ...(side.payment && { payment: { ...side.payment, sequence } }),
        }));
    }),
  ];
}

/** Returns the lines for the trades and the residuals of one interval. */
export function marketLines(
  height: Height,
  traded: TradedPart,
  keys: ReadonlySet<MemberId>,
  supplierFuel: (policyVersion: number) => Fuel | null,
): readonly StatementLine[] {
  return [...tradeLines(height, traded, keys), ...residualLines(height, traded, keys, supplierFuel)];
}

function correctionLines(
  ref: LineRef,
  booked: IntervalIndex,
  correction: Correction,
  keys: ReadonlySet<MemberId>,
): readonly StatementLine[] {
  return sidesFor(correction, keys).map((side) =>
    seenBy(side, correction, correctionLine(ref, booked, correction)),
  );
}

/**
 * Returns the lines for adjustments. One that moves no energy still gets a line, so that the household sees
 * it.
 */
function adjustmentLines(
  height: LineRef["height"],
  { interval, adjustments = [] }: SettledInterval,
  keys: ReadonlySet<MemberId>,
): readonly StatementLine[] {
  return adjustments.flatMap((adjustment, place): StatementLine[] => {
    const line = correctionLine(
      { height, section: SECTIONS.adjustment, interval, place },
      interval,
      adjustment,
    );
    if (line.given > 0n) return sidesFor(adjustment, keys).map((side) => seenBy(side, adjustment, line));
    return keys.has(adjustment.member)
      ? [{ ...line, kind: "beyond-rating", counterparty: null, price: null }]
      : [];
  });
}

/**
 * Returns the line from one party's point of view. On a site, the house is the other party to a member's late
 * energy, so its line is the reverse.
 */
function seenBy(side: MemberId, { member }: Correction, line: StatementLine): StatementLine {
  if (side === member) return line;
  return {
    ...line,
    counterparty: member,
    received: line.given,
    given: line.received,
    amount: microCoins(-line.amount),
  };
}

/** Returns the line of a correction for its member. */
export function correctionLine(ref: LineRef, booked: IntervalIndex, correction: Correction): StatementLine {
  const { against, consumed, generated, prices, policyVersion, amount } = correction;
  const isOneWay = policyVersion !== null && (consumed === 0n || generated === 0n) && !correction.basis?.met;
  const price = generated === 0n ? prices.consumed : prices.generated;
  return {
    ref,
    interval: ref.interval,
    booked,
    kind: "correction",
    counterparty: against === "quarantined" ? null : counterpartyOf(against),
    received: consumed,
    given: generated,
    fuels: [],
    price: isOneWay ? price : null,
    amount,
    fee: NOTHING,
    carbon: NOTHING,
    ...(correction.isDirect && { direct: directAmount(correction) }),
  };
}

function directAmount({ generated, consumed, prices, basis }: Correction): MicroCoins {
  const met = basis?.met ?? 0n;
  return microCoins(worthOf(generated - met, prices.generated) - costOf(consumed - met, prices.consumed));
}

/** Returns what energy would have cost or earned at the supplier, if the block records the supplier's prices. */
function aloneOf(
  settlement: Settlement | null,
  energy: Wh,
  isGiven: boolean,
): Pick<StatementLine, "alone" | "isUnregistered"> {
  const prices = settlement?.supplier;
  if (prices === undefined) return {};
  return {
    alone: isGiven ? worthOf(energy, prices.supplierBuys) : microCoins(-costOf(energy, prices.supplierSells)),
    ...(prices.community?.isRegistered === false && { isUnregistered: true }),
  };
}

function chargeLines(height: Height, { interval, charges = [] }: SettledInterval, keys: ReadonlySet<string>) {
  return charges.flatMap((charge) => {
    const ref = { height, section: SECTIONS.charge, interval, place: accountNumber(charge.account) };
    return chargeSides(charge).flatMap((side) => (keys.has(side.account) ? [coinLine(ref, side)] : []));
  });
}

function coinLine(ref: LineRef, { kind, counterparty, amount }: CoinLine): StatementLine {
  return {
    ref,
    interval: ref.interval,
    booked: ref.interval,
    kind,
    counterparty,
    received: NO_ENERGY,
    given: NO_ENERGY,
    fuels: [],
    price: null,
    amount,
    fee: NOTHING,
    carbon: NOTHING,
  };
}

function tradeLines(
  height: LineRef["height"],
  { interval, outcome, settlement }: TradedPart,
  keys: ReadonlySet<MemberId>,
): readonly StatementLine[] {
  const networkCharge = settlement?.supplier?.community?.networkCharge;
  return outcome.trades.flatMap(({ from, to, wh: amount }, place): StatementLine[] => {
    if (!keys.has(from) && !keys.has(to)) return [];
    const entry = settlement?.trades[place];
    const ref = { height, section: SECTIONS.trade, interval, place };
    const fuels = entry?.fuels ?? [];
    const price = entry?.price ?? null;
    const bought: StatementLine = {
      ref,
      interval,
      booked: interval,
      fuels,
      price,
      kind: "bought",
      counterparty: from,
      received: amount,
      given: NO_ENERGY,
      amount: microCoins(-(entry?.paid ?? 0n)),
      fee: entry?.fee ?? NOTHING,
      carbon: entry?.carbon ?? NOTHING,
      ...aloneOf(settlement, amount, false),
      ...(networkCharge ? { networkCharge: costOf(amount, networkCharge) } : {}),
    };
    const sold: StatementLine = {
      ref,
      interval,
      booked: interval,
      fuels,
      price,
      kind: "sold",
      counterparty: to,
      received: NO_ENERGY,
      given: amount,
      amount: entry?.received ?? NOTHING,
      fee: NOTHING,
      carbon: NOTHING,
      ...aloneOf(settlement, amount, true),
    };
    return [...(keys.has(to) ? [bought] : []), ...(keys.has(from) ? [sold] : [])];
  });
}

const RESIDUAL_KINDS = {
  bought: { kind: "supplier-bought", counterparty: "supplier" },
  imbalance: { kind: "imbalance", counterparty: "imbalance" },
  "fed-in": { kind: "supplier-fed-in", counterparty: "supplier" },
} as const satisfies Record<
  Residual["kind"],
  { readonly kind: LineKind; readonly counterparty: NamedAccount }
>;

function residualLines(
  height: LineRef["height"],
  { interval, outcome, settlement, grid }: TradedPart,
  keys: ReadonlySet<MemberId>,
  supplierFuel: (policyVersion: number) => Fuel | null,
): readonly StatementLine[] {
  return outcome.residuals.flatMap(({ member, kind, wh: energy }, place): StatementLine[] => {
    if (!keys.has(member)) return [];

    // A settlement lists its entries in the order of the residuals. Without a policy there is none, and the
    // line then shows energy without a price.
    const entry = settlement?.residuals[place];
    const isGiven = kind === "fed-in";
    const fuel = kind === "bought" && settlement !== null ? supplierFuel(settlement.policyVersion) : null;
    const compared = aloneOf(settlement, energy, isGiven);

    return [
      {
        ref: { height, section: SECTIONS.residual, interval, place },
        interval,
        booked: interval,
        ...RESIDUAL_KINDS[kind],
        ...(kind === "bought" &&
          grid?.conditions.some((kept) => kept.member === member) && { isRestOfCondition: true }),
        received: isGiven ? NO_ENERGY : energy,
        given: isGiven ? energy : NO_ENERGY,
        fuels: fuel === null ? [] : [[fuel, energy]],
        price: entry?.price ?? null,
        amount: microCoins(isGiven ? (entry?.amount ?? 0n) : -(entry?.amount ?? 0n)),
        fee: NOTHING,
        carbon: entry?.carbon ?? NOTHING,
        ...compared,
        // A home that pays its own supplier owes the street nothing for this line, so the amount is shown
        // apart.
        ...(compared.alone !== undefined &&
          settlement?.supplier?.paidBy === "homes" && { direct: compared.alone }),
      },
    ];
  });
}
