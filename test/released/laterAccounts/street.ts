/** Continues the stored street of protocol version 6. Its accounts move to a second gateway, which is then lost. */
import { readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { TariffView } from "../../../agent/api/tariff.ts";
import type { HoldersView, TreasurerView } from "../../../agent/api/treasurer.ts";
import { MixedStreet, WITNESS } from "../../rigs/releases/mixedStreet.ts";
import { MEMBERS, sharedDays } from "../../support/accounts/communityWorld.ts";
import { plainCsv } from "../../support/accounts/operatorFiles.ts";
import { eventually } from "../../support/base/until.ts";
import { clockFrom, withCommands } from "../commandsOn.ts";
import { startGateways, stopAgent } from "../storedGateway.ts";
import { type StoredStreet, unpackStreet } from "../storedStreet.ts";
import { type Answers, answersOf } from "./answers.ts";
import * as steps from "./steps.ts";

export const DEPUTY = "dep2";
const TODAY = "2026-12-18";
/** The end of the period that the stored street has billed. */
export const BILLED_TO = "2026-12-18T19:39:35Z";
const DAY_MS = 86_400_000;
/** The accounts of the two treasurers do not need these entries, and most of them are large. */
const UNNEEDED_ENTRIES = ["page.json", "votes.journal", "outbox.journal", "frames"];
/** Of the other gateways, only these entries are stored. */
const HOUSEHOLD_ENTRIES = ["accounts-copy", "own-bills"];

export type Running = {
  readonly program: string;
  readonly street: MixedStreet;
  readonly stored: StoredStreet;
};

/** Writes the gateways' data directories, and returns the answers for both treasurers. */
export async function writeStreet(program: string, directory: string): Promise<Record<string, Answers>> {
  const stored = await unpackStreet("version6", join(directory, ".."));
  const gateways = await startGateways(stored, stored.members, program);
  const street = new MixedStreet(stored, program, gateways);
  const running = { program, street, stored };
  let billedTo = "";
  try {
    billedTo = await billAgain(running, await billAndCorrect(running));
    await takeOver(running, DEPUTY);
    await on(running, DEPUTY, (accounts) => issueLostDocuments(running, accounts, billedTo));
    await Promise.all(gateways.filter(({ name }) => name === DEPUTY).map(stopAgent));
    for (const member of stored.members.filter((name) => name !== DEPUTY))
      await rm(join(stored.directoryOf(member), "accounts-copy"), { recursive: true });
    await takeOver(running, WITNESS, "--accept-loss");
  } finally {
    await street.stop();
  }
  await addCommunity(program, stored.directoryOf(WITNESS));
  await removeUnneeded(stored);
  const ask = (name: string, lines: readonly string[]) =>
    answersOf(join(directory, name), "2026-12-20T12:00:00Z", lines, program);
  const bills = `bill --all --from 2026-01-01 --to ${billedTo} --draft --correct`;
  return {
    [DEPUTY]: await ask(DEPUTY, [...steps.QUESTIONS, bills]),
    [WITNESS]: await ask(WITNESS, ["books items", "books journal", "sepa files"]),
    [`${WITNESS}/community`]: await ask(`${WITNESS}/community`, ["books items", "community members"]),
  };
}

/** Returns the end of the billed time. */
async function billAndCorrect(running: Running): Promise<string> {
  const end = await settledTo(running);
  const days = `--from ${BILLED_TO} --to ${end}`;
  await on(running, WITNESS, async (accounts) => {
    const { command, keys } = accounts;
    await steps.changeSettings(accounts, () => `issuer: Oak Road\n${steps.SETTINGS}`);
    await command("sepa cancel 1 --yes");
    await steps.enterDetails(accounts);
    await command("books adjust 4 --bill 4 --credit 0.10 --text Outage --yes");
    await steps.issueBills(accounts, `--all ${days}`);
    await steps.orderAndCancel(accounts);
    await steps.sendBills(accounts, days);
    await steps.importStatements({ ...accounts, keys: [...keys, "--wait"] });
    await command("admin issue --to home4 --amount 2.50 --yes", ...keys);
    await steps.changeDetails(accounts, "2026-12-19");
    await steps.adjust(accounts, 2, "--from 2026-12-17 --to 2026-12-18");
    await steps.changeSettings(
      accounts,
      (text) => `${text}changes:\n  - { from: 2026-01-01, taxPercent: { local: 10 } }\n`,
    );
    await steps.issueBills(accounts, `--all --from 2026-01-01 --to ${end} --correct`);
  });
  await on(running, WITNESS, steps.sendReminders, DAY_MS);
  return end;
}

/** Returns the end of the billed time. */
async function billAgain(running: Running, from: string): Promise<string> {
  const end = await settledTo(running);
  await on(running, WITNESS, async (accounts) => {
    await steps.issueBills(accounts, `--all --from ${from} --to ${end}`);
    await steps.order(accounts, "debits --retry");
    await steps.revokeAndErase(accounts);
    await accounts.command("street recipient 3 --forget");
  });
  return end;
}

/** The gateway also keeps a community, which bills a day before the street's first bills. */
async function addCommunity(program: string, data: string): Promise<void> {
  const community = join(data, "community");
  await withCommands(
    community,
    clockFrom(Date.parse(BILLED_TO)),
    async (command) => {
      await command("community init --scheme at");
      await writeFile(
        join(community, "bill.yaml"),
        "issuer: Oak Road\ncurrency: EUR\nbuyerPrice: 0.20\nsellerPrice: 0.10\n",
      );
      await writeFile(join(data, "../members.csv"), MEMBERS);
      await writeFile(join(data, "../values.csv"), plainCsv(sharedDays("2025-12-31", "2026-01-01")));
      await command("community members DATA/../../members.csv --yes");
      await command("community import DATA/../../values.csv --yes");
      await command("bill --all --from 2025-12-31 --to 2026-01-01 --out DATA/../../bills --yes");
    },
    program,
  );
  await rm(join(data, "../bills"), { recursive: true });
}

/** Issues a bill and a SEPA file, and waits until the household has the bill and the ledger has both numbers. */
async function issueLostDocuments(running: Running, accounts: steps.Accounts, from: string): Promise<void> {
  const own = join(running.stored.directoryOf("home4"), "own-bills");
  await accounts.command("sepa details 4 --iban DE02100100100006820101");
  const [bill] = await steps.issueBills(accounts, `4 --from ${from} --to ${await settledTo(running)}`);
  const { number } = await steps.order(accounts, "payouts 4");
  await eventually("the household has the bill", async () => {
    const texts = await Promise.all((await readdir(own)).map((name) => readFile(join(own, name), "utf8")));
    return texts.some((text) => text.includes(`"number":${bill?.number},"corrects"`));
  });
  await running.street.ask<TreasurerView>(
    WITNESS,
    "treasurer",
    (view) => view.treasurer?.revisions[0]?.lastSepaFile === number,
  );
  await running.street.block((await running.street.height()) + 2, running.stored.members);
}

export async function takeOver(running: Running, name: string, ...options: readonly string[]): Promise<void> {
  const { street } = running;
  const twoBlocks = async () => street.block((await street.height()) + 2, [name]);
  await twoBlocks();
  await on(running, name, ({ command, keys }) =>
    command("street treasurer take-over --yes", ...keys, ...options),
  );
  await street.ask<TreasurerView>(
    name,
    "treasurer",
    (view) => view.treasurer?.gateway === view.self && !view.isHandoverWaiting,
  );
  await twoBlocks();
  await street.ask<HoldersView>(name, "treasurer/holders", ({ names }) => names.length > 0);
}

export async function on(
  running: Running,
  name: string,
  use: (accounts: steps.Accounts) => Promise<unknown>,
  aheadMs = 0,
): Promise<void> {
  const { program, street, stored } = running;
  const data = stored.directoryOf(name);
  const keys = ["--admin-keys", street.keysOf("grid-admin-2")];
  const clock = clockFrom(Date.parse(await settledTo(running)) + aheadMs);
  await withCommands(data, clock, (command) => use({ program, data, command, today: TODAY, keys }), program);
}

export async function settledTo({ street }: Running): Promise<string> {
  const { nextInterval, intervalMs } = await street.ask<TariffView>(WITNESS, "tariff");
  return new Date(nextInterval * intervalMs).toISOString().replace(".000", "");
}

async function removeUnneeded({ members, directoryOf }: StoredStreet): Promise<void> {
  for (const member of members) {
    const data = directoryOf(member);
    const config = join(data, "edso.yaml");
    await writeFile(
      config,
      (await readFile(config, "utf8")).replace(/^([ -]+port: ).*$/m, '$1"/dev/no-line-0"'),
    );
    const isTreasurer = member === WITNESS || member === DEPUTY;
    for (const entry of await readdir(data))
      if (isTreasurer ? UNNEEDED_ENTRIES.includes(entry) : !HOUSEHOLD_ENTRIES.includes(entry))
        await rm(join(data, entry), { recursive: true });
  }
}
