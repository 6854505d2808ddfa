/**
 * Implements the local API for grid services. It shows their state and places this household's offers and
 * source restriction.
 */
import type { GridApi } from "../../api/agentView.ts";
import type { GridView, OfferRequest } from "../../api/grid.ts";
import { toHex } from "../../core/bytes.ts";
import { isBarred, MISS_INTERVALS } from "../../core/grid/delivery.ts";
import { type DeviceOffer, offerProtocolVersion, suppliesEnergy } from "../../core/grid/deviceOffer.ts";
import { openOffers } from "../../core/grid/gridMarket.ts";
import type { GridRequest } from "../../core/grid/gridRequest.ts";
import { type GridState, gridOf } from "../../core/grid/gridState.ts";
import { deliveredUnder, mixOrder } from "../../core/grid/mix.ts";
import { planFigures } from "../../core/ledger/reports/gridText.ts";
import { policyInForce } from "../../core/ledger/state/policyInForce.ts";
import { protocolVersionInForce } from "../../core/ledger/state/protocolVersion.ts";
import { effectOf } from "../../core/ledger/transactions/applyTransactions.ts";
import { sumOf } from "../../core/market/allocation.ts";
import { ORDER_LEAD_INTERVALS } from "../../core/market/curtail.ts";
import { amountOf } from "../../core/market/provenance.ts";
import { onLedger, resolveAliases } from "../../core/membership/aliases.ts";
import { SINCE } from "../../core/membership/contracts.ts";
import type { Policy } from "../../core/membership/policy.ts";
import { intervalIndex, pricePerKwh, wh } from "../../core/units.ts";
import { accept, reject } from "../../core/verdict.ts";
import type { BidApiModules } from "./bidApi.ts";
import { namesOf, transactionView } from "./governanceView.ts";

export function gridApi({ self, ledger, submit }: BidApiModules): GridApi {
  const place = async (request: GridRequest) => {
    const { next, state } = ledger;
    const needs = request.kind === "offer" ? offerProtocolVersion(request.offer) : SINCE.grid;
    if (protocolVersionInForce(next.genesis, state).edition < needs)
      return reject("TRANSACTION_NEEDS_RULES", `it needs protocol version ${needs}`);
    const content = { kind: "grid", request } as const;
    const effect = effectOf(next, state, { signer: self, sequence: 0, content });
    return effect.kind === "accept" ? accept(transactionView(await submit(content), namesOf(next))) : effect;
  };
  return {
    grid: () => gridView(ledger),
    placeOffer: (request) => place({ kind: "offer", offer: offerOf(request, ledger.state.nextInterval) }),
    placeCondition: ({ fuels, area }) =>
      place({ kind: "condition", condition: { fuels, area: area && onLedger(ledger.next.genesis, area) } }),
  };
}

function gridView({ state, next }: BidApiModules["ledger"]): GridView {
  const grid = gridOf(state);
  const nameOf = namesOf(next);
  return {
    schema: "edso.grid/1",
    nextInterval: state.nextInterval,
    intervalMs: next.genesis.intervalMs,
    ...instructionsView(grid, state.nextInterval + ORDER_LEAD_INTERVALS),
    plans: grid.plans.map((plan) => planFigures(plan, plan.interval, nameOf)),
    offers: grid.offers.map(({ member, total, least, ...offer }) => ({
      ...offer,
      member: nameOf(member),
      wh: Number(offer.wh),
      ...(least !== undefined && { leastWh: Number(least) }),
      totalWh: total === null ? null : Number(total),
      price: `${offer.price}`,
    })),
    barred: grid.misses
      .filter(({ member }) => isBarred(grid.misses, member))
      .map(({ member, last }) => ({ member: nameOf(member), until: last + MISS_INTERVALS })),
    conditions: grid.conditions.map(({ member, fuels, area }) => ({
      member: nameOf(member),
      fuels,
      area: area && resolveAliases(next.genesis, area),
    })),
    mix: mixView(policyInForce(next.genesis, state, state.nextInterval), grid),
  };
}

function instructionsView(
  grid: GridState,
  unplanned: number,
): Pick<GridView, "supplierKey" | "nextNumbers" | "supply" | "calls"> {
  return {
    supplierKey: grid.supplierKey && toHex(grid.supplierKey),
    nextNumbers: { regulator: grid.words.regulator + 1, supplier: grid.words.supplier + 1 },
    supply: grid.supply.map(({ from, to, deficit, sells, buys }) => ({
      from,
      to,
      deficitWh: Number(deficit),
      sells: sells?.toString() ?? null,
      buys: buys?.toString() ?? null,
    })),
    calls: grid.calls.map((feedInRequest) => {
      const open = openOffers(grid, intervalIndex(Math.max(feedInRequest.from, unplanned)));
      const offered = sumOf(
        open.filter((offer) => suppliesEnergy(offer) && offer.price <= feedInRequest.price),
      );
      return {
        ...feedInRequest,
        wh: Number(feedInRequest.wh),
        price: `${feedInRequest.price}`,
        offeredWh: Number(offered),
      };
    }),
  };
}

function mixView(policy: Policy | null, { mix }: GridState): GridView["mix"] {
  const order = mixOrder(policy, mix);
  if (policy === null || order === null) return [];
  return order.fuels
    .map((fuel) => ({
      fuel,
      wh: Number(amountOf(deliveredUnder(policy, mix), fuel)),
      targetPermille: policy.mixTarget.find(([named]) => named === fuel)?.[1] ?? 0,
      isBehind: order.behind.has(fuel),
    }))
    .filter((share) => share.wh > 0 || share.targetPermille > 0);
}

function offerOf(
  { action, fuel, leastWh = 0, totalWh, price, from, to, ...request }: OfferRequest,
  next: number,
): DeviceOffer {
  return {
    action,
    fuel,
    wh: wh(BigInt(request.wh)),
    ...(leastWh > 0 && { least: wh(BigInt(leastWh)) }),
    total: totalWh === null ? null : wh(BigInt(totalWh)),
    price: pricePerKwh(BigInt(price)),
    from: intervalIndex(from ?? next),
    to: to === null ? null : intervalIndex(to),
  };
}
