/**
 * Determines where this gateway can be reached: it chooses the addresses to test, and signs a record of those
 * that work.
 */
import type { MemberId } from "../../core/membership/address.ts";
import { type PublicPeerRecord, publicPeerSignBytes } from "../../core/membership/publicPeerRecord.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Signer } from "../../ports/signer.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { AddressBook } from "./addressBook.ts";

/** How long an attempt is remembered, whatever its result. */
const TRY_MS = 1_800_000;
/**
 * Without an incoming connection for this long, the gateway no longer counts as publicly reachable. The next
 * attempt is due before then.
 */
const PROOF_MS = 3_000_000;
/** The number of neighbours that test one address. A single one may lack IPv6 or be malicious. */
const MAX_DIALLERS = 2;
/** Limits the addresses under test, because neighbours can report any address for this gateway. */
const MAX_TRIED = 64;
const SECOND_MS = 1_000;

/** The dependencies of {@link OwnPublicAddress}. */
export type OwnPublicAddressModules = {
  readonly self: MemberId;
  readonly ledger: Pick<LedgerService, "next">;
  readonly addressBook: AddressBook;
  readonly signer: Signer;
  readonly clock: Clock;
  readonly logger: Logger;
};

/** Maintains this gateway's own address record. */
export class OwnPublicAddress {
  readonly #modules: OwnPublicAddressModules;
  readonly #tried = new Map<string, { readonly atMs: number; readonly by: Set<string> }>();
  #provenAtMs = Number.NEGATIVE_INFINITY;
  #isSigning = false;

  constructor(modules: OwnPublicAddressModules) {
    this.#modules = modules;
  }

  /** True if a neighbour has recently connected from the internet. */
  get isProven(): boolean {
    return this.#modules.clock.monotonicMs() - this.#provenAtMs < PROOF_MS;
  }

  /** Returns true if the peer should be asked to dial `address`, and records the attempt. */
  takeTry(address: string, peerId: string): boolean {
    const { self, addressBook, clock } = this.#modules;
    const nowMs = clock.monotonicMs();
    if (nowMs - this.#provenAtMs < TRY_MS && addressBook.addressesOf(self).includes(address)) return false;
    for (const [known, { atMs }] of this.#tried) if (nowMs - atMs >= TRY_MS) this.#tried.delete(known);
    const tried = this.#tried.get(address) ?? { atMs: nowMs, by: new Set<string>() };
    if (tried.by.has(peerId) || tried.by.size >= MAX_DIALLERS || this.#tried.size >= MAX_TRIED) return false;
    this.#tried.set(address, { atMs: tried.atMs, by: tried.by.add(peerId) });
    return true;
  }

  /** Forgets all attempts, because an address that failed earlier may work now. */
  forgetTries(): void {
    this.#tried.clear();
  }

  /**
   * Records that a member has reached this gateway at `address`, and announces the address in a signed
   * record.
   */
  async prove(address: string): Promise<void> {
    const { self, ledger, addressBook, signer, clock, logger } = this.#modules;
    const { roster } = ledger.next;
    this.#provenAtMs = clock.monotonicMs();
    const before = addressBook.recordOf(self)?.record;
    if (before?.addresses.includes(address) || this.#isSigning || !roster.byId.has(self)) return;

    this.#isSigning = true;

    // The record has one address of each family. Its counter follows the clock, so that it still rises after the
    // address book was lost.
    const family = address.slice(0, "/ip4".length);
    const others = before?.addresses.filter((known) => !known.startsWith(family)) ?? [];
    const counter = Math.max((before?.counter ?? 0) + 1, Math.floor(clock.nowMs() / SECOND_MS));
    const addresses = family === "/ip6" ? [address, ...others] : [...others, address];
    const record: PublicPeerRecord = { member: self, counter, addresses };

    try {
      const signature = await signer.sign(publicPeerSignBytes(record, roster));
      if (addressBook.take({ record, signature }).kind === "accept") logger.info("doors.own", { address });
    } finally {
      this.#isSigning = false;
    }
  }
}
