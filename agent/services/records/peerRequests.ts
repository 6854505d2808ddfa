/**
 * Sends records messages to other gateways, either directly or through a neighbour that is connected to them.
 */

import { isStopped } from "../../core/council/council.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { gatewaysOf } from "../../core/membership/roster.ts";
import {
  type Answered,
  encodeQuestion,
  encodeRecordsAnswer,
  type RecordsAnswer,
  type RecordsQuestion,
  readQuestion,
  readRecordsAnswer,
  refusedWith,
} from "../../core/records/message.ts";
import type { TimeRange } from "../../core/records/timeRange.ts";
import type { PeerStatus } from "../../ports/transport.ts";
import type { RecordsModules } from "./recordsContext.ts";

const SHORT_MS = 10_000;
/** Long enough to send the largest block over a slow uplink. */
const BLOCK_MS = 40_000;
/** The number of neighbours tried as a route to one gateway. A street has few publicly reachable gateways. */
const MAX_ROUTES = 3;

/** What a gateway needs to reach the others. */
export type PeerModules = Pick<
  RecordsModules,
  "self" | "ledger" | "presence" | "transport" | "line" | "isStopping"
>;

/** The inventory of one owner's records at each gateway that responded. */
export type Stocks = ReadonlyMap<MemberId, Answered<"stock">>;

/** Returns the other gateways that are connected or have sent a message within the last interval. */
export function presentGateways(modules: PeerModules): readonly MemberId[] {
  const { ledger, self, presence } = modules;
  const linked = linkedPeers(modules);
  return gatewaysOf(ledger.next.roster)
    .filter(
      ({ id, peerId }) =>
        id !== self && !isStopped(ledger.state, id) && (linked.includes(peerId) || presence.isHeard(id)),
    )
    .map(({ id }) => id);
}

/**
 * Sends a message to a gateway, through a neighbour if necessary. Returns its response, or the refusal
 * `RECORDS_UNREACHABLE` if there is none.
 */
export async function askGateway(
  modules: PeerModules,
  to: MemberId,
  question: RecordsQuestion,
): Promise<RecordsAnswer> {
  const linked = linkedPeers(modules);
  if (linked.includes(peerIdIn(modules, to))) return askLinked(modules, to, question);
  const passed = encodeQuestion({ kind: "pass", to, question: encodeQuestion(question) });
  for (const route of linked.slice(0, MAX_ROUTES)) {
    const answer = await askPeer(modules, route, passed, 2 * timeFor(question));
    if (answer.kind !== "refused" || answer.code !== "RECORDS_UNREACHABLE") return answer;
  }
  return refusedWith("RECORDS_UNREACHABLE");
}

/** Like {@link askGateway}, but uses only a direct connection. */
export async function askLinked(
  modules: PeerModules,
  to: MemberId,
  question: RecordsQuestion,
): Promise<RecordsAnswer> {
  return askPeer(modules, peerIdIn(modules, to), encodeQuestion(question), timeFor(question));
}

/** Serves requests of these kinds on a channel that only members may use, and passes them on where asked to. */
export function serveMembers<Kind extends RecordsQuestion["kind"]>(
  modules: PeerModules,
  kinds: readonly Kind[],
  answer: (question: Extract<RecordsQuestion, { kind: Kind }>) => Promise<RecordsAnswer>,
): void {
  const isServed = (question: RecordsQuestion): question is Extract<RecordsQuestion, { kind: Kind }> =>
    kinds.some((kind) => kind === question.kind);
  const respond = async (peerId: string, encoded: Uint8Array): Promise<RecordsAnswer> => {
    // The ledger decides who may ask, so a member that has left or whose key is stopped gets nothing.
    const { next, state } = modules.ledger;
    if (!next.roster.members.some((one) => one.peerId === peerId && !isStopped(state, one.id)))
      return refusedWith("ACCESS_READ_ONLY");

    // A question may be wrapped once for a gateway to which the asker has no link. It is checked before it is
    // passed on, so that this channel carries nothing else.
    const outer = readQuestion(encoded);
    const passed = outer.kind === "accept" && outer.value.kind === "pass" ? outer.value : null;
    const read = passed === null ? outer : readQuestion(passed.question);
    if (read.kind !== "accept" || !isServed(read.value)) return refusedWith("BAD_SHAPE");

    return passed === null ? answer(read.value) : askLinked(modules, passed.to, read.value);
  };
  modules.line.serve(async ({ peerId, bytes }) => encodeRecordsAnswer(await respond(peerId, bytes)));
}

/** Asks every online gateway which records of `owner` it holds. */
export async function stocksOf(modules: PeerModules, owner: MemberId): Promise<Stocks> {
  const asked = presentGateways(modules).map(async (id) => {
    const answer = await askGateway(modules, id, { kind: "stock", owner });
    return answer.kind === "stock" ? [[id, answer] as const] : [];
  });
  return new Map((await Promise.all(asked)).flat());
}

/** Returns the gateways that hold the record for a period, each with the mark of its key envelopes. */
export function holdersIn(stocks: Stocks, { from }: TimeRange): ReadonlyMap<MemberId, string> {
  return new Map(
    [...stocks].flatMap(([id, { records }]) => {
      const found = records.find(({ span }) => span.from === from);
      return found === undefined ? [] : [[id, found.mark] as const];
    }),
  );
}

async function askPeer(
  { line, isStopping }: PeerModules,
  peerId: string,
  question: Uint8Array,
  timeoutMs: number,
): Promise<RecordsAnswer> {
  const answer = isStopping() ? null : await line.ask(peerId, question, timeoutMs);
  return answer === null ? refusedWith("RECORDS_UNREACHABLE") : readRecordsAnswer(answer);
}

/**
 * Returns the connected peers. Those on the same LAN come last, because they can reach no more gateways than
 * this one can.
 */
function linkedPeers({ transport }: PeerModules): readonly string[] {
  const nearness = ({ link }: PeerStatus) => Number(link?.isOnLan === true);
  return transport
    .peers()
    .filter(({ connected }) => connected)
    .sort((one, other) => nearness(one) - nearness(other))
    .map(({ peerId }) => peerId);
}

function peerIdIn({ ledger }: PeerModules, member: MemberId): string {
  return ledger.next.roster.byId.get(member)?.peerId ?? "";
}

function timeFor({ kind }: RecordsQuestion): number {
  return ["block", "hold", "copy", "bills", "backup"].includes(kind) ? BLOCK_MS : SHORT_MS;
}
