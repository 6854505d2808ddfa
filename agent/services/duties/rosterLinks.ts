/**
 * Lets in whom the ledger admits and hangs up on whom it revokes, and warns when a change of the voters costs the
 * street a liar that it survived before. A newcomer is let in as soon as its admission is on the ledger.
 */
import { maxFaulty } from "../../core/consensus/quorum.ts";
import { isAgentError } from "../../core/errors.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { gatewaysOf } from "../../core/membership/roster.ts";
import { height } from "../../core/units.ts";
import type { Logger } from "../../ports/logger.ts";
import type { NamedAddress, RosterEntry, Transport } from "../../ports/transport.ts";
import type { AddressBook } from "../exchange/addressBook.ts";
import type { LedgerService } from "../ledger/ledger.ts";

/** What the links follow. */
export type RosterLinksModules = {
  readonly self: MemberId;
  readonly ledger: LedgerService;
  readonly transport: Pick<Transport, "setRoster">;
  /** Where members can be called at present, before what they enrolled with. */
  readonly addressBook?: Pick<AddressBook, "addressesOf" | "onChange">;
  /** Where the configuration says that members are, before all else. */
  readonly neighbours?: readonly NamedAddress[];
  /** Who invited this gateway, and where it answered. */
  readonly inviter?: RosterEntry | null;
  readonly logger: Logger;
};

/** Heights ahead of the head whose roster is known. */
const KNOWN_AHEAD = 2;

/** Follows the roster of the ledger. */
export class RosterLinks {
  readonly #modules: RosterLinksModules;
  /** The rosters of the next height and of the last known one, as of the last look. */
  #seen: readonly [next: LedgerContext, known: LedgerContext] | null = null;
  #stopListening: () => void = () => {};
  #stopReading: () => void = () => {};
  #stopNaming: (() => void) | undefined;

  constructor(modules: RosterLinksModules) {
    this.#modules = modules;
  }

  /** Tells the transport whom the opened ledger knows, and follows from then on. */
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

  #follow(): void {
    const { ledger } = this.#modules;
    const { next } = ledger;
    const known = ledger.contextAt(height(ledger.state.height + KNOWN_AHEAD));
    const seen = this.#seen;
    if (seen?.[0] === next && seen[1] === known) return;
    this.#seen = [next, known];
    this.#link();
    if (seen !== null && seen[1] !== known) this.#tell(seen[1], known);
  }

  #link(): void {
    const { self, transport, logger, addressBook, inviter = null, neighbours = [] } = this.#modules;
    const [next, known] = this.#seen ?? [];
    // Who is on its way out still votes at the next height.
    const members = new Map([...(next?.roster.byId ?? []), ...(known?.roster.byId ?? [])]);
    const isAdmitted = members.delete(self);
    const met = (peerId: string) => (peerId === inviter?.peerId ? inviter.addresses : []);
    // Whoever has only an alias here may be any of them.
    const given = (name: string, alias?: string) =>
      neighbours.flatMap((one) => (one.name === name || name === alias ? one.address : []));
    const entries = gatewaysOf({ members: [...members.values()] }).map(
      ({ id, name, alias, peerId, addresses }): RosterEntry => ({
        peerId,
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
    // The genesis need not name the inviter; once the ledger has come as far as this gateway, it alone decides.
    if (inviter !== null && !isAdmitted && !entries.some(({ peerId }) => peerId === inviter.peerId))
      entries.push(inviter);
    try {
      transport.setRoster(entries);
    } catch (error) {
      // A roster that a transport refuses must not end the gateways of everybody else.
      if (!isAgentError(error)) throw error;
      logger.error("roster.not-followed", error);
    }
  }

  #tell(before: LedgerContext, after: LedgerContext): void {
    const [from, to] = [before.voters.voters.length, after.voters.voters.length];
    const { logger } = this.#modules;
    logger.info("roster.changed", { members: after.roster.members.length, voters: to, votersBefore: from });
    if (maxFaulty(to) < maxFaulty(from))
      logger.warn("roster.survives-fewer-liars", { liars: maxFaulty(to), liarsBefore: maxFaulty(from) });
  }
}
