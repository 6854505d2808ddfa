/**
 * Publishes one signed record of this home, and collects the record of every other home. It sends requests only
 * after a record, a connection or the roster has changed.
 *
 * @source docs/reference/protocol/display-names.md, "Distribution"
 */

import { onChangeTick } from "../../base/ticks.ts";
import { Turns } from "../../base/turns.ts";
import { toHex } from "../../core/bytes.ts";
import { encode } from "../../core/codec.ts";
import { type Hash, hashBytes, hashOf } from "../../core/hash.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import type { Verify } from "../../core/signature.ts";
import type { Verdict } from "../../core/verdict.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { Signer } from "../../ports/signer.ts";
import type { PeerRequest, RequestChannel, Transport } from "../../ports/transport.ts";
import type { RefusalOrigin, Refusals } from "../base/refusals.ts";

type Claim = { readonly member: MemberId; readonly counter: number };
type Signed<Content> = Content & Claim & { readonly signature: Uint8Array };

/** One kind of record: its format, its protocol and its storage. */
export type RecordKind<Content> = {
  readonly origin: RefusalOrigin;
  readonly channel: RequestChannel | undefined;
  readonly maxBytes: number;
  readonly maxCounter: number;
  /** If present, the neighbours are also told about the records this often, in case one has missed a change. */
  readonly repeatMs?: number;
  encode(records: Iterable<Signed<Content>>): Uint8Array;
  read(bytes: Uint8Array): Verdict<readonly Signed<Content>[]>;
  signBytes(claim: Content & Claim, chainId: Hash): Uint8Array;
  validate(
    record: Signed<Content>,
    signer: { readonly publicKey: Uint8Array; readonly chainId: Hash },
    verify: Verify,
  ): Verdict<unknown>;
  /**
   * Returns the content of this home's next record, or null if the last one still applies.
   *
   * @param mayBeOld true until a neighbour has answered, because a restored gateway may lack its newest record
   */
  next(last: Content | undefined, mayBeOld: boolean): Content | null;
  /** Returns the encoded records that were kept last, or null if there are none. */
  stored(): Uint8Array | null;
  /** Durably stores the records. */
  keep(encoded: Uint8Array, records: readonly Signed<Content>[]): Promise<void>;
  onFailure(error: unknown): void;
};

/** The dependencies of {@link MemberRecordSharing}. */
export type MemberRecordModules = {
  readonly self: MemberId;
  /** The chain id of the street's first epoch. */
  readonly chainId: Hash;
  readonly members: () => readonly Pick<RosterMember, "id" | "name" | "publicKey">[];
  readonly verify: Verify;
  readonly signer: Pick<Signer, "sign">;
  readonly transport: Pick<Transport, "peers">;
  readonly clock: Pick<Clock, "after" | "monotonicMs">;
  readonly refusals: Pick<Refusals, "note">;
};

/** The digests that were exchanged with a connected neighbour. */
type Neighbour = {
  /** This gateway's digest in its last request. */
  told: string;
  /** The digest in the neighbour's last request, and the one that has been acted on. */
  announced: string;
  fetched: string;
  failures: number;
  /** True if it has answered none of the last requests, and has sent none since. */
  isRefusing: boolean;
};

const CHECK_MS = 5_000;
const TIMEOUT_MS = 10_000;
/** A neighbour whose requests fail is asked only this often for each connection or change. */
const MAX_FAILURES = 3;
/** Limits the traffic and the disk writes that a home can cause by changing its record all the time. */
const CHANGES = { burst: 30, everyMs: 600_000 } as const;
/** A gateway that no neighbour answers relies on its stored record after this time. */
const ALONE_MS = 3_600_000;
const NO_RECORDS = encode([]);
const NO_DIGEST = hashOf(NO_RECORDS);

/** Keeps the members' records current. Its failures never stop the agent. */
export class MemberRecordSharing<Content> {
  readonly #kind: RecordKind<Content>;
  readonly #modules: MemberRecordModules;
  readonly #records = new Map<MemberId, Signed<Content>>();
  readonly #neighbours = new Map<string, Neighbour>();
  readonly #signings = new Turns();
  #encoded = NO_RECORDS;
  #digest = NO_DIGEST;
  #roster = "";
  #kept = "";
  #changesPaidAtMs = 0;
  #repeatedAtMs = 0;
  #mayBeOldUntilMs = 0;
  #isStopped = true;
  #cancel: Cancel = () => {};
  #saving: Promise<void> = Promise.resolve();

  constructor(kind: RecordKind<Content>, modules: MemberRecordModules) {
    this.#kind = kind;
    this.#modules = modules;
  }

  of(member: MemberId): Content | undefined {
    return this.#records.get(member);
  }

  /** Returns true if a connected neighbour seems not to know the protocol. */
  isRefusedBy(peerId: string): boolean {
    return this.#neighbours.get(peerId)?.isRefusing === true;
  }

  start(): void {
    const stored = this.#kind.stored() ?? NO_RECORDS;
    this.#isStopped = false;
    this.#mayBeOldUntilMs = this.#modules.clock.monotonicMs() + ALONE_MS;
    this.#merge(stored, "this gateway's disk");
    if (hashOf(stored) === this.#digest) this.#kept = this.#content();
    this.#kind.channel?.serve(async (request) => this.#answer(request));
    this.#wake();
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancel();
    await this.#saving;
  }

  /** Signs this home's next record now, if it has one. */
  publish(): Promise<void> {
    return this.#signings.take(() => this.#publish());
  }

  /** Asks each connected neighbour that may have other records. It sends nothing if there is none. */
  async askNeighbours(): Promise<void> {
    const { transport } = this.#modules;
    const { channel } = this.#kind;
    const connected = transport.peers().flatMap((peer) => (peer.connected ? [peer.peerId] : []));
    for (const peerId of this.#neighbours.keys())
      if (!connected.includes(peerId)) this.#neighbours.delete(peerId);
    for (const peerId of connected) if (channel && !this.#isStopped) await this.#askIfDue(channel, peerId);
  }

  #wake(): void {
    if (this.#isStopped) return;
    this.#cancel = onChangeTick(this.#modules.clock, CHECK_MS, () => {
      this.#check()
        .catch((error: unknown) => this.#fail(error))
        .finally(() => this.#wake());
    });
  }

  async #check(): Promise<void> {
    const { clock } = this.#modules;
    const { repeatMs } = this.#kind;
    const nowMs = clock.monotonicMs();
    const before = this.#digest;
    if (this.#changesPaidAtMs - nowMs > CHANGES.burst * CHANGES.everyMs) return;

    this.#followRoster();
    if (repeatMs !== undefined && nowMs - this.#repeatedAtMs >= repeatMs) {
      this.#repeatedAtMs = nowMs;
      this.#forgetRequests();
    }

    // This gateway's own record comes first, so that the exchange with the neighbours already carries it.
    await this.publish();
    await this.askNeighbours();
    this.#saving = this.#save();
    await this.#saving;

    // A failed write is repeated, and counts as a change so that a full disk does not flood the log.
    if (this.#digest !== before || this.#content() !== this.#kept)
      this.#changesPaidAtMs = Math.max(this.#changesPaidAtMs, nowMs) + CHANGES.everyMs;
  }

  async #save(): Promise<void> {
    const content = this.#content();
    if (this.#isStopped || content === this.#kept) return;
    try {
      await this.#kind.keep(this.#encoded, [...this.#records.values()]);
      this.#kept = content;
    } catch (error) {
      this.#fail(error);
    }
  }

  /** Drops the records of former members, and asks again for records that were ignored under the old roster. */
  #followRoster(): void {
    const members = this.#modules.members().map(({ id }) => id);
    if (members.join() === this.#roster) return;
    this.#roster = members.join();
    for (const member of this.#records.keys()) if (!members.includes(member)) this.#records.delete(member);
    this.#forgetRequests();
    this.#encode();
  }

  #forgetRequests(): void {
    for (const neighbour of this.#neighbours.values())
      Object.assign(neighbour, { told: NO_DIGEST, fetched: NO_DIGEST });
  }

  async #publish(): Promise<void> {
    const { self, signer, chainId, members, clock } = this.#modules;
    const last = this.#records.get(self);
    const content = this.#kind.next(last, clock.monotonicMs() < this.#mayBeOldUntilMs);
    if (content === null) return;
    const claim = { ...content, member: self, counter: (last?.counter ?? 0) + 1 };
    if (claim.counter > this.#kind.maxCounter || !members().some(({ id }) => id === self)) return;
    this.#records.set(self, { ...claim, signature: await signer.sign(this.#kind.signBytes(claim, chainId)) });
    this.#encode();
  }

  async #askIfDue(channel: RequestChannel, peerId: string): Promise<void> {
    const neighbour = this.#neighbour(peerId);
    const digest = this.#digest;
    const { announced } = neighbour;
    const hasNews = announced !== neighbour.fetched && announced !== digest;
    if (!hasNews && (neighbour.told === digest || digest === NO_DIGEST)) return;
    const limits = { timeoutMs: TIMEOUT_MS, maxAnswerBytes: this.#kind.maxBytes };
    const answer = await channel.ask(peerId, hashBytes(digest), limits).catch(() => null);
    if (answer === null && ++neighbour.failures < MAX_FAILURES) return;
    Object.assign(neighbour, { told: digest, fetched: announced, failures: 0, isRefusing: answer === null });
    if (answer === null) return;

    this.#merge(answer, peerId);
    this.#mayBeOldUntilMs = 0;
  }

  /** Answers a digest with all records, or with none if the neighbour has the same ones. */
  #answer({ peerId, bytes }: PeerRequest): Uint8Array | null {
    if (2 * bytes.length !== NO_DIGEST.length) return null;
    Object.assign(this.#neighbour(peerId), { announced: toHex(bytes), isRefusing: false });
    return toHex(bytes) === this.#digest ? NO_RECORDS : this.#encoded;
  }

  #merge(received: Uint8Array, source: string): void {
    const { members, chainId, verify, refusals } = this.#modules;
    const kind = this.#kind;
    const read = kind.read(received);
    if (read.kind !== "accept") return refusals.note(read.code, kind.origin, source);

    const keys = new Map(members().map(({ id, publicKey }) => [id, publicKey]));
    for (const record of read.value) {
      const publicKey = keys.get(record.member);
      if (publicKey === undefined || !replaces(record, this.#records.get(record.member))) continue;
      // The signature is checked last, and one bad record ends the list, so that a peer cannot make this gateway
      // verify many.
      const verdict = kind.validate(record, { publicKey, chainId }, verify);
      if (verdict.kind !== "accept") {
        refusals.note(verdict.code, kind.origin, source);
        break;
      }
      this.#records.set(record.member, record);
    }

    this.#encode();
  }

  #neighbour(peerId: string): Neighbour {
    const unknown = {
      told: NO_DIGEST,
      announced: NO_DIGEST,
      fetched: NO_DIGEST,
      failures: 0,
      isRefusing: false,
    };
    const neighbour = this.#neighbours.get(peerId) ?? unknown;
    this.#neighbours.set(peerId, neighbour);
    return neighbour;
  }

  #encode(): void {
    this.#encoded = this.#kind.encode(this.#records.values());
    this.#digest = hashOf(this.#encoded);
  }

  /** A member's name can arrive after its record, so the names count as well as the records. */
  #content(): string {
    const named = this.#modules.members().filter(({ id }) => this.#records.has(id));
    return this.#digest + named.map(({ name }) => name).join();
  }

  #fail(error: unknown): void {
    if (!this.#isStopped) this.#kind.onFailure(error);
  }
}

/** A gateway that lost its records may use a counter twice. The signatures then decide, so that all agree. */
function replaces(record: Signed<unknown>, known: Signed<unknown> | undefined): boolean {
  if (known === undefined) return true;
  if (record.counter !== known.counter) return record.counter > known.counter;
  return toHex(record.signature) > toHex(known.signature);
}
