/** Computes the bills of a `BilledStreet` from its meters and its prices, without the product's market or money code. */
import { HOUR_MS } from "../../accounts/billedStreet.ts";
import { PaperHouseholds } from "../../ledger/paperLedger.ts";

const CENTS_PER_KWH = { noon: 16, otherwise: 21, fee: 0.5, supplierSells: 32, supplierBuys: 8 };
const LOCAL_HOUR = new Intl.DateTimeFormat("en-GB", { timeZone: "Europe/Vienna", hour: "numeric" });

/**
 * Returns the unrounded cents that each household owes for the hours from the street's first up to `to`.
 *
 * @param names in the order of the roster, because the households draw from one random sequence
 */
export function expectedBills(
  names: readonly string[],
  solarPeakW: number,
  from: number,
  to: number,
): ReadonlyMap<string, number> {
  const { noon, otherwise, fee, supplierSells, supplierBuys } = CENTS_PER_KWH;
  const households = Object.assign(new PaperHouseholds(), { solarPeakW });
  const bills = new Map<string, number>();
  for (let hour = from; hour < to; hour += 1) {
    const localHour = Number(LOCAL_HOUR.format(hour * HOUR_MS));
    const price = localHour >= 10 && localHour < 14 ? noon : otherwise;
    const homes = names.map((name) => {
      const [generatedWh, consumedWh] = households.live(name, hour);
      return { name, kwh: (consumedWh - generatedWh) / 1_000 };
    });
    const deficit = homes.reduce((sum, { kwh }) => sum + Math.max(0, kwh), 0);
    const excess = homes.reduce((sum, { kwh }) => sum + Math.max(0, -kwh), 0);
    for (const { name, kwh } of homes.filter((home) => home.kwh !== 0)) {
      const [side, local, supplier] =
        kwh > 0 ? [deficit, price + fee, supplierSells] : [excess, price, supplierBuys];
      const share = Math.min(deficit, excess) / side;
      bills.set(name, (bills.get(name) ?? 0) + kwh * (share * local + (1 - share) * supplier));
    }
  }
  return bills;
}
