/** A community that assigns its bank rows, settles late changes, closes a year and erases a former member. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { OpenItemsView } from "../../../agent/api/printed/books.ts";
import type { BankRowsView } from "../../../agent/api/printed/booksRows.ts";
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
firstDay: 2026-10-01
yearlyNumbers: YYYY-001
${steps.SETTINGS}`;
const LATE_CHANGES = `changes:
  - { from: 2026-11-01, taxPercent: { local: 10 }, buyerPrice: 0.15 }
`;
const MEMBERS = `account;name;address;metering point;first day;opening balance
1;Anna Example;1 Oak Road, 12345 Exampletown;${ANNA_IN};2026-10-01;25.00
2;Ben Example;2 Oak Road, 12345 Exampletown;${BEN_IN};2026-10-01;
3;Cora Example;3 Oak Road, 12345 Exampletown;${ANNA_OUT};2026-10-01;
`;
const MOVE = `account;name;metering point;first day;last day;opening balance
1;Anna Example;${ANNA_IN};2026-10-01;;27.00
2;Ben Example;${BEN_IN};2026-10-01;2026-12-31;
4;Dana Example;${BEN_IN};2027-01-01;;
`;
const LAST_DAY = "2027-02-03";

/** Writes the data directory `data`, and returns the answers for it. */
export async function writeYears(program: string, directory: string): Promise<Record<string, Answers>> {
  const data = join(directory, "data");
  const on = (today: string, use: (accounts: steps.Accounts) => Promise<unknown>) =>
    withCommands(
      data,
      clockFrom(Date.parse(`${today}T10:00Z`)),
      (command) => use({ program, data, command, today, keys: [] }),
      program,
    );

  await on("2026-11-02", start);
  await on("2026-11-20", assignRows);
  await on("2026-12-02", (accounts) => billMonth(accounts, "2026-11", "2026-12"));
  await on("2027-01-04", settleLateChanges);
  await on("2027-01-20", closeYear);
  await on(LAST_DAY, eraseFormerMember);

  const questions = [
    ...steps.QUESTIONS,
    HISTORY_QUESTION,
    "books rows --all",
    "community members",
    "bill --all --from 2026-10 --to 2027-02 --draft --correct",
  ];
  return { data: await answersOf(data, `${LAST_DAY}T12:00:00Z`, questions, program) };
}

async function start(accounts: steps.Accounts): Promise<void> {
  await accounts.command("community init --scheme at --name", "Oak Road");
  await writeFile(join(accounts.data, "bill.yaml"), SETTINGS);
  await listMembers(accounts, MEMBERS);
  await billMonth(accounts, "2026-10", "2026-11");
}

/** Splits one row, gives another to no account and leaves a third. One payment is in cash, and one comes from a list. */
async function assignRows(accounts: steps.Accounts): Promise<void> {
  const { data, command, today } = accounts;
  const rows = [
    { cents: 1_500, text: "For two flats" },
    { cents: 333, text: "Unknown" },
    { cents: -890, text: "Account fee" },
  ];
  await importStatement(accounts, 150_000, rows);
  await command(`books assign ${today}.1 0001=9.00 0002 --yes`);
  await command(`books assign ${today}.3 --none --yes`);

  await command("community payment 1 --paid-in 4.00 --yes");
  const { withoutRow }: BankRowsView = JSON.parse(await command("books rows --json"));
  await command(`books assign ${withoutRow[0]?.id} --cash --yes`);

  await writeFile(join(data, "../list.csv"), "date,amount,account\n2026-11-05,1.25,0002\n");
  await command("pay DATA/../list.csv --yes");
}

/** The first bills of 2027 settle a price, a tax rate and an opening balance that have changed since their periods. */
async function settleLateChanges(accounts: steps.Accounts): Promise<void> {
  await steps.changeSettings(accounts, (text) => text + LATE_CHANGES);
  await listMembers(accounts, MOVE);
  await accounts.command(
    "books adjust 2 --charge 3.00 --bill 2026-002 --yes --text",
    "A key for Ben Example",
  );
  await billMonth(accounts, "2026-12", "2027-01");
}

/** Closes 2026, opens it again and closes it for good. A row of that year is then split in another way. */
async function closeYear(accounts: steps.Accounts): Promise<void> {
  await accounts.command("books close 2026 --yes");
  await steps.undoLast(accounts);
  await accounts.command("books close 2026 --yes");
  await accounts.command("books assign 2026-11-20.1 0001=10.00 0002 --yes");
}

async function eraseFormerMember(accounts: steps.Accounts): Promise<void> {
  const { command } = accounts;
  await billMonth(accounts, "2027-01", "2027-02");

  const items: OpenItemsView = JSON.parse(await command("books items 2 --json"));
  const owedCents = items.accounts[0]?.balanceCents ?? 0;
  await command(`community payment 2 --paid-in ${(owedCents / 100).toFixed(2)} --yes`);
  await command("books erase 2 --yes");
}

async function billMonth(accounts: steps.Accounts, from: string, to: string): Promise<void> {
  await importTotal(accounts, from, to);
  await steps.issueBills(accounts, `--all --from ${from} --to ${to}`);
}
