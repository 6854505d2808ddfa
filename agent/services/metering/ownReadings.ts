/**
 * Signs this gateway's readings in order. Each is signed once, and stored durably before it is
 * published.
 */
import { Turns } from "../../base/turns.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { FIRST_RELEASE } from "../../core/membership/contracts.ts";
import { CATCH_UP_PLACES, freePlaces } from "../../core/metering/outboxLimits.ts";
import {
  encodeReading,
  type Reading,
  readingSignBytes,
  type SignedReading,
} from "../../core/metering/reading.ts";
import type { Outbox } from "../../ports/outbox.ts";
import type { Signer } from "../../ports/signer.ts";
import { outboxReading } from "../base/outboxReading.ts";
import type { Releases } from "../ledger/releases.ts";
import type { LostReadings } from "./lostReadings.ts";
import { isWithdrawn, type Withdrawal } from "./misdated.ts";

/** A reading before it has a sequence number. */
export type ReadingDraft = Pick<Reading, "interval" | "time" | "content">;

/** Signs a member's readings in the order in which they are submitted. */
export type OwnReadings = {
  /**
   * Signs a reading and stores it durably. Returns null if this gateway may have signed the interval before
   * it lost its disk, or if the outbox has room only for a catch-up reading.
   *
   * @throws JournalError from the outbox; after `JOURNAL_FULL`, the reading is neither stored nor published
   */
  readonly sign: (draft: ReadingDraft) => Promise<SignedReading | null>;
  /** Returns the readings that are not yet in a block and not withdrawn, oldest first. */
  readonly pending: () => readonly SignedReading[];
};

/** The dependencies for signing readings. */
export type OwnReadingsModules = {
  readonly context: LedgerContext;
  readonly self: MemberId;
  readonly outbox: Outbox;
  readonly signer: Signer;
  readonly releases: Pick<Releases, "own">;
  readonly heard: Pick<LostReadings, "withholds" | "firstFree">;
  readonly meterRecords?: { readonly withdrawals: readonly Withdrawal[] };
};

/** A reading that waits to be signed, and the functions that answer its caller. */
type Request = {
  readonly member: MemberId;
  readonly draft: ReadingDraft;
  readonly resolve: (signed: SignedReading | null) => void;
  readonly reject: (error: unknown) => void;
};

/** Returns the signer for this gateway's own readings. */
export function ownReadings(modules: OwnReadingsModules): OwnReadings {
  return readingsByMember(modules)(modules.self);
}

/**
 * Returns a function that gives the reading signer for this gateway or one of its metering points. All share
 * one outbox and one sequence.
 */
export function readingsByMember({
  context,
  outbox,
  signer,
  heard,
  releases,
  meterRecords,
}: OwnReadingsModules): (member: MemberId) => OwnReadings {
  const { chainId, epoch } = context.roster;

  const sign = async ({ member, draft }: Request, sequence: number): Promise<SignedReading> => {
    const reading: Reading = {
      ...draft,
      member,
      sequence,
      boot: outbox.boot,
      ...(releases.own === FIRST_RELEASE ? {} : { knows: releases.own }),
    };
    return { reading, signature: await signer.sign(readingSignBytes(reading, chainId, epoch)) };
  };

  /** Signs all requests before it appends any, so that the outbox can store them with one write. */
  const signAll = async (all: readonly Request[]): Promise<void> => {
    const signed: (readonly [Request, SignedReading])[] = [];
    for (const request of all) {
      if (takesReservedPlace(request.draft, outbox, signed.length) || heard.withholds(request.draft)) {
        request.resolve(null);
        continue;
      }

      // The neighbours may hold readings that this outbox has lost. Their sequence numbers must never be signed
      // again.
      if (signed.length === 0 && heard.firstFree > outbox.nextSequence())
        await outbox.skipTo(heard.firstFree);
      signed.push([request, await sign(request, outbox.nextSequence() + signed.length)]);
    }

    const appended = signed.map(([request, one]) =>
      outbox
        .append({ sequence: one.reading.sequence, bytes: encodeReading(one) })
        .then(() => request.resolve(one)),
    );

    // The appends after a failed one fail because of their sequence numbers, so the first failure is the cause.
    const failed = (await Promise.allSettled(appended)).find((one) => one.status === "rejected");
    if (failed !== undefined) throw failed.reason;
  };

  const waiting: Request[] = [];
  const turns = new Turns();
  const signWaiting = () => {
    const all = waiting.splice(0);
    // A failed reading used no sequence number, so the next one can proceed regardless.
    return signAll(all).catch((error: unknown) => {
      for (const { reject } of all) reject(error);
    });
  };

  return (member) => ({
    sign: (draft) =>
      new Promise((resolve, reject) => {
        if (waiting.push({ member, draft, resolve, reject }) === 1) void turns.take(signWaiting);
      }),
    pending: () =>
      pendingIn(outboxOf(outbox, member)).filter(
        ({ reading }) => !isWithdrawn(reading, meterRecords?.withdrawals ?? []),
      ),
  });
}

/**
 * Returns a view of the outbox with only the entries of `member`, which is this gateway or one of its
 * metering points.
 */
export function outboxOf(outbox: Pick<Outbox, "pending">, member: MemberId): Pick<Outbox, "pending"> {
  return {
    pending: () => outbox.pending().filter((entry) => outboxReading(entry)?.reading.member === member),
  };
}

/** Returns the readings in the outbox, in the order in which they were signed. */
export function pendingIn(outbox: Pick<Outbox, "pending">): readonly SignedReading[] {
  return outbox.pending().flatMap((entry) => outboxReading(entry) ?? []);
}

/** @param earlier the number of readings that are about to be appended before this one */
function takesReservedPlace({ content }: ReadingDraft, outbox: Outbox, earlier: number): boolean {
  return content.kind !== "spanning" && freePlaces(outbox.pending()) - earlier <= CATCH_UP_PLACES;
}
