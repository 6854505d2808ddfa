/** A site whose moves, supplier's invoice and payments arrive after its bills, and which then changes its currency. */
import { cp, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { StatusView } from "../../../agent/api/status.ts";
import { eventually } from "../../support/base/until.ts";
import { EdsoProcess } from "../../support/processes/edsoProcess.ts";
import { askSocket } from "../askSocket.ts";
import { clockFrom, withCommands } from "../commandsOn.ts";
import { type Answers, answersOf } from "./answers.ts";
import * as steps from "./steps.ts";

const FIRST = "--from 2026-11-24 --to 2026-11-27";
const SECOND = "--from 2026-11-27 --to 2026-11-30";
const IN_FRANCS = "--from 2026-12-02 --to 2026-12-05";
const HOUR_MS = 3_600_000;
/** A run of bills waits for a block, which is due 30 s after the full hour. */
const BEFORE_HOUR_MS = 45_000;

/** Starts the agent just before a full hour, such as `2026-12-02T10`, and stops it when `use` has ended. */
type During = (hour: string, use: (accounts: steps.Accounts) => Promise<unknown>) => Promise<void>;

/** Writes the data directories `data` and `restored`, and returns the answers for them. */
export async function writeSite(program: string, directory: string): Promise<Record<string, Answers>> {
  const data = join(directory, "data");
  const restored = join(directory, "restored");
  await createSite(program, data);
  await billInEuros(agentOf(program, data));
  const later = join(directory, "later");
  await cp(data, later, { recursive: true });
  await billInFrancs(agentOf(program, later));
  await restore(program, later, restored);
  const bills = (to: string) => `bill --all --from 2026-11-24 --to ${to} --draft --correct`;
  const questions = [
    ...steps.QUESTIONS,
    steps.STATEMENT_QUESTION,
    "site accounts",
    `mail bills ${FIRST} --preview`,
    bills("2026-12-03"),
  ];
  return {
    data: await answersOf(data, "2026-12-03T13:30:00Z", questions, program),
    restored: await answersOf(
      restored,
      "2026-12-05T11:30:00Z",
      ["books items", "books journal", "site accounts", `bill --all ${IN_FRANCS} --draft --correct`],
      program,
    ),
  };
}

async function createSite(program: string, data: string): Promise<void> {
  await withCommands(
    data,
    clockFrom(Date.parse("2026-12-02T09:30Z")),
    (command) => command("site demo --points 3 --days 8 --hourly --no-live"),
    program,
  );
  await rm(join(data, "drafts"), { recursive: true });
  const config = join(data, "edso.yaml");
  await writeFile(config, `${(await readFile(config, "utf8")).replaceAll(data, "/dev")}page: { port: 0 }\n`);
  await writeFile(
    join(data, "bill.yaml"),
    `issuer: Elm House\ncurrency: EUR\ntimeZone: UTC\n${steps.SETTINGS}`,
  );
}

async function billInEuros(during: During): Promise<void> {
  await during("2026-12-02T10", async (accounts) => {
    await steps.enterDetails(accounts);
    await steps.issueBills(accounts, `--all ${FIRST}`);
    await steps.orderAndCancel(accounts);
    await steps.sendBills(accounts, FIRST);
    await steps.importStatements(accounts);
    await accounts.command("site cashier --keys DATA/../cashier --daily 500 --yes");
  });
  await during("2026-12-03T10", async (accounts) => {
    const { command } = accounts;
    await steps.sendReminders(accounts);
    await steps.changeDetails(accounts, "2026-11-27");
    await steps.adjust(accounts, 2, "--from 2026-11-25 --to 2026-11-26");
    await command("site book 8.00 --from cash --to 4 --cashier-keys DATA/../cashier --yes");
    await command("site book 3.00 --from 2 --to house --yes --text", "The bank's fee");
    await command("site book 6.00 --from 5 --to cash --on 2026-11-26 --yes --text", "A deposit");
    await command(`site invoice 40.00 ${FIRST} --yes`);
  });
  await during("2026-12-03T11", async (accounts) => {
    await steps.issueBills(accounts, `--all ${SECOND}`);
    await steps.order(accounts, "debits --retry");
    await accounts.command("site move flat-2 --to 6 --on 2026-11-29 --yes --name", "Tenant 6");
    await accounts.command("site move flat-3 --to vacant --on 2026-12-03 --yes");
    await accounts.command("site move flat-3 --to 7 --on 2027-01-01 --yes --name", "Tenant 7");
  });
  await during("2026-12-03T12", async (accounts) => {
    const change =
      "changes:\n  - { from: 2026-11-30, basis: registers, price: 0.31, taxPercent: { usual: 20 } }\n";
    await steps.changeSettings(accounts, (text) => text + change);
    await steps.issueBills(accounts, `--all --from 2026-11-24 --to 2026-12-02 --correct`);
    await steps.revokeAndErase(accounts);
    await accounts.command("site tenant 3 --forget");
    await accounts.command("site tenant 1 --new-code");
  });
}

/** The issuer's account is Swiss, so the new bills are QR-bills. */
async function billInFrancs(during: During): Promise<void> {
  await during("2026-12-03T14", ({ command }) =>
    command(
      "tariff set --currency CHF --supplier-sells 0.30 --supplier-buys 0.08 --trade 0.20 --standing-charge 0.20 --time-zone UTC --from 2026-12-04 --yes --wait",
    ),
  );
  await during("2026-12-05T10", async (accounts) => {
    await steps.changeSettings(accounts, (text) =>
      text
        .replace("currency: EUR", "taxExemption: A small business")
        .replace(/iban: .*\nbic: .*/, "iban: CH5604835012345678009")
        .concat("  - { from: 2026-12-04, formerCurrency: EUR, exchangeRate: 1.07, basis: intervals }\n"),
    );
    await steps.issueBills(accounts, `--all ${IN_FRANCS}`);
  });
}

/** Moves a data directory by way of a full backup. */
async function restore(program: string, from: string, to: string): Promise<void> {
  const passphrase = join(from, "../passphrase");
  const backup = join(from, "full.backup");
  await writeFile(passphrase, "teapot violin harbour moss\n", { mode: 0o600 });
  const run = (data: string, line: string) =>
    withCommands(
      data,
      clockFrom(Date.parse("2026-12-05T11:00Z")),
      (command) => command(line, backup, "--passphrase-file", passphrase),
      program,
    );
  await run(from, "backup --full --out");
  await run(to, "restore");
  await rm(from, { recursive: true });
}

function agentOf(program: string, data: string): During {
  return async (hour, use) => {
    const startMs = Date.parse(`${hour}:00Z`);
    const clock = clockFrom(startMs - BEFORE_HOUR_MS);
    const agent = new EdsoProcess(["start", "--data", data], {
      command: [process.execPath, ...clock, program],
    });
    const run = async (command: steps.Accounts["command"]) => {
      await eventually("the agent has settled the earlier hours", async () => {
        const { ledger }: StatusView = JSON.parse(
          (await askSocket(join(data, "agent.sock"), "/api/v1/status")).body,
        );
        return ((ledger.lastInterval ?? 0) + 2) * HOUR_MS >= startMs;
      });
      await use({ program, data, command, today: hour.slice(0, 10), keys: [] });
    };
    await withCommands(data, clock, run, program).finally(() => agent.stop());
  };
}
