/** Builds the views of the policies and the accounts from the committed state. */

import type { MoneyApi } from "../../api/agentView.ts";
import type { AccountsView, AccountView, PoliciesView, PolicyView } from "../../api/money.ts";
import { toHex } from "../../core/bytes.ts";
import { adoptedBylaws, bylawsAt } from "../../core/council/bylaws.ts";
import { policyWarning } from "../../core/ledger/reports/policyWarning.ts";
import { bylawsText } from "../../core/ledger/reports/transactionText.ts";
import { contextOfNext, type LedgerContext } from "../../core/ledger/state/context.ts";
import { policyInForce } from "../../core/ledger/state/policyInForce.ts";
import { protocolVersionInForce } from "../../core/ledger/state/protocolVersion.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { holderOf } from "../../core/ledger/state/successions.ts";
import { balanceOf, NAMED_ACCOUNTS } from "../../core/market/accounts.ts";
import { currencyOf, mayBuy, sortedByStart } from "../../core/market/policy.ts";
import { policiesOver, policiesUnder } from "../../core/market/runOn.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { isWeekly, type Policy, policyHash } from "../../core/membership/policy.ts";
import { laterInterval } from "../../core/metering/interval.ts";
import { DAY_MS, intervalIndex } from "../../core/units.ts";
import { namesOf } from "./governanceView.ts";
import { tariffView } from "./tariffView.ts";

/**
 * Implements the local API for policies and accounts.
 *
 * @param facts returns the context and the state after the head
 */
export function moneyApi(
  facts: () => { readonly context: LedgerContext; readonly state: LedgerState },
): MoneyApi {
  return {
    policies: async () => policiesView(facts().context, facts().state),
    tariff: async () => tariffView(facts().context, facts().state),
    accounts: async () => accountsView(facts().context, facts().state),
  };
}

/** Returns the body of `GET /api/v1/policy`. */
export function policiesView(anyContext: LedgerContext, state: LedgerState): PoliciesView {
  const context = contextOfNext(anyContext, state);
  const { intervalMs } = context.genesis;
  const nameOf = namesOf(context);
  const warning = policyWarning(state.policies, state.nextInterval, {
    ...context.genesis,
    ...protocolVersionInForce(context.genesis, state),
  });
  const runningOn = policiesRunningOn(context, state).map((policy) => policyView(policy, nameOf));
  return {
    schema: "edso.policies/1",
    regulator: toHex(holderOf(context.genesis, state, "regulator")),
    intervalMs,
    nextInterval: state.nextInterval,
    inForce: policyInForce(context.genesis, state, state.nextInterval)?.version ?? null,
    ...(runningOn.length > 0 && { runningOn }),
    ...bylawsPart(context, state),
    ...(warning && { warning }),
    policies: state.policies.map(({ policy }) => ({
      ...policyView(asApplied(policy, state, intervalMs), nameOf),
      hash: policyHash(policy),
    })),
  };
}

/** Returns the body of `GET /api/v1/accounts`. */
export function accountsView(anyContext: LedgerContext, state: LedgerState): AccountsView {
  const context = contextOfNext(anyContext, state);
  const policy = policyInForce(context.genesis, state, state.nextInterval);
  const members = context.roster.members.map(({ id, name, point }): AccountView => {
    const balance = balanceOf(state.money, id);
    return {
      account: id,
      name,
      balance: `${balance}`,
      mayBuy: point !== undefined || mayBuy(policy, id, balance),
    };
  });
  const known = new Set<string>([...context.roster.byId.keys(), ...NAMED_ACCOUNTS]);
  const left = [...state.money.accounts.keys()].filter((account) => !known.has(account));
  const currency = currencyOf(state);
  return {
    schema: "edso.accounts/1",
    ...(currency !== null && { currency }),
    height: state.height,
    issued: `${state.money.issued}`,
    accounts: [
      ...members.sort((one, other) => (one.name < other.name ? -1 : 1)),
      ...[...left.sort(), ...NAMED_ACCOUNTS].map((account): AccountView => {
        return { account, name: account, balance: `${balanceOf(state.money, account)}`, mayBuy: null };
      }),
    ],
  };
}

function policiesRunningOn({ genesis }: LedgerContext, state: LedgerState): readonly Policy[] {
  const { policies, nextInterval } = state;
  const tomorrow = laterInterval(nextInterval, Math.ceil(DAY_MS / genesis.intervalMs));
  const hasEnded = ({ version, from }: Policy) =>
    policies.some(({ policy }) => policy.version === version && policy.to <= from);
  return policiesOver(policies, nextInterval, tomorrow, genesis.intervalMs, state.series).filter(
    (found) => hasEnded(found) && policyInForce(genesis, state, found.from) !== null,
  );
}

/** Returns a policy up to where it is replaced, with its weekly and dated prices listed for one day. */
function asApplied(
  signed: Policy,
  { policies, nextInterval, series }: LedgerState,
  intervalMs: number,
): Policy {
  const policy = sortedByStart(policies).find(({ version }) => version === signed.version) ?? signed;
  if (!isWeekly(policy)) return policy;
  const day = Math.ceil(DAY_MS / intervalMs);
  const first = intervalIndex(Math.max(policy.from, Math.min(nextInterval, policy.to - day)));
  const [listed] = policiesOver([{ policy }], first, laterInterval(first, day), intervalMs, series);
  return { ...policy, prices: listed?.prices ?? [] };
}

function bylawsPart(
  context: LedgerContext,
  { council, policies, nextInterval, series }: LedgerState,
): Pick<PoliciesView, "underBylaws" | "bylaws"> {
  if (council === null || council.bylaws.length === 0) return {};
  const { intervalMs } = context.genesis;
  const tomorrow = laterInterval(nextInterval, Math.ceil(DAY_MS / intervalMs));
  return {
    underBylaws: policiesUnder(council.bylaws, policies, nextInterval, tomorrow, intervalMs, series).map(
      (policy) => policyView(policy, namesOf(context)),
    ),
    bylaws: bylawsText(adoptedBylaws(bylawsAt(council.bylaws, nextInterval)), currencyOf({ policies })),
  };
}

function policyView(policy: Policy, nameOf: (member: MemberId) => string): PolicyView {
  const { carbon, feedInLimit } = policy;
  return {
    version: policy.version,
    hash: policyHash(policy),
    from: policy.from,
    to: policy.to,
    ...(policy.tariff && { currency: policy.tariff.currency }),
    pricing: policy.pricing,
    prices: policy.prices.map(({ from, trade, supplierSells, supplierBuys }) => ({
      from,
      trade: `${trade}`,
      supplierSells: `${supplierSells}`,
      supplierBuys: `${supplierBuys}`,
    })),
    floor: `${policy.floor}`,
    cap: `${policy.cap}`,
    feedInLimitWh: feedInLimit === null ? null : Number(feedInLimit),
    creditLimit: `${policy.creditLimit}`,
    creditLimits: policy.creditLimits.map(([member, limit]) => ({
      member: nameOf(member),
      limit: `${limit}`,
    })),
    ...(policy.keepDays === undefined ? {} : { keepDays: policy.keepDays }),
    ...(policy.afterEnd === undefined ? {} : { afterEnd: policy.afterEnd }),
    ...(policy.gap && { gap: policy.gap }),
    ...(policy.nettingHours === undefined ? {} : { nettingHours: policy.nettingHours }),
    ...(policy.standingCharge === undefined ? {} : { standingCharge: `${policy.standingCharge}` }),
    fee: `${policy.fee}`,
    supplierFuel: policy.supplierFuel,
    ...(policy.reachMix && { reachMix: true }),
    mixTarget: policy.mixTarget.map(([fuel, permille]) => ({ fuel, permille })),
    carbon: {
      grams: carbon.grams.map(([fuel, gramsPerKwh]) => ({ fuel, gramsPerKwh })),
      rate: `${carbon.rate}`,
    },
    connectionRatings: policy.connectionRatings.map(([member, ratingW]) => ({
      member: nameOf(member),
      ratingW,
    })),
  };
}
