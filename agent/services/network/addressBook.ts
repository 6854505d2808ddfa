/**
 * Holds the newest signed address record of each member, whichever peer delivered it. The records survive
 * restarts but are never part of a block.
 */
import { decode, encode, list } from "../../core/codec.ts";
import type { MemberId } from "../../core/membership/address.ts";
import {
  cborPublicPeerRecord,
  type PublicPeerRecordRefusal,
  publicPeerRecordDecoder,
  type SignedPublicPeerRecord,
  validatePublicPeerRecord,
} from "../../core/membership/publicPeerRecord.ts";
import type { Roster } from "../../core/membership/roster.ts";
import type { Verify } from "../../core/signature.ts";
import { accept, ignore, type Verdict } from "../../core/verdict.ts";
import type { AddressStore } from "../../ports/addressStore.ts";
import type { Clock } from "../../ports/clock.ts";

/**
 * After the initial burst, one record per member is accepted in this period. A home connection typically
 * changes its address once a day.
 */
const REFILL_MS = 600_000;
/**
 * The number of records accepted from one member at once: enough for a gateway that moves, moves back and
 * moves again.
 */
const BURST = 3;
const MAX_KEPT = 256;
const MAX_FILE_BYTES = 256 * 1024;

/** The dependencies of {@link AddressBook}. */
export type AddressBookModules = {
  readonly clock: Pick<Clock, "monotonicMs">;
  /** Returns the roster of the next height. */
  readonly roster: () => Roster;
  readonly verify: Verify;
  /** Absent if nothing is persisted. */
  readonly addressStore?: AddressStore | undefined;
  /** Called when the records could not be stored. */
  readonly onNotKept: (error: unknown) => void;
};

/** The codes with which a record is refused. */
export type AddressBookRefusal = PublicPeerRecordRefusal | "DOOR_RECORD_OLD" | "DOOR_RECORD_TOO_OFTEN";

/** The network addresses of each member. */
export class AddressBook {
  readonly #modules: AddressBookModules;
  readonly #records = new Map<MemberId, SignedPublicPeerRecord>();
  readonly #tokens = new Map<MemberId, { readonly left: number; readonly atMs: number }>();
  readonly #listeners = new Set<() => void>();

  constructor(modules: AddressBookModules) {
    this.#modules = modules;
  }

  /** Loads the stored records, skipping any that are no longer valid. */
  async open(): Promise<void> {
    const kept = await this.#modules.addressStore?.load();
    if (kept === null || kept === undefined) return;
    const read = decode(kept, list(publicPeerRecordDecoder, MAX_KEPT), MAX_FILE_BYTES);
    if (read.kind !== "accept") return;
    const { roster, verify } = this.#modules;
    for (const signed of read.value)
      if (validatePublicPeerRecord(signed, roster(), verify).kind === "accept")
        this.#records.set(signed.record.member, signed);
  }

  /** Returns the addresses that a member last announced. */
  addressesOf(member: MemberId): readonly string[] {
    return this.#records.get(member)?.record.addresses ?? [];
  }

  /** Returns a member's newest record. */
  recordOf(member: MemberId): SignedPublicPeerRecord | null {
    return this.#records.get(member) ?? null;
  }

  all(): readonly SignedPublicPeerRecord[] {
    const { byId } = this.#modules.roster();
    return [...this.#records.values()].filter(({ record }) => byId.has(record.member));
  }

  /** Validates an untrusted record and stores it if it is new. Otherwise returns why it was refused. */
  take(signed: SignedPublicPeerRecord): Verdict<SignedPublicPeerRecord, AddressBookRefusal> {
    const { member, counter } = signed.record;
    // [IGNORE] every gateway forwards the newest record, so duplicates are normal
    if (counter <= (this.#records.get(member)?.record.counter ?? -1)) return ignore("DOOR_RECORD_OLD");
    const verdict = validatePublicPeerRecord(signed, this.#modules.roster(), this.#modules.verify);
    if (verdict.kind !== "accept") return verdict;
    // [IGNORE] the record may have been within the rate limit of the peer that forwarded it
    if (!this.#takeToken(member)) return ignore("DOOR_RECORD_TOO_OFTEN");
    this.#records.set(member, signed);
    for (const listener of this.#listeners) listener();
    this.#modules.addressStore
      ?.keep(encode(this.all().slice(0, MAX_KEPT).map(cborPublicPeerRecord)))
      .catch(this.#modules.onNotKept);
    return accept(signed);
  }

  /** Calls `listener` after every change. Returns a function that unsubscribes it. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  #takeToken(member: MemberId): boolean {
    const nowMs = this.#modules.clock.monotonicMs();
    const before = this.#tokens.get(member) ?? { left: BURST, atMs: nowMs };
    const left = Math.min(BURST, before.left + (nowMs - before.atMs) / REFILL_MS);
    if (left < 1) return false;
    this.#tokens.set(member, { left: left - 1, atMs: nowMs });
    return true;
  }
}
