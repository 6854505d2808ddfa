/** Builds the unnumbered bill of one household of a street. */

import type { Bill } from "../../../api/printed/bills.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { conversionsOf } from "../../../config/policy/datedSettings.ts";
import { readBankDetails } from "../../../config/stored/bankDetailsFile.ts";
import { readDisplayNames } from "../../../config/stored/displayNameFiles.ts";
import type { LateSpan } from "../../../core/ledger/reports/difference.ts";
import { shownName } from "../../../core/membership/displayName.ts";
import { chainIdOf } from "../../../core/membership/genesis.ts";
import type { SharingPeriod } from "../../prices/sharingPeriods.ts";
import { centsOf } from "../bills/figures.ts";
import { taxDetailsOf } from "../bills/taxDetails.ts";
import { paymentTermsOf } from "../document/paymentTerms.ts";
import { paymentReference } from "../paymentReference.ts";
import { settlementFields } from "./billedDifferences.ts";
import { firstWith } from "./billedSharing.ts";
import type { PartSums } from "./periodCharges.ts";
import type { StreetAccounts } from "./streetAccounts.ts";
import { streetFigures } from "./streetFigures.ts";
import { billPaymentOf, type StreetPayment } from "./streetPayments.ts";

/**
 * Returns a function that builds an unnumbered bill with the settings of its period.
 *
 * @param pending for the end of each period, the times whose differences are booked later
 */
export async function streetDrafter(
  street: StreetAccounts,
  nowMs: number,
  posted: readonly StreetPayment[],
  answers: readonly SharingPeriod[],
  pending: ReadonlyMap<number, readonly LateSpan[]>,
): Promise<(sums: PartSums, settings: BillSettings) => Bill> {
  const { genesis, state, tenants } = street;
  const chainId = chainIdOf(genesis);
  const bankDetails = await readBankDetails(street.modules.dataDirectory);
  const displayNames = readDisplayNames(street.modules.dataDirectory);
  return (sums, settings) => {
    const { issuer, notes, footer, language, currency, digits, timeZone } = settings;
    const { account } = sums.part.household;
    const { name = "", address = "" } = tenants[account] ?? {};
    const { figures, prices } = streetFigures({ genesis, settings }, sums, posted, bankDetails[account]);
    const { name: home } = sums.part.household;
    const label = shownName(home, displayNames);

    // Without an answer about sharing, the supplier may bill the same energy again, so no saving is claimed.
    const savedCents = firstWith(answers, null, sums.part) ? 0 : centsOf(sums.saved, settings);
    return {
      schema: "edso.bill/1",
      number: null,
      corrects: null,
      issuedMs: nowMs,
      site: genesis.microgridId,
      isStreet: true,
      ...(firstWith(answers, "unregistered", sums.part) && { isUnregistered: true }),
      ...(savedCents > 0 && { savedCents }),
      ...withConversions(street, settlementFields(street, sums, pending.get(sums.part.to) ?? [])),
      account,
      letter: { issuer, name, address, notes, footer },
      style: { language, currency, digits, timeZone },
      figures,
      prices,
      ...(label !== home && { labels: { [home]: label } }),
      taxDetails: taxDetailsOf(settings, bankDetails[account], figures),
      terms: paymentTermsOf(settings, bankDetails[account], paymentReference(chainId, account), nowMs),
      paymentsSince: posted
        .filter((payment) => payment.account === account && payment.interval >= sums.part.to)
        .map((payment) => billPaymentOf({ genesis, settings }, payment)),
      ledger: { chainId, height: state.height, blockHash: state.head },
      // A salt hides names behind a hash on the ledger, and a street's ledger has no such hash.
      salt: "",
    };
  };
}

/** A bill with differences records the exchange rates, because no other gateway has the settings. */
function withConversions(
  { settings }: StreetAccounts,
  fields: ReturnType<typeof settlementFields>,
): typeof fields {
  const { finalSettlement } = fields;
  const conversions = [...conversionsOf(settings)];
  return finalSettlement?.hasDifferences && conversions.length > 0
    ? { ...fields, finalSettlement: { ...finalSettlement, conversions } }
    : fields;
}
