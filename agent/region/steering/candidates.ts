/** Tells a signing command which streets can take a deployment, and what it must know to sign for them. */
import { equalBytes, toHex } from "../../core/bytes.ts";
import { decode } from "../../core/codec.ts";
import { type GridPeriod, overlaid, type SupplyPeriod } from "../../core/grid/periods.ts";
import { contextFromRosters } from "../../core/ledger/proofs/knownRosters.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { RegionDelegates } from "../../core/ledger/state/regionState.ts";
import { MAX_KEPT_STATE_BYTES } from "../../core/ledger/state/state.ts";
import { connectionBound, newestTariff, sortedByStart } from "../../core/market/policy.ts";
import { SINCE } from "../../core/membership/contracts.ts";
import { MAX_POLICIES, type SignedPolicy, signedPolicy } from "../../core/membership/policy.ts";
import { height } from "../../core/units.ts";
import { type Login, type Region, streetIdText } from "../region.ts";
import { votersOf } from "../streets/storedVoters.ts";
import type { DeploymentTerms, EnergyTerms } from "./api.ts";
import { COUNTER_OF, encodeDeployable, spansOf } from "./deployable.ts";
import { continuedDeployment, requireSigningRole } from "./deployments.ts";
import {
  energyOf,
  estimate,
  type History,
  intervalsWithin,
  NO_HISTORY,
  shareWithinDeficit,
} from "./division.ts";
import { feedInHistories } from "./feedInHistory.ts";
import { publishedKeys } from "./publishedKeys.ts";
import { byStreet, type SelectedStreet, selectedStreets } from "./selectedStreets.ts";
import {
  type Ability,
  type Answer,
  type Candidate,
  MAX_OPEN,
  type Omission,
  omitted,
  type Request,
  toBase64,
} from "./signingApi.ts";
import {
  delegationOf,
  type EntryRow,
  entryOf,
  lacksDelegation,
  positionOf,
  signingFacts,
} from "./storedQueue.ts";
import { type Entry, type Queue, queueOf } from "./streetQueue.ts";

/** A street has stopped after three silent intervals. With intervals of seconds, one slow upload must not count. */
const SILENCE = { intervals: 3, leastMs: 60_000 } as const;

/** What is known about a street, counting what it is expected to take as taken. */
type Known = {
  readonly row: SelectedStreet;
  /** With the newest roster. */
  readonly context: LedgerContext;
  readonly queue: Queue;
  readonly standing: readonly Entry[];
  /** The newest policies in the order of their versions, from the one in force on. */
  readonly policies: readonly SignedPolicy[];
  readonly history: History;
  readonly published: RegionDelegates | null;
};

/**
 * Returns one page of the selected streets.
 *
 * @throws RegionError `REGION_ROLE_FORBIDDEN`, `REGION_AREA_FORBIDDEN`, `DEPLOYMENT_SELECTION`
 */
export async function candidatesOf(
  region: Region,
  login: Login,
  request: Request<"candidates">,
): Promise<Answer<"candidates">> {
  const { database } = region;
  const { terms } = request;
  const nowMs = region.now();
  requireSigningRole(login, terms.kind);
  const { streets, next } = await selectedStreets(database, login, request, false);
  const ids = streets.map(({ street_id }) => street_id);
  const deployment = await continuedDeployment(database, login, request);
  const entries = byStreet(await currentEntries(region, ids, nowMs));
  const policies = await newestPolicies(region, ids);
  const published = await publishedKeys(database);
  const histories = "from" in terms ? await feedInHistories(region, ids, terms) : null;
  const candidates: Candidate[] = [];
  for (const row of streets) {
    const own = (entries.get(row.street_id) ?? []).map(entryOf);
    const queue = queueOf(
      own.filter(({ isOpen }) => isOpen),
      positionOf(row),
      nowMs,
    );
    const standing = [
      ...own.filter(({ state }) => state === "taken"),
      ...queue.unconfirmed,
      ...queue.expected,
    ];
    const signed = standing.flatMap(({ content }) => ("policy" in content ? [content] : []));
    const known = {
      row,
      queue,
      standing,
      published,
      history: histories?.get(row.street_id) ?? NO_HISTORY,
      context: await newestContext(region, row),
      policies: fromPolicyInForce(
        [...(policies.get(row.street_id) ?? []), ...signed],
        nowMs / row.interval_ms,
      ),
    };
    candidates.push(candidateOf(region, terms, deployment, known));
  }
  return { deployment, streets: candidates, next };
}

function candidateOf(
  region: Region,
  terms: DeploymentTerms,
  deployment: number | null,
  known: Known,
): Candidate {
  const { row, queue, standing, context } = known;
  const named = { street: streetIdText(row.street_id), name: row.name };
  const served = [...standing, ...queue.offered].find((entry) => entry.deployment === deployment)?.content;
  if (served !== undefined) return { kind: "served", ...named, shareWh: energyOf(spansOf(served) ?? []) };
  const omission = streetObstacle(region, terms, known) ?? instructionObstacle(terms, known);
  if (omission !== null) return { kind: "left-out", ...named, ...omission };
  const ability = "from" in terms ? abilityOf(terms, known) : null;
  if (ability !== null && "reason" in ability) return { kind: "left-out", ...named, ...ability };
  const position = positionOf(row);
  return {
    kind: "ready",
    ...named,
    ability,
    genesis: toBase64(row.genesis),
    ...signingFacts(position, known.published),
    signerKey: toHex((terms.kind === "deficit" && queue.supplierKey) || position.regulatorKey),
    number: queue.numbers[COUNTER_OF[terms.kind]] + 1,
    sequence: queue.undeployed.length === 0 ? queue.nextSequence : null,
    // A new site has no metering points yet, but its first gateway has no meters of its own.
    isSite:
      context.roster.members.some(({ point }) => point !== undefined) ||
      context.genesis.members.every(({ body }) => body.meters.length === 0),
    policies: terms.kind === "prices" ? known.policies.map((one) => toBase64(encodeDeployable(one))) : [],
  };
}

function streetObstacle(
  region: Region,
  terms: DeploymentTerms,
  { row, queue, policies, published }: Known,
): Omission | null {
  if (row.forked_at_height !== null) return omitted("forked");
  if (terms.kind !== "prices" && row.mode === "islanded") return omitted("islanded");
  if (row.protocol_version === null || row.stated_by === null) return omitted("no-upload");
  const needed = terms.kind === "prices" ? SINCE.tariffs : SINCE.grid;
  if (row.protocol_version < needed)
    return omitted("old-protocol", `it has version ${row.protocol_version}, and this needs ${needed}`);
  // The supplier's key outlasts a revocation, but nobody could deploy its share.
  const isRevoked = delegationOf(row)?.delegates === null && lacksDelegation(positionOf(row), published);
  if (terms.kind === "deficit" && isRevoked) return omitted("not-delegated");
  if (queue.entries.filter(({ isOpen }) => isOpen).length >= MAX_OPEN) return omitted("queue-full");
  // Prices and keys wait for a street that has stopped, but another street can give its energy.
  if (!("from" in terms)) return null;
  // Estimates for past periods would reveal a street's quarter hours without an entry in the access log.
  if (Date.parse(terms.from) < region.now()) return omitted("too-soon", "the start has passed");
  if (isStopped(row, region.now())) return omitted("stopped");
  const currency = newestTariff(policies.map(({ policy }) => policy))?.currency ?? null;
  return currency === region.settings.currency ? null : omitted("other-currency", currency);
}

function instructionObstacle(terms: DeploymentTerms, { queue: { supplierKey } }: Known): Omission | null {
  if (terms.kind === "deficit" && supplierKey === null) return omitted("no-supplier");
  // Naming the same key again would cancel the deficits that it has declared.
  const isNamed = terms.kind === "supplier-key" && supplierKey !== null && toHex(supplierKey) === terms.key;
  return isNamed ? omitted("unchanged") : null;
}

function abilityOf(terms: EnergyTerms & Pick<DeploymentTerms, "kind">, known: Known): Ability | Omission {
  const { context, policies, standing, queue } = known;
  const period = intervalsWithin(terms, context.genesis.intervalMs);
  if (period === null) return omitted("no-interval");
  const overlaps = ({ from, to }: GridPeriod) => from < period.to && period.from < to;
  const intervals = period.to - period.from;
  const applying = policies.map(({ policy }) => policy).filter(({ from }) => from < period.to);
  const carriedWh = Math.min(
    ...(applying.length === 0 ? [null] : applying).map((policy) =>
      Number(
        context.roster.members.reduce((sum, one) => sum + connectionBound(context.genesis, policy, one), 0n),
      ),
    ),
  );
  const limits = applying.flatMap(({ feedInLimit }) => (feedInLimit === null ? [] : [Number(feedInLimit)]));
  const ability = {
    ...estimate(known.history, carriedWh, intervals),
    limitWh: Math.min(carriedWh, ...limits) * intervals,
  };
  if (terms.kind === "deficit") return ability;
  const other = standing.find(({ kind, content }) => kind === "feed-in" && spansOf(content)?.some(overlaps));
  if (other !== undefined) return omitted("other-request", `it is deployment ${other.deployment}`);
  if (queue.supplierKey === null) return ability;
  const declaredWh = shareWithinDeficit(declaredSupply(standing, queue.supplierKey), period);
  return declaredWh === 0
    ? omitted("no-deficit")
    : { ...ability, limitWh: Math.min(ability.limitWh, declaredWh) };
}

function declaredSupply(standing: readonly Entry[], supplierKey: Uint8Array): readonly SupplyPeriod[] {
  return standing.reduce<readonly SupplyPeriod[]>(
    (supply, { content, signerKey }) =>
      "word" in content && content.word.kind === "supply" && equalBytes(signerKey, supplierKey)
        ? overlaid(supply, content.word.spans)
        : supply,
    [],
  );
}

function isStopped({ seen_at, settled_until, interval_ms }: SelectedStreet, nowMs: number): boolean {
  const lastMs = Math.min(seen_at?.getTime() ?? 0, settled_until?.getTime() ?? 0);
  return nowMs - lastMs > Math.max(SILENCE.intervals * interval_ms, SILENCE.leastMs);
}

async function newestContext(region: Region, row: SelectedStreet): Promise<LedgerContext> {
  const { context, rosters } = await votersOf(region, region.database, { streetId: row.street_id });
  return contextFromRosters(context, rosters, height(Number.MAX_SAFE_INTEGER));
}

async function newestPolicies({ database }: Region, ids: readonly number[]) {
  const rows = await database.query<{ street_id: number; signed: Uint8Array }>(
    `select street_id, signed from (
       select street_id, version, signed, row_number() over (partition by street_id order by version desc) as age
       from street_policy where street_id = any($1::bigint[])) ranked
     where age <= $2 order by version`,
    [ids, MAX_POLICIES],
  );
  const read = ({ signed }: { readonly signed: Uint8Array }) => {
    const policy = decode(signed, signedPolicy, MAX_KEPT_STATE_BYTES);
    return policy.kind === "accept" ? [policy.value] : [];
  };
  return new Map([...byStreet(rows)].map(([id, own]) => [id, own.flatMap(read)]));
}

/** Keeps the newest policies whose versions have no gap, back to the one in force in an interval. */
function fromPolicyInForce(all: readonly SignedPolicy[], interval: number): readonly SignedPolicy[] {
  const policies = [...new Map(all.map((one) => [one.policy.version, one])).values()];
  const inForce = sortedByStart(policies).findLast(({ from }) => from <= interval)?.version ?? 0;
  const first = policies.findLastIndex(
    ({ policy: { version } }, place) =>
      version === inForce || policies[place - 1]?.policy.version !== version - 1,
  );
  return policies.slice(first);
}

/** Returns the streets' entries that are open, or that were taken and have not ended. */
function currentEntries(
  { database }: Region,
  ids: readonly number[],
  nowMs: number,
): Promise<readonly EntryRow[]> {
  return database.query<EntryRow>(
    `select * from deployment_street
     where street_id = any($1::bigint[]) and (is_open or (state = 'taken' and ends_at > $2)) order by place`,
    [ids, new Date(nowMs)],
  );
}
