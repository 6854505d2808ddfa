/** What the search for doubts in the ledger of a street or a site works with. */

import type { Doubt, DoubtCause } from "../../../api/printed/doubts.ts";
import { conversionsOf, converted } from "../../../config/policy/datedSettings.ts";
import type { FinalBlock } from "../../../core/ledger/reports/difference.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import { supplierPayerUnder } from "../../../core/ledger/state/policyInForce.ts";
import { sortedByStart, stepAt } from "../../../core/market/policy.ts";
import { policiesOver } from "../../../core/market/runOn.ts";
import { costOf, worthOf } from "../../../core/market/settle.ts";
import { HOUSE } from "../../../core/market/siteAccount.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import type { Policy, PriceStep } from "../../../core/membership/policy.ts";
import { choiceOf, type SharingChoice } from "../../../core/membership/sharing.ts";
import type { MismatchPeriod } from "../../../core/metering/mismatchPeriods.ts";
import { DAY_MS, intervalIndex, pricePerKwh } from "../../../core/units.ts";
import { dateAt, laterDate } from "../../../input/calendar.ts";
import { heightReaching, readBlocks } from "../../ledger/reader/blocks.ts";
import { finalBlock } from "../../ledger/reader/finalBlock.ts";
import { policiesHeld } from "../../ledger/reader/policies.ts";
import type { LedgerStates } from "../../ledger/reader/states.ts";
import { RECENT_MS } from "../bills/issuedSeries.ts";
import type { BillSource, Drafts, RunBill } from "../bills/planRun.ts";
import { type Part, without } from "../bills/runParts.ts";
import { type Findings, isWithin, type MeterTime, merged, overlapsOf, type Span } from "./findings.ts";

/** A household or a metering point, with all keys that it has had. */
export type Owner = {
  readonly keys: ReadonlySet<MemberId>;
  /** Returns the times within a span for which an account pays. */
  staysIn(span: Span): readonly (Span & { readonly account: string })[];
};

export type LedgerSearch = {
  readonly ledger: LedgerStates;
  readonly source: SearchedSource;
  readonly owners: readonly Owner[];
  /** The time that each new bill answers for. */
  readonly scopes: readonly (Span & { readonly part: Part })[];
  /** The time of all scopes, as far as this gateway has its blocks. */
  readonly held: readonly Span[];
  readonly policies: readonly Policy[];
  /** The periods for which gateways have reported a meter, by its owner's keys. */
  readonly reported: Map<Owner["keys"], readonly MismatchPeriod[]>;
  readonly findings: Findings;
};

export type SearchedRun = { readonly parts: readonly Part[]; readonly bills: readonly RunBill[] };

export type SearchedSource = Pick<
  BillSource<Drafts>,
  "issued" | "since" | "genesis" | "adjustments" | "time" | "currencies" | "excludedBefore"
>;

export type Prices = PriceStep & { readonly policy: Policy };

/** A mean price over a longer time comes from this many intervals. It is prime, so they lie at all times of day. */
const PRICE_SAMPLES = 97;

/** Prepares the search for the parts of a run that have no bill yet. Returns null if there are none. */
export async function ledgerSearch(
  { ledger, owners }: Pick<LedgerSearch, "ledger" | "owners">,
  source: SearchedSource,
  { parts, bills }: SearchedRun,
): Promise<LedgerSearch | null> {
  const unbilled = parts.filter(({ kept, account }) => kept === null && account !== HOUSE);
  if (unbilled.length === 0) return null;

  // A bill opens with the ledger's balance, so it also answers for the time before it that no bill covers.
  const billed = new Set(bills.map(({ part }) => part));
  const scopes = unbilled.map((part) => {
    const before = [
      ...source.issued.current(part.account),
      ...parts.filter((one) => one.account === part.account),
      ...(source.excludedBefore?.(part.from) ?? []),
    ].filter(({ to }) => to <= part.from);
    const earlier = { from: Math.max(source.since, ...before.map(({ to }) => to)), to: part.from };
    const stays = billed.has(part) ? owners.flatMap((owner) => owner.staysIn(earlier)) : [];
    const starts = stays.flatMap(({ account, from }) => (account === part.account ? from : []));
    return { part, from: Math.min(part.from, ...starts), to: part.to };
  });

  const held = overlapsOf(merged(scopes), [{ from: ledger.base.nextInterval, to: ledger.head.nextInterval }]);

  // A gap or a report can concern a time long before the bills, whose prices its proposal needs.
  const policies = await policiesHeld(ledger, () => true);
  return { ledger, source, owners, scopes, held, policies, reported: new Map(), findings: new Map() };
}

/** Returns the part whose bill includes an owner's energy of an interval, which the ledger may have booked later. */
export function partAt(
  search: LedgerSearch,
  owner: Owner | undefined,
  interval: number,
  booked: number,
): Part | undefined {
  const [stay] = [interval, booked].flatMap((from) => owner?.staysIn({ from, to: from + 1 }) ?? []);
  return partOf(search, stay?.account, booked);
}

export function partOf(
  { scopes }: LedgerSearch,
  account: string | undefined,
  interval: number,
): Part | undefined {
  return scopes.find((scope) => scope.part.account === account && isWithin(scope, interval))?.part;
}

export function ownerOf({ owners }: LedgerSearch, member: MemberId): Owner | undefined {
  return owners.find(({ keys }) => keys.has(member));
}

/** Returns the names that a bill can record for an owner's meter, one for each key. Without a number, it is the whole owner. */
export function meterNames({ keys }: Owner, meter?: number): readonly string[] {
  return [...keys].map((key) => (meter === undefined ? key : `${key}/${meter}`));
}

/**
 * Divides the time of a cause among the new bills. A time that was billed before the cause became known goes to the
 * account's next bill, unless a bill has stated it since.
 *
 * @param names those of the meter that has caused it, which may be a neighbour's
 * @param isSale given if the cause concerns only sales or only purchases
 */
export async function unstatedTimes(
  search: LedgerSearch,
  owner: Owner,
  cause: DoubtCause,
  span: Span,
  names: readonly string[],
  isSale?: boolean,
): Promise<readonly (MeterTime & { readonly part: Part })[]> {
  const [meter = ""] = names;
  const found = [];
  for (const { account, ...stay } of owner.staysIn(span)) {
    const own = search.scopes.filter(({ part }) => part.account === account);
    const [next] = own;
    if (next === undefined) continue;

    const recent = recentBills(search, account, stay.from);
    const stated = (await statedIn(search, account, cause, stay.from)).flatMap(({ doubt, times }) =>
      isSale === undefined || isSale === (doubt.isSale ?? false) ? times : [],
    );
    const open = without(
      asPeriod(stay),
      stated.filter((time) => names.includes(time.meter)),
    );

    for (const scope of own) {
      const times = scope === next ? [...recent.filter(({ to }) => to <= next.from), scope] : [scope];
      found.push(...overlapsOf(open, times).map((time) => ({ ...time, meter, part: scope.part })));
    }
  }
  return found;
}

/** Returns the doubts with a cause that an account's recent bills after an interval state, with their exact times. */
export async function statedIn(search: LedgerSearch, account: string, cause: DoubtCause, after: number) {
  const { issued, genesis } = search.source;
  const spanOf = ({ fromMs, toMs, meter }: NonNullable<Doubt["times"]>[number]) => ({
    ...asPeriod({ from: fromMs / genesis.intervalMs, to: toMs / genesis.intervalMs }),
    meter,
  });

  const bills = await Promise.all(recentBills(search, account, after).map(issued.load));
  return bills.flatMap((bill) =>
    (bill?.doubts ?? []).flatMap((doubt) =>
      bill && doubt.cause === cause ? { bill, doubt, times: (doubt.times ?? []).map(spanOf) } : [],
    ),
  );
}

/** Returns an account's bills that end after an interval, and within 400 days of its next one. */
function recentBills({ source: { issued, genesis }, scopes }: LedgerSearch, account: string, after: number) {
  const end = scopes.find(({ part }) => part.account === account)?.to ?? Infinity;
  return issued
    .current(account)
    .filter(({ to }) => to > after && (end - to) * genesis.intervalMs < RECENT_MS);
}

/** Yields the blocks that settle a span, with the differences of the final settlement. */
export async function* blocksIn(
  { ledger }: LedgerSearch,
  { from, to }: Span,
): AsyncGenerator<FinalBlock, void> {
  const { source, head, base } = ledger;
  const first = await heightReaching(source, { height: head.height, base: base.height }, from);
  for await (const { block } of readBlocks(source, first, head.height)) {
    yield await finalBlock(ledger, block);
    if (block.header.to + 1 >= to) return;
  }
}

/** Returns the policy that applies in an interval, if there is one. */
export function policyIn({ policies, ledger }: LedgerSearch, interval: number): Policy | undefined {
  const at = intervalIndex(interval);
  const deployed = policies.map((policy) => ({ policy }));
  return policiesOver(deployed, at, at, ledger.context.genesis.intervalMs, ledger.head.series).at(-1);
}

/** Returns the street's first answer about sharing that starts at an interval or later. It may be a scheduled one. */
export function nextAnswer({ policies }: LedgerSearch, interval: number): SharingChoice | null {
  const inOrder = sortedByStart(policies.map((policy) => ({ policy })));
  return choiceOf(inOrder.find(({ from, tariff }) => from >= interval && choiceOf(tariff) !== null)?.tariff);
}

/** The ledger assumes separate contracts while a street has not answered, but its next answer covers that time. */
export function homesPaySupplier(search: LedgerSearch, policy: Policy | undefined): boolean {
  const { context, head } = search.ledger;
  if (policy === undefined || supplierPayerUnder(context.genesis, head, policy) !== "homes") return false;
  return (choiceOf(policy.tariff) ?? nextAnswer(search, policy.from)) !== "joint";
}

/** Returns true if no bill has the supplier's energy of an interval. */
export function isPaidToOwnSupplier(search: LedgerSearch, interval: number): boolean {
  return homesPaySupplier(search, policyIn(search, interval));
}

/** Returns the prices of an interval. One without prices gets the next ones that were set, at the same time of the week. */
export function pricesIn(search: LedgerSearch, interval: number): Prices | null {
  const week = Math.ceil((7 * DAY_MS) / search.ledger.context.genesis.intervalMs);
  const next = sortedByStart(search.policies.map((policy) => ({ policy }))).find(
    ({ from }) => from > interval,
  );
  const later = next ? [interval + Math.ceil((next.from - interval) / week) * week, next.from] : [];

  for (const at of [interval, ...later]) {
    const policy = policyIn(search, at);
    if (policy) return { ...stepAt(policy, intervalIndex(at)), policy };
  }
  return null;
}

/**
 * Returns what energy costs at the supplier's mean price in a span, or null without prices. A sale is negative.
 *
 * @param part the bill whose currency the result has, if that may differ from the span's
 */
export function supplierCharge(
  search: LedgerSearch,
  { from, to }: Span,
  wh: bigint,
  isSale: boolean,
  part?: Part,
): bigint | null {
  const count = Math.min(to - from, PRICE_SAMPLES);
  let sum = 0n;
  for (let sample = 0; sample < count; sample += 1) {
    const at = from + Math.floor((sample * (to - from)) / count);
    const prices = pricesIn(search, at);
    if (prices === null) return null;
    const price = isSale ? prices.supplierBuys : prices.supplierSells;
    sum += part ? inCurrencyOf(search, part, price, at) : price;
  }
  return chargeFor(wh, sum / BigInt(count), isSale);
}

/** Converts an amount from the currency of an interval's prices to that of a later bill. */
export function inCurrencyOf({ source }: LedgerSearch, part: Part, amount: bigint, interval: number): bigint {
  const { settings } = part;
  const then = source.currencies.findLast(({ from }) => from <= interval)?.currency;
  const day = dateAt(source.time, part.to * source.genesis.intervalMs - DAY_MS / 2);
  const change = conversionsOf(settings).findLast((one) => one.formerCurrency === then && one.from <= day);
  return change && then !== settings.currency
    ? converted(settings, amount, laterDate(change.from, -1), day)
    : amount;
}

/** Returns what an account owes for energy at a price. */
export function chargeFor(wh: bigint, price: bigint, isSale: boolean): bigint {
  return isSale ? -worthOf(wh, pricePerKwh(price)) : costOf(wh, pricePerKwh(price));
}

export function asPeriod({ from, to }: Span): Period {
  return { from: intervalIndex(from), to: intervalIndex(to) };
}
