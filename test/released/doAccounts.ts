/** Does a period's accounts with commands, so that a recorded directory has each kind of file that they write. */
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { BillsView } from "../../agent/api/printed/bills.ts";
import { withMailServer } from "../support/network/mailServer.ts";
import type { Command } from "./commandsOn.ts";

/** A street, a site or a community whose accounts are done. */
export type Period = {
  readonly data: string;
  readonly command: Command;
  /** The lines of `bill.yaml` that differ between the kinds. */
  readonly settings: string;
  /** The options `--from` and `--to`. */
  readonly days: string;
  /** The day of the bank's statement. */
  readonly today: string;
  /** The options with which a payment is signed. */
  readonly keys?: readonly string[];
};

const SETTINGS = `iban: DE89370400440532013000
creditorId: DE98ZZZ09999999999
taxNumber: DE123456789
taxPercent: { usual: 19, local: 7 }
memberFee: 2.50
`;
const DETAILS = `account;iban;mandate id;mandate date;email;tax status;tax from;tax number
1;AT611904300234573201;M-1;2026-01-05;one@example.org;taxable;2026-01-01;ATU12345678
2;DE02120300000000202051;M-2;2026-01-05;two@example.org;;;
`;

/**
 * Issues the bills with an adjustment, sends them, creates the direct debits, and imports a part of a payment. The SEPA
 * file and the bank's file stay beside the data directory.
 */
export async function doAccounts({ data, command, settings, days, today, keys = [] }: Period): Promise<void> {
  await writeFile(join(data, "bill.yaml"), settings + SETTINGS);
  await writeFile(join(data, "../details.csv"), DETAILS);
  await command("sepa details --file DATA/../details.csv");
  await command("books adjust 2 --charge 12.00 --yes --text", "A new meter");
  const { bills }: BillsView = JSON.parse(
    await command(`bill --all ${days} --out DATA/../bills --yes --json`),
  );
  await command("sepa debits --out DATA/../sepa");
  await withMailServer(
    async ({ port }) => {
      await command(`mail server --host 127.0.0.1 --port ${port} --from bills@example.org`);
      await command(`mail bills ${days} --yes`);
    },
    { disabledCommands: ["STARTTLS"], authOptional: true },
  );
  const reference = bills.find(({ bill }) => bill.account === "0002")?.bill.terms?.reference;
  await writeFile(join(data, "../bank.csv"), `date,amount,reference\n${today},5.00,${reference}\n`);
  await command("pay DATA/../bank.csv --yes", ...keys);
  await rm(join(data, "../bills"), { recursive: true });
}
