/** Continues the accounts of a running stored street whose treasurer release 0.3.0 left unconfirmed. */
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { TreasurerView } from "../../agent/api/treasurer.ts";
import { WITNESS } from "../rigs/releases/mixedStreet.ts";
import { eventually } from "../support/base/until.ts";
import * as steps from "./laterAccounts/steps.ts";
import { BILLED_TO, DEPUTY, on, type Running, settledTo, takeOver } from "./laterAccounts/street.ts";

const IBAN = "DE89370400440532013000";

/** Hands the accounts to the deputy and back, issues bills, undoes some changes, and makes a backup. */
export async function continueAccounts(running: Running): Promise<void> {
  await handOverAndBack(running);
  const days = `--from ${BILLED_TO} --to ${await settledTo(running)}`;
  await on(running, WITNESS, (accounts) => billAndUndo(running, accounts, days));
  await untilDelivered(running);
  await on(running, WITNESS, async ({ data, command }) => {
    await writeFile(join(data, "../passphrase"), "teapot violin harbour moss\n", { mode: 0o600 });
    await command("backup --out DATA/../keys.backup --passphrase-file DATA/../passphrase");
  });
}

/** The treasurer's `bill.yaml` has a mistake, so the deputy stores it as `former-bill.yaml`. */
async function handOverAndBack(running: Running): Promise<void> {
  const settingsOf = (name: string) => join(running.stored.directoryOf(name), "bill.yaml");
  const settings = await readFile(settingsOf(WITNESS), "utf8");
  await withRevision(running, () => writeFile(settingsOf(WITNESS), `${settings}dueDays: soon\n`));
  await takeOver(running, DEPUTY, "--accept-iban", IBAN);
  await withRevision(running, () => writeFile(settingsOf(DEPUTY), settings));
  await writeFile(settingsOf(WITNESS), settings);
  await takeOver(running, WITNESS);
}

async function billAndUndo({ street }: Running, accounts: steps.Accounts, days: string): Promise<void> {
  const { data, command, today, keys } = accounts;
  const twoBlocks = async () => street.block((await street.height()) + 2);
  await writeFile(join(data, "../bank.csv"), `date,amount,account\n${today},8.00,0003\n`);
  await command("pay DATA/../bank.csv --yes --wait", ...keys);
  await steps.undoLast(accounts, "--to 4");
  await twoBlocks();
  await command("books adjust 1 --charge 9.00 --yes --text", "A lost key");
  await steps.undoLast(accounts);
  const [first] = await steps.issueBills(accounts, `--all ${days}`);
  await steps.changeSettings(accounts, (text) => text.replace("Oak Road", "Oak Road Energy"));
  await steps.issueBills(accounts, `2 ${days} --replace`);
  await command(`books undo bill-${first?.number} --yes`, ...keys);
  await twoBlocks();
}

/** Makes a change, and waits until the ledger has a revision with it. */
async function withRevision({ street }: Running, change: () => Promise<void>): Promise<void> {
  const numberIn = ({ treasurer }: TreasurerView) => treasurer?.revisions[0].number ?? 0;
  const before = numberIn(await street.ask<TreasurerView>(WITNESS, "treasurer"));
  await change();
  await street.ask<TreasurerView>(WITNESS, "treasurer", (view) => numberIn(view) > before);
}

async function untilDelivered({ stored }: Running): Promise<void> {
  for (const member of stored.members)
    await eventually(`${member} has its second bill`, async () => {
      const names = await readdir(join(stored.directoryOf(member), "own-bills"));
      return names.filter((name) => /^[0-9a-f]{64}$/.test(name)).length > 1;
    });
}
