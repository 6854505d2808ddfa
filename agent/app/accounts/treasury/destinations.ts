/** Reads where a street's accounts send money and bills, for the GridAdmin's review. */

import { readBillSettings } from "../../../config/policy/billSettings.ts";
import { readAdjustments } from "../../../config/stored/adjustmentsFile.ts";
import { readBankDetails } from "../../../config/stored/bankDetailsFile.ts";
import { readIssuedBills } from "../../../config/stored/issuedBillsFiles.ts";
import { readMailServer } from "../../../config/stored/mailFiles.ts";
import { ConfigError } from "../../../input/configError.ts";
import { tariffInForce } from "../bills/currencies.ts";
import { issuedSeries } from "../bills/issuedSeries.ts";
import { newestBill } from "../books/billStates.ts";
import { accountHolderOf } from "../document/paymentTerms.ts";
import type { StreetAccounts } from "../street/streetAccounts.ts";
import type { StoredAccounts } from "./storedAccounts.ts";

/** A text is empty if it is not set, and a count is null if its file is damaged. */
export type Destinations = Readonly<Record<"payee" | "iban" | "mailServer", string>> & {
  /** Any other IBANs on the households' newest bills, to which they are asked to pay. */
  readonly billedIbans: readonly string[];
  /** The number of those bills that cannot be read, so that their IBAN is unknown. */
  readonly lostBills: number;
  /** The number of accounts with an IBAN of their own, which payouts and debits use. */
  readonly accountIbans: number | null;
  readonly adjustments: number | null;
  /** True if `bill.yaml` cannot be read, so that its IBAN is unknown. */
  readonly areSettingsInvalid: boolean;
};

/** @throws FileError */
export async function destinationsOf(
  { directory, chainId }: StoredAccounts,
  street: StreetAccounts,
): Promise<Destinations> {
  const { genesis, households } = street;
  const payee = payeeIn(directory, street);
  const issued = issuedSeries(directory, await readIssuedBills(directory, chainId), genesis.intervalMs);
  const billedIbans = new Set<string>();
  let lostBills = 0;
  for (const { account } of households) {
    const newest = newestBill(issued.current(account));
    if (!newest) continue;
    const bill = await issued.load(newest);
    if (bill === null) lostBills += 1;
    const iban = bill?.terms?.iban;
    if (iban && iban !== payee.iban) billedIbans.add(iban);
  }
  return {
    ...payee,
    // A damaged file sends neither mail nor money, and must not keep a deputy from taking it over to replace it.
    mailServer: (await readMailServer(directory).catch(() => null))?.host ?? "",
    billedIbans: [...billedIbans],
    lostBills,
    accountIbans: await readBankDetails(directory).then(
      (all) => Object.values(all).filter((one) => one?.iban).length,
      () => null,
    ),
    adjustments: await readAdjustments(directory).then(
      ({ length }) => length,
      () => null,
    ),
  };
}

/** Invalid settings allow no bill, and must not keep a deputy from taking them over to correct them. */
function payeeIn(
  directory: string,
  { modules, state }: StreetAccounts,
): Pick<Destinations, "payee" | "iban" | "areSettingsInvalid"> {
  try {
    const settings = readBillSettings(directory, modules.env, tariffInForce(state));
    return { payee: accountHolderOf(settings), iban: settings.iban ?? "", areSettingsInvalid: false };
  } catch (error) {
    if (error instanceof ConfigError) return { payee: "", iban: "", areSettingsInvalid: true };
    throw error;
  }
}
