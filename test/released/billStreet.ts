/** Lets the treasurer of a running stored street issue its first bills, and waits until the households have them. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { TariffView } from "../../agent/api/tariff.ts";
import { type MixedStreet, WITNESS } from "../rigs/releases/mixedStreet.ts";
import { eventually } from "../support/base/until.ts";
import { clockFrom, withCommands } from "./commandsOn.ts";
import { doAccounts } from "./doAccounts.ts";
import type { StoredStreet } from "./storedStreet.ts";

export async function billStreet(street: MixedStreet, stored: StoredStreet): Promise<void> {
  const data = stored.directoryOf(WITNESS);
  const { nextInterval, intervalMs } = await street.ask<TariffView>(WITNESS, "tariff");
  const endMs = nextInterval * intervalMs;
  const end = new Date(endMs).toISOString().replace(".000", "");
  await withCommands(data, clockFrom(endMs + intervalMs), async (command) => {
    for (const account of stored.members.keys())
      await command(
        `street recipient ${account + 1} --address`,
        "Oak Road, Exampletown",
        "--name",
        `Household ${account + 1}`,
      );
    const keys = ["--admin-keys", street.keysOf("grid-admin-2")];
    await doAccounts({
      data,
      command,
      settings: "issuer: Oak Road\n",
      days: `--from 2026-01-01 --to ${end}`,
      today: end.slice(0, 10),
      keys,
    });
  });
  for (const member of stored.members)
    await eventually(`${member} has its bill`, async () =>
      existsSync(join(stored.directoryOf(member), "own-bills")),
    );
}
