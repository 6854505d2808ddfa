/** Runs the web UI's price routes against a street of real agents. */

import { sealAdminKey } from "../../../agent/app/admin/sealedAdminKey.ts";
import { currentGridAdmin } from "../../../agent/app/founding/gridAdminSuccession.ts";
import { publicKeyOf } from "../../../agent/core/signature.ts";
import type { PriceModules } from "../../../agent/web/prices/priceModules.ts";
import { agentClient } from "../commands/agentClient.ts";
import { type Office, withOffice } from "../commands/office.ts";
import { CHEAP_SCRYPT } from "../fakes/cheapScrypt.ts";
import { type StreetOptions, secretKeyOf } from "../streets/memoryStreet.ts";
import { SEALED_KEYS } from "./foundingStreet.ts";
import { householdIn, type PageWorld, withPage } from "./pageWorld.ts";

export const KEY_PASSPHRASE = "teapot violin harbour moss";

/** A grid-tied street whose GridAdmin is also its Regulator. Its clock starts on 2026-01-01 at 00:00 UTC. */
const STREET: Partial<StreetOptions> = {
  mode: "grid-tied",
  intervalMs: 60_000,
  amendGenesis: () => ({ regulatorKey: publicKeyOf(secretKeyOf("grid-admin")) }),
};

/** Returns the key file for the named test key. */
export function keyFileOf(name: string): Promise<Uint8Array> {
  const secret = secretKeyOf(name);
  return sealAdminKey({ ledger: secret, transport: secret, records: secret }, KEY_PASSPHRASE, CHEAP_SCRYPT);
}

/** Runs `act` with the web UI of the street's first gateway. Nobody is signed in. */
export function withPrices(
  options: Partial<StreetOptions>,
  act: (world: PageWorld, office: Office) => Promise<void>,
): Promise<void> {
  return withOffice({ ...STREET, ...options }, async (office) => {
    const directory = office.file(".");
    const agent = agentClient(office.file("socket"));
    const prices: PriceModules = {
      agent: () => agent,
      street: async () => office.street.context,
      openAdmin: async (...key) =>
        currentGridAdmin(await SEALED_KEYS.openAdmin(...key), office.street.genesis.body, agent),
    };
    const household = householdIn(directory, { isInStreet: () => true });
    await withPage({ directory, household, prices }, (world) => act(world, office));
  });
}
