/** Settles one interval of a simulated street, under its policy and its feed-in requests. */
import type { FeedInResponse } from "../../core/grid/feedInResponse.ts";
import { tariffAt } from "../../core/grid/gridMarket.ts";
import { gridOf } from "../../core/grid/gridState.ts";
import { type FeedInPeriod, gridPeriodAt } from "../../core/grid/periods.ts";
import { GROUPS, type Group, MIN_HOUSEHOLDS } from "../../core/ledger/settlement/exposure.ts";
import { withoutHidden } from "../../core/ledger/settlement/publicTotals.ts";
import type { StreetTotals } from "../../core/ledger/settlement/streetTotals.ts";
import { policyInForce } from "../../core/ledger/state/policyInForce.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { ORDER_LEAD_INTERVALS } from "../../core/market/curtail.ts";
import { stepAt } from "../../core/market/policy.ts";
import { UNDECLARED } from "../../core/market/provenance.ts";
import { worthOf } from "../../core/market/settle.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import type { IntervalTotals } from "../../core/region/blockTotals.ts";
import { HOUR_MS, type PricePerKwh, type Wh, wh } from "../../core/units.ts";
import { balanced, type Flows, flowsAt, netOf } from "./streetEnergy.ts";
import type { StreetPlan } from "./streetGenesis.ts";

/** What the street has promised for an interval, and what its batteries add for that. */
export type FeedInPlan = { readonly promised: Wh; readonly batteryWh: number };

/** A settled interval, with the plan for the interval after the next. */
export type SimulatedInterval = IntervalTotals & { readonly ahead: FeedInPlan | null };

/**
 * Settles the next interval of a state. Like a real street, it promises what it would have delivered in this
 * interval, so a change of the weather or the load makes it miss the promise.
 *
 * @param due the plan that an earlier interval made for this one
 */
export function settleSimulated(
  plan: StreetPlan,
  genesis: GenesisBody,
  state: LedgerState,
  due: FeedInPlan | null,
): SimulatedInterval {
  const { intervalMs, assets } = plan;
  const at = state.nextInterval;
  const localMs =
    at * intervalMs + (plan.policy.tariff?.offsets.findLast(({ from }) => from <= at)?.minutes ?? 0) * 60_000;
  const natural = flowsAt(assets, { ...plan, localMs });
  const flows = { ...natural, made: { ...natural.made, battery: due?.batteryWh ?? 0 } };
  const policy = policyInForce(genesis, state, at);
  const prices = policy && stepAt(policy, at);
  const { calls } = gridOf(state);
  const request = gridPeriodAt(calls, at);
  const requestAhead = gridPeriodAt(calls, at + ORDER_LEAD_INTERVALS);
  const limit = policy?.feedInLimit ?? null;
  const energies = balanced(flows, {
    isIslanded: plan.mode === "islanded",
    feedInLimitWh: limit === null ? null : Number(limit),
    supplierFuel: policy?.supplierFuel ?? UNDECLARED,
  });
  const orders = energies.curtailed > 0n ? Math.ceil(assets.households / 4) : 0;
  const counts = { measured: assets.households, missing: 0, orders, complied: orders, exceeded: 0 };
  const trades = energies.traded > 0n ? assets.households - 1 : 0;
  const ahead = requestAhead && planFor(requestAhead, natural, (assets.reserveW * intervalMs) / HOUR_MS);
  const totals = {
    ...energies,
    ...counts,
    trades,
    policyVersion: policy?.version ?? null,
    price: prices?.trade ?? null,
  };
  const answer = request && responseTo(request, due, energies.fedIn, prices?.supplierBuys ?? request.price);
  const tariff = policy && tariffAt(policy, gridOf(state), at);
  return {
    ...withoutHidden(totals, answer, { hidden: hiddenOf(totals), fuels: [], tariff }),
    promised: null,
    ahead,
  };
}

/** The model has no households, so it takes all energy to be shared among enough of them. */
function hiddenOf({ measured, generated, traded, uncovered, unsold }: StreetTotals): readonly Group[] {
  if (measured < MIN_HOUSEHOLDS) return GROUPS;
  const isIdle: Partial<Record<Group, boolean>> = {
    generation: generated === 0n,
    trade: traded + uncovered + unsold === 0n,
  };
  return GROUPS.filter((group) => isIdle[group]);
}

function planFor(request: FeedInPeriod, flows: Flows, reserveWh: number): FeedInPlan {
  const asked = Number(request.wh);
  const expected = netOf(flows);
  const battery = Math.floor(Math.min(reserveWh, Math.max(0, asked - expected)));
  const promised = Math.min(asked, Math.max(0, expected + battery));
  return { promised: wh(BigInt(promised)), batteryWh: promised === 0 ? 0 : battery };
}

function responseTo(
  { wh: asked, price }: FeedInPeriod,
  due: FeedInPlan | null,
  fedIn: Wh,
  supplierBuys: PricePerKwh,
): FeedInResponse {
  const given = fedIn < asked ? fedIn : asked;
  const paid = worthOf(given, price > supplierBuys ? price - supplierBuys : 0n);
  return { asked, promised: due?.promised ?? null, given, price, paid };
}
