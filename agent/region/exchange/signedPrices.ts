/**
 * Finds the prices that a street had with its supplier, from its signed policies and the supplier's deficits.
 *
 * @source docs/reference/region/exchange.md, "Prices"
 */
import { decode } from "../../core/codec.ts";
import type { IntervalPrices } from "../../core/exchange/flows.ts";
import type { TakenDeficit } from "../../core/exchange/statement.ts";
import { tariffAt } from "../../core/grid/gridMarket.ts";
import { NO_GRID } from "../../core/grid/gridState.ts";
import { stepAt } from "../../core/market/policy.ts";
import { policiesOver } from "../../core/market/runOn.ts";
import type { Tariff } from "../../core/market/settle.ts";
import { SINCE } from "../../core/membership/contracts.ts";
import { type Policy, signedPolicy } from "../../core/membership/policy.ts";
import { intervalIndex, pricePerKwh, wh } from "../../core/units.ts";
import type { Queries } from "../database/database.ts";
import { readDeployable, spansOf } from "../steering/deployable.ts";
import type { Member, Period } from "./exchangeArea.ts";

/** What is known about the prices of one street. */
export type PriceSources = {
  readonly intervalMs: number;
  /** The region's currency. */
  readonly currency: string;
  /** By version. */
  readonly policies: ReadonlyMap<number, Policy>;
  /** In the order in which the street took them. */
  readonly deficits: readonly TakenDeficit[];
};

/** What a block proves about the prices of one of its intervals. */
export type ProvenPrices = {
  readonly interval: number;
  readonly height: number;
  readonly policyVersion: number | null;
  /** The prices that public totals state, which is null if the policy's applied. Older blocks do not say. */
  readonly stated: Tariff | null | "unknown";
};

/** Returns the supplier's prices of an interval, or null if no signed prices in the region's currency are known. */
export function signedPricesAt(sources: PriceSources, proven: ProvenPrices): IntervalPrices | null {
  const { intervalMs, currency, policies, deficits } = sources;
  const { height, policyVersion, stated } = proven;
  const policy = policies.get(policyVersion ?? 0);
  if (policy === undefined || !isInCurrency(policy, currency)) return null;
  const paidBy = policy.tariff?.supplierPaidBy ?? "street";
  if (stated !== null && stated !== "unknown") return { ...stated, paidBy };
  if (hasDatedSupplierPrices(policy)) return null;
  const at = intervalIndex(proven.interval);
  const [inForce] = policiesOver([{ policy }], at, at, intervalMs);
  if (inForce === undefined) return null;
  const deficit = stated && deficits.findLast((one) => one.height < height && one.from <= at && at < one.to);
  const { supplierSells, supplierBuys } =
    (deficit && tariffAt(inForce, { ...NO_GRID, supply: [supplyOf(deficit)] }, at)) ?? stepAt(inForce, at);
  return { supplierSells, supplierBuys, paidBy };
}

/** Returns true if a street with this policy and protocol version has no signed prices in the region's currency. */
export function lacksSignedPrices(
  policy: Policy | undefined,
  protocolVersion: number,
  currency: string,
): boolean {
  if (policy === undefined || !isInCurrency(policy, currency)) return true;
  return hasDatedSupplierPrices(policy) && protocolVersion < SINCE.publicTotals;
}

/** Returns some versions of the streets' stored policies, by street and version. */
export async function policiesOf(
  queries: Queries,
  wanted: ReadonlyMap<number, ReadonlySet<number>>,
): Promise<ReadonlyMap<number, ReadonlyMap<number, Policy>>> {
  const versions = new Set([...wanted.values()].flatMap((own) => [...own]));
  const rows = await queries.query<{ street_id: number; version: number; signed: Uint8Array }>(
    `select street_id, version, signed from street_policy
     where street_id = any($1::bigint[]) and version = any($2::integer[])`,
    [[...wanted.keys()], [...versions]],
  );
  const policies = new Map([...wanted.keys()].map((id) => [id, new Map<number, Policy>()]));
  for (const { street_id, version, signed } of rows) {
    if (!wanted.get(street_id)?.has(version)) continue;
    const read = decode(new Uint8Array(signed), signedPolicy, signed.length);
    if (read.kind === "accept") policies.get(street_id)?.set(version, read.value.policy);
  }
  return policies;
}

/** Returns the deficits of a period that the service has deployed and that the streets have taken, by street. */
export async function deficitsOf(
  queries: Queries,
  streets: readonly Pick<Member, "street_id" | "interval_ms">[],
  { fromMs, toMs }: Period,
): Promise<ReadonlyMap<number, readonly TakenDeficit[]>> {
  const lengths = new Map(streets.map(({ street_id, interval_ms }) => [street_id, interval_ms]));
  const rows = await queries.query<{ street_id: number; height: number; content: Uint8Array }>(
    `select street_id, height, content from deployment_street
     where street_id = any($1::bigint[]) and kind = 'deficit' and state = 'taken' and starts_at < $3 and ends_at > $2
     order by number`,
    [[...lengths.keys()], new Date(fromMs), new Date(toMs)],
  );
  const deficits = new Map<number, TakenDeficit[]>();
  for (const { street_id, height, content } of rows) {
    const read = readDeployable("deficit", new Uint8Array(content));
    const length = lengths.get(street_id) ?? 0;
    const own = deficits.get(street_id) ?? [];
    deficits.set(street_id, own);
    for (const span of (read && spansOf(read)) ?? [])
      if ("deficit" in span && span.from * length < toMs && span.to * length > fromMs)
        own.push({
          height,
          from: span.from,
          to: span.to,
          supplierSellsMicroCoinsPerKwh: span.sells?.toString() ?? null,
          supplierBuysMicroCoinsPerKwh: span.buys?.toString() ?? null,
        });
  }
  return deficits;
}

function isInCurrency({ tariff }: Policy, currency: string): boolean {
  return (tariff?.currency ?? currency) === currency;
}

/** The market prices from which such prices follow are not uploaded, and only public totals state the result. */
function hasDatedSupplierPrices({ tariff }: Policy): boolean {
  return Boolean(tariff?.dated?.supplierSells ?? tariff?.dated?.supplierBuys);
}

function supplyOf(deficit: TakenDeficit) {
  const priceOf = (text: string | null) => (text === null ? null : pricePerKwh(BigInt(text)));
  return {
    from: intervalIndex(deficit.from),
    to: intervalIndex(deficit.to),
    deficit: wh(0n),
    sells: priceOf(deficit.supplierSellsMicroCoinsPerKwh),
    buys: priceOf(deficit.supplierBuysMicroCoinsPerKwh),
  };
}
