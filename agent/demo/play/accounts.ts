/** The first bills of the playable street, and the bank statement that settles its open bills. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { todayOf } from "../../app/accounts/accounting.ts";
import { readBooks } from "../../app/accounts/books/readBooks.ts";
import { paymentReference } from "../../app/accounts/paymentReference.ts";
import { planRecipients } from "../../app/accounts/recipients.ts";
import { streetAccounting } from "../../app/accounts/street/streetAccounting.ts";
import {
  householdOf,
  readStreetAccounts,
  type StreetModules,
} from "../../app/accounts/street/streetAccounts.ts";
import { BILL_FILE_NAME } from "../../config/policy/billFileName.ts";
import { csvText } from "../../core/ledger/reports/csv.ts";
import type { Period } from "../../core/ledger/reports/statement.ts";

const TOWN = "12345 Exampletown";
const RESIDENTS = [
  "Alex Adler",
  "Birgit Berg",
  "Carlos Costa",
  "Dana Dahl",
  "Emma Evans",
  "Felix Fontaine",
  "Giulia Greco",
  "Hana Horvat",
];
const BILL_YAML = `issuer: |
  Demo Street Association
  1 Example Street, ${TOWN}
iban: DE89 3704 0044 0532 0130 00
footer: This is a demonstration. The bank details are published examples, so do not pay.
`;

export async function issueFirstBills(modules: StreetModules, period: Period): Promise<void> {
  await writeFile(join(modules.dataDirectory, BILL_FILE_NAME), BILL_YAML);
  const open = async () => streetAccounting(await readStreetAccounts(modules));
  const empty = await open();
  const recipients = empty.recipients.map((account, index) => {
    const tenant = { name: RESIDENTS[index] ?? "", address: `${index + 1} Example Street, ${TOWN}` };
    return [account, { tenant }] as const;
  });
  await (await planRecipients(empty, recipients)).commit();
  const bills = await (await open()).planBills({ period, corrects: false });
  await bills.commit(() => Promise.reject(new RangeError("a street's bills need no signature")));
}

/** Returns a CSV file with one transfer for each household that has an open bill. */
export async function bankStatement(modules: StreetModules): Promise<string> {
  const street = await readStreetAccounts(modules);
  const accounting = streetAccounting(street);
  const rows = (await readBooks(accounting))
    .filter(({ billedCents }) => billedCents !== 0)
    .map(({ account, billedCents }) => [
      todayOf(accounting),
      street.tenants[householdOf(street, account).account]?.name ?? "",
      paymentReference(modules.context.roster.chainId, account),
      { figure: (billedCents / 100).toFixed(2) },
    ]);
  return csvText([["Date", "Name", "Reference", "Amount"], ...rows]);
}
