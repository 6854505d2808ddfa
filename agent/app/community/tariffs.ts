/**
 * Prices a member's energy by the tariffs of its metering points.
 *
 * @source docs/reference/community.md, "Prices"
 */

import { groupsOf } from "../../base/groupsOf.ts";
import { BILL_FILE_NAME } from "../../config/policy/billFileName.ts";
import type { BillSettings } from "../../config/policy/billSettings.ts";
import { tariffNamed } from "../../config/policy/datedSettings.ts";
import type { TaxStatus } from "../../config/stored/taxStatus.ts";
import { microCoinsOf } from "../../core/market/coins.ts";
import { msg } from "../../input/message.ts";
import { type Supply, saleTaxPercentOf, taxPercentOf } from "../accounts/bills/figures.ts";
import { type DaySpan, spanText } from "./days.ts";
import { type PointEnergy, whIn } from "./memberEnergy.ts";

const SUPPLIES = [
  { direction: "consumption", kind: "local", setting: "buyerPrice", sign: -1n },
  { direction: "generation", kind: "sold", setting: "sellerPrice", sign: 1n },
] as const;

type Kind = (typeof SUPPLIES)[number];

/** What a member has bought or sold at one tariff. */
export type PricedSupply = Supply &
  Pick<PointEnergy, "tariff"> &
  Pick<Kind, "setting"> & {
    /** In micro-coins per kWh including tax, or null if it is not set. */
    readonly price: bigint | null;
  };

/** As on a ledger, a charge is negative. */
export function pricedSupplies(
  points: readonly PointEnergy[],
  settings: BillSettings,
  status: TaxStatus,
): readonly PricedSupply[] {
  const byTariff = groupsOf(points, ({ tariff = "" }) => tariff);
  return SUPPLIES.flatMap((supply) =>
    byTariff.flatMap((own): PricedSupply | [] => {
      const { direction, kind, setting, sign } = supply;
      const [{ tariff }] = own;
      const wh = BigInt(whIn(own, direction));
      if (wh === 0n) return [];
      const price = priceOf(supply, tariff, settings, status);
      const amount = (sign * wh * (price ?? 0n)) / 1_000n;
      return { kind, setting, tariff, price, amount, wh: -sign * wh, ...(sign > 0n && { isSale: true }) };
    }),
  );
}

/** Returns a sentence for each supply that has no price. */
export function missingPrices(supplies: readonly PricedSupply[], days: DaySpan): readonly string[] {
  return supplies
    .filter(({ price }) => price === null)
    .map(({ setting, tariff }) =>
      tariff === undefined
        ? msg`${BILL_FILE_NAME} has no ${setting} ${spanText(days)}`
        : msg`the tariff ${tariff} has no ${setting} ${spanText(days)}`,
    );
}

/** A tariff takes the standard price for a direction that it leaves out. An unknown one has no price. */
function priceOf(
  { kind, setting }: Kind,
  tariff: string | undefined,
  settings: BillSettings,
  status: TaxStatus,
): bigint | null {
  const prices = tariff === undefined ? settings : tariffNamed(settings, tariff);
  const typed = prices && (prices[setting] ?? settings[setting]);
  if (typed === undefined) return null;
  if (!settings.netPrices) return microCoinsOf(typed);
  const percent = kind === "sold" ? saleTaxPercentOf(settings, kind, status) : taxPercentOf(settings, kind);
  return BigInt(Math.round((Number(microCoinsOf(typed)) * (100 + percent)) / 100));
}
