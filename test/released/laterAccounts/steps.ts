/** The steps that the treasurers of a street, a site and a community have in common. They use the accounts 1 to 3. */
import { execFileSync } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import * as assert from "uvu/assert";
import type { BankImportView } from "../../../agent/api/printed/bankImport.ts";
import type { BillsView } from "../../../agent/api/printed/bills.ts";
import type { HistoryView } from "../../../agent/api/printed/booksHistory.ts";
import type { SepaBatch, SepaFilesView, SepaOrder } from "../../../agent/api/printed/sepa.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { MAIL_LOGIN, withMailServer } from "../../support/network/mailServer.ts";
import type { Command } from "../commandsOn.ts";

/** The accounts of one data directory on one day. */
export type Accounts = {
  readonly program: string;
  readonly data: string;
  readonly command: Command;
  readonly today: string;
  /** The options with which a payment is signed. */
  readonly keys: readonly string[];
};

/** The questions whose answers are recorded for every kind of accounts. */
export const QUESTIONS = [
  "books items",
  "books items 1",
  "books items 2",
  "books items 3",
  "books review",
  "books journal",
  "sepa files",
  "sepa debits --retry",
  "sepa payouts --retry",
  "mail reminders --preview",
];
/** A street answers this only while its agent runs. */
export const STATEMENT_QUESTION = "pay DATA/../bank.csv --preview";

export const SETTINGS = `iban: DE89370400440532013000
bic: COBADEFFXXX
address: { street: 1 Oak Road, postcode: "12345", town: Exampletown, country: DE }
creditorId: DE98ZZZ09999999999
taxNumber: DE123456789
taxPercent: { usual: 19, local: 7 }
memberFee: 2.50
dueDays: 0
notes: Thank you.
footer: Registered in Exampletown
`;

/** Account 3 is outside the European Economic Area, so its payouts state the issuer's address. */
const DETAILS = `account;iban;bic;mandate id;mandate date;email;tax status;tax from;tax number
1;AT611904300234573201;;M-1;2025-01-05;one@example.org;taxable;2025-01-01;ATU12345678
2;DE02120300000000202051;;M-2;2025-01-05;two@example.org;;;
3;CH9300762011623852957;UBSWCHZH80A;;;three@example.org;exempt;2025-01-01;CHE-123.456.789
`;
/** edso does not know these headings and words, so it stores what the options say about them. */
const HEADINGS = "Päivä;Summa;Laji;Tila;Viesti;Tunnus;Arkisto";
const MAPPING = [
  "--column Päivä=date --column Summa=amount --column Laji=direction --column Tila=status",
  "--column Viesti=reference --column Tunnus=details --column Arkisto=ignore",
  "--debit-value Meno --final-value Valmis --dates dmy",
].join(" ");
const PAY = "pay DATA/../bank.csv";
const RETURN_FEE_CENTS = 300;

/** Enters the bank details, and adjustments after which accounts 1 and 2 owe money and account 3 is owed some. */
export async function enterDetails({ data, command }: Accounts): Promise<void> {
  await writeFile(join(data, "../details.csv"), DETAILS);
  await command("sepa details --file DATA/../details.csv");
  await command("books adjust 1 --charge 2000.00 --yes --text", "A share of the battery");
  await command("books adjust 2 --charge 2100.00 --yes --text", "A share of the battery");
  await command("books adjust 3 --credit 200.00 --sale --yes --text", "A bonus for the roof");
}

/** Returns the bills that the run has issued. */
export function issueBills({ command }: Accounts, options: string) {
  return withTemporaryDirectory(async (out) => {
    const { bills }: BillsView = JSON.parse(await command(`bill ${options} --yes --json --out`, out));
    return bills.flatMap(({ standing, bill }) => (standing === "new" ? bill : []));
  });
}

/** Creates a SEPA file, and returns its record. */
export function order({ command }: Accounts, options: string): Promise<SepaBatch> {
  return withTemporaryDirectory(async (out) => {
    const output = await command(`sepa ${options} --json --out`, out);
    return JSON.parse(output).batch ?? assert.unreachable(output);
  });
}

/** Returns the orders of all SEPA files. */
export async function ordersOf({ command }: Accounts): Promise<readonly SepaOrder[]> {
  const { batches }: SepaFilesView = JSON.parse(await command("sepa files --json"));
  return batches.flatMap(({ orders }) => orders);
}

/** Cancels a whole file of direct debits and one order of the next, creates that order again, and pays out. */
export async function orderAndCancel(accounts: Accounts): Promise<void> {
  await accounts.command(`sepa cancel ${(await order(accounts, "debits")).number} --yes`);
  await accounts.command(`sepa cancel ${(await order(accounts, "debits")).number} 2 --yes`);
  await order(accounts, "debits");
  await order(accounts, "payouts 3");
}

/**
 * Imports a statement in which the orders are executed, and a longer one in which the debit of account 2 and the payout
 * come back. The question about the payout stays unanswered. One further row is assigned by an answer, one is skipped
 * by an answer, and one belongs to no account.
 */
export async function importStatements(accounts: Accounts): Promise<void> {
  const { data, command, today, keys } = accounts;
  const orders = await ordersOf(accounts);
  const [one, two, three] = ["0001", "0002", "0003"].map((account) =>
    orders.findLast((each) => each.account === account),
  ) as [SepaOrder, SepaOrder, SepaOrder];
  const day = today.split("-").reverse().join("/");
  const row = (cents: number, text: string, id = "") =>
    [day, (Math.abs(cents) / 100).toFixed(2), cents < 0 ? "Meno" : "Tulo", "Valmis", text, id, "A"].join(";");
  const executed = [
    row(one.cents, "Direct debit", one.endToEndId),
    row(two.cents, "Direct debit", two.endToEndId),
    row(-three.cents, "Payout", three.endToEndId),
  ];
  const later = [
    row(-two.cents - RETURN_FEE_CENTS, "Returned direct debit", two.endToEndId),
    row(three.cents, "Returned payout", three.endToEndId),
    row(1_100, "From a relative"),
    row(45_000, "Rent 0002"),
    row(-890, "Account fee"),
  ];
  await writeFile(join(data, "../bank.csv"), [HEADINGS, ...executed].join("\n"));
  await command(`${PAY} ${MAPPING} --yes`, ...keys);
  await writeFile(join(data, "../bank.csv"), [HEADINGS, ...executed, ...later].join("\n"));
  await answerRows(accounts, { From: "0001", Rent: "skip" });
}

/** Imports the last statement with answers, whose keys are the first words of their rows. */
export async function answerRows(
  { command, keys }: Accounts,
  answers: Record<string, string>,
): Promise<void> {
  const output = JSON.parse(await command(`${PAY} --preview --json`));
  const { rows }: BankImportView = output.import ?? output;
  const idOf = (text: string) => rows.find(({ reference }) => reference.startsWith(text))?.id;
  const options = Object.entries(answers).map(([text, answer]) => `--answer ${idOf(text)}=${answer}`);
  await command(`${PAY} ${options.join(" ")} --yes`, ...keys);
}

/** Sends the bills twice. The server refuses the message of account 2 once, and never answers that of account 3. */
export function sendBills(accounts: Accounts, days: string): Promise<void> {
  return withMailServer(async (server) => {
    useServer(accounts, server.port);
    const send = () => accounts.command(`mail bills ${days} --yes`);
    server.refused.add("two@example.org");
    server.beforeAnswer = ({ recipients }) => (recipients.includes("three@example.org") ? "drop" : undefined);
    await send().then(
      () => assert.unreachable("the run should have failed"),
      (error: Error) => assert.match(error.message, "MAIL_"),
    );
    server.refused.clear();
    await send();
  });
}

export function sendReminders(accounts: Accounts): Promise<void> {
  return withMailServer(async ({ port, received }) => {
    useServer(accounts, port);
    await accounts.command("mail reminders --yes");
    assert.ok(received.length > 0, "no account is overdue");
  });
}

/** Changes everything that the next debit of account 1 must state, and its tax status from a day on. */
export async function changeDetails(accounts: Accounts, taxFrom: string): Promise<void> {
  const { command } = accounts;
  await command("sepa details 1 --iban DE02500105170137075030 --mandate-id M-1b --holder", "A. Relative");
  await command(`sepa details 1 --tax-status exempt --tax-from ${taxFrom}`);
  await changeSettings(accounts, (text) =>
    text.replace("DE98ZZZ09999999999", "DE79ZZZ01234567890").concat("accountHolder: Oak Road Energy\n"),
  );
}

/** Adjusts a bill and some days. */
export async function adjust(
  { command }: Accounts,
  bill: number | null | undefined,
  days: string,
): Promise<void> {
  await command(`books adjust 2 --credit 4.20 --bill ${bill} --yes --text`, "A wrong price");
  await command(`books adjust 1 --charge 30.00 ${days} --yes --text`, "A reading by hand");
}

/** Revokes a mandate, erases the bank details of account 3, and enters an adjustment that no bill shows. */
export async function revokeAndErase({ command }: Accounts): Promise<void> {
  await command("sepa details 2 --mandate-id", "");
  await command("sepa details 3 --forget");
  await command("books adjust 1 --charge 7.00 --yes --text", "A lost key");
}

/** Undoes the newest entry of the history. */
export async function undoLast(
  { command, keys }: Pick<Accounts, "command" | "keys">,
  options = "",
): Promise<void> {
  const { entries }: HistoryView = JSON.parse(await command("books history --json"));
  await command(`books undo ${entries[0]?.number} --yes ${options}`.trim(), ...keys);
}

export async function changeSettings({ data }: Accounts, change: (text: string) => string): Promise<void> {
  const path = join(data, "bill.yaml");
  await writeFile(path, change(await readFile(path, "utf8")));
}

/** The password comes from the standard input, so this command needs a process of its own. */
function useServer({ program, data }: Accounts, port: number): void {
  const server = `mail server --host 127.0.0.1 --port ${port} --from bills@example.org`;
  const words = `${server} --user ${MAIL_LOGIN.user} --password`.split(" ");
  execFileSync(process.execPath, [program, ...words, "--data", data], { input: `${MAIL_LOGIN.password}\n` });
}
