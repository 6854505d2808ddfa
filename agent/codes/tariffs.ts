/** Error codes for currencies, tariffs and dated prices. */

// biome-ignore format: a row a code
export const TARIFFS = {
  POLICY_NO_CURRENCY: { what: "the street has a currency, but the policy names none", next: "add `currency` and `supplierPaidBy` to the policy file, or use `edso tariff set`" },
  PRICES_NOT_PUBLISHER: { exit: 77, what: "the policy does not name this gateway as the publisher of dated prices", next: "publish them on the gateway that `edso tariff show` names" },
  PRICES_PAST: { exit: 65, what: "the dated prices start less than two intervals after the block that includes them", next: "publish them again from a later time; the tariff applies to the intervals that were missed" },
  PRICES_TOO_FAR: { exit: 65, what: "the dated prices reach more than four days ahead", next: "publish them closer to their date" },
  PRICES_TOO_MANY: { exit: 65, what: "the ledger already holds 256 series of dated prices", next: "publish one series a day; each leaves the ledger's state 35 days after its end" },
  TARIFF_NEEDS_UPGRADE: { exit: 69, what: "a currency and replaceable prices need protocol version 5, so nothing was signed", next: "run `edso admin upgrade`, and repeat the command once `edso status` shows protocol version 5" },
  TARIFF_REFUSED: { exit: 65, what: "the prices cannot be used, so nothing was signed", next: "correct the option; docs/reference/tariff-settings.md lists the accepted forms" },
} as const;
