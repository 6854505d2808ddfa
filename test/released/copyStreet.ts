/** Lets the treasurer of a running stored street bill an outage, and lets every gateway back itself up. */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import type { OwnCopyView } from "../../agent/api/copies.ts";
import type { Bill, BillsView } from "../../agent/api/printed/bills.ts";
import { WITNESS } from "../rigs/releases/mixedStreet.ts";
import { issueBills } from "./laterAccounts/steps.ts";
import { DEPUTY, on, type Running, settledTo } from "./laterAccounts/street.ts";

const HOLDERS = 3;

/** Bills the time since the last bills, and accepts the proposal for each doubt. */
export async function billFinalSettlement(running: Running): Promise<void> {
  const { street, stored } = running;
  const days = `--from ${await billedTo(stored.directoryOf(WITNESS))} --to ${await settledTo(running)}`;
  await on(running, WITNESS, async (accounts) => {
    const { doubts }: BillsView = JSON.parse(await accounts.command(`bill --all ${days} --draft --json`));
    if (doubts !== undefined) await accounts.command(`books decide --all ${days} --accept --yes`);
    await issueBills(accounts, `--all ${days}`);
  });
  await street.block((await street.height()) + 2, stored.members);
}

/** Gives each gateway a backup code, and waits for its holders. The deputy then downloads the treasurer's copy. */
export async function copyBackups(running: Running): Promise<void> {
  const { street, stored } = running;
  for (const member of stored.members)
    await on(running, member, ({ command }) => command("owner backup-code"));

  for (const member of stored.members) {
    await street.post(member, "copies/own", new Uint8Array());
    await street.ask<OwnCopyView>(
      member,
      "copies/own",
      ({ holders }) => holders.filter(({ isCurrent }) => isCurrent).length === HOLDERS,
    );
  }

  await on(running, DEPUTY, ({ command }) => command(`backup --of ${WITNESS} --out DATA/../copy.backup`));
}

async function billedTo(data: string): Promise<string> {
  const directory = join(data, "accounts/bills");
  const names = (await readdir(directory)).filter((name) => !name.startsWith("issued-"));
  const texts = await Promise.all(names.map((name) => readFile(join(directory, name), "utf8")));
  const ends = texts.map((text) => (JSON.parse(text) as Bill).figures.toMs);
  return new Date(Math.max(...ends)).toISOString().replace(".000", "");
}
