/** Builds the view of the street's currency and of its prices around the present. */

import type { TariffStepView, TariffView } from "../../api/tariff.ts";
import { toHex } from "../../core/bytes.ts";
import { encode } from "../../core/codec.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { policyInForce, sharingUnder, supplierPayerUnder } from "../../core/ledger/state/policyInForce.ts";
import { protocolVersionInForce } from "../../core/ledger/state/protocolVersion.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { ZONE_CREDIT } from "../../core/market/biddingZones.ts";
import { newestTariff } from "../../core/market/policy.ts";
import { seriesEnd } from "../../core/market/priceSeries.ts";
import { policiesOver, policiesUnder } from "../../core/market/runOn.ts";
import { stepsIn } from "../../core/market/settleLate.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import { cborSignedPolicy } from "../../core/membership/policy.ts";
import { isCommunity } from "../../core/membership/sharing.ts";
import { HOUR_MS, intervalIndex } from "../../core/units.ts";

/** These cover the whole of today and tomorrow in any time zone, even when the clocks change. */
const HOURS = { before: 25, after: 49 } as const;

/** Returns the body of `GET /api/v1/tariff`. */
export function tariffView({ genesis }: LedgerContext, state: LedgerState): TariffView {
  const tariff = newestTariff(state.policies.map(({ policy }) => policy));
  const steps = stepsAround(genesis, state);
  const hasZone = state.policies.some(
    ({ policy }) => policy.tariff?.dated?.zone && steps.some((step) => step.policyVersion === policy.version),
  );
  const inForce = policyInForce(genesis, state, state.nextInterval);
  const sharing = sharingUnder(genesis, state, inForce);
  const publishedUntil = firstUnpublished(state, genesis.intervalMs);
  return {
    schema: "edso.tariff/1",
    street: genesis.microgridId,
    mode: genesis.mode,
    isSite: (state.roster.points ?? []).length > 0,
    intervalMs: genesis.intervalMs,
    nextInterval: state.nextInterval,
    protocolVersion: protocolVersionInForce(genesis, state).edition,
    currency: tariff?.currency ?? null,
    timeZone: tariff?.timeZone ?? null,
    supplierPaidBy: supplierPayerUnder(genesis, state, inForce),
    ...(sharing && { sharing }),
    ...(isCommunity(sharing) && { networkCharge: `${inForce?.tariff?.community?.networkCharge}` }),
    steps,
    ...(publishedUntil !== null && { publishedUntil }),
    ...(hasZone && { credit: ZONE_CREDIT }),
    policies: state.policies.map((signed) => toHex(encode(cborSignedPolicy(signed)))),
  };
}

/** Returns the first interval that is to have a dated price and has none yet, or null if there is no such interval. */
function firstUnpublished(
  { series = [], nextInterval, policies }: LedgerState,
  intervalMs: number,
): number | null {
  const last = Math.max(nextInterval, ...policies.map(({ policy }) => policy.from), ...series.map(seriesEnd));
  for (const { from, to, tariff } of policiesOver(policies, nextInterval, intervalIndex(last), intervalMs)) {
    if (!tariff?.dated) continue;

    const own = series.filter(({ publisher }) => publisher === tariff.dated?.publisher);
    const first = Math.max(nextInterval, from, ...own.map(seriesEnd));
    if (first < to) return first;
  }
  return null;
}

function stepsAround(genesis: GenesisBody, state: LedgerState): readonly TariffStepView[] {
  const { intervalMs, timeLapse } = genesis;
  const intervalsIn = (hours: number) => Math.ceil((hours * HOUR_MS) / (intervalMs * timeLapse));
  const first = intervalIndex(Math.max(0, state.nextInterval - intervalsIn(HOURS.before)));
  const last = intervalIndex(state.nextInterval + intervalsIn(HOURS.after) - 1);
  return policiesUnder(state.council?.bylaws ?? [], state.policies, first, last, intervalMs, state.series)
    .filter((policy) => policyInForce(genesis, state, policy.from) !== null)
    .flatMap((policy) =>
      stepsIn(policy, first, last).map((step, index, steps) => ({
        from: Math.max(step.from, policy.from, first),
        to: steps[index + 1]?.from ?? Math.min(policy.to, last + 1),
        policyVersion: policy.version,
        trade: policy.pricing === "auction" ? null : `${step.trade}`,
        supplierSells: `${step.supplierSells}`,
        supplierBuys: `${step.supplierBuys}`,
        fee: `${policy.fee}`,
      })),
    );
}
