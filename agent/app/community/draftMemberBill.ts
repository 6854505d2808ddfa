/** Builds the unnumbered bill of a member from the operator's values. */

import type { Bill, PriceLine } from "../../api/printed/bills.ts";
import type { Doubt } from "../../api/printed/community.ts";
import { groupsOf } from "../../base/groupsOf.ts";
import { totalOf } from "../../base/totalOf.ts";
import { converted } from "../../config/policy/datedSettings.ts";
import type { BankDetails } from "../../config/stored/bankDetailsFile.ts";
import { msg } from "../../input/message.ts";
import { centsOf, taxedLines, taxesOf } from "../accounts/bills/figures.ts";
import { amountOf } from "../accounts/bills/ownLines.ts";
import type { Part } from "../accounts/bills/runParts.ts";
import { taxDetailsOf } from "../accounts/bills/taxDetails.ts";
import type { Movement } from "../accounts/books/movement.ts";
import { paymentTermsOf } from "../accounts/document/paymentTerms.ts";
import { paymentReference } from "../accounts/paymentReference.ts";
import { sumOf } from "../accounts/site/tally.ts";
import { type Community, INTERVAL_MS } from "./community.ts";
import { CommunityError } from "./communityError.ts";
import { type DaySpan, dateOfDay, dayAt, overlapOf, overlaps } from "./days.ts";
import { heldDays, isProvisional, type PointEnergy, whOf } from "./memberEnergy.ts";
import { openingBalanceOf } from "./openingBalance.ts";
import { missingPrices, type PricedSupply, pricedSupplies } from "./tariffs.ts";

export type MemberFacts = {
  readonly points: readonly PointEnergy[];
  readonly isImbalanced: boolean;
  readonly bankDetails: BankDetails | undefined;
  readonly movements: readonly Movement[];
  readonly nowMs: number;
};

export function daysOfPart(
  { time }: Pick<Community, "time">,
  { from, to }: Pick<Part, "from" | "to">,
): DaySpan {
  return { from: dayAt(time, from * INTERVAL_MS), to: dayAt(time, to * INTERVAL_MS) };
}

/**
 * Returns the bill without the previous balance, the payments, the fee and the adjustments, which the run adds.
 *
 * @throws CommunityError `COMMUNITY_NO_PRICE`
 */
export function draftMemberBill(community: Community, part: Part, facts: MemberFacts): Bill {
  const { account, settings } = part;
  const { points, bankDetails, nowMs } = facts;
  const { issuer, notes, footer, language, currency, digits, timeZone } = settings;
  const { name = "", address = "" } = community.tenants[account] ?? {};
  const supplied = suppliedTime(community, part);
  const taxDetails = taxDetailsOf(settings, bankDetails, supplied);
  const supplies = pricedSupplies(points, settings, taxDetails.status);
  assertPriced(supplies, daysOfPart(community, part));

  const byKind = groupsOf(supplies, ({ kind }) => kind).map((same) => ({ ...same[0], ...sumOf(same) }));
  const lines = taxedLines(byKind, settings, taxDetails.status);

  const { firstBill } = community;
  const opening = openingBalanceOf(community, account).amount;
  return {
    schema: "edso.bill/2",
    number: null,
    corrects: null,
    issuedMs: nowMs,
    site: community.name,
    account,
    letter: { issuer, name, address, notes, footer },
    style: { language, currency, digits, timeZone, ...(firstBill !== undefined && { firstBill }) },
    figures: {
      ...supplied,
      meters: [],
      meteredWh: lines.reduce((sum, { wh }) => sum + wh, 0),
      gapWh: 0,
      lines,
      roundingCents: 0,
      totalCents: 0,
      taxes: taxesOf(lines, settings),
      payments: [],
      months: [],
      ...balances(community, part, facts.movements, amountOf(lines)),
    },
    prices: priceLinesOf(supplies),
    taxDetails,
    terms: paymentTermsOf(settings, bankDetails, paymentReference(community.id, account), nowMs),
    ...(opening !== 0n && { hasOpeningBalance: true }),
    openingBalance: `${opening}`,
    operator: originOf(community, facts),
    salt: "",
  };
}

function assertPriced(supplies: readonly PricedSupply[], days: DaySpan): void {
  const [why] = missingPrices(supplies, days);
  if (why === undefined) return;

  const hasTariff = supplies.find(({ price }) => price === null)?.tariff !== undefined;
  const fix = msg`enter the tariff's prices, or correct its name in the list of members`;
  throw new CommunityError("COMMUNITY_NO_PRICE", { why, ...(hasTariff && { fix }) });
}

function suppliedTime(community: Community, part: Part): Pick<Bill["figures"], "fromMs" | "toMs" | "stays"> {
  const span = daysOfPart(community, part);
  const inMs = ({ from, to }: DaySpan) => ({
    fromMs: community.time.instantOf(dateOfDay(from)),
    toMs: community.time.instantOf(dateOfDay(to)),
  });
  const held = community.members[part.account]?.holdings.filter((one) => overlaps(heldDays(one), span)) ?? [];
  return {
    ...inMs(span),
    stays: held.map((one) => ({ point: one.point, ...inMs(overlapOf(heldDays(one), span)) })),
  };
}

/** Only a member's first bill uses these balances. It opens with the opening balance and with any advance. */
function balances(community: Community, part: Part, movements: readonly Movement[], charged: bigint) {
  const day = dateOfDay(daysOfPart(community, part).from);
  const { settings } = part;
  const earlier = movements.filter(({ atMs }) => atMs < part.from * INTERVAL_MS);
  const within = movements.filter(
    ({ atMs }) => atMs >= part.from * INTERVAL_MS && atMs < part.to * INTERVAL_MS,
  );
  const opening = totalOf([openingBalanceOf(community, part.account), ...earlier], ({ amount, date }) =>
    converted(settings, amount, date, day),
  );
  const due = opening + charged + totalOf(within, ({ amount }) => amount);
  return {
    openingCents: centsOf(opening, settings),
    dueCents: centsOf(due, settings),
    dueMicroCoins: `${due}`,
  };
}

function originOf(
  { imports }: Community,
  { points, isImbalanced }: MemberFacts,
): NonNullable<Bill["operator"]> {
  const values = points.flatMap((one) => one.values);
  const sources = new Set(values.map(({ source }) => source));
  const doubts: readonly (Doubt | false)[] = [
    values.some(isProvisional) && "provisional",
    isImbalanced && "imbalance",
  ];
  return {
    points: groupsOf(points, ({ point, direction }) => `${point} ${direction}`).map((same) => {
      const [{ point, direction }] = same;
      return { point, direction, wh: whOf(same.flatMap((one) => one.values)) };
    }),
    files: imports.filter(({ number }) => sources.has(number)).map(({ name, hash }) => ({ name, hash })),
    doubts: doubts.filter((doubt) => doubt !== false),
  };
}

function priceLinesOf(supplies: readonly PricedSupply[]): PriceLine[] {
  return supplies.map(({ kind, isSale, tariff, price, wh, amount }) => ({
    kind,
    ...(isSale && { isSale }),
    ...(tariff !== undefined && { tariff }),
    priceMicroCoins: Number(price),
    wh: Number(wh),
    microCoins: `${-amount}`,
  }));
}
