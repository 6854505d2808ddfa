/**
 * Keeps the transport in step with the roster. A new member may connect as soon as its admission is on the
 * ledger, and a revoked member is disconnected. The service also warns when a change of voters reduces the
 * number of faulty gateways that the street tolerates.
 */
import { maxFaulty } from "../../core/consensus/quorum.ts";
import { isAgentError } from "../../core/errors.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { gatewaysOf, type Roster } from "../../core/membership/roster.ts";
import { type Height, height } from "../../core/units.ts";
import type { Logger } from "../../ports/logger.ts";
import type { NamedAddress, RosterEntry, Transport } from "../../ports/transport.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { AddressBook } from "../network/addressBook.ts";

/** The dependencies of {@link RosterLinks}. */
export type RosterLinksModules = {
  readonly self: MemberId;
  readonly ledger: LedgerService;
  readonly transport: Pick<Transport, "setRoster">;
  /** The members' current addresses, which are tried before those in their enrolments. */
  readonly addressBook?: Pick<AddressBook, "addressesOf" | "onChange">;
  /** The members' addresses from the configuration, which are tried first. */
  readonly neighbours?: readonly NamedAddress[];
  /** The member that invited this gateway, and the address at which it answered. */
  readonly inviter?: RosterEntry | null;
  readonly logger: Logger;
};

/** A roster that the membership history has proven, and the block of its last change. */
type ProvenRoster = { readonly roster: Roster; readonly height: Height };

/** The roster is known for this many heights above the head. */
const KNOWN_AHEAD = 2;

/** Passes changes of the roster on to the transport. */
export class RosterLinks {
  readonly #modules: RosterLinksModules;
  /** The contexts of the next height and of the last height with a known roster, as of the last check. */
  #seen: readonly [next: LedgerContext, known: LedgerContext] | null = null;
  #proven: ProvenRoster | null = null;
  #stopListening: () => void = () => {};
  #stopReading: () => void = () => {};
  #stopNaming: (() => void) | undefined;

  constructor(modules: RosterLinksModules) {
    this.#modules = modules;
  }

  /** Gives the transport the current roster, and updates it from then on. */
  start(): void {
    this.#follow();
    this.#stopListening = this.#modules.ledger.onCommit(() => this.#follow());
    this.#stopReading = this.#modules.addressBook?.onChange(() => this.#link()) ?? this.#stopReading;
    this.#stopNaming = this.#modules.ledger.next.genesis.directory?.onChange(() => this.#link());
  }

  stop(): void {
    this.#stopListening();
    this.#stopReading();
    this.#stopNaming?.();
  }

  /** Also admits the gateways of a later roster, until the ledger has reached it. */
  admitProven(proven: ProvenRoster): void {
    if (proven.height > (this.#proven?.height ?? 0)) this.#proven = proven;
    this.#link();
  }

  #follow(): void {
    const { ledger } = this.#modules;
    const { next } = ledger;
    const known = ledger.contextAt(height(ledger.state.height + KNOWN_AHEAD));
    const seen = this.#seen;
    if (seen?.[0] === next && seen[1] === known) return;
    this.#seen = [next, known];
    this.#link();
    if (seen !== null && seen[1] !== known) this.#logChange(seen[1], known);
  }

  #link(): void {
    const { self, ledger, transport, logger, addressBook, inviter = null, neighbours = [] } = this.#modules;
    const [next, known] = this.#seen ?? [];
    const proven = this.#proven && this.#proven.height > ledger.state.height ? this.#proven.roster.byId : [];
    // A member that is being removed still votes at the next height.
    const members = new Map([...proven, ...(next?.roster.byId ?? []), ...(known?.roster.byId ?? [])]);
    const isAdmitted = members.delete(self);
    const met = (peerId: string) => (peerId === inviter?.peerId ? inviter.addresses : []);
    // A member that is known only by its alias could be any of the configured neighbours.
    const given = (name: string, alias?: string) =>
      neighbours.flatMap((one) => (one.name === name || name === alias ? one.address : []));
    const entries = gatewaysOf({ members: [...members.values()] }).map(
      ({ id, name, alias, peerId, addresses }): RosterEntry => ({
        peerId,
        name,
        addresses: [
          ...new Set([
            ...given(name, alias),
            ...(addressBook?.addressesOf(id) ?? []),
            ...met(peerId),
            ...addresses,
          ]),
        ],
      }),
    );
    // The inviter may not be in the genesis. Once this gateway's admission is in its ledger, only the roster
    // counts.
    if (inviter !== null && !isAdmitted && !entries.some(({ peerId }) => peerId === inviter.peerId))
      entries.push(inviter);
    try {
      transport.setRoster(entries);
    } catch (error) {
      // A roster that the transport refuses must not crash every other member's gateway.
      if (!isAgentError(error)) throw error;
      logger.error("roster.not-followed", error);
    }
  }

  #logChange(before: LedgerContext, after: LedgerContext): void {
    const from = before.voters.voters.length;
    const to = after.voters.voters.length;
    const { logger } = this.#modules;
    logger.info("roster.changed", { members: after.roster.members.length, voters: to, votersBefore: from });
    if (maxFaulty(to) < maxFaulty(from))
      logger.warn("roster.survives-fewer-liars", { liars: maxFaulty(to), liarsBefore: maxFaulty(from) });
  }
}
