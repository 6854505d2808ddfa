/** A successor takes over as GridAdmin, as in docs/guides/administrator/keys-and-upgrades.md. */
import { equal } from "node:assert/strict";
import { rm, writeFile } from "node:fs/promises";
import type { Ended, Site } from "./site.ts";

/**
 * Performs the takeover, and waits until the home `inviter` has seen it. The file "key" then holds the successor's key.
 */
export async function takeOver(site: Site, inviter: number): Promise<void> {
  const passphrase = ["--passphrase-file", site.path("passphrase")];
  const admin = (...args: string[]) => toldBy(site.run(1, "admin", ...args));
  const charter = () => toldBy(site.edso(inviter, "street-info"));
  const decide = async (keys: string, ...what: string[]) => {
    const before = await charter();
    const [sequence, out] = [`${before.nextAdminSequence}`, site.path(`${keys}.tx`)];
    await writeFile(site.path("charter"), JSON.stringify(before));
    const street = ["--genesis", site.path(1, "genesis.cbor"), "--street-info", site.path("charter")];
    await admin(...what, ...street, "--admin-keys", site.path(keys), "--sequence", sequence, "--out", out);
    await toldBy(site.edso(1, "submit", out));
    await site.until(async () => `${(await charter()).nextAdminSequence}` !== sequence);
  };
  await admin("unseal", site.path("key"), "--out", site.path("first"), ...passphrase);
  const { publicKey = "" } = await admin("successor-key", "--keys", site.path("next"), "--json");
  await decide("first", "successor", publicKey);
  await decide("next", "take-over");
  await rm(site.path("key"));
  await admin("seal", site.path("next"), "--out", site.path("key"), ...passphrase);
  for (const keys of ["first", "next"]) await rm(site.path(keys), { recursive: true });
}

async function toldBy(command: Promise<Ended>): Promise<Ended["told"]> {
  const { exit, told } = await command;
  equal(exit, 0, JSON.stringify(told));
  return told;
}
