/** Requests about records over libp2p, from a gateway to its neighbours and from a reader to a gateway. */
import type { Connection, Libp2p } from "@libp2p/interface";
import { multiaddr } from "@multiformats/multiaddr";
import { Turns } from "../../../base/turns.ts";
import type { Hash } from "../../../core/hash.ts";
import { MAX_RECORDS_MESSAGE_BYTES } from "../../../core/records/message.ts";
import { RecordsError } from "../../../core/records/recordsError.ts";
import type { Clock } from "../../../ports/clock.ts";
import type { ReaderConnection, RecordChannel } from "../../../ports/records.ts";
import { refusalCounter } from "../refusals.ts";
import { REQUEST_BURST, REQUESTS_PER_SECOND } from "../requests/requestGate.ts";
import { RequestStreams } from "../requests/requestStreams.ts";
import { visitorNode } from "../visits/dialInviter.ts";
import type { VisitModules } from "../visits/visitors.ts";
import { RECORDS_PROTOCOL, readersKey } from "./readersKey.ts";

/** A response may have to wait for several holders, one after another. */
const SERVE_MS = 120_000;
const DIAL_MS = 5_000;
/** One stream is in use, and earlier ones may not be closed on both sides yet. */
const STREAMS = 4;
/** Slightly slower than the other side's rate limit. */
const PACE_MS = 1_250 / REQUESTS_PER_SECOND;

/** The protocol id for the copy of a street's accounts. Visitors cannot use it. */
export const ACCOUNTS_COPY_PROTOCOL = "/edso/accounts-copy/1";

/** The same for the copies of the gateways' backups. */
export const BACKUP_COPY_PROTOCOL = "/edso/backup-copy/1";

/** Serves and sends record requests on a gateway's running node. */
export async function recordChannel(
  node: Libp2p,
  modules: VisitModules,
  protocol = RECORDS_PROTOCOL,
): Promise<RecordChannel> {
  const streams = recordStreams(modules, protocol);
  const paces = new Map<string, ReturnType<typeof paced>>();
  await node.handle(protocol, (stream, { remotePeer }) => streams.answer(stream, `${remotePeer}`), {
    maxInboundStreams: STREAMS,
  });
  return {
    serve: (handler) => streams.serve(handler),
    ask: (peerId, question, timeoutMs) => {
      const inTurn = paces.get(peerId) ?? paced(modules.clock);
      paces.set(peerId, inTurn);
      return inTurn(async () => {
        const link = node
          .getConnections()
          .find(({ remotePeer, status }) => status === "open" && `${remotePeer}` === peerId);
        return link === undefined ? null : askOver(streams, link, question, timeoutMs);
      });
    },
  };
}

/**
 * Connects as a reader. It keeps using the first gateway that responds, and reconnects when that gateway ends
 * the visit.
 */
export async function connectAsReader(
  chainId: Hash,
  addresses: readonly string[],
  modules: VisitModules,
): Promise<ReaderConnection> {
  const node = await visitorNode(readersKey(chainId), () => {});
  const streams = recordStreams(modules);
  const inTurn = paced(modules.clock);
  const links = new Map<string, Connection | null>();
  const dial = async (address: string) =>
    node.dial(multiaddr(address), { signal: AbortSignal.timeout(DIAL_MS) });
  let left = addresses;
  let kept: string | null = null;
  return {
    ask: async (question) => {
      for (const address of kept === null ? left : [kept, kept]) {
        if (links.get(address)?.status !== "open") links.set(address, await dial(address).catch(() => null));
        const link = links.get(address);
        const answer = link && (await inTurn(() => askOver(streams, link, question, SERVE_MS)));
        if (!answer) continue;
        kept = address;
        return answer;
      }
      throw new RecordsError("RECORDS_UNREACHABLE", {
        why: `no response from ${kept ?? `any of ${left.length} addresses`}`,
      });
    },
    tryNextGateway: () => {
      left = left.slice(left.indexOf(kept ?? "") + 1);
      kept = null;
      return left.length > 0;
    },
    end: async () => node.stop(),
  };
}

function recordStreams({ clock, logger }: VisitModules, protocol = RECORDS_PROTOCOL): RequestStreams {
  return new RequestStreams({
    protocol,
    clock,
    refusals: refusalCounter(logger),
    maxRequestBytes: MAX_RECORDS_MESSAGE_BYTES,
    maxAnswerBytes: () => MAX_RECORDS_MESSAGE_BYTES,
    serveMs: SERVE_MS,
    onFault: (error) => logger.error("records.not-answered", error),
  });
}

function askOver(streams: RequestStreams, link: Connection, question: Uint8Array, timeoutMs: number) {
  return streams
    .request(link, question, { timeoutMs, maxAnswerBytes: MAX_RECORDS_MESSAGE_BYTES })
    .catch(() => null);
}

/** Sends one request at a time at a limited rate, because the link also carries consensus votes. */
function paced(clock: Clock): (ask: () => Promise<Uint8Array | null>) => Promise<Uint8Array | null> {
  const turns = new Turns();
  let dueMs = Number.NEGATIVE_INFINITY;
  return (ask) =>
    turns.take(async () => {
      const nowMs = clock.monotonicMs();
      dueMs = Math.max(dueMs + PACE_MS, nowMs - (PACE_MS * REQUEST_BURST) / 2);
      if (dueMs > nowMs) await new Promise<void>((resolve) => clock.after(dueMs - nowMs, resolve));
      return ask();
    });
}
