/** A community that switches from other software, has tariffs and net prices, and undoes each kind of change. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { BillsView } from "../../../agent/api/printed/bills.ts";
import { planDetails } from "../../../agent/app/accounts/planDetails.ts";
import { openCommunity } from "../../../agent/app/community/community.ts";
import { communityAccounting } from "../../../agent/app/community/communityAccounting.ts";
import { unixMs } from "../../../agent/core/units.ts";
import { ANNA_IN, ANNA_OUT, BEN_IN } from "../../support/accounts/communityWorld.ts";
import { clockFrom, withCommands } from "../commandsOn.ts";
import { type Answers, answersOf, HISTORY_QUESTION } from "./answers.ts";
import { importStatement } from "./camtStatement.ts";
import { importTotal, listMembers } from "./community.ts";
import * as steps from "./steps.ts";

const SETTINGS = `issuer: Oak Road Community
currency: EUR
buyerPrice: 0.14
sellerPrice: 0.10
netPrices: true
tariffs:
  Reduced: { buyerPrice: 0.11 }
  Farm: { sellerPrice: 0.12 }
firstDay: 2026-01-01
firstBill: R-0142
${steps.SETTINGS.replace("local: 7", "local: 7, flat-rate: 13")}changes:
  - { from: 2026-04-01, tariffs: { Reduced: { buyerPrice: 0.12 } } }
`;
const MEMBERS = `account;name;address;metering point;tariff;opening balance;iban;mandate id;mandate date;tax status;tax from;tax number
1;Anna Example;1 Oak Road, 12345 Exampletown;${ANNA_IN};;25.00;AT611904300234573201;M-1;2025-01-05;;;
2;Ben Example;2 Oak Road, 12345 Exampletown;${BEN_IN};Reduced;-4.50;DE02120300000000202051;M-2;2025-01-05;;;
3;Cora Example;3 Oak Road, 12345 Exampletown;${ANNA_OUT};Farm;;DE02500105170137075030;;;flat-rate;2026-01-01;ATU12345678
`;
const NEWCOMER = `account;name;metering point;opening balance\n4;Dana Example;;12.00\n`;
const LAST_DAY = "2026-07-06";

/** Writes the data directory `data`, and returns the answers for it. */
export async function writeHistory(program: string, directory: string): Promise<Record<string, Answers>> {
  const data = join(directory, "data");
  const on = (today: string, use: (accounts: steps.Accounts) => Promise<unknown>) =>
    withCommands(
      data,
      clockFrom(Date.parse(`${today}T10:00Z`)),
      (command) => use({ program, data, command, today, keys: [] }),
      program,
    );
  await on("2026-02-02", start);
  await on("2026-02-12", undoPayments);
  await on("2026-02-13", movePayment);
  await on("2026-03-02", undoOtherChanges);
  await on("2026-04-02", replaceAndCancel);
  for (const month of [4, 5, 6]) await on(`2026-0${month + 1}-02`, (accounts) => billMonth(accounts, month));
  await on(LAST_DAY, changeLast);
  const questions = [
    ...steps.QUESTIONS,
    HISTORY_QUESTION,
    "community members",
    "pay DATA/../bank.xml --preview",
    "bill --all --from 2026-01 --to 2026-07 --draft --correct",
  ];
  return { data: await answersOf(data, `${LAST_DAY}T12:00:00Z`, questions, program) };
}

async function start(accounts: steps.Accounts): Promise<void> {
  await accounts.command("community init --scheme at --name", "Oak Road");
  await writeFile(join(accounts.data, "bill.yaml"), SETTINGS);
  await listMembers(accounts, MEMBERS);
  await billMonth(accounts, 1);
  await steps.order(accounts, "debits");
  await steps.order(accounts, "payouts");
}

/** Undoes a bank file and a typed payment. The seller has no reversal, so its older records are closed later. */
async function undoPayments(accounts: steps.Accounts): Promise<void> {
  const { command } = accounts;
  const orders = (await steps.ordersOf(accounts)).map(({ account, cents, endToEndId }) =>
    account === "0003"
      ? { cents: -cents, text: "Payout", order: endToEndId }
      : { cents, text: "Direct debit", order: endToEndId },
  );
  const rows = [...orders, { cents: -890, text: "Account fee" }];
  await importStatement(accounts, 150_000, rows.slice(0, 1));
  await steps.undoLast(accounts);
  await importStatement(accounts, 150_000, rows);
  await command("community payment 1 --paid-in 10.00 --yes");
  await steps.undoLast(accounts);
}

/** Moves a payment of the bank to another account. Its statement leaves a gap after the earlier one. */
async function movePayment(accounts: steps.Accounts): Promise<void> {
  const { bills }: BillsView = JSON.parse(
    await accounts.command("bill 1 --from 2026-01 --to 2026-02 --draft --json"),
  );
  const text = bills[0]?.bill.terms?.reference ?? "";
  await importStatement(accounts, 160_000, [{ cents: 700, text }]);
  await steps.undoLast(accounts, "--to 2");
}

/** Undoes an operator's file, an adjustment, a list of members, a member's details and the billing details. */
async function undoOtherChanges(accounts: steps.Accounts): Promise<void> {
  const { command } = accounts;
  await importTotal(accounts, "2026-02", "2026-03", { benKWh: 600 });
  await steps.undoLast(accounts);
  await command("books adjust 1 --charge 30.00 --yes --text", "A new meter");
  await steps.undoLast(accounts);
  await listMembers(accounts, NEWCOMER);
  await steps.undoLast(accounts);
  await command("sepa details 1 --holder", "A. Relative");
  await steps.undoLast(accounts);
  await changeBillingDetails(accounts);
  await steps.undoLast(accounts);
  await billMonth(accounts, 2);
}

/** The seller changes to a reverse charge. The issuer replaces one bill of March, and cancels another. */
async function replaceAndCancel(accounts: steps.Accounts): Promise<void> {
  await accounts.command("sepa details 3 --tax-status reverse-charge --tax-from 2026-03-01");
  const [first] = await billMonth(accounts, 3);
  await steps.changeSettings(accounts, (text) => text.replace("Oak Road Community", "Oak Road Energy"));
  await steps.issueBills(accounts, "2 --from 2026-03 --to 2026-04 --replace");
  await accounts.command(`books undo bill-${first?.number} --yes`);
}

/** Imports an order that these accounts have not made, revokes a mandate, and erases bank details. */
async function changeLast(accounts: steps.Accounts): Promise<void> {
  const [known] = await steps.ordersOf(accounts);
  const order = known?.endToEndId.replace("142", "999") ?? "";
  await importStatement(accounts, 160_700, [{ cents: 1_234, text: "Direct debit", order }]);
  await accounts.command("sepa details 2 --mandate-id", "");
  await accounts.command("sepa details 1 --forget");
}

async function billMonth(accounts: steps.Accounts, month: number) {
  const from = `2026-0${month}`;
  const to = `2026-0${month + 1}`;
  await importTotal(accounts, from, to);
  return steps.issueBills(accounts, `--all --from ${from} --to ${to}`);
}

/** Only the web UI changes the billing details, so this step calls the sources instead of the program. */
async function changeBillingDetails({ data, today }: steps.Accounts): Promise<void> {
  const community = await openCommunity(data, () => unixMs(Date.parse(`${today}T10:01Z`)));
  const { commit } = await planDetails(await communityAccounting(community), { footer: "Another footer" });
  await commit();
}
