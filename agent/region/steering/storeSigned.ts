/** Verifies and stores what the Regulator, the supplier and the GridAdmin have signed for streets. */
import type { Queries } from "../database/database.ts";
import { requireArea } from "../logins/areas.ts";
import { type Login, parseStreetId, type Region } from "../region.ts";
import { RegionError } from "../regionError.ts";
import type { DeploymentTerms } from "./api.ts";
import {
  COUNTER_OF,
  encodeDeployable,
  isSignedBy,
  numberOf,
  readDeployable,
  spansOf,
  startOf,
  transactionOf,
} from "./deployable.ts";
import { requireSigningRole, STATE_NOW, storedDeployment } from "./deployments.ts";
import { energyOf } from "./division.ts";
import { fitsTerms } from "./fitsTerms.ts";
import { expiryOf } from "./leadTime.ts";
import { type SelectedStreet, streetsWithIds } from "./selectedStreets.ts";
import {
  type Answer,
  fromBase64,
  type LeftOut,
  MAX_OPEN,
  type Omission,
  omitted,
  type Request,
  type Submission,
} from "./signingApi.ts";
import { positionOf, readEntries, updateQueue, writeState } from "./storedQueue.ts";
import { adminSignBytes, identityOf, type StreetIdentity } from "./streetIdentity.ts";
import type { Entry, Queue } from "./streetQueue.ts";

/** A street whose row is locked, with its queue brought up to date. */
type Locked = {
  readonly region: Region;
  readonly queries: Queries;
  readonly row: SelectedStreet;
  readonly identity: StreetIdentity;
  readonly queue: Queue;
};
type Target = { readonly id: number; readonly terms: DeploymentTerms };
type GivenSignature = { readonly sequence: number; readonly signature: string };

/**
 * Stores a batch of a deployment. Each street has its own database transaction, so that no upload waits for long.
 *
 * @throws RegionError `DEPLOYMENT_INVALID`, and the errors of {@link storedDeployment}
 */
export async function storeSubmissions(
  region: Region,
  login: Login,
  id: number,
  { streets }: Request<"submit">,
): Promise<Answer<"stored">> {
  const { asked: terms, created_by } = await storedDeployment(region, login, id);
  requireSigningRole(login, terms.kind);
  if (created_by !== login.name)
    throw new RegionError("REGION_ROLE_FORBIDDEN", { why: `only ${created_by} can add to deployment ${id}` });
  await refuseExcess(region, { id, terms }, streets);
  return forEachStreet(region, login, streets, async (locked, submission) => {
    await locked.queries.query(
      "update deployment set areas = array_append(areas, $2) where deployment_id = $1 and $2 <> all(areas)",
      [id, locked.row.area],
    );
    if ("reason" in submission) return storeOmission(locked, { id, terms }, submission).then(() => null);
    const omission = await storeContent(locked, { id, terms }, submission);
    if (omission !== null) await storeOmission(locked, { id, terms }, omission);
    return omission;
  });
}

/**
 * Stores the GridAdmin's signatures for what the other parties signed before.
 *
 * @throws RegionError `DEPLOYMENT_INVALID`, `REGION_AREA_FORBIDDEN`
 */
export function storeTransactions(region: Region, login: Login, { streets }: Request<"deploy">) {
  return forEachStreet(region, login, streets, async (locked, { entries }) => {
    const { undeployed, nextSequence } = locked.queue;
    for (const [place, given] of entries.entries()) {
      const entry = undeployed[place];
      if (entry?.deployment !== given.deployment || given.sequence !== nextSequence + place)
        return omitted("changed");
      await storeAdminSignature(locked, entry, given);
    }
    return null;
  });
}

async function forEachStreet<Item extends { readonly street: string }>(
  region: Region,
  login: Login,
  items: readonly Item[],
  store: (locked: Locked, item: Item) => Promise<Omission | null>,
): Promise<Answer<"stored">> {
  const leftOut: LeftOut[] = [];
  for (const item of items)
    await region.database.transaction(async (queries) => {
      const { street } = item;
      const streetId = parseStreetId(street) ?? -1;
      await queries.query("select from street where street_id = $1 for update", [streetId]);
      const [row] = await streetsWithIds(queries, [streetId]);
      const identity = row && identityOf(row.genesis, positionOf(row).isDelegated);
      if (!row || !identity)
        return leftOut.push({ street, name: street, ...omitted("changed", "it was removed") });
      requireArea(login, row.area);
      const open = await readEntries(queries, streetId);
      const queue = await updateQueue(queries, streetId, open, positionOf(row), region.now());
      const omission = await store({ region, queries, row, identity, queue }, item);
      return omission && leftOut.push({ street, name: row.name, ...omission });
    });
  return { leftOut };
}

async function storeContent(
  locked: Locked,
  { id, terms }: Target,
  { content: text, admin, isDelegated = false }: Extract<Submission, { content: string }>,
): Promise<Omission | null> {
  const { region, row, identity, queue } = locked;
  const content = readDeployable(terms.kind, fromBase64(text));
  if (isDelegated !== identity.isDelegated) return omitted("changed");
  if (content === null || !fitsTerms(content, terms, identity))
    throw invalid(row, "does not match the terms");
  const signerKey = terms.kind === "deficit" ? queue.supplierKey : positionOf(row).regulatorKey;
  if (signerKey === null || !isSignedBy(content, signerKey, identity, region.verify))
    throw invalid(row, "lacks the signature of its party");
  const start = startOf(content);
  const expiresMs = start === null ? null : expiryOf(start, identity.intervalMs);
  if (expiresMs !== null && expiresMs <= region.now()) return omitted("too-soon");
  if (queue.entries.filter(({ isOpen }) => isOpen).length >= MAX_OPEN) return omitted("queue-full");
  const isInTurn = admin === null || (queue.undeployed.length === 0 && admin.sequence === queue.nextSequence);
  if (!isInTurn || numberOf(content) !== queue.numbers[COUNTER_OF[terms.kind]] + 1) return omitted("changed");
  if (!(await insertEntry(locked, { deployment: id, kind: terms.kind, content, signerKey, expiresMs })))
    return omitted("changed");
  if (admin !== null) await storeAdminSignature(locked, { deployment: id, content }, admin);
  return null;
}

/** Returns false if the deployment already has an entry for the street that must stay. */
async function insertEntry(
  { queries, row, identity }: Locked,
  {
    deployment,
    kind,
    content,
    signerKey,
    expiresMs,
  }: Pick<Entry, "deployment" | "kind" | "content" | "signerKey" | "expiresMs">,
): Promise<boolean> {
  // A repeated command replaces what has failed. Prices that a street took and then changed are replaced too.
  await queries.query(
    `delete from deployment_street where street_id = $1 and deployment_id = $2 and not is_open
       and (state <> 'taken' or share_wh is null)`,
    [row.street_id, deployment],
  );
  const [last] = await queries.query<{ place: number | null }>(
    "select max(place) as place from deployment_street where street_id = $1",
    [row.street_id],
  );
  const spans = spansOf(content);
  const at = (interval: number | null = null) =>
    interval === null ? null : new Date(interval * identity.intervalMs);
  const inserted = await queries.query(
    `insert into deployment_street (street_id, deployment_id, kind, state, is_open, place, number, content, signer_key,
       starts_at, ends_at, expires_at, share_wh, is_delegated)
     values ($1, $2, $3, 'signed', true, $4, $5, $6, $7, $8, $9, $10, $11, $12)
     on conflict do nothing returning place`,
    [
      ...[
        row.street_id,
        deployment,
        kind,
        (last?.place ?? 0) + 1,
        numberOf(content),
        encodeDeployable(content),
      ],
      ...[signerKey, at(startOf(content)), at(spans?.at(-1)?.to)],
      ...[expiresMs === null ? null : new Date(expiresMs), spans && energyOf(spans), identity.isDelegated],
    ],
  );
  return inserted.length > 0;
}

async function storeAdminSignature(
  { region, queries, row, identity }: Locked,
  { deployment, content }: Pick<Entry, "deployment" | "content">,
  { sequence, signature: text }: GivenSignature,
): Promise<void> {
  const key = positionOf(row).gridAdminKey;
  const signature = fromBase64(text);
  if (!region.verify(key, adminSignBytes(identity, transactionOf(content, sequence, identity)), signature))
    throw invalid(row, "lacks the signature of its GridAdmin");
  await writeState(queries, row.street_id, {
    deployment,
    content,
    state: "waiting",
    isOpen: true,
    code: null,
    reason: null,
    height: null,
    isDelegated: identity.isDelegated,
    admin: { sequence, epoch: identity.epoch.number, key, signature },
  });
}

async function storeOmission({ queries, row }: Locked, { id, terms }: Target, { reason, detail }: Omission) {
  await queries.query(
    `insert into deployment_street (street_id, deployment_id, kind, state, is_open, reason, detail)
     values ($1, $2, $3, 'left-out', false, $4, $5)
     on conflict (street_id, deployment_id) do update set reason = excluded.reason, detail = excluded.detail
     where deployment_street.state = 'left-out'`,
    [row.street_id, id, terms.kind, reason, detail],
  );
}

/** Refuses a batch whose shares exceed, with those of the other streets, the energy of the terms. */
async function refuseExcess({ database, now }: Region, { id, terms }: Target, batch: readonly Submission[]) {
  if (!("energyWh" in terms)) return;
  const [others] = await database.query<{ wh: string }>(
    `select coalesce(sum(share_wh), 0)::text as wh from deployment_street entry
     where deployment_id = $2 and street_id <> all($3::bigint[]) and (state = 'taken' or is_open)
       and ${STATE_NOW} <> 'expired'`,
    [new Date(now()), id, batch.map(({ street }) => parseStreetId(street))],
  );
  const contents = batch.map((one) =>
    "content" in one ? readDeployable(terms.kind, fromBase64(one.content)) : null,
  );
  const batchWh = contents.reduce((sum, content) => sum + energyOf((content && spansOf(content)) ?? []), 0);
  if (batchWh > 0 && Number(others?.wh) + batchWh > terms.energyWh)
    throw new RegionError("DEPLOYMENT_INVALID", { why: `the shares exceed ${terms.energyWh} Wh` });
}

function invalid({ name }: SelectedStreet, fault: string): RegionError {
  return new RegionError("DEPLOYMENT_INVALID", { why: `what was sent for ${name} ${fault}` });
}
