/** Asks other gateways about records: over the own link, or through a neighbour that has one. */

import { isStopped } from "../../core/council/council.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { gatewaysOf } from "../../core/membership/roster.ts";
import {
  type Answered,
  encodeQuestion,
  type RecordsAnswer,
  type RecordsQuestion,
  readRecordsAnswer,
  refusedWith,
} from "../../core/records/message.ts";
import type { Span } from "../../core/records/span.ts";
import type { PeerStatus } from "../../ports/transport.ts";
import type { RecordsModules } from "./standing.ts";

const SHORT_MS = 10_000;
/** The largest block over a slow uplink. */
const BLOCK_MS = 40_000;
/** Neighbours that are tried as a way to one gateway; a street has few doors. */
const MAX_WAYS = 3;

/** What each gateway that answered has of one owner. */
export type Stocks = ReadonlyMap<MemberId, Answered<"stock">>;

/** @returns the other gateways that are linked, or were heard within the last interval */
export function presentGateways(modules: RecordsModules): readonly MemberId[] {
  const { ledger, self, presence } = modules;
  const linked = linkedPeers(modules);
  return gatewaysOf(ledger.next.roster)
    .filter(
      ({ id, peerId }) =>
        id !== self && !isStopped(ledger.state, id) && (linked.includes(peerId) || presence.isHeard(id)),
    )
    .map(({ id }) => id);
}

/** @returns its answer; `RECORDS_UNREACHABLE` for none */
export async function askGateway(
  modules: RecordsModules,
  to: MemberId,
  question: RecordsQuestion,
): Promise<RecordsAnswer> {
  const linked = linkedPeers(modules);
  if (linked.includes(peerIdIn(modules, to))) return askLinked(modules, to, question);
  const passed = encodeQuestion({ kind: "pass", to, question: encodeQuestion(question) });
  for (const way of linked.slice(0, MAX_WAYS)) {
    const answer = await askPeer(modules, way, passed, 2 * timeFor(question));
    if (answer.kind !== "refused" || answer.code !== "RECORDS_UNREACHABLE") return answer;
  }
  return refusedWith("RECORDS_UNREACHABLE");
}

/** As {@link askGateway}, over the own link alone. */
export async function askLinked(
  modules: RecordsModules,
  to: MemberId,
  question: RecordsQuestion,
): Promise<RecordsAnswer> {
  return askPeer(modules, peerIdIn(modules, to), encodeQuestion(question), timeFor(question));
}

export async function stocksOf(modules: RecordsModules, owner: MemberId): Promise<Stocks> {
  const asked = presentGateways(modules).map(async (id) => {
    const answer = await askGateway(modules, id, { kind: "stock", owner });
    return answer.kind === "stock" ? [[id, answer] as const] : [];
  });
  return new Map((await Promise.all(asked)).flat());
}

/** @returns who has the record of that span, each with its mark */
export function holdersIn(stocks: Stocks, { from }: Span): ReadonlyMap<MemberId, string> {
  return new Map(
    [...stocks].flatMap(([id, { records }]) => {
      const found = records.find(({ span }) => span.from === from);
      return found === undefined ? [] : [[id, found.mark] as const];
    }),
  );
}

async function askPeer(
  { line, isStopping }: RecordsModules,
  peerId: string,
  question: Uint8Array,
  timeoutMs: number,
): Promise<RecordsAnswer> {
  const answer = isStopping() ? null : await line.ask(peerId, question, timeoutMs);
  return answer === null ? refusedWith("RECORDS_UNREACHABLE") : readRecordsAnswer(answer);
}

/** Those in the same house last: they reach no more than this one does. */
function linkedPeers({ transport }: RecordsModules): readonly string[] {
  const nearness = ({ link }: PeerStatus) => Number(link?.isNear === true);
  return transport
    .peers()
    .filter(({ connected }) => connected)
    .sort((one, other) => nearness(one) - nearness(other))
    .map(({ peerId }) => peerId);
}

function peerIdIn({ ledger }: RecordsModules, member: MemberId): string {
  return ledger.next.roster.byId.get(member)?.peerId ?? "";
}

function timeFor({ kind }: RecordsQuestion): number {
  return kind === "block" || kind === "hold" ? BLOCK_MS : SHORT_MS;
}
