/**
 * Finds the neighbours that have joined since a restored gateway's backup. They know this gateway and keep calling it,
 * so it asks each unknown caller for the membership history, which proves who they are.
 *
 * @source docs/reference/protocol/recovery.md, "Unknown neighbours"
 */

import { contextAt, type LedgerContext } from "../../core/ledger/state/context.ts";
import { ACTIVE_AFTER } from "../../core/ledger/transactions/applyRosterChange.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { gatewaysOf } from "../../core/membership/roster.ts";
import { height } from "../../core/units.ts";
import { accept, reject, type Verdict } from "../../core/verdict.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { UnknownCaller, UnknownCallers } from "../../ports/transport.ts";
import type { RosterLinks } from "../duties/rosterLinks.ts";
import { knowsNoNeighbour } from "../ledger/knowsNoNeighbour.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { VotingRight } from "../voting/votingRight.ts";
import { fetchRosterHistory } from "./rosterHistoryFetch.ts";

/** The caller's head is not known, and no chain gets this high. */
const ANY_HEIGHT = height(2 ** 32 - 1);
const LIMITS = { timeoutMs: 10_000, maxAnswerBytes: 1_048_576 };

export type NeighbourSearchModules = {
  readonly self: MemberId;
  readonly context: LedgerContext;
  readonly ledger: Pick<LedgerService, "state" | "next">;
  readonly votingRight: Pick<VotingRight, "isAmnesiac" | "regain">;
  readonly links: Pick<RosterLinks, "admitProven">;
  readonly unknownCallers?: UnknownCallers;
  readonly clock: Clock;
  readonly logger: Logger;
};

export class NeighbourSearch {
  readonly #modules: NeighbourSearchModules;
  #hasFound = false;

  constructor(modules: NeighbourSearchModules) {
    this.#modules = modules;
  }

  /** True while the gateway has no vote, and nothing shows that the street has another gateway. */
  get seemsAlone(): boolean {
    const { votingRight, ledger, self } = this.#modules;
    // A home that joined later begins with the genesis, whose only gateway is the founder's.
    const isOnlyGateway = knowsNoNeighbour(ledger) && ledger.next.roster.byId.has(self);
    return votingRight.isAmnesiac && isOnlyGateway && !this.#hasFound;
  }

  start(): void {
    const { unknownCallers, votingRight } = this.#modules;
    unknownCallers?.serveUnknown({
      isWanted: () => votingRight.isAmnesiac,
      meet: (caller) => this.#meet(caller),
    });
  }

  stop(): void {
    this.#modules.unknownCallers?.serveUnknown(null);
  }

  /** Restores the vote once the user has confirmed that nobody has joined, so that nobody can hold a later block. */
  async continueAlone(): Promise<Verdict<null>> {
    const { votingRight, ledger } = this.#modules;
    if (!this.seemsAlone) return reject("RESTORE_NOT_ALONE");
    await votingRight.regain(ledger.state.height);
    return votingRight.isAmnesiac ? reject("JOURNAL_WRITE") : accept(null);
  }

  async #meet({ peerId, request }: UnknownCaller): Promise<void> {
    const { context, ledger, links, clock, logger } = this.#modules;
    const ask = (bytes: Uint8Array) => request(bytes, LIMITS).catch(() => null);
    const history = await fetchRosterHistory(
      { context, state: ledger.state, clock, ask, ...LIMITS },
      ANY_HEIGHT,
    );
    if (history.kind !== "accept") return;
    const { voters } = history.value;
    const { roster } = contextAt(context, voters, height(voters.height + ACTIVE_AFTER));
    if (!gatewaysOf(roster).some((one) => one.peerId === peerId)) return;
    this.#hasFound = true;
    logger.info("neighbours.found", { gateways: gatewaysOf(roster).length, height: voters.height });
    links.admitProven({ roster, height: voters.height });
  }
}
