/** Error codes for currencies, tariffs and dated prices. */

import { CHECK_DISK } from "./advice.ts";

// biome-ignore format: a row a code
export const TARIFFS = {
  POLICY_NO_CURRENCY: { what: "the street has a currency, but the policy names none", next: "add `currency` and `supplierPaidBy` to the policy file, or use `edso tariff set`" },
  PRICES_MISSING: { what: "dated prices are missing, so the weekly tariff applies instead", next: "run `edso status` on the publisher's gateway, and publish the prices there with `edso tariff import`" },
  PRICES_NOT_DURABLE: { exit: 74, what: "the market prices could not be stored, so none were queued", next: CHECK_DISK },
  PRICES_NOT_FETCHED: { what: "the policy names a bidding zone whose prices this gateway does not fetch", next: "set priceService.url if the message names it; otherwise change the zone with `edso tariff dated --zone`" },
  PRICES_NOT_LICENSED: { what: "the price service does not allow the zone's prices to be republished, so they were not used", next: "run `edso tariff dated --zone none`, and import prices that you may republish" },
  PRICES_NOT_PUBLISHER: { exit: 77, what: "the policy does not name this gateway as the publisher of dated prices", next: "publish them on the gateway that `edso tariff show` names" },
  PRICES_PAST: { exit: 65, what: "the dated prices start less than two intervals after the block that includes them", next: "publish them again from a later time; the tariff applies to the intervals that were missed" },
  PRICES_QUEUE_FULL: { exit: 65, what: "the publisher queues at most 40,000 market prices, for the next 400 days", next: "check the dates, and import a shorter period" },
  PRICES_SERVICE_DOWN: { what: "the service for day-ahead prices does not answer", next: "check this gateway's internet connection; it keeps trying, and `edso tariff import` can fill the gap" },
  PRICES_SERVICE_INVALID: { what: "the service for day-ahead prices sent an implausible answer, which was not used", next: "check the setting priceService.url; the gateway keeps trying, and `edso tariff import` can fill the gap" },
  PRICES_TOO_FAR: { exit: 65, what: "the dated prices reach more than four days ahead", next: "publish them closer to their date" },
  PRICES_TOO_MANY: { exit: 65, what: "the ledger holds at most 256 series of dated prices", next: "publish one series a day; each leaves the ledger's state 35 days after its end" },
  TARIFF_NEEDS_UPGRADE: { exit: 69, what: "a currency and replaceable prices need protocol version 5, so nothing was signed", next: "run `edso admin upgrade`, and repeat the command once `edso status` shows protocol version 5" },
  TARIFF_REFUSED: { exit: 65, what: "the prices cannot be used, so nothing was signed", next: "correct the option; docs/reference/tariff-settings.md lists the accepted forms" },
} as const;
