/**
 * Publishes this home's display name and collects those of the other homes. It sends requests only after a name,
 * a connection or the roster has changed.
 *
 * @source docs/reference/protocol/display-names.md
 */

import { onTick } from "../../base/ticks.ts";
import { toHex } from "../../core/bytes.ts";
import { type Hash, hashBytes, hashOf } from "../../core/hash.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { DisplayNames } from "../../core/membership/displayName.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import type { Verify } from "../../core/signature.ts";
import {
  type DisplayNameRecord,
  displayNameSignBytes,
  encodeDisplayNameRecords,
  MAX_DISPLAY_NAME_COUNTER,
  MAX_DISPLAY_NAME_RECORDS_BYTES,
  readDisplayNameRecords,
  validateDisplayNameRecord,
} from "../../core/wire/displayNameRecords.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { DisplayNameStore } from "../../ports/displayNameStore.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Signer } from "../../ports/signer.ts";
import type { PeerRequest, RequestChannel, Transport } from "../../ports/transport.ts";
import type { Refusals } from "../base/refusals.ts";

/** The dependencies of {@link DisplayNameExchange}. */
export type DisplayNameModules = {
  readonly self: MemberId;
  /** The chain id of the street's first epoch. */
  readonly chainId: Hash;
  readonly members: () => readonly Pick<RosterMember, "id" | "name" | "publicKey">[];
  readonly verify: Verify;
  readonly signer: Pick<Signer, "sign">;
  readonly displayNameStore?: DisplayNameStore | undefined;
  readonly transport: Pick<Transport, "peers" | "displayNameChannel">;
  readonly clock: Pick<Clock, "after" | "monotonicMs">;
  readonly refusals: Pick<Refusals, "note">;
  readonly logger: Logger;
};

/** The digests that were exchanged with a connected neighbour. */
type Neighbour = {
  /** This gateway's digest in its last request. */
  told: string;
  /** The digest in the neighbour's last request, and the one that has been acted on. */
  announced: string;
  fetched: string;
  failures: number;
};

const CHECK_MS = 5_000;
const LIMITS = { timeoutMs: 10_000, maxAnswerBytes: MAX_DISPLAY_NAME_RECORDS_BYTES } as const;
/** An older release refuses every request, so it is asked only this often for each connection or change. */
const MAX_FAILURES = 3;
/** Limits the traffic and the disk writes that a home can cause by changing its name all the time. */
const CHANGES = { burst: 30, everyMs: 600_000 } as const;
const NO_RECORDS = encodeDisplayNameRecords([]);
const NO_DIGEST = hashOf(NO_RECORDS);

/** Keeps the street's display names current. Its failures are logged, and never stop the agent. */
export class DisplayNameExchange {
  readonly #modules: DisplayNameModules;
  readonly #records = new Map<MemberId, DisplayNameRecord>();
  readonly #neighbours = new Map<string, Neighbour>();
  #encoded = NO_RECORDS;
  #digest = NO_DIGEST;
  #roster = "";
  #kept = "";
  #changesPaidAtMs = 0;
  #isStopped = true;
  #cancel: Cancel = () => {};
  #saving: Promise<void> = Promise.resolve();

  constructor(modules: DisplayNameModules) {
    this.#modules = modules;
  }

  /** Returns the display names of the current members. Pass them to `shownName`. */
  all(): DisplayNames {
    const named = this.#modules.members().flatMap(({ id, name }) => {
      const displayName = this.#records.get(id)?.displayName;
      return displayName ? [[name, displayName] as const] : [];
    });
    return Object.fromEntries(named);
  }

  start(): void {
    const { displayNameStore: store, transport } = this.#modules;
    if (store === undefined) return;
    this.#isStopped = false;
    this.#merge(store.records() ?? NO_RECORDS, "this gateway's disk");
    this.#kept = this.#content();
    transport.displayNameChannel?.serve(async (request) => this.#answer(request));
    this.#wake(store);
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancel();
    await this.#saving;
  }

  #wake(store: DisplayNameStore): void {
    if (this.#isStopped) return;
    this.#cancel = onTick(this.#modules.clock, CHECK_MS, () => {
      this.#check(store)
        .catch((error: unknown) => this.#warn(error))
        .finally(() => this.#wake(store));
    });
  }

  async #check(store: DisplayNameStore): Promise<void> {
    const { clock, transport } = this.#modules;
    const [nowMs, before] = [clock.monotonicMs(), this.#digest];
    if (this.#changesPaidAtMs - nowMs > CHANGES.burst * CHANGES.everyMs) return;
    this.#followRoster();
    await this.#publish(store.own());
    const channel = transport.displayNameChannel;
    const connected = transport.peers().flatMap((peer) => (peer.connected ? [peer.peerId] : []));
    for (const peerId of this.#neighbours.keys())
      if (!connected.includes(peerId)) this.#neighbours.delete(peerId);
    for (const peerId of connected) if (channel && !this.#isStopped) await this.#askIfDue(channel, peerId);
    if (this.#digest !== before)
      this.#changesPaidAtMs = Math.max(this.#changesPaidAtMs, nowMs) + CHANGES.everyMs;
    if (this.#isStopped || this.#content() === this.#kept) return;
    this.#kept = this.#content();
    this.#saving = store.keep(this.#encoded, this.all()).catch((error: unknown) => this.#warn(error));
    await this.#saving;
  }

  /** Drops the names of former members, and asks again for records that were ignored under the old roster. */
  #followRoster(): void {
    const members = this.#modules.members().map(({ id }) => id);
    if (members.join() === this.#roster) return;
    this.#roster = members.join();
    for (const member of this.#records.keys()) if (!members.includes(member)) this.#records.delete(member);
    for (const neighbour of this.#neighbours.values())
      Object.assign(neighbour, { told: NO_DIGEST, fetched: NO_DIGEST });
    this.#encode();
  }

  /** Signs the chosen name. Without a choice, as after a restore, the name that the street knows remains. */
  async #publish(displayName: string | null): Promise<void> {
    const { self, signer, chainId, members } = this.#modules;
    const last = this.#records.get(self);
    if (displayName === null || displayName === (last?.displayName ?? "")) return;
    const claim = { member: self, counter: (last?.counter ?? 0) + 1, displayName };
    if (claim.counter > MAX_DISPLAY_NAME_COUNTER || !members().some(({ id }) => id === self)) return;
    this.#records.set(self, { ...claim, signature: await signer.sign(displayNameSignBytes(claim, chainId)) });
    this.#encode();
  }

  async #askIfDue(channel: RequestChannel, peerId: string): Promise<void> {
    const neighbour = this.#neighbour(peerId);
    const [digest, { announced }] = [this.#digest, neighbour];
    const hasNews = announced !== neighbour.fetched && announced !== digest;
    if (!hasNews && (neighbour.told === digest || digest === NO_DIGEST)) return;
    const answer = await channel.ask(peerId, hashBytes(digest), LIMITS).catch(() => null);
    if (answer === null && ++neighbour.failures < MAX_FAILURES) return;
    Object.assign(neighbour, { told: digest, fetched: announced, failures: 0 });
    if (answer !== null) this.#merge(answer, peerId);
  }

  /** Answers a digest with all records, or with none if the neighbour has the same ones. */
  #answer({ peerId, bytes }: PeerRequest): Uint8Array | null {
    if (2 * bytes.length !== NO_DIGEST.length) return null;
    this.#neighbour(peerId).announced = toHex(bytes);
    return toHex(bytes) === this.#digest ? NO_RECORDS : this.#encoded;
  }

  #merge(received: Uint8Array, source: string): void {
    const { members, chainId, verify, refusals } = this.#modules;
    const read = readDisplayNameRecords(received);
    if (read.kind !== "accept") return refusals.note(read.code, "names", source);
    const keys = new Map(members().map(({ id, publicKey }) => [id, publicKey]));
    for (const record of read.value) {
      const publicKey = keys.get(record.member);
      if (publicKey === undefined || !replaces(record, this.#records.get(record.member))) continue;
      const verdict = validateDisplayNameRecord(record, { publicKey, chainId }, verify);
      if (verdict.kind !== "accept") {
        refusals.note(verdict.code, "names", source);
        break;
      }
      this.#records.set(record.member, record);
    }
    this.#encode();
  }

  #neighbour(peerId: string): Neighbour {
    const unknown = { told: NO_DIGEST, announced: NO_DIGEST, fetched: NO_DIGEST, failures: 0 };
    const neighbour = this.#neighbours.get(peerId) ?? unknown;
    this.#neighbours.set(peerId, neighbour);
    return neighbour;
  }

  #encode(): void {
    this.#encoded = encodeDisplayNameRecords(this.#records.values());
    this.#digest = hashOf(this.#encoded);
  }

  /** A member's name can arrive after its record, so the names count as well as the records. */
  #content(): string {
    return this.#digest + Object.keys(this.all()).join();
  }

  #warn(error: unknown): void {
    if (!this.#isStopped) this.#modules.logger.warn("display-names.failed", { reason: String(error) });
  }
}

/** A gateway that lost its records may use a counter twice. The signatures then decide, so that all agree. */
function replaces(record: DisplayNameRecord, known: DisplayNameRecord | undefined): boolean {
  if (known === undefined) return true;
  if (record.counter !== known.counter) return record.counter > known.counter;
  return toHex(record.signature) > toHex(known.signature);
}
