/**
 * What this gateway states of its meters: one reading after another, each signed once and durable before anybody
 * hears of it.
 */
import { decode } from "../../core/codec.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { FIRST_RELEASE } from "../../core/membership/contracts.ts";
import {
  encodeReading,
  MAX_READING_BYTES,
  type Reading,
  readingSignBytes,
  type SignedReading,
  signedReading,
} from "../../core/metering/reading.ts";
import type { Outbox, OutboxEntry } from "../../ports/outbox.ts";
import type { Signer } from "../../ports/signer.ts";
import type { Releases } from "../ledger/releases.ts";
import type { OwnReadingsHeard } from "./ownReadingsHeard.ts";

/** A reading before it has its place among the others. */
export type ReadingDraft = Pick<Reading, "interval" | "time" | "content">;

/** Own readings, in the order in which they were asked for. */
export type OwnReadings = {
  /**
   * @param draft to sign
   * @returns it, durable; null when this gateway may have stated the interval before it lost its disk
   * @throws JournalError of the outbox; `JOURNAL_FULL` states nothing
   */
  readonly sign: (draft: ReadingDraft) => Promise<SignedReading | null>;
  /** @returns what no block contains yet, oldest first */
  readonly pending: () => readonly SignedReading[];
};

/** What they are made with. */
export type OwnReadingsModules = {
  readonly context: LedgerContext;
  readonly self: MemberId;
  readonly outbox: Outbox;
  readonly signer: Signer;
  readonly releases: Pick<Releases, "own">;
  readonly heard: Pick<OwnReadingsHeard, "withholds" | "firstFree">;
};

/** @param modules of this gateway @returns its readings */
export function ownReadings(modules: OwnReadingsModules): OwnReadings {
  return readingsByMember(modules)(modules.self);
}

/** @param modules of this gateway @returns the readings of itself or of a point; all share one outbox and its numbers */
export function readingsByMember({
  context,
  outbox,
  signer,
  heard,
  releases,
}: OwnReadingsModules): (member: MemberId) => OwnReadings {
  const { chainId, epoch } = context.roster;
  const sign = async (member: MemberId, draft: ReadingDraft): Promise<SignedReading | null> => {
    if (heard.withholds(draft)) return null;
    if (heard.firstFree > outbox.nextSequence()) await outbox.skipTo(heard.firstFree);
    const reading: Reading = {
      ...draft,
      member,
      sequence: outbox.nextSequence(),
      boot: outbox.boot,
      ...(releases.own === FIRST_RELEASE ? {} : { knows: releases.own }),
    };
    const signature = await signer.sign(readingSignBytes(reading, chainId, epoch));
    const signed = { reading, signature };
    await outbox.append({ sequence: reading.sequence, bytes: encodeReading(signed) });
    return signed;
  };
  let last: Promise<unknown> = Promise.resolve();
  return (member) => ({
    sign: (draft) => {
      // A reading that failed took no sequence number; the next one does not depend on it.
      const next = last.then(
        () => sign(member, draft),
        () => sign(member, draft),
      );
      last = next;
      return next;
    },
    pending: () => pendingIn(outboxOf(outbox, member)),
  });
}

/** Each of sixty points looks through the outbox at every boundary. */
const authors = new WeakMap<Uint8Array, MemberId | undefined>();

/** @param outbox of this gateway @param member itself or a point @returns that one's part of it */
export function outboxOf(outbox: Pick<Outbox, "pending">, member: MemberId): Pick<Outbox, "pending"> {
  const authorOf = (entry: OutboxEntry) => {
    if (!authors.has(entry.bytes))
      authors.set(entry.bytes, pendingIn({ pending: () => [entry] })[0]?.reading.member);
    return authors.get(entry.bytes);
  };
  return { pending: () => outbox.pending().filter((entry) => authorOf(entry) === member) };
}

/** @param outbox of this gateway @returns the readings in it, in the order in which they were signed */
export function pendingIn(outbox: Pick<Outbox, "pending">): readonly SignedReading[] {
  return outbox.pending().flatMap(({ bytes }) => {
    const read = decode(bytes, signedReading, MAX_READING_BYTES);
    return read.kind === "accept" ? [read.value] : [];
  });
}
