/** Creates the playable street on disk, with the same settled history on every gateway. */

import { cp, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { PACKING } from "../../adapters/records/packing.ts";
import { recordFiles } from "../../adapters/records/recordFiles.ts";
import { loadKeys } from "../../adapters/signer/keyFiles.ts";
import { nodeVerifier } from "../../adapters/signer/nodeVerifier.ts";
import { randomNonceSigner } from "../../adapters/signer/randomNonceSigner.ts";
import { openStore } from "../../adapters/store/levelStore.ts";
import { confirmTreasurer } from "../../app/accounts/treasury/confirmTreasurer.ts";
import { revisionsOf } from "../../app/accounts/treasury/revisions.ts";
import { StoredAccounts } from "../../app/accounts/treasury/storedAccounts.ts";
import { newBackupCode } from "../../app/backup/backupCodeFile.ts";
import { genesisPath } from "../../app/founding/ownGateway.ts";
import { newTariffStreet, planTariff } from "../../app/prices/planTariff.ts";
import type { PlayPlan } from "../../cli/shared/dependencies.ts";
import { COPY_DIRECTORY } from "../../config/stored/accountsFiles.ts";
import { readOwnStreet } from "../../config/stored/directoryFiles.ts";
import { ENROLMENT_FILE_NAME } from "../../config/stored/ownEnrolment.ts";
import { encode } from "../../core/codec.ts";
import { type MemberId, memberIdOf } from "../../core/membership/address.ts";
import { cborEnrolment, type Enrolment } from "../../core/membership/enrolment.ts";
import type { Policy } from "../../core/membership/policy.ts";
import { DAY_MS } from "../../core/units.ts";
import { recordRun } from "../site/createHouse.ts";
import { settleUntil, writeTotals } from "../site/demoSite.ts";
import { HistoryGateway, type ReadingSource } from "../site/historyGateway.ts";
import { SHOWCASE_CURRENCY } from "../street/policy.ts";
import {
  ADMIN_DIRECTORY,
  type DemoDependencies,
  type GatewayPlace,
  layOutStreet,
  type Street,
} from "../street/setup.ts";
import { DEMO_MICROGRID_ID } from "../street/street.ts";
import { type Calendar, INTERVAL_MS } from "./calendar.ts";
import { pastReadings } from "./homeMeters.ts";

const PRICES = {
  currency: SHOWCASE_CURRENCY,
  sharing: "joint",
  supplierSells: "0.36",
  supplierBuys: "0.08",
  trade: "0.17",
  // No home reaches this limit, although nobody has paid yet.
  creditLimit: "2000",
} as const;

/** `own` is the visitor's gateway, which also keeps the accounts. */
export type PlayableStreet = Street & { readonly own: GatewayPlace; readonly calendar: Calendar };

export async function createStreet(
  plan: PlayPlan,
  calendar: Calendar,
  dependencies: DemoDependencies,
): Promise<PlayableStreet> {
  const street = await layOutStreet(
    {
      ...plan,
      plan: { generationPercent: plan.generationPercent, defiant: null, hasReadableNames: true },
      mode: "grid-tied",
      intervalSeconds: INTERVAL_MS / 1_000,
      policy: firstPolicy(calendar),
    },
    dependencies,
  );
  const [own] = street.places as readonly [GatewayPlace];
  const [enrolment] = street.members as readonly [Enrolment];
  await writeFile(join(own.directory, ENROLMENT_FILE_NAME), encode(cborEnrolment(enrolment)));

  // Without a backup code, the visitor's home would warn after a day that it makes no copy.
  await newBackupCode(own.directory);
  return { ...street, own, calendar };
}

export async function writeHistory(street: PlayableStreet, stopping: AbortSignal): Promise<void> {
  const { own, places, calendar } = street;
  const { directory } = own;
  const past = await openHistory(street);
  const { store, gateway, meters } = past.modules;
  const self = memberIdOf(gateway.publicKey);
  const neighbours = meters.map(({ id }) => id).filter((id) => id !== self);
  try {
    await becomeTreasurer(past, self, directory);
    while (past.state.nextInterval < calendar.live) {
      stopping.throwIfAborted();
      await castBallots(past, neighbours);
      await settleUntil(past, Math.min(calendar.live, past.state.nextInterval + DAY_MS / INTERVAL_MS));
    }
    await store.markVerified();
    await writeTotals(past, directory);
  } finally {
    await store.close();
  }
  for (const place of places) {
    await recordRun(place.directory);
    if (place !== own)
      await cp(join(directory, "ledger"), join(place.directory, "ledger"), { recursive: true });
  }
}

function firstPolicy({ timeZone, billed }: Calendar): Policy {
  const street = newTariffStreet({
    microgridId: DEMO_MICROGRID_ID,
    intervalMs: INTERVAL_MS,
    mode: "grid-tied",
    firstInterval: billed.from,
  });
  const plan = planTariff({ ...PRICES, timeZone }, street);
  if (plan.kind === "refused") throw new RangeError(plan.says);
  return plan.policy;
}

async function openHistory({ dataDir, own, places, calendar }: PlayableStreet) {
  const keyIn = async (directory: string) =>
    randomNonceSigner((await loadKeys(join(directory, "keys"))).ledger);
  const homes = await Promise.all(
    places.map(async (place) => ({ ...place, key: await keyIn(place.directory) })),
  );
  const paths = { genesisFile: genesisPath(own.directory), dataDirectory: own.directory };
  return new HistoryGateway({
    context: await readOwnStreet(paths, nodeVerifier().verify),
    admin: await keyIn(join(dataDir, ADMIN_DIRECTORY)),
    gateway: await keyIn(own.directory),
    neighbours: homes.slice(1).map(({ key }) => key),
    meters: homes.map(({ household, key }): ReadingSource => {
      const id = memberIdOf(key.publicKey);
      const measure = pastReadings(household, calendar);
      return {
        id,
        read: (interval) => ({ member: id, interval, content: measure(interval) }),
        takeCatchUp: () => [],
      };
    }),
    store: await openStore(join(own.directory, "ledger")),
  });
}

/** Bills are delivered only once a block names the treasurer's gateway. */
async function becomeTreasurer(
  past: HistoryGateway<ReadingSource>,
  gateway: MemberId,
  directory: string,
): Promise<void> {
  const { context, admin } = past.modules;
  const accounts = new StoredAccounts(directory, context.roster.chainId);
  await confirmTreasurer(accounts, gateway, admin);
  const nextRevision = revisionsOf(accounts, {
    files: recordFiles(join(directory, COPY_DIRECTORY)),
    packing: PACKING,
  });
  const revision = await nextRevision({ newest: null, readers: [admin.publicKey], isNumbersOnly: false });
  if (revision !== null) await past.submit({ kind: "treasurer", gateway, revision }, gateway);
}

/** The neighbours vote for each other, so that the visitor can stop the DSO and still see the dashboard. */
async function castBallots(
  past: HistoryGateway<ReadingSource>,
  neighbours: readonly MemberId[],
): Promise<void> {
  for (const [index, voter] of neighbours.entries())
    if (!past.state.ballots.has(voter))
      await past.submit({ kind: "ballot", candidate: neighbours.at(index - 1) ?? null }, voter);
}
