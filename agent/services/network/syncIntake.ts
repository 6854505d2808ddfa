/**
 * Processes a sync response. Votes, transactions and readings go through the gossip validator. Each block is
 * recomputed and must have its own certificate. Invalid content is refused with a code and blamed on the
 * sender.
 */

import { decodeCommitCertificate } from "../../core/consensus/certificateCodec.ts";
import { ZERO_HASH } from "../../core/hash.ts";
import { blockHash } from "../../core/ledger/blocks/block.ts";
import {
  blockProtocolVersion,
  readKnownBlock,
  snapshotProtocolVersion,
} from "../../core/ledger/blocks/blockProtocolVersion.ts";
import { isBound } from "../../core/ledger/blocks/bodyTree.ts";
import { readHeader } from "../../core/ledger/blocks/header.ts";
import type { ChainEntry } from "../../core/ledger/chain/chain.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { FIRST_RELEASE } from "../../core/membership/contracts.ts";
import { intervalStartMs } from "../../core/metering/interval.ts";
import { type Height, height as heightOf } from "../../core/units.ts";
import { accept, type Refusal, reject, type Verdict } from "../../core/verdict.ts";
import type { CertifiedBlock, SyncAnswer } from "../../core/wire/syncAnswer.ts";
import type { SyncSummary } from "../../core/wire/syncRequest.ts";
import { type Replayed, replay } from "../../history/replay.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Channel, GossipValidator } from "../../ports/transport.ts";
import type { ConsensusService } from "../consensus/consensus.ts";
import type { RoundTrips } from "../consensus/roundTrips.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { Releases } from "../ledger/releases.ts";
import type { NeighbourClocks } from "./neighbourClocks.ts";
import type { ProvenSnapshot } from "./snapshotFetch.ts";

/** The services that receive the fetched data. */
export type IntakeModules = {
  readonly context: LedgerContext;
  readonly ledger: LedgerService;
  readonly releases: Releases;
  readonly consensus: Pick<ConsensusService, "adopt" | "giveBody">;
  /** The gossip validator. */
  readonly validate: GossipValidator;
  readonly clock: Clock;
  readonly clocks?: Pick<NeighbourClocks, "hear" | "compared">;
  readonly roundTrips: Pick<RoundTrips, "lastMs">;
  /** Called when a peer that was not ahead of this gateway has delivered everything it has. */
  readonly onLevel: (peerId: string) => void;
};

/** The result of processing a response. `refusal` describes the first invalid item in it. */
export type Intake = { readonly blocks: number; readonly refusal: Refusal | null };

/** The number of messages validated before yielding to other tasks. */
const MESSAGES_AT_ONCE = 32;

/**
 * Validates a decoded response and passes its content to the ledger, the consensus service and the pools.
 *
 * @param asked the summary that was sent in the request
 */
export async function takeAnswer(
  modules: IntakeModules,
  asked: SyncSummary,
  answer: SyncAnswer,
  peerId: string,
): Promise<Intake> {
  hearClock(modules, answer, peerId);
  if (needsNewerVersion(answer, asked)) return NOTHING;
  // [REJECT] the peer claims a higher head but sends no block; a peer that no longer has the blocks must say
  // so
  if (answer.blocks.length === 0 && answer.head > asked.head && answer.lowest <= asked.head + 1)
    return { blocks: 0, refusal: reject("SYNC_CLAIM_UNPROVEN", `height ${answer.head}`) };
  const adopted = answer.blocks.length === 0 ? NOTHING : await adoptBlocks(modules, asked.head, answer);
  if (adopted.refusal !== null) return adopted;
  const refusal =
    takeBodies(modules, asked, answer.bodies) ??
    (await takeMessages(modules, "votes", answer.votes, peerId)) ??
    (await takeMessages(modules, "transactions", answer.transactions, peerId)) ??
    (await takeMessages(modules, "readings", answer.readings, peerId));
  if (refusal === null && answer.head <= asked.head) modules.onLevel(peerId);
  return { ...adopted, refusal };
}

/**
 * Returns true if the response says that the next blocks need a newer protocol version than the requester
 * supports.
 */
export function needsNewerVersion(
  answer: SyncAnswer,
  { knows = FIRST_RELEASE }: SyncSummary,
): answer is SyncAnswer & { readonly needs: number } {
  return answer.needs !== undefined && answer.needs > knows;
}

/**
 * Makes a verified snapshot the head of the ledger. Returns false, and changes nothing, if the ledger has
 * already reached that height or this release may not store the snapshot.
 */
export function adoptSnapshot(
  { ledger, consensus, releases }: Pick<IntakeModules, "ledger" | "consensus" | "releases">,
  { block, state, changes }: ProvenSnapshot,
): Promise<boolean> {
  return new Promise((resolve) => {
    consensus.adopt(async () => {
      const isNewer =
        state.height > ledger.state.height && snapshotProtocolVersion(block.block, state) <= releases.own;
      if (isNewer) await ledger.adopt(block, state, changes);
      resolve(isNewer);
      return isNewer;
    });
  });
}

function hearClock(
  { ledger, roundTrips, clock, clocks }: IntakeModules,
  { nowMs }: SyncAnswer,
  peerId: string,
): void {
  const tookMs = roundTrips.lastMs(peerId);
  if (tookMs === null) return;
  clocks?.hear({ peerId, nowMs, tookMs });
  if (clock.notePeerClock === undefined) return;
  const { roster } = ledger.next;
  const voters = roster.members.flatMap((member) => (member.isVoter ? [member.peerId] : []));
  const notBeforeMs = intervalStartMs(ledger.state.nextInterval, ledger.next.genesis.intervalMs);
  clock.notePeerClock({ peerId, nowMs, tookMs }, { voters, notBeforeMs });
}

const NOTHING: Intake = { blocks: 0, refusal: null };

/**
 * Commits the fetched blocks between two consensus inputs. If a commit fails, the consensus service stops the
 * agent.
 */
function adoptBlocks(modules: IntakeModules, askedHead: Height, answer: SyncAnswer): Promise<Intake> {
  return new Promise((resolve) => {
    modules.consensus.adopt(async () => {
      let blocks = 0;
      const { context, ledger } = modules;

      // Consensus may have decided some of these blocks while the request was under way.
      const entries = answer.blocks
        .map((block, index) => entryOf(heightOf(askedHead + 1 + index), block))
        .filter(({ height }) => height > ledger.state.height);

      for await (const replayed of replay(context, ledger.state, entries)) {
        const adopted = await adoptBlock(modules, replayed);
        if (adopted.kind !== "accept") {
          resolve({ blocks, refusal: adopted });
          return false;
        }
        blocks += 1;
      }

      resolve({ blocks, refusal: null });
      return answer.head > ledger.state.height;
    });
  });
}

/**
 * Builds a replay entry. A block without a readable header is refused before its hash is used, so a
 * placeholder is enough.
 */
function entryOf(height: Height, { block, certificate }: CertifiedBlock): ChainEntry {
  const read = readHeader(block);
  return {
    height,
    blockHash: read.kind === "accept" ? read.value.blockHash : ZERO_HASH,
    block,
    certificate,
  };
}

async function adoptBlock(
  { ledger, releases }: IntakeModules,
  { entry: { height, block, certificate }, verdict: verified }: Replayed,
): Promise<Verdict<null>> {
  if (verified.kind !== "accept" || blockProtocolVersion(verified.value.validated.block) > releases.own) {
    // The sender is not blamed for a block of a newer protocol version.
    const read = readKnownBlock(block, releases.own);
    if (read.kind !== "accept") return read;
  }
  if (verified.kind !== "accept") return verified;
  const { voters } = ledger.contextAt(height).voters;
  const decoded = decodeCommitCertificate(certificate, height, voters);
  if (decoded.kind !== "accept") return decoded;
  await ledger.commit(verified.value.validated, decoded.value);
  return accept(null);
}

/** [REJECT] Each body must match a block hash that was requested. */
function takeBodies(
  { consensus, releases }: IntakeModules,
  asked: SyncSummary,
  bodies: readonly Uint8Array[],
): Refusal | null {
  for (const body of bodies) {
    const read = readKnownBlock(body, releases.own);
    if (read.kind !== "accept") return read;
    const hash = blockHash(read.value.header);
    if (!isBound(read.value) || !asked.wanted.includes(hash)) return reject("SYNC_BODY_OTHER", hash);
    consensus.giveBody(hash, body);
  }
  return null;
}

/** Passes fetched messages to the gossip validator, and stops at the first that no honest gateway would send. */
export async function takeMessages(
  { validate, clock }: Pick<IntakeModules, "validate" | "clock">,
  channel: Channel,
  messages: readonly Uint8Array[],
  peerId: string,
): Promise<Refusal | null> {
  for (const [index, bytes] of messages.entries()) {
    if (index % MESSAGES_AT_ONCE === MESSAGES_AT_ONCE - 1)
      await new Promise<void>((resolve) => void clock.after(0, resolve));
    const verdict = validate({ channel, bytes, peerId, isFetched: true });
    if (verdict.kind === "reject") return reject("SYNC_MESSAGE_REJECTED", verdict.code);
  }
  return null;
}
