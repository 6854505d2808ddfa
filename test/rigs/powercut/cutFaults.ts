/**
 * Compares a data directory after a cut with what its gateway had announced. The product's own code opens the directory
 * in the order of the composition root and starts an agent without a network, which is then asked to vote again.
 */

import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { openSigner } from "../../../agent/adapters/signer/fileSigner.ts";
import { loadKeys } from "../../../agent/adapters/signer/keyFiles.ts";
import { decode } from "../../../agent/core/codec.ts";
import {
  digestOf,
  type Message,
  senderOf,
  type UnsignedMessage,
} from "../../../agent/core/consensus/message.ts";
import { readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import type { LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import {
  MAX_TRANSACTION_BYTES,
  signedTransaction,
  transactionId,
} from "../../../agent/core/ledger/state/transaction.ts";
import { MAX_READING_BYTES, readingId, signedReading } from "../../../agent/core/metering/reading.ts";
import { height as heightOf } from "../../../agent/core/units.ts";
import { readWire } from "../../../agent/core/wire/envelope.ts";
import type { LedgerStore } from "../../../agent/ports/ledgerStore.ts";
import type { Signer } from "../../../agent/ports/signer.ts";
import { memberOfKey } from "../../../agent/services/ownMember.ts";
import { startAgent } from "../../../agent/services/startAgent.ts";
import { ownVotes } from "../../../agent/services/voting/ownVotes.ts";
import { seededRandom } from "../../../drivers/simulator/seededRandom.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { FakeClock } from "../../support/fakes/fakeClock.ts";
import { type GatewayDisk, openGatewayDisk } from "../../support/storage/gatewayDisk.ts";
import type { SeenItem, SeenVote, Told, ToldBlock } from "./acknowledged.ts";
import { markFaults } from "./markFaults.ts";
import { SilentTransport } from "./silentTransport.ts";

/** The hash of a different block. No real block has it. */
const OTHER_HASH = "00".repeat(32);

/** A data directory, and what its gateway had announced before the cut. */
export type CutCase = {
  readonly name: string;
  readonly member: string;
  readonly directory: string;
  readonly told: readonly Told[];
};

type Disk = GatewayDisk & { readonly signer: Signer };

/** Returns everything that was lost, was contradicted or failed to start. The list must be empty. */
export async function cutFaults(context: LedgerContext, cut: CutCase): Promise<readonly string[]> {
  const closers: (() => Promise<void>)[] = [];
  try {
    const marks = await markFaults(context, join(cut.directory, "ledger"));
    const disk = await openDisk(cut.directory, closers);
    const faults = [
      ...marks,
      ...(await blockFaults(disk.store, cut)),
      ...(await itemFaults(disk, cut)),
      ...(await startFaults(context, disk, cut)),
      ...(await voteFaults(context, disk, cut)),
    ];
    return faults.map((fault) => `${cut.name}: ${fault}`);
  } catch (error) {
    return [`${cut.name} does not start: ${describe(error)}`];
  } finally {
    for (const close of closers.reverse()) await close();
  }
}

async function openDisk(directory: string, closers: (() => Promise<void>)[]): Promise<Disk> {
  const signer = openSigner((await loadKeys(join(directory, "keys"))).ledger);
  return { signer, ...(await openGatewayDisk(directory, closers)) };
}

async function blockFaults(store: LedgerStore, { told }: CutCase): Promise<readonly string[]> {
  const faults: string[] = [];
  for (const { height, blockHash } of told.filter((one): one is ToldBlock => one.kind === "block")) {
    const stored = await store.block(heightOf(height));
    if (stored?.blockHash !== blockHash)
      faults.push(`told block ${height} and has ${stored?.blockHash ?? "none"} there`);
  }
  return faults;
}

/**
 * Checks that each announced reading and transaction is in its outbox, is in a block, or reported a now closed interval
 * as missing. Also checks that no sequence number is reused.
 */
async function itemFaults(disk: Disk, cut: CutCase): Promise<readonly string[]> {
  const settled = await settledItems(disk.store, cut.member);
  const faults: string[] = [];
  for (const kind of ["reading", "transaction"] as const) {
    const outbox = kind === "reading" ? disk.outbox : disk.transactionOutbox;
    const waiting = outbox
      .pending()
      .map(({ sequence, bytes }) => [sequence, pendingId(kind, bytes)] as const);
    const held = new Map([...settled[kind], ...waiting]);
    const next = outbox.nextSequence();
    for (const { sequence, id, missingIn } of cut.told.filter((one): one is SeenItem => one.kind === kind)) {
      const isGivenUp = missingIn !== null && missingIn < settled.nextInterval && !held.has(sequence);
      if (held.get(sequence) !== id && !isGivenUp)
        faults.push(`${kind} ${sequence} was published and is ${held.has(sequence) ? "another" : "gone"}`);
      if (sequence >= next) faults.push(`${kind} ${sequence} was published and would be numbered again`);
    }
  }
  return faults;
}

async function settledItems(store: LedgerStore, member: string) {
  const items = {
    reading: new Map<number, string>(),
    transaction: new Map<number, string>(),
    nextInterval: 0,
  };
  const head = await store.head();
  for (let at = 1; at <= (head?.height ?? 0); at += 1) {
    const read = readBlock((await store.block(heightOf(at)))?.block ?? new Uint8Array());
    if (read.kind !== "accept") throw new Error(`block ${at} cannot be read: ${read.code}`);
    const { intervals, late } = read.value.body;
    items.nextInterval = read.value.header.to + 1;
    const readings = [
      ...intervals.flatMap((section) => section.readings),
      ...late.map(({ signed }) => signed),
    ];
    for (const { reading } of readings)
      if (reading.member === member) items.reading.set(reading.sequence, readingId(reading));
    for (const { signed } of read.value.body.transactions)
      if (signed.transaction.signer === member)
        items.transaction.set(signed.transaction.sequence, transactionId(signed.transaction));
  }
  return items;
}

function pendingId(kind: SeenItem["kind"], bytes: Uint8Array): string {
  if (kind === "reading") {
    const read = decode(bytes, signedReading, MAX_READING_BYTES);
    return read.kind === "accept" ? readingId(read.value.reading) : read.code;
  }
  const read = decode(bytes, signedTransaction, MAX_TRANSACTION_BYTES);
  return read.kind === "accept" ? transactionId(read.value.transaction) : read.code;
}

async function startFaults(
  context: LedgerContext,
  disk: Disk,
  { told }: CutCase,
): Promise<readonly string[]> {
  const transport = new SilentTransport();
  const faults: string[] = [];
  const { view, stop } = await startAgent({
    version: "0.0.0",
    context,
    self: memberOfKey(context, disk.signer.publicKey),
    meters: [],
    clock: new FakeClock(Date.now()),
    ...disk,
    failedRuns: 0,
    onRenew: () => faults.push("begins another run"),
    transport,
    random: seededRandom(1),
    actuators: [],
    drawNonce: () => Uint8Array.from(randomBytes(32)),
    logger: eventLog(),
    onFault: (error) => faults.push(describe(error)),
  });
  const { participation, observesBecause } = await view.status();
  await stop();
  if (participation !== "voter") faults.push(`does not vote any more: ${observesBecause}`);
  const seen = new Map(
    told.flatMap((one) => (one.kind === "vote" ? [[placeOf(one), one.digest] as const] : [])),
  );
  for (const bytes of transport.published("votes")) {
    const message = readVote(context, bytes);
    if (message === null) continue;
    const digest = seen.get(placeOf({ ...message, vote: message.kind }));
    if (digest !== undefined && digest !== digestOf(message))
      faults.push(`starts with another ${message.kind} at ${message.height}`);
  }
  return faults;
}

/** Asks the gateway to repeat each announced vote, and then to cast one that contradicts it. */
async function voteFaults(
  context: LedgerContext,
  { voteJournal, signer }: Disk,
  { told, member }: CutCase,
): Promise<readonly string[]> {
  const refusals: string[] = [];
  const votes = ownVotes({
    context,
    electorsAt: () => context.voters.voters.map(({ id }) => id),
    signer,
    journal: voteJournal,
    onFailed: ({ detail }) => refusals.push(String(detail.rule)),
  });
  const faults: string[] = [];
  for (const seen of told.filter((one): one is SeenVote => one.kind === "vote")) {
    const message = readVote(context, Buffer.from(seen.wire, "base64"));
    if (message === null || senderOf(message) !== member)
      throw new Error("a vote that was seen cannot be read");
    const { signature, ...unsigned } = message;
    const again = await votes.once(contradictionOf(unsigned), null);
    const answer = refusals.at(-1);
    const where = `${seen.vote} of height ${seen.height}, round ${seen.round}`;
    if (again !== null || answer === undefined || answer === "VOTE_UNPROVEN") {
      faults.push(`${where} was published and would be contradicted`);
      continue;
    }
    if (answer !== "VOTE_CONTRADICTS") continue;
    const same = await votes.once(unsigned, null);
    if (same === null || !Buffer.from(same.signature).equals(signature))
      faults.push(`${where} is signed anew`);
  }
  return faults;
}

function contradictionOf(vote: UnsignedMessage): UnsignedMessage {
  return vote.kind === "round-change"
    ? { ...vote, preparedHash: OTHER_HASH as never }
    : { ...vote, blockHash: OTHER_HASH as never };
}

function readVote(context: LedgerContext, bytes: Uint8Array): Message | null {
  const read = readWire("votes", bytes, context.roster.chainId, () => context.voters.voters);
  return read.kind === "accept" && read.value.kind === "vote" ? read.value.message : null;
}

function placeOf({
  vote,
  height,
  round,
}: {
  readonly vote: string;
  readonly height: number;
  readonly round: number;
}): string {
  return `${vote} ${height} ${round}`;
}

function describe(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const { code = error.name, detail = {} } = error as { code?: string; detail?: unknown };
  return `${code} ${JSON.stringify(detail)} ${error.cause instanceof Error ? error.cause.message : ""}`.trim();
}
