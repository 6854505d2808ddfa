/** The enrolments, the policy and the genesis of a planned street. Signatures are constant and always accepted. */
import { type LedgerContext, ledgerContext } from "../../../../agent/core/ledger/state/context.ts";
import { contractsOf } from "../../../../agent/core/membership/contracts.ts";
import { type Enrolment, validateEnrolment } from "../../../../agent/core/membership/enrolment.ts";
import { arrangementFaults } from "../../../../agent/core/membership/meterArrangement.ts";
import type { PriceStep } from "../../../../agent/core/membership/policy.ts";
import { intervalIndex, microCoins, pricePerKwh } from "../../../../agent/core/units.ts";
import { testEnrolment, testGenesis } from "../../../support/ledger/chainBuilder.ts";
import { energyWh, testPolicy } from "../../../support/ledger/testPolicy.ts";
import type { InstalledMeter } from "../plan/arrangements.ts";
import { INTERVALS_PER_DAY, intervalOf } from "../plan/calendar.ts";
import { AUCTION, CARBON, FEE, pricesAt } from "../plan/prices.ts";
import type { StreetPlan } from "../plan/streetPlan.ts";

export const SIGNATURE = new Uint8Array(64).fill(1);
export const CONNECTION_W = 17_000;
const POLICY_INTERVALS = 28 * INTERVALS_PER_DAY;
const verify = () => true;

type NumberedMeter = { readonly installed: InstalledMeter; readonly serial: string };

export const price = (microCoinsPerKwh: number) => pricePerKwh(BigInt(microCoinsPerKwh));

/** The name determines the key. */
export function enrolmentOf(name: string, meters: readonly NumberedMeter[]): Enrolment {
  const enrolled = meters.map(({ installed: { role, fuel }, serial }) => ({ serial, role, fuel }));
  return testEnrolment(name, [], { meters: enrolled, connectionRatingW: CONNECTION_W });
}

/** Returns whether the product lets an installer set up a home with these meters. */
export function isAccepted(meters: readonly InstalledMeter[], protocolVersion: number): boolean {
  const numbered = meters.map((installed, place) => ({ installed, serial: `${place}` }));
  const arranged = meters.map(({ role, fuel, kind }) => {
    const isImportOnly = kind === "import-only";
    return { role, fuel, isUtility: role === "grid" || isImportOnly, countsExport: !isImportOnly };
  });
  const enrolled = validateEnrolment(enrolmentOf("trial", numbered), verify, protocolVersion);
  return enrolled.kind === "accept" && arrangementFaults(arranged).length === 0;
}

/** The policy lasts four weeks. After that the ledger repeats its prices. */
export function streetContext(
  plan: StreetPlan,
  members: readonly Enrolment[],
  version: number,
): LedgerContext {
  const firstInterval = intervalIndex(intervalOf(plan.startHour));
  const policy = testPolicy(firstInterval, {
    to: intervalIndex(firstInterval + POLICY_INTERVALS),
    pricing: plan.pricing,
    prices: priceSteps(firstInterval),
    floor: price(AUCTION.floor),
    cap: price(AUCTION.cap),
    fee: price(FEE),
    feedInLimit: plan.feedInLimitWh === null ? null : energyWh(plan.feedInLimitWh),
    creditLimit: microCoins(1_000_000_000_000n),
    carbon: {
      grams: [
        ["diesel", CARBON.gramsPerKwh],
        ["grid-mix", CARBON.gramsPerKwh],
      ],
      rate: price(CARBON.perKg),
    },
  });
  const policies = [{ policy, signature: SIGNATURE }];
  const changes = { firstInterval, mode: plan.mode, contracts: contractsOf(version), policies };
  return ledgerContext(testGenesis(members, changes), verify);
}

function priceSteps(first: number): PriceStep[] {
  return Array.from({ length: POLICY_INTERVALS }, (_, later) => first + later)
    .filter((interval) => interval === first || pricesAt(interval) !== pricesAt(interval - 1))
    .map((interval) => {
      const { trade, supplierSells, supplierBuys } = pricesAt(interval);
      const prices = {
        trade: price(trade),
        supplierSells: price(supplierSells),
        supplierBuys: price(supplierBuys),
      };
      return { from: intervalIndex(interval), ...prices };
    });
}
