/** Whom a relay serves: the members that it was started with, and whoever has a pass of a street's GridAdmin. */
import { decode, encode, list } from "../../../core/codec.ts";
import { MAX_MEMBERS } from "../../../core/membership/genesis.ts";
import {
  cborPass,
  isHeard,
  isPassOf,
  MAX_PASS_BYTES,
  type Pass,
  passDecoder,
} from "../../../core/membership/pass.ts";
import type { Verify } from "../../../core/signature.ts";
import type { AddressStore } from "../../../ports/addressStore.ts";
import type { Clock } from "../../../ports/clock.ts";
import type { RelayedStreet } from "../../../ports/relay.ts";
import type { PeerRequest } from "../../../ports/transport.ts";
import { Turns } from "../../../turns.ts";
import { peerIdOf } from "../peerId.ts";
import { readersKey } from "../records/readersKey.ts";
import { PASSES_AT_ONCE } from "../visits/visitors.ts";

/** Of one street: each home of the largest one, as visitor and as member. */
export const MAX_PASSES = 2 * MAX_MEMBERS;

/** What the register is made of. */
export type RegisterOptions = {
  readonly streets: readonly RelayedStreet[];
  /** PeerIds that are not served, whatever admitted them. */
  readonly revoked?: readonly string[];
  /** @returns where the passes of that chain outlive a restart */
  readonly passStore: (chainId: string) => AddressStore;
  readonly verify: Verify;
  readonly clock: Pick<Clock, "nowMs">;
};

type Entry = { readonly street: RelayedStreet; readonly pass: Pass | null };

/** Owns the stored passes. */
export class RelayRegister {
  readonly #options: RegisterOptions;
  readonly #entries = new Map<string, Entry>();
  /** Streets with passes that are not on the disk. */
  readonly #unkept = new Set<RelayedStreet>();
  readonly #turns = new Turns();
  readonly #readers: ReadonlyMap<string, string>;

  constructor(options: RegisterOptions) {
    this.#options = options;
    this.#readers = new Map(
      options.streets.map(({ chainId, name }) => [peerIdOf(readersKey(chainId)), name]),
    );
  }

  /** Reads what was kept, and judges it anew. */
  async open(): Promise<void> {
    const { streets, passStore } = this.#options;
    for (const street of streets)
      for (const peerId of street.members) this.#entries.set(peerId, { street, pass: null });
    for (const street of streets) {
      const kept = await passStore(street.chainId).load();
      if (kept !== null) this.#take(street, kept, MAX_PASSES);
    }
    this.#unkept.clear();
  }

  /** @returns the name of that member's street; null for visitors and strangers */
  streetOf(peerId: string): string | null {
    if (this.#options.revoked?.includes(peerId)) return null;
    const entry = this.#entries.get(peerId);
    return entry !== undefined && (entry.pass?.untilSeconds ?? null) === null ? entry.street.name : null;
  }

  /** @returns the street whose readers of records call under that key; null for any other */
  streetReadBy(peerId: string): string | null {
    return this.#readers.get(peerId) ?? null;
  }

  /** @returns PeerIds */
  membersOf(street: string): readonly string[] {
    return [...this.#entries.keys()].filter((peerId) => this.streetOf(peerId) === street);
  }

  /** @returns the one member that this visitor may call; null for members and strangers */
  inviterOf(peerId: string): string | null {
    const { pass = null, street } = this.#entries.get(peerId) ?? {};
    if (pass === null || pass.untilSeconds === null || !isHeard(pass, this.#options.clock.nowMs()))
      return null;
    return this.streetOf(pass.inviter) === street?.name ? pass.inviter : null;
  }

  /** A visitor is told its inviter. A member shows passes, and is answered once all of them are on the disk. */
  async answer({ peerId, bytes }: PeerRequest): Promise<Uint8Array | null> {
    const inviter = this.inviterOf(peerId);
    if (inviter !== null) return encode(inviter);
    const street = this.#entries.get(peerId)?.street;
    if (street === undefined || this.streetOf(peerId) === null) return null;
    return this.#turns.take(async () => {
      const isTaken = this.#take(street, bytes, PASSES_AT_ONCE);
      if (this.#unkept.has(street))
        await this.#options.passStore(street.chainId).keep(encode(this.#passesOf(street).map(cborPass)));
      this.#unkept.delete(street);
      return isTaken ? encode(true) : null;
    });
  }

  /** @returns false from the first one on that is forged or finds no room */
  #take(street: RelayedStreet, encoded: Uint8Array, most: number): boolean {
    const { verify, clock } = this.#options;
    const read = decode(encoded, list(passDecoder, most), most * MAX_PASS_BYTES);
    if (read.kind !== "accept") return false;
    for (const old of this.#passesOf(street))
      if (!isHeard(old, clock.nowMs())) this.#entries.delete(old.peerId);
    let room = MAX_PASSES - this.#passesOf(street).length;
    for (const pass of read.value) {
      // No GridAdmin takes a key away from another street, or makes a visitor of a member.
      if (this.#entries.has(pass.peerId) || !isHeard(pass, clock.nowMs())) continue;
      if (room === 0 || !isPassOf(pass, street, verify)) return false;
      room -= 1;
      this.#entries.set(pass.peerId, { street, pass });
      this.#unkept.add(street);
    }
    return true;
  }

  #passesOf(street: RelayedStreet): readonly Pass[] {
    return [...this.#entries.values()].flatMap((entry) =>
      entry.street === street ? (entry.pass ?? []) : [],
    );
  }
}
