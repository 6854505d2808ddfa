/**
 * Decides which records are added to the local store and which are removed.
 *
 * @source docs/reference/protocol/records.md, "Holders"
 */

import { Turns } from "../../base/turns.ts";
import { equalBytes, toHex } from "../../core/bytes.ts";
import { encode } from "../../core/codec.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { gatewaysOf } from "../../core/membership/roster.ts";
import { cidOf, ENTRY, type RecordEntry, validateRecordBlock } from "../../core/records/entry.ts";
import { isKeyEnvelopeOf, type KeyEnvelope, keyEnvelopeOwner } from "../../core/records/keyEnvelope.ts";
import { type Answered, MAX_RECORDS_OF_OWNER } from "../../core/records/message.ts";
import { registerEntryOf } from "../../core/records/register.ts";
import { grantAllows } from "../../core/records/request.ts";
import { DAY_SECONDS, dayStart, overlaps } from "../../core/records/timeRange.ts";
import { MIN_FREE_BYTES } from "../voting/diskGuard.ts";
import { RecordStore, type StoredRecord } from "./recordStore.ts";
import {
  expiredUntil,
  isCurrent,
  isErased,
  ledgerSeconds,
  nowSeconds,
  type RecordsModules,
  settledRegister,
} from "./recordsContext.ts";

/**
 * Records are dropped long before there is too little space for votes, and accepted again only well above
 * that level.
 */
const SHED_BELOW_BYTES = 2 * MIN_FREE_BYTES;
const TAKE_ABOVE_BYTES = 3 * MIN_FREE_BYTES;

/** One neighbour may use this multiple of an equal share of the capacity. */
const SHARES = 2;

/** Each block is read and verified once in this many days. */
const CHECK_DAYS = 30;

/** Applies changes to the record store one at a time, so that no record is added while it is being erased. */
export class Holdings {
  readonly recordStore: RecordStore;
  readonly #modules: RecordsModules;
  readonly #turns = new Turns();
  #checkedDay = 0;

  constructor(modules: RecordsModules) {
    this.#modules = modules;
    this.recordStore = new RecordStore(modules);
  }

  /** Returns how many more bytes of an owner's records can be accepted. */
  async capacityFor(owner: MemberId): Promise<number> {
    const { self, roomBytes, ledger } = this.#modules;
    if (this.recordStore.all(owner).length >= MAX_RECORDS_OF_OWNER) return 0;
    const share = Math.floor((SHARES * roomBytes) / gatewaysOf(ledger.next.roster).length);
    const used = this.recordStore.usedBytes(owner);
    const left =
      owner === self ? roomBytes - used : Math.min(share - used, roomBytes - this.recordStore.usedBytes());
    return Math.max(0, Math.min(left, (await this.#freeBytes()) - TAKE_ABOVE_BYTES));
  }

  /** Returns the inventory of an owner's complete records here, and the remaining capacity for that owner. */
  async stock(owner: MemberId): Promise<Answered<"stock">> {
    const whole = this.recordStore.all(owner).filter(({ hasBlock }) => hasBlock);
    return {
      kind: "stock",
      records: whole.map(({ entry, mark }) => ({ span: entry.span, mark })),
      roomBytes: await this.capacityFor(owner),
    };
  }

  /** Stores a record that this gateway has just encrypted. */
  keepOwn(keyEnvelope: KeyEnvelope, block: Uint8Array): Promise<void> {
    return this.#turns.take(() => this.recordStore.put([keyEnvelope], block));
  }

  /**
   * Validates and stores a record from an untrusted source. Returns null on success, or the refusal code.
   *
   * @param keyEnvelopes the key envelopes of one record
   * @param block the encrypted block, or empty to add only envelopes
   */
  take(keyEnvelopes: readonly KeyEnvelope[], block: Uint8Array): Promise<string | null> {
    return this.#turns.take(async () => {
      const [first] = keyEnvelopes;
      if (first === undefined) return "RECORD_FORGED";
      const record = { owner: keyEnvelopeOwner(first), entry: first.body.entry };
      const fault = this.#keyEnvelopesFault(record, keyEnvelopes) ?? (await this.#blockFault(record, block));
      if (fault !== null) return fault;
      const known = this.recordStore.find(record.entry.digest);
      const before = known === undefined ? [] : await this.recordStore.keyEnvelopes(known);
      const byKey = new Map(
        [...keyEnvelopes, ...before].map((keyEnvelope) => [keyEnvelope.body.wrapTo, keyEnvelope]),
      );
      const wanted = [...byKey.values()].filter(({ body }) => this.#isWanted(record, body.wrapTo));
      if (!wanted.some(({ body }) => body.wrapTo === this.#keyOf(record.owner))) return "RECORD_UNREADABLE";
      const isBlockNew = block.length > 0 && known?.hasBlock !== true;
      if (isBlockNew || wanted.some((keyEnvelope) => !before.includes(keyEnvelope)))
        await this.recordStore.put(wanted, isBlockNew ? block : null);
      return null;
    });
  }

  /** Deletes the records and the key envelopes that the ledger shows as expired, erased or revoked. */
  sweep(): Promise<void> {
    return this.#turns.take(async () => {
      const isKnown = isCurrent(this.#modules);
      for (const record of this.recordStore.all()) {
        const isWanted = (wrapTo: string) => this.#isWanted(record, wrapTo);
        if (this.#isOver(record)) await this.recordStore.remove(record);
        else if (isKnown && !record.wrapTos.every(isWanted)) {
          const left = (await this.recordStore.keyEnvelopes(record)).filter(({ body }) =>
            isWanted(body.wrapTo),
          );
          await (left.length === 0 ? this.recordStore.remove(record) : this.recordStore.put(left, null));
        }
      }
    });
  }

  /**
   * Frees space by dropping neighbours' records first, oldest first. For the household's own records only the
   * blocks are dropped: the keys stay, and the holders have copies.
   */
  freeUpSpace(): Promise<void> {
    return this.#turns.take(async () => {
      const { self, roomBytes, logger } = this.#modules;
      let excessBytes = Math.max(
        this.recordStore.usedBytes() - roomBytes,
        SHED_BELOW_BYTES - (await this.#freeBytes()),
      );
      const others = this.recordStore.all().filter(({ owner }) => owner !== self);
      for (const record of [...others, ...this.recordStore.all(self)].filter(({ hasBlock }) => hasBlock)) {
        const isOwn = record.owner === self;
        if (excessBytes <= 0 || (isOwn && this.recordStore.usedBytes() <= roomBytes)) return;
        await (isOwn ? this.recordStore.removeBlock(record) : this.recordStore.remove(record));
        excessBytes -= record.entry.bytes;
        this.recordStore.hasLost ||= !isOwn;
        logger.info("record.dropped", { cid: `${cidOf(record.entry.digest)}` });
      }
    });
  }

  /** Verifies today's portion of the store, so that damage is found while other copies are still intact. */
  async check(): Promise<void> {
    const turnOf = (seconds: number) => Math.floor(seconds / DAY_SECONDS) % CHECK_DAYS;
    const today = dayStart(nowSeconds(this.#modules));
    if (today === this.#checkedDay) return;
    this.#checkedDay = today;
    for (const record of this.recordStore
      .all()
      .filter(({ entry }) => turnOf(entry.span.from) === turnOf(today))) {
      await this.recordStore.block(record);
      await this.recordStore.keyEnvelopes(record);
    }
  }

  #keyEnvelopesFault(record: Named, keyEnvelopes: readonly KeyEnvelope[]): string | null {
    const { owner, entry } = record;
    const written = (one: RecordEntry) => encode(ENTRY.write(one));
    const isSame = (other: RecordEntry) => equalBytes(written(other), written(entry));
    if (
      !keyEnvelopes.every(
        (keyEnvelope) =>
          isSame(keyEnvelope.body.entry) && isKeyEnvelopeOf(owner, keyEnvelope, this.#modules.street),
      )
    )
      return "RECORD_FORGED";
    const { recordedTo } = registerEntryOf(settledRegister(this.#modules), owner);
    const rivals = this.recordStore
      .all()
      .filter(
        (one) =>
          one.entry.digest === entry.digest || (one.owner === owner && overlaps(one.entry.span, entry.span)),
      );
    const isAlone = rivals.every((one) => one.owner === owner && isSame(one.entry));
    return entry.span.to <= recordedTo && isAlone && !this.#isOver(record) ? null : "RECORD_NOT_ON_LEDGER";
  }

  async #blockFault({ owner, entry }: Named, block: Uint8Array): Promise<string | null> {
    const known = this.recordStore.find(entry.digest);
    if (block.length === 0)
      return known !== undefined || owner === this.#modules.self ? null : "RECORD_CUT_SHORT";
    const verdict = validateRecordBlock(entry, block);
    if (verdict.kind !== "accept") return verdict.code;
    return known?.hasBlock === true || entry.bytes <= (await this.capacityFor(owner))
      ? null
      : "RECORD_NO_ROOM";
  }

  /**
   * Returns true if the ledger shows that a record must be deleted. Absence from the ledger is not enough,
   * because a ledger that is being refetched is incomplete.
   */
  #isOver({ owner, entry: { span } }: Named): boolean {
    const { self, ledger } = this.#modules;
    if (owner !== self && ledger.state.roster.removed.includes(owner)) return true;
    return (
      span.to <= expiredUntil(this.#modules) ||
      isErased(registerEntryOf(settledRegister(this.#modules), owner), span)
    );
  }

  #isWanted({ owner, entry }: Named, wrapTo: string): boolean {
    if (wrapTo === this.#keyOf(owner)) return true;
    const now = ledgerSeconds(this.#modules);
    return registerEntryOf(settledRegister(this.#modules), owner).grants.some((given) =>
      grantAllows(given, wrapTo, entry.span, now),
    );
  }

  #keyOf(owner: MemberId): string | undefined {
    const { self, enrolled, ledger } = this.#modules;
    const member = owner === self ? enrolled : ledger.next.roster.byId.get(owner);
    return member && toHex(member.recordsKey);
  }

  /**
   * Returns the free disk space. If it cannot be measured, the value makes the store neither accept nor drop
   * records.
   */
  #freeBytes(): Promise<number> {
    return this.#modules.disk.status().then(
      ({ freeBytes }) => freeBytes,
      () => SHED_BELOW_BYTES,
    );
  }
}

type Named = Pick<StoredRecord, "owner" | "entry">;
