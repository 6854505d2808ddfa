/** A community that is billed for 16 months. It begins in levs, and changes to euros. */
import { cp, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { ANNA_IN, ANNA_OUT, BEN_IN, sharedDays } from "../../support/accounts/communityWorld.ts";
import { sdatXml } from "../../support/accounts/operatorFiles.ts";
import { clockFrom, withCommands } from "../commandsOn.ts";
import { type Answers, answersOf } from "./answers.ts";
import * as steps from "./steps.ts";

const MEMBERS = `account;name;address;metering point;direction;first day;last day;gateway
1;Anna Example;1 Oak Road, 12345 Exampletown;${ANNA_IN};;2025-09-01;;oak-1
2;Ben Example;2 Oak Road, 12345 Exampletown;${BEN_IN};consumption;2025-09-01;;
3;Cora Example;3 Oak Road, 12345 Exampletown;${ANNA_OUT};generation;2025-09-01;;
`;
const MOVE = `account;name;metering point;first day;last day
2;Ben Example;${BEN_IN};2025-09-01;2026-11-30
4;Dana Example;${BEN_IN};2026-12-01;
`;
const SETTINGS = `issuer: Oak Road Community\nbuyerPrice: 0.40\nsellerPrice: 0.20\n${steps.SETTINGS}`;
const EURO = `currency: EUR
changes:
  - { from: 2026-01-01, formerCurrency: BGN, exchangeRate: 1.95583, buyerPrice: 0.20, sellerPrice: 0.10, memberFee: 1.30 }
`;
const OCTOBER = "--from 2026-10 --to 2026-11";
const LAST_DAY = "2027-02-03";

/** Writes the data directories `data` and `handed-over`, and returns the answers for them. */
export async function writeCommunity(program: string, directory: string): Promise<Record<string, Answers>> {
  const data = join(directory, "data");
  const on = (today: string, use: (accounts: steps.Accounts) => Promise<void>) =>
    withCommands(
      data,
      clockFrom(Date.parse(`${today}T10:00Z`)),
      (command) => use({ program, data, command, today, keys: [] }),
      program,
    );
  await on("2025-10-02", billInLevs);
  await on("2026-10-02", billInEuros);
  await on("2026-10-09", steps.importStatements);
  await on("2026-10-12", async (accounts) => {
    await steps.answerRows(accounts, { "Returned payout": "0003" });
    await steps.order(accounts, "payouts --retry");
    await steps.sendReminders(accounts);
  });
  await on("2026-11-02", billProvisionalValues);
  await on("2026-12-02", billFinalValues);
  await on("2027-01-04", correctRate);
  await on(LAST_DAY, async (accounts) => {
    await steps.revokeAndErase(accounts);
    await cancelDay(accounts);
  });
  const closed = join(directory, "handed-over");
  await cp(data, closed, { recursive: true });
  await withCommands(closed, [], (command) => command("community hand-over"), program);
  const at = `${LAST_DAY}T12:00:00Z`;
  return {
    data: await answersOf(
      data,
      at,
      [
        ...steps.QUESTIONS,
        steps.STATEMENT_QUESTION,
        "community members",
        "community import DATA/../cancelled.xml --preview",
        "bill --all --from 2025-09 --to 2027-01-02 --draft --correct",
        "mail bills --from 2026-01 --to 2026-10 --preview",
      ],
      program,
    ),
    "handed-over": await answersOf(closed, at, ["books items"], program),
  };
}

async function billInLevs(accounts: steps.Accounts): Promise<void> {
  const { data, command } = accounts;
  await command("community init --scheme es --currency BGN --time-zone Europe/Vienna --name", "Oak Road");
  await writeFile(join(data, "bill.yaml"), `${SETTINGS}currency: BGN\n`);
  await writeFile(join(data, "shares.csv"), `point,share\n${ANNA_IN},40\n${BEN_IN},60\n`);
  await listMembers(accounts, MEMBERS);
  await importTotal(accounts, "2025-09", "2025-10");
  await steps.issueBills(accounts, "--all --from 2025-09 --to 2025-10");
  await command("community payment 1 --paid-in 10.00 --yes");
  await command("community payment 3 --paid-out 5.00 --yes");
}

async function billInEuros(accounts: steps.Accounts): Promise<void> {
  await writeFile(join(accounts.data, "bill.yaml"), SETTINGS + EURO);
  await importTotal(accounts, "2025-10", "2026-01");
  await steps.issueBills(accounts, "--all --from 2025-10 --to 2026-01");
  await steps.enterDetails(accounts);
  await importTotal(accounts, "2026-01", "2026-10", { quality: "estimated" });
  await steps.issueBills(accounts, "--all --from 2026-01 --to 2026-10");
  await steps.orderAndCancel(accounts);
  await steps.sendBills(accounts, "--from 2026-01 --to 2026-10");
}

async function billProvisionalValues(accounts: steps.Accounts): Promise<void> {
  await steps.order(accounts, "debits --retry");
  await steps.changeDetails(accounts, "2026-10-01");
  await steps.adjust(accounts, 8, "--from 2026-03-03 --to 2026-03-06");
  await importTotal(accounts, "2026-10", "2026-11", { quality: "provisional", soldKWh: 90 });
  await accounts.command(`books decide --all ${OCTOBER} --accept --yes`);
  await steps.issueBills(accounts, `--all ${OCTOBER}`);
  await steps.order(accounts, "debits");
}

/** Account 2 gets a correction for October. The next bill of account 3 has a line for the difference. */
async function billFinalValues(accounts: steps.Accounts): Promise<void> {
  await importTotal(accounts, "2026-10", "2026-11", { benKWh: 70 });
  await steps.issueBills(accounts, `2 ${OCTOBER} --correct`);
  await accounts.command("community payment 1 --paid-in 3.00 --on 2026-10-20 --yes");
  await importTotal(accounts, "2026-11", "2026-12");
  await steps.issueBills(accounts, "--all --from 2026-11 --to 2026-12");
}

/** A member moves out, and a dated tax rate corrects the bills of account 1 from October on. */
async function correctRate(accounts: steps.Accounts): Promise<void> {
  await listMembers(accounts, MOVE);
  await importTotal(accounts, "2026-12", "2027-01");
  await steps.changeSettings(accounts, (text) =>
    text.replace(/memberFee: 1.30 }\n/, "$&  - { from: 2026-10-01, taxPercent: { local: 10 } }\n"),
  );
  await steps.issueBills(accounts, "1 --from 2026-10 --to 2026-12 --correct");
  await steps.changeSettings(accounts, (text) => `${text}language: de\n`);
  await steps.issueBills(accounts, "--all --from 2026-12 --to 2027-01");
}

/** The operator sends two days in dated messages, and cancels the second. No bill has them yet. */
async function cancelDay({ data, command }: steps.Accounts): Promise<void> {
  const second = { ...sharedDays("2027-01-02", "2027-01-03"), createdMs: Date.parse("2027-01-20") };
  await writeFile(join(data, "../cancelled.xml"), sdatXml(sharedDays("2027-01-01", "2027-01-03")));
  await command("community import DATA/../cancelled.xml --yes");
  await writeFile(join(data, "../cancellation.xml"), sdatXml(second, { status: 1 }));
  await command("community import DATA/../cancellation.xml --yes");
}

export async function listMembers({ data, command }: steps.Accounts, list: string): Promise<void> {
  await writeFile(join(data, "../members.csv"), list);
  await command("community members DATA/../members.csv --yes");
}

/** Imports one total for each metering point. */
export async function importTotal(
  { data, command }: steps.Accounts,
  from: string,
  to: string,
  { quality = "measured", benKWh = 60, soldKWh = 0 } = {},
): Promise<void> {
  const annaKWh = 41.25;
  const rows = [
    "point,from,to,bought,sold,quality",
    [ANNA_IN, from, to, annaKWh, "", quality],
    [BEN_IN, from, to, benKWh, "", quality],
    [ANNA_OUT, from, to, "", soldKWh || annaKWh + benKWh, quality],
  ];
  await writeFile(join(data, "../values.csv"), `${rows.join("\n")}\n`);
  await command("community import DATA/../values.csv --yes");
}
