/**
 * Takes an answer of another gateway: every vote, transaction and reading through the judge of the gossip, every block recomputed
 * and with its own certificate. What does not hold is refused by code, and blames whoever sent it.
 */

import { decodeCommitCertificate } from "../../core/consensus/certificateCodec.ts";
import { ZERO_HASH } from "../../core/hash.ts";
import { blockHash } from "../../core/ledger/blocks/block.ts";
import { blockNeeds, readKnownBlock, snapshotNeeds } from "../../core/ledger/blocks/blockNeeds.ts";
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
import type { Clock } from "../../ports/clock.ts";
import type { Channel, Judge } from "../../ports/transport.ts";
import { type Replayed, replay } from "../../replay.ts";
import type { ConsensusService } from "../consensus/consensus.ts";
import type { RoundTrips } from "../consensus/roundTrips.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { Releases } from "../ledger/releases.ts";
import type { NeighbourClocks } from "./neighbourClocks.ts";
import type { ProvenSnapshot } from "./snapshotFetch.ts";

/** Where what was fetched goes. */
export type IntakeModules = {
  readonly context: LedgerContext;
  readonly ledger: LedgerService;
  readonly releases: Releases;
  readonly consensus: Pick<ConsensusService, "adopt" | "giveBody">;
  /** The judge of the gossip. */
  readonly judge: Judge;
  readonly clock: Clock;
  readonly clocks?: Pick<NeighbourClocks, "hear">;
  readonly roundTrips: Pick<RoundTrips, "lastMs">;
  /** Hears that another gateway, no further on than this one was, has given what it holds. */
  readonly onLevel: () => void;
};

/** What an answer brought; `refusal` is the first thing in it that did not hold. */
export type Intake = { readonly blocks: number; readonly refusal: Refusal | null };

/** Messages judged in one go: others get their turn after each. */
const MESSAGES_AT_ONCE = 32;

/**
 * @param modules of this gateway
 * @param asked the summary that the answer is for
 * @param answer decoded, unverified
 * @param peerId who sent it
 * @returns what came of it
 */
export async function takeAnswer(
  modules: IntakeModules,
  asked: SyncSummary,
  answer: SyncAnswer,
  peerId: string,
): Promise<Intake> {
  hearClock(modules, answer, peerId);
  if (isBeyond(answer, asked)) return NOTHING;
  // [REJECT] a claim with nothing to show for it; whoever has not got the blocks says so
  if (answer.blocks.length === 0 && answer.head > asked.head && answer.lowest <= asked.head + 1)
    return { blocks: 0, refusal: reject("SYNC_CLAIM_UNPROVEN", `height ${answer.head}`) };
  const adopted = answer.blocks.length === 0 ? NOTHING : await adoptBlocks(modules, asked.head, answer);
  if (adopted.refusal !== null) return adopted;
  const refusal =
    takeBodies(modules, asked, answer.bodies) ??
    (await takeMessages(modules, "votes", answer.votes, peerId)) ??
    (await takeMessages(modules, "transactions", answer.transactions, peerId)) ??
    (await takeMessages(modules, "readings", answer.readings, peerId));
  if (refusal === null && answer.head <= asked.head) modules.onLevel();
  return { ...adopted, refusal };
}

/** @param answer decoded @param asked its summary @returns true when it says that what follows is of rules that the asker lacks */
export function isBeyond(
  answer: SyncAnswer,
  { knows = FIRST_RELEASE }: SyncSummary,
): answer is SyncAnswer & { readonly needs: number } {
  return answer.needs !== undefined && answer.needs > knows;
}

/**
 * @param modules of this gateway
 * @param snapshot proven
 * @returns false when the ledger has come further by itself, or may not store it; then nothing was done
 */
export function adoptSnapshot(
  { ledger, consensus, releases }: Pick<IntakeModules, "ledger" | "consensus" | "releases">,
  { block, state, changes }: ProvenSnapshot,
): Promise<boolean> {
  return new Promise((resolve) => {
    consensus.adopt(async () => {
      const isNewer = state.height > ledger.state.height && snapshotNeeds(block.block, state) <= releases.own;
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
  if (clock.hear === undefined) return;
  const { roster } = ledger.next;
  const voters = roster.members.flatMap((member) => (member.isVoter ? [member.peerId] : []));
  const notBeforeMs = intervalStartMs(ledger.state.nextInterval, ledger.next.genesis.intervalMs);
  clock.hear({ peerId, nowMs, tookMs }, { voters, notBeforeMs });
}

const NOTHING: Intake = { blocks: 0, refusal: null };

/** Waits for its turn between two inputs of the agreement; a failure to commit ends the agent there. */
function adoptBlocks(modules: IntakeModules, askedHead: Height, answer: SyncAnswer): Promise<Intake> {
  return new Promise((resolve) => {
    modules.consensus.adopt(async () => {
      let blocks = 0;
      const { context, ledger } = modules;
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

/** A block without a header is refused before its hash is looked at. */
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
  if (verified.kind !== "accept" || blockNeeds(verified.value.judged.block) > releases.own) {
    // What is of newer rules blames nobody.
    const read = readKnownBlock(block, releases.own);
    if (read.kind !== "accept") return read;
  }
  if (verified.kind !== "accept") return verified;
  const { voters } = ledger.contextAt(height).voters;
  const decoded = decodeCommitCertificate(certificate, height, voters);
  if (decoded.kind !== "accept") return decoded;
  await ledger.commit(verified.value.judged, decoded.value);
  return accept(null);
}

/** [REJECT] only bodies that were asked for, and only what hashes to that. */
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

async function takeMessages(
  { judge, clock }: IntakeModules,
  channel: Channel,
  messages: readonly Uint8Array[],
  peerId: string,
): Promise<Refusal | null> {
  for (const [index, bytes] of messages.entries()) {
    if (index % MESSAGES_AT_ONCE === MESSAGES_AT_ONCE - 1)
      await new Promise<void>((resolve) => void clock.after(0, resolve));
    const verdict = judge({ channel, bytes, peerId, isFetched: true });
    if (verdict.kind === "reject") return reject("SYNC_MESSAGE_REJECTED", verdict.code);
  }
  return null;
}
