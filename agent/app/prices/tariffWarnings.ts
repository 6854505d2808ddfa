/** Lists the consequences of new prices that the administrator should see before signing them. */

import { hasCommunities } from "../../config/policy/sharingTerms.ts";
import { defaultCreditLimit } from "../../config/policy/tariffLimits.ts";
import { givesPrice, type TariffRequest, type TariffStreet } from "../../config/policy/tariffRequest.ts";
import { constantPrices } from "../../config/policy/weeklyPrices.ts";
import { POLICY_LEAD_INTERVALS } from "../../core/ledger/transactions/applyPolicy.ts";
import { zoneFault } from "../../core/market/biddingZones.ts";
import { shortCoins } from "../../core/market/coins.ts";
import { sortedByStart } from "../../core/market/policy.ts";
import { SINCE } from "../../core/membership/contracts.ts";
import { NO_CREDIT_LIMIT, type Policy } from "../../core/membership/policy.ts";
import { choiceOf, isCommunity, sharingOf } from "../../core/membership/sharing.ts";
import {
  type PolicyTariff,
  PRICE_NAMES,
  type PriceName,
  type WeeklyPrices,
} from "../../core/membership/tariff.ts";
import { dateAt } from "../../input/calendar.ts";
import { LocalTime } from "../../input/localTime.ts";

/** One consequence. The web UI has a text for each kind. */
export type TariffWarning = {
  readonly kind:
    | "buyers-lose"
    | "sellers-lose"
    | "low-credit"
    | "other-currency"
    | "other-payer"
    | "unanswered"
    | "unregistered"
    | "registered"
    | "ends-community"
    | "replaces-sharing"
    | "replaces-scheduled"
    | "scheduled-follows"
    | "scheduled-precedes"
    | "ends-time-of-use"
    | "dated-applies"
    | "auction-applies"
    | "not-fetched"
    | "bylaw"
    | "disconnection-terms";
  readonly says: string;
};

/** A planned policy, and what it was planned from. */
export type TariffChange = {
  readonly request: TariffRequest;
  readonly street: TariffStreet;
  readonly policy: Policy & { readonly tariff: PolicyTariff };
  /** The policy whose terms are kept, or undefined if the street has no prices. */
  readonly before: Policy | undefined;
  readonly weekBefore: readonly WeeklyPrices[];
};

type VotedTerms = { readonly [Name in "pricing" | "price" | "fee" | "credit"]?: unknown };

/** A credit limit below this part of the default lasts a large household less than a month. */
const LOW_CREDIT_DIVISOR = 4n;

/** What follows from an answer with which each home pays its own supplier. */
export const SHARING_WARNINGS = {
  unanswered:
    "Your supplier bills all energy that passes your meter, unless your grid operator has registered your community and allocates shared energy to you. edso does not register you. Without that allocation, you would pay twice for your neighbours' energy.",
  unregistered:
    "Until the grid operator registers the community, each supplier bills all energy that passes the meter. edso does not register you. Dashboards show what the homes would save, and edso issues no bills.",
  registered:
    "The grid operator's allocation is billed, with `edso community`. The ledger's amounts are estimates, and no bills are issued from them.",
} as const;

/** Returns the warnings about a planned policy. */
export function tariffWarnings(change: TariffChange): readonly TariffWarning[] {
  const warnings = [
    ...sharingWarnings(change),
    ...priceWarnings(change),
    ...changeWarnings(change),
    ...overrideWarnings(change),
  ];
  return warnings.filter((warning) => warning !== false);
}

/** Warns if the homes have voted on a term of the tariff. A street without member voting refuses the request. */
export async function bylawWarnings(agent: {
  votes(): Promise<{ readonly bylaws: readonly { readonly bylaws: VotedTerms }[] }>;
}): Promise<readonly TariffWarning[]> {
  const { bylaws } = await agent.votes().catch(() => ({ bylaws: [] }));
  const overrides = bylaws.some(({ bylaws: { pricing, price, fee, credit } }) =>
    [pricing, price, fee, credit].some((value) => value !== undefined && value !== null),
  );
  const says = "The homes have voted on a price, a fee or a credit limit. Their decision still applies.";
  return overrides ? [{ kind: "bylaw", says }] : [];
}

/** Returns the versions of the policies that start within a new one, and that therefore never apply. */
export function cancelledBy(
  span: Pick<Policy, "from" | "to">,
  { deployed }: TariffStreet,
): readonly number[] {
  return sortedByStart(deployed.map((policy) => ({ policy })))
    .filter(({ from }) => span.from < from && from < span.to)
    .map(({ version }) => version);
}

/** Warns of a scheduled policy that starts after a new one ends, and is therefore not replaced. */
export function followerWarnings({ to }: Policy, { deployed }: TariffStreet): readonly TariffWarning[] {
  const next = sortedByStart(deployed.map((policy) => ({ policy }))).find(({ from }) => from >= to);
  if (next === undefined) return [];
  const says = `Policy ${next.version} stays scheduled. Its prices replace these when it starts.`;
  return [{ kind: "scheduled-follows", says }];
}

/** Returns the warnings about a policy that changes what a street's balances mean. */
export function moneyWarnings(
  { tariff, from, creditLimit }: Policy,
  street: TariffStreet,
): readonly TariffWarning[] {
  const before = policyBefore(street, from);
  if (tariff === undefined || before === undefined) return [];

  const { currency, supplierPaidBy } = tariff;
  const hasChoice = street.mode === "grid-tied" && !street.isSite;
  const warnings: readonly (TariffWarning | false)[] = [
    before.tariff?.currency !== currency && {
      kind: "other-currency",
      says: currencyText(before.tariff?.currency, tariff, from * street.intervalMs),
    },
    hasChoice &&
      (before.tariff?.supplierPaidBy ?? "street") !== supplierPaidBy && {
        kind: "other-payer",
        says: `Energy from and to the supplier ${supplierPaidBy === "homes" ? "no longer counts" : "now counts"} in the balances. Existing balances stay as they are.`,
      },
    isCommunity(choiceOf(before.tariff)) &&
      !isCommunity(choiceOf(tariff)) && {
        kind: "ends-community",
        says: communityEndText(creditLimit),
      },
    sortedByStart(street.deployed.map((policy) => ({ policy }))).some(
      (one) => one.from > from && ![before.tariff, tariff].map(choiceOf).includes(choiceOf(one.tariff)),
    ) && {
      kind: "replaces-sharing",
      says: "A change of how shared energy leaves the supplier's bill was scheduled for later. Sign it again after these prices.",
    },
  ];

  return warnings.filter((warning) => warning !== false);
}

function communityEndText(creditLimit: bigint): string {
  const advice =
    creditLimit === NO_CREDIT_LIMIT
      ? "Set a credit limit only after you have booked a payment for the next bills, which corrects them."
      : "They count towards this credit limit until you book a payment for the next bills, so name one above every home's debt.";
  return `The balances still include the community's trades, which nobody paid on the ledger. ${advice}`;
}

/** Returns the policy that applies in an interval, or else the first scheduled one. */
export function policyBefore({ deployed }: TariffStreet, at: number): Policy | undefined {
  const inOrder = sortedByStart(deployed.map((policy) => ({ policy })));
  return inOrder.findLast(({ from }) => from <= at) ?? inOrder[0];
}

function currencyText(
  former: string | undefined,
  { currency, timeZone }: PolicyTariff,
  fromMs: number,
): string {
  if (former === undefined)
    return `Existing balances keep their numbers and count as ${currency}. They are not converted.`;
  const entry = `{ from: ${dateAt(new LocalTime(timeZone), fromMs)}, formerCurrency: ${former}, exchangeRate: RATE }`;
  return `Bills keep the currency of their own period. The first bill in ${currency} needs the entry \`${entry}\` under \`changes\` in bill.yaml, where RATE is the amount of ${former} for 1 ${currency}. edso converts the open balances at that rate.`;
}

function sharingWarnings({ street, policy, before }: TariffChange): readonly TariffWarning[] {
  const sharing = sharingOf(street, policy.tariff);
  if (isCommunity(sharing))
    return sharing === choiceOf(before?.tariff) ? [] : [{ kind: sharing, says: SHARING_WARNINGS[sharing] }];
  if (sharing !== null) return [];
  const upgrade = hasCommunities(street) ? "" : `, which needs protocol version ${SINCE.communities}`;
  const says = `${SHARING_WARNINGS.unanswered} Say whether you are registered with \`edso tariff set --sharing\`${upgrade}.`;
  return [{ kind: "unanswered", says }];
}

function priceWarnings({ street, policy }: TariffChange): readonly (TariffWarning | false)[] {
  const { week, currency, community } = policy.tariff;
  const charges = policy.fee + (community?.networkCharge ?? 0n);
  const isCompared = street.mode === "grid-tied" && policy.pricing === "schedule";
  const usualCredit = defaultCreditLimit(policy.tariff);
  return [
    isCompared &&
      week.some(({ trade, supplierSells }) => trade + charges > supplierSells) && {
        kind: "buyers-lose",
        says: `Energy from neighbours, with the fee${charges > policy.fee ? " and the network charge" : ""}, costs more than energy from the supplier.`,
      },
    isCompared &&
      week.some(({ trade, supplierBuys }) => trade < supplierBuys) && {
        kind: "sellers-lose",
        says: "Selling to neighbours earns less than exporting to the supplier.",
      },
    !street.isSite &&
      policy.creditLimit < usualCredit / LOW_CREDIT_DIVISOR && {
        kind: "low-credit",
        says: `A home can reach the credit limit of ${shortCoins(policy.creditLimit)} ${currency} within a month, and then cannot buy from neighbours. If homes pay once a month, use ${shortCoins(usualCredit)} ${currency}.`,
      },
  ];
}

function changeWarnings({
  street,
  policy,
  before,
  weekBefore,
}: TariffChange): readonly (TariffWarning | false)[] {
  if (before === undefined) return [];
  const scheduled = cancelledBy(policy, street);
  const constant = constantPrices(weekBefore);
  const constantNow = constantPrices(policy.tariff.week);
  return [
    ...moneyWarnings(policy, street),
    scheduled.length > 0 && {
      kind: "replaces-scheduled",
      says: `These prices also replace those that were scheduled for later (policy ${scheduled.join(", ")}).`,
    },
    ...followerWarnings(policy, street),
    startsTooSoonToReplace(before, policy, street) && {
      kind: "scheduled-precedes",
      says: `Policy ${before.version} starts too soon to be replaced. Its prices apply until these start.`,
    },
    weekBefore.length > 0 &&
      PRICE_NAMES.some((name) => constant[name] === undefined && constantNow[name] !== undefined) && {
        kind: "ends-time-of-use",
        says: "A price that depended on the time of day will be the same at all hours.",
      },
    policy.cutOff !== undefined && {
      kind: "disconnection-terms",
      says: "The disconnection terms keep their end date, because they list the holidays only until then. Renew them with a policy file.",
    },
  ];
}

/**
 * Returns true if `before` has not started yet, but starts before even the earliest new policy. This happens
 * when the administrator corrects a mistake in a later interval than the one in which it was signed.
 */
function startsTooSoonToReplace(before: Policy, { from }: Policy, { earliest }: TariffStreet): boolean {
  return from === earliest && before.from < earliest && before.from >= earliest - POLICY_LEAD_INTERVALS;
}

/** Warns of a new price that something else overrides, and of market prices that can no longer be fetched. */
function overrideWarnings({ request, policy, weekBefore }: TariffChange): readonly (TariffWarning | false)[] {
  const { week, dated, currency } = policy.tariff;
  const priceAt = (entries: readonly WeeklyPrices[], name: PriceName, at: number) =>
    entries.findLast(({ minute }) => minute <= at)?.[name];
  const isChanged = (name: PriceName) =>
    weekBefore.length > 0 &&
    [...week, ...weekBefore].some(
      ({ minute }) => priceAt(week, name, minute) !== priceAt(weekBefore, name, minute),
    );
  const unfetched = dated?.zone ? zoneFault(dated.zone, currency) : null;
  return [
    PRICE_NAMES.some((name) => dated?.[name] && isChanged(name)) && {
      kind: "dated-applies",
      says: "A changed price follows the market, so its new value applies only when a market price is missing. `edso tariff dated` changes its formula.",
    },
    policy.pricing === "auction" &&
      givesPrice(request, "trade") && {
        kind: "auction-applies",
        says: "An auction sets the price between neighbours, so the given one does not apply.",
      },
    unfetched !== null && {
      kind: "not-fetched",
      says: `Market prices cannot be fetched, because ${unfetched}.`,
    },
  ];
}
