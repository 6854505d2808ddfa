/** Where this gateway can be called: which addresses are worth a try, and the signed record of those that proved true. */
import type { MemberId } from "../../core/membership/address.ts";
import { type DoorRecord, doorSignBytes } from "../../core/membership/doorRecord.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Signer } from "../../ports/signer.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { AddressBook } from "./addressBook.ts";

/** How long a try stands, whatever came of it. */
const TRY_MS = 1_800_000;
/** A door through which nobody has come for so long is none; the next try falls within it. */
const PROOF_MS = 3_000_000;
/** Neighbours that try one address: one may lack IPv6, or lie. */
const CALLERS = 2;
/** Neighbours may say anything of where they see this gateway. */
const MAX_TRIED = 64;
const SECOND_MS = 1_000;

/** What it is made of. */
export type OwnDoorModules = {
  readonly self: MemberId;
  readonly ledger: Pick<LedgerService, "next">;
  readonly addressBook: AddressBook;
  readonly signer: Signer;
  readonly clock: Clock;
  readonly logger: Logger;
};

/** Owns this gateway's record. */
export class OwnDoor {
  readonly #modules: OwnDoorModules;
  readonly #tried = new Map<string, { readonly atMs: number; readonly by: Set<string> }>();
  #provenAtMs = Number.NEGATIVE_INFINITY;
  #isSigning = false;

  constructor(modules: OwnDoorModules) {
    this.#modules = modules;
  }

  /** True when a neighbour has called from outside of late. */
  get isProven(): boolean {
    return this.#modules.clock.monotonicMs() - this.#provenAtMs < PROOF_MS;
  }

  /** @returns true when that neighbour is to call there; the try counts from then on */
  takeTry(address: string, peerId: string): boolean {
    const { self, addressBook, clock } = this.#modules;
    const nowMs = clock.monotonicMs();
    if (nowMs - this.#provenAtMs < TRY_MS && addressBook.addressesOf(self).includes(address)) return false;
    for (const [known, { atMs }] of this.#tried) if (nowMs - atMs >= TRY_MS) this.#tried.delete(known);
    const tried = this.#tried.get(address) ?? { atMs: nowMs, by: new Set<string>() };
    if (tried.by.has(peerId) || tried.by.size >= CALLERS || this.#tried.size >= MAX_TRIED) return false;
    this.#tried.set(address, { atMs: tried.atMs, by: tried.by.add(peerId) });
    return true;
  }

  /** What failed before may work now. */
  forgetTries(): void {
    this.#tried.clear();
  }

  /** A member has called this gateway there: now it may say so to all. */
  async prove(address: string): Promise<void> {
    const { self, ledger, addressBook, signer, clock, logger } = this.#modules;
    const { roster } = ledger.next;
    this.#provenAtMs = clock.monotonicMs();
    const before = addressBook.recordOf(self)?.record;
    if (before?.addresses.includes(address) || this.#isSigning || !roster.byId.has(self)) return;
    this.#isSigning = true;
    const family = address.slice(0, "/ip4".length);
    const others = before?.addresses.filter((known) => !known.startsWith(family)) ?? [];
    const counter = Math.max((before?.counter ?? 0) + 1, Math.floor(clock.nowMs() / SECOND_MS));
    const addresses = family === "/ip6" ? [address, ...others] : [...others, address];
    const record: DoorRecord = { member: self, counter, addresses };
    try {
      const signature = await signer.sign(doorSignBytes(record, roster));
      if (addressBook.take({ record, signature }).kind === "accept") logger.info("doors.own", { address });
    } finally {
      this.#isSigning = false;
    }
  }
}
