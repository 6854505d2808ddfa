/** Explains the price of a statement line: the policy, the tariff time and the rule that applied. */

import type { LateView } from "../../api/household/accounts.ts";
import type { PricingView } from "../../api/printed/statement.ts";
import { adoptedBylaws, bylawsAt } from "../../core/council/bylaws.ts";
import type { Block } from "../../core/ledger/blocks/block.ts";
import { type LineRef, SECTIONS } from "../../core/ledger/reports/lineRef.ts";
import { afterEndText } from "../../core/ledger/reports/policyWarning.ts";
import type { StreetHistory } from "../../core/ledger/reports/streetHistory.ts";
import { isPointIn } from "../../core/ledger/reports/streetHistory.ts";
import { bylawsText } from "../../core/ledger/reports/transactionText.ts";
import type { SettledInterval } from "../../core/ledger/settlement/settledInterval.ts";
import { closingsIn } from "../../core/ledger/settlement/settledTransaction.ts";
import { type Currency, coinsText, shortCoins, unitName } from "../../core/market/coins.ts";
import { stepAt } from "../../core/market/policy.ts";
import { policiesUnder } from "../../core/market/runOn.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import { isWeekly, type Policy } from "../../core/membership/policy.ts";
import type { PriceName, Prices } from "../../core/membership/tariff.ts";
import type { LocalTime } from "../../input/localTime.ts";
import { correctionView, overRatingLines } from "../ledger/correctionView.ts";
import { type LateEntry, lateEntryAt, lateView } from "./lateFacts.ts";

/** The context that is needed to explain a price. */
export type PricingTerms = {
  readonly book: StreetHistory;
  readonly genesis: GenesisBody;
  readonly time: LocalTime;
  readonly currency: Currency;
};

const NO_POLICY = "no policy was in force, so nothing was charged or paid";
const NOT_TRADED =
  "the ledger does not trade this energy, and prices it so that reporting late gives no advantage; the final settlement replaces that price";
const DROPPED_PRICES =
  "the period began more than 35 days before it was settled; the ledger drops replaced prices after that time and uses a price of 0 in their place, whereas the final settlement takes the prices from the blocks";

const LATE_CAUSES: Readonly<Record<LateView["cause"], string>> = {
  "reported-late": "reported late",
  gap: "reported late, after a gap in the readings",
  "generator-unread": "a generation meter was not read",
  closing: "reported late",
};

const LATE_RULES = {
  "over-rating":
    "the energy exceeds the connection's rating, so it was excluded and nothing was charged or paid",
  "no-prices": "the ledger had no prices for that period, so nothing was charged or paid",
  "main-meter":
    "the main meter was read late: this is what it measured, minus what the metering points settled with the supplier in the meantime",
  "house-price":
    "the meter was read late: the house account covered this energy in the meantime, so it is settled at the house's mean price for that period (before protocol version 5, at the best price for the metering point)",
} as const;

/**
 * Explains the price of a line. Returns null for lines without a price: issued units, payments, and charges
 * passed on to an account.
 */
export function pricingOf(block: Block, ref: LineRef, terms: PricingTerms): PricingView | null {
  const late = lateEntryAt(block, ref);
  if (late !== null) return latePricing(late, block, ref, terms);
  if (ref.section === SECTIONS.transaction || ref.section === SECTIONS.charge) return null;

  const settled = block.body.intervals.find(({ interval }) => interval === ref.interval);
  const policyVersion = settled?.settlement?.policyVersion ?? null;
  const why =
    settled === undefined || policyVersion === null
      ? [NO_POLICY]
      : timelyWhy(policyVersion, settled, ref, terms);
  const more = settled ? [...islandWhy(settled, ref), ...gridWhy(settled, ref, terms)] : [];
  return { policyVersion, correction: null, why: [...why, ...more] };
}

function timelyWhy(
  version: number,
  settled: SettledInterval,
  ref: LineRef,
  terms: PricingTerms,
): readonly string[] {
  const { interval, section } = ref;
  const signed = terms.book.policies.get(version);
  const [policy] = policiesUnder(
    terms.book.bylaws,
    signed ? [{ policy: signed }] : [],
    interval,
    interval,
    terms.genesis.intervalMs,
  );
  if (signed === undefined || policy === undefined) return [`policy ${version}`];
  const usual = stepAt(policy, interval);
  const step = { ...usual, ...recordedPrices(policy, settled, ref) };
  const bylaws = bylawsText(adoptedBylaws(bylawsAt(terms.book.bylaws, interval)), terms.currency);
  const traded =
    policy.pricing === "auction"
      ? `the price was set by this interval's auction, between ${coinsText(policy.floor)} and ${perKwh(policy.cap, terms)}`
      : `neighbours trade at ${perKwh(step.trade, terms)}`;
  return [
    `policy ${version}, prices ${signed.tariff === undefined ? "in effect from" : "at"} ${local(step.from, terms)} (${terms.time.zone})`,
    ...(interval < signed.to
      ? []
      : [`the policy ended at ${local(signed.to, terms)}, and ${afterEndText(signed)}`]),
    ...(bylaws === "" ? [] : [`bylaws decided by member vote: ${bylaws}`]),
    section === SECTIONS.trade
      ? `${traded}; the buyer's fee is ${perKwh(policy.fee, terms)}`
      : signed.tariff !== undefined && terms.genesis.mode === "islanded"
        ? `the fee is ${perKwh(policy.fee, terms)}`
        : `the supplier sells at ${coinsText(step.supplierSells)} and buys at ${perKwh(step.supplierBuys, terms)}`,
    ...datedWhy(policy, pricedBy(settled, ref), { usual, step }, terms),
  ];
}

/**
 * Returns the prices that the block records for a policy with a tariff. They cannot be computed again, because
 * dated prices leave the state.
 */
function recordedPrices(policy: Policy, settled: SettledInterval, ref: LineRef): Partial<Prices> {
  const { settlement } = settled;
  if (!isWeekly(policy) || settlement === null) return {};
  const trade = ref.section === SECTIONS.trade ? settlement.trades[ref.place]?.price : undefined;
  return { ...settlement.supplier, ...(trade !== undefined && { trade }) };
}

/** Returns the price of the policy that a line was settled at, or null if something else set its price. */
function pricedBy({ outcome, grid }: SettledInterval, { section, place }: LineRef): PriceName | null {
  if (section === SECTIONS.trade) return "trade";
  const kind = section === SECTIONS.residual && !grid?.tariff ? outcome.residuals[place]?.kind : undefined;
  if (kind === "bought") return "supplierSells";
  return kind === "fed-in" ? "supplierBuys" : null;
}

/** Says whether a price that has a formula came from the market or from the weekly prices. */
function datedWhy(
  { tariff, pricing, floor, cap }: Policy,
  name: PriceName | null,
  { usual, step }: Readonly<Record<"usual" | "step", Prices>>,
  terms: PricingTerms,
): readonly string[] {
  const formula = name === null ? null : tariff?.dated?.[name];
  if (name === null || !formula || (name === "trade" && pricing === "auction")) return [];
  if (step[name] === usual[name]) return ["no market price applied, so this is the usual price"];
  const markup = `${formula.markup < 0n ? "-" : "+"} ${shortCoins(formula.markup).replace("-", "")}`;
  return [
    `this is a dated price: the market price × ${formula.permille / 1_000} ${markup}, kept between ${coinsText(floor)} and ${perKwh(cap, terms)}`,
  ];
}

/**
 * Explains the two kinds of line in an islanded street whose price or fee differs from the policy's usual
 * one.
 */
function islandWhy({ outcome, settlement }: SettledInterval, { section, place }: LineRef): readonly string[] {
  const residual = section === SECTIONS.residual ? outcome.residuals[place] : undefined;
  const buyer = section === SECTIONS.trade ? outcome.trades[place]?.to : residual?.member;
  const isInDebt = buyer !== undefined && settlement?.ineligible.includes(buyer) === true;
  if (section === SECTIONS.trade && isInDebt)
    return [
      "the buyer was over its credit limit, so its fee was raised until it paid at least the supplier's price",
    ];
  if (residual?.kind !== "imbalance") return [];
  return isInDebt
    ? ["the household was over its credit limit, so it pays at least the supplier's price"]
    : [
        "no metered neighbour sold this energy, so it is charged at the neighbours' price plus the fee, not at the supplier's price",
      ];
}

function gridWhy(
  { grid, outcome }: SettledInterval,
  { section, place }: LineRef,
  terms: PricingTerms,
): readonly string[] {
  if (grid === undefined || (section !== SECTIONS.residual && section !== SECTIONS.reward)) return [];
  const { tariff, rewards, conditions } = grid;
  const reward = section === SECTIONS.reward && rewards[place];
  const residual = reward ? undefined : outcome.residuals[place];
  const kept = residual?.kind === "bought" && conditions.find(({ member }) => member === residual.member);
  return [
    tariff &&
      `the supplier's own tariff was better and applied instead: ${coinsText(tariff.supplierSells)} and ${perKwh(tariff.supplierBuys, terms)}`,
    reward &&
      `${reward.wh} Wh were delivered for a feed-in request; the reward adds ${perKwh(reward.rate, terms)} to the market price`,
    kept &&
      `${kept.met} Wh from neighbours met the household's source restriction; the remaining ${kept.rest} Wh came from the supplier, to which the restriction does not apply`,
  ].filter((text) => typeof text === "string");
}

function latePricing(entry: LateEntry, block: Block, ref: LineRef, terms: PricingTerms): PricingView {
  const { book, genesis } = terms;
  const { member, policyVersion } = entry.correction;
  const correction = correctionView(entry.correction, (id) => book.households.get(id)?.name ?? id);
  const late = lateView(entry, block, genesis, isPointIn(book, member));

  const why = [
    ...(entry.source === "closing" ? closingWhy(block, ref) : []),
    ...lateWhy(late, policyVersion, terms),
    ...overRatingLines(correction),
  ];
  return { policyVersion, correction, why };
}

function closingWhy({ body }: Block, ref: LineRef): readonly string[] {
  const meters = closingsIn(body.transactions).find(({ place }) => place === ref.place)?.reading.content
    .meters;
  const registers = meters?.map(({ start, end }) => `${start.join("/")} to ${end.join("/")} Wh`).join(", ");
  return [`the GridAdmin submitted closing meter readings: ${registers}`];
}

function lateWhy(late: LateView, policyVersion: number | null, terms: PricingTerms): readonly string[] {
  const { rule, cause, nettedWh, parts, mayLackPrices } = late;

  // An adjustment may record nothing but energy beyond the rating.
  if (rule === "no-energy") return [];

  const period = `${local(late.from, terms)} to ${local(late.to, terms)} (${terms.time.zone})`;
  if (rule === "over-rating") return [period, LATE_RULES[rule]];

  const droppedPrices = mayLackPrices ? [DROPPED_PRICES] : [];
  if (rule === "no-prices") return [period, LATE_RULES[rule], ...droppedPrices];

  const isOfSite = rule === "main-meter" || rule === "house-price";
  const priced = parts.map(({ direction, wh, price }) => {
    const energy = `${wh} Wh ${direction} at ${perKwh(BigInt(price), terms)}`;
    return isOfSite ? energy : `${energy}: ${priceWhy(late, direction)}`;
  });
  return [
    `policy ${policyVersion}, ${period}`,
    isOfSite ? LATE_RULES[rule] : `${LATE_CAUSES[cause]}: ${NOT_TRADED}`,
    ...(nettedWh > 0
      ? [`${nettedWh} Wh of generation and consumption offset each other and are not priced`]
      : []),
    ...priced,
    ...droppedPrices,
  ];
}

function priceWhy({ rule, mayLackPrices }: LateView, direction: "consumed" | "generated"): string {
  if (direction === "consumed")
    return mayLackPrices
      ? "the highest prices that the ledger still had for that period, including fee and carbon"
      : "the most that the supplier or neighbours could have charged for it in that period, including fee and carbon";
  if (rule === "island") return "without a supplier, it might have remained unsold";
  return mayLackPrices
    ? "the lowest prices that the ledger still had for that period"
    : "the least that it could have earned on time";
}

function local(interval: number, { time, genesis }: PricingTerms): string {
  return time.textOf(interval * genesis.intervalMs).replace(/:00$/, "");
}

function perKwh(price: bigint, { currency }: PricingTerms): string {
  return `${coinsText(price)} ${unitName(currency)}/kWh`;
}
