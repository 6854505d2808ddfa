/** Computes and signs the blocks of a street whose members all take part, with the keys in its data directories. */

import { hash } from "node:crypto";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { loadKeys } from "../../../agent/adapters/signer/keyFiles.ts";
import { NO_ITEMS } from "../../../agent/core/consensus/item.ts";
import { mandateFor } from "../../../agent/core/consensus/mandate.ts";
import { type CommitCertificate, signBytesOf } from "../../../agent/core/consensus/message.ts";
import { quorum } from "../../../agent/core/consensus/quorum.ts";
import type { Hash } from "../../../agent/core/hash.ts";
import { assembleBlock } from "../../../agent/core/ledger/blocks/assemble.ts";
import { encodeBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { type LedgerContext, seatingOf } from "../../../agent/core/ledger/state/context.ts";
import type { LedgerState } from "../../../agent/core/ledger/state/state.ts";
import {
  GRID_ADMIN,
  type SignedTransaction,
  type TransactionContent,
  transactionSignBytes,
} from "../../../agent/core/ledger/state/transaction.ts";
import { type Policy, policySignBytes } from "../../../agent/core/membership/policy.ts";
import { readingSignBytes, type SignedReading } from "../../../agent/core/metering/reading.ts";
import { DAY_SECONDS } from "../../../agent/core/records/timeRange.ts";
import type { IntervalIndex } from "../../../agent/core/units.ts";
import { type Height, microCoins, round } from "../../../agent/core/units.ts";
import { demoPolicy } from "../../../agent/demo/street/policy.ts";
import type { LedgerService } from "../../../agent/services/ledger/ledger.ts";
import { seededRandom } from "../../../drivers/simulator/seededRandom.ts";
import { measuredFrom } from "../../support/ledger/chainBuilder.ts";
import { FIRST_REGISTER_WH } from "../../support/ledger/paperLedger.ts";
import type { Outage } from "./outage.ts";
import { quickSigner, type Sign } from "./quickSigner.ts";

export const INTERVALS_A_DAY = 96;
/** The GridAdmin records a payment of one member at this interval, in blocks. */
const PAYMENT_EVERY = 36 * 4;
const REGULATOR = "regulator";

/** Signers by the name of their data directory. */
export type StreetKeys = ReadonlyMap<string, Sign>;

export async function loadStreetKeys(street: string, { roster }: LedgerContext): Promise<StreetKeys> {
  const keys = new Map<string, Sign>();
  for (const name of [GRID_ADMIN, REGULATOR, ...roster.members.map((member) => member.name)]) {
    const owner = name === REGULATOR && !existsSync(join(street, name)) ? GRID_ADMIN : name;
    keys.set(name, quickSigner((await loadKeys(join(street, owner, "keys"))).ledger));
  }
  return keys;
}

/** Returns the demo's prices for a street with one joint contract, whose bills have no doubt about sharing. */
export function jointPolicy(from: IntervalIndex): Policy {
  const calendar = { timeZone: "UTC", offsets: [{ from, minutes: 0 }], week: [] };
  return {
    ...demoPolicy(from),
    tariff: { currency: "EUR", supplierPaidBy: "street", ...calendar, mix: [], dated: null },
  };
}

/** How blocks differ from the usual ones. */
export type Variation = {
  /** A transaction of the GridAdmin that replaces the one that is due. */
  readonly wanted?: TransactionContent;
  readonly outage?: Outage;
};

/** Commits the block of the next interval, and throws if a transaction is refused. */
export async function commitNext(
  ledger: LedgerService,
  keys: StreetKeys,
  { wanted, outage }: Variation,
): Promise<void> {
  const { next, state, headCertificate } = ledger;
  const readings = readingsOf(next, state, keys, outage);
  const { timely, late } = outage?.deliver(state.nextInterval, readings) ?? { timely: readings, late: [] };
  const assembled = assembleBlock(next, state, {
    parentCertificate: headCertificate,
    claim: mandateFor(seatingOf(next, state), round(0), null),
    late,
    intervals: [timely],
    transactions: [...transactionsOf(next, state, keys, wanted), ...recordsOf(next, state, keys)],
  });
  const { height, head } = assembled.state;
  for (const { refusal } of assembled.block.body.transactions)
    if (refusal !== null) throw new Error(`block ${height}: ${refusal}`);
  await ledger.commit(
    { ...assembled, blockHash: head, encoded: encodeBlock(assembled.block), signatures: 0 },
    certificateOf(next, height, head, keys),
  );
}

/** Returns the next readings. Every second home has a solar roof, and registers continue from the last reading. */
function readingsOf(
  { roster }: LedgerContext,
  state: LedgerState,
  keys: StreetKeys,
  outage?: Outage,
): SignedReading[] {
  const interval = state.nextInterval;
  const random = seededRandom(interval);
  const sun = Math.max(0, Math.sin((((interval % INTERVALS_A_DAY) / 4 - 6) * Math.PI) / 12));
  return roster.members.map(({ id: member, name }) => {
    const { coverage, sequence: settled = 0 } = state.members.get(member) ?? {};
    const { content: last, sequence = settled } = outage?.newestOf(member)?.reading ?? {};
    const ends = last?.kind === "measured" ? last.meters.map(({ end }) => end) : coverage?.edge?.registers;
    const registers = [0, 1].map((meter) => ends?.[meter]?.[0] ?? FIRST_REGISTER_WH);
    const hasRoof = Number(name.replace(/\D/g, "")) % 2;
    const energy = [Math.round(900 * sun * hasRoof * random()), 25 + Math.round(175 * random())] as const;
    const framesHash = hash("sha256", `${name} ${interval}`) as Hash;
    const content = measuredFrom([registers[0]!, registers[1]!], energy, { framesHash });
    const reading = {
      member,
      interval,
      sequence: sequence + 1,
      boot: 1,
      time: "synchronised",
      content,
    } as const;
    return { reading, signature: keys.get(name)!(readingSignBytes(reading, roster.chainId, roster.epoch)) };
  });
}

/** Returns the digest of a member's record of a UTC day, which is counted from the Unix epoch. */
export function recordDigest(name: string, day: number): Hash {
  return hash("sha256", `record ${name} ${day}`) as Hash;
}

/** If the street has terms for records, each member registers the previous day in the first block of a day. */
function recordsOf({ roster }: LedgerContext, state: LedgerState, keys: StreetKeys): SignedTransaction[] {
  if (state.records === null || state.nextInterval % INTERVALS_A_DAY !== 0) return [];
  const day = state.nextInterval / INTERVALS_A_DAY - 1;
  const span = { from: day * DAY_SECONDS, to: (day + 1) * DAY_SECONDS };
  return roster.members.map(({ id: signer, name }) => {
    const entry = { span, digest: recordDigest(name, day), bytes: 65_536 };
    const content = { kind: "records", act: { kind: "record", entry } } as const;
    const transaction = { signer, sequence: (state.sequences.get(signer) ?? 0) + 1, content };
    const signature = keys.get(name)!(transactionSignBytes(transaction, roster.chainId, roster.epoch));
    return { transaction, signature };
  });
}

function transactionsOf(
  context: LedgerContext,
  state: LedgerState,
  keys: StreetKeys,
  wanted?: TransactionContent,
): SignedTransaction[] {
  const content = wanted ?? dueContent(context, state, keys);
  if (content === null) return [];
  const { chainId, epoch } = context.roster;
  const sequence = (state.sequences.get(GRID_ADMIN) ?? 0) + 1;
  const transaction = { signer: GRID_ADMIN, sequence, content } as const;
  return [
    { transaction, signature: keys.get(GRID_ADMIN)!(transactionSignBytes(transaction, chainId, epoch)) },
  ];
}

/** The next policy is published a day before the last one ends. Members settle their balances in turn. */
function dueContent(
  { roster }: LedgerContext,
  state: LedgerState,
  keys: StreetKeys,
): TransactionContent | null {
  const last = state.policies.at(-1)!.policy;
  if (last.to - state.nextInterval <= INTERVALS_A_DAY) {
    const policy = { ...(last.tariff ? jointPolicy : demoPolicy)(last.to), version: last.version + 1 };
    return { kind: "policy", signed: { policy, signature: keys.get(REGULATOR)!(policySignBytes(policy)) } };
  }
  if (state.height % PAYMENT_EVERY !== PAYMENT_EVERY - 1) return null;
  const { id: account } = roster.members[Math.floor(state.height / PAYMENT_EVERY) % roster.members.length]!;
  const amount = microCoins(-(state.money.accounts.get(account) ?? 0n));
  return { kind: "payment", account, amount, reason: "transfer", booksBack: null };
}

/** The voters take turns in the quorum, so that nobody counts as absent. */
function certificateOf(
  context: LedgerContext,
  height: Height,
  blockHash: Hash,
  keys: StreetKeys,
): CommitCertificate {
  const { members, chainId, epoch } = context.roster;
  const vote = { kind: "commit", height, round: round(0), blockHash, held: NO_ITEMS } as const;
  const signers = members
    .filter((_, place) => (place + height) % members.length < quorum(members.length))
    .map(({ id: voter, name }) => ({
      voter,
      held: NO_ITEMS,
      signature: keys.get(name)!(signBytesOf({ ...vote, voter }, chainId, epoch)),
    }));
  return { height, round: round(0), blockHash, signers };
}
