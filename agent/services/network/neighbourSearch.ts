/**
 * Finds the neighbours that a restored or lost ledger does not name. They know this gateway and keep calling it,
 * so it asks each unknown caller for the membership history, which proves who they are.
 *
 * A gateway that was once alone also keeps a note of its neighbours, because its genesis does not name them.
 *
 * @source docs/reference/protocol/recovery.md, "Unknown neighbours"
 */

import { Turns } from "../../base/turns.ts";
import { contextAt, genesisState, type LedgerContext, newestEpoch } from "../../core/ledger/state/context.ts";
import { FAR_HEIGHT, onlyGatewayOf, witnessesOf } from "../../core/ledger/state/onlyGateway.ts";
import { ACTIVE_AFTER } from "../../core/ledger/transactions/applyRosterChange.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { baseHeight } from "../../core/membership/epoch.ts";
import { gatewaysOf } from "../../core/membership/roster.ts";
import { intervalAt } from "../../core/metering/interval.ts";
import { type Height, height } from "../../core/units.ts";
import { accept, reject, type Verdict } from "../../core/verdict.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { NeighboursNote } from "../../ports/neighboursNote.ts";
import type { UnknownCaller, UnknownCallers } from "../../ports/transport.ts";
import type { RosterLinks } from "../duties/rosterLinks.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { VotingRight } from "../voting/votingRight.ts";
import { fetchRosterHistory } from "./rosterHistoryFetch.ts";

const MAY_LACK_BLOCKS: readonly string[] = ["AMNESIA", "LEDGER_BEHIND_VOTES"];
const LIMITS = { timeoutMs: 10_000, maxAnswerBytes: 1_048_576 };

export type NeighbourSearchModules = {
  readonly self: MemberId;
  readonly context: LedgerContext;
  readonly ledger: Pick<LedgerService, "state" | "onHeight">;
  readonly votingRight: Pick<VotingRight, "isAmnesiac" | "isVoter" | "regain" | "blockers">;
  readonly links: Pick<RosterLinks, "admitProven">;
  readonly unknownCallers?: UnknownCallers;
  readonly neighboursNote?: NeighboursNote;
  readonly clock: Clock;
  readonly logger: Logger;
};

export class NeighbourSearch {
  readonly #modules: NeighbourSearchModules;
  readonly #writes = new Turns();
  /** True if a backup of this gateway may have a ledger that names no other gateway. */
  #wasAlone: boolean;
  /** The height of a block that names another gateway. */
  #noted: Height | null;
  /** The height at which each peer last answered that it has no further block, although one was overdue. */
  readonly #levelAt = new Map<string, Height>();
  #stopListening: () => void = () => {};

  constructor(modules: NeighbourSearchModules) {
    const { context, self, neighboursNote } = modules;
    this.#modules = modules;
    this.#wasAlone = onlyGatewayOf(context, genesisState(context)) === self;
    this.#noted = neighboursNote?.read() ?? null;
  }

  /** True while the ledger ends below a block that the note or a recovery names. */
  get lacksKnownBlocks(): boolean {
    const { context, ledger } = this.#modules;
    return ledger.state.height < Math.max(this.#noted ?? 0, baseHeight(newestEpoch(context)));
  }

  /** True while the gateway has no vote, and nothing shows that another gateway votes or has a later block. */
  get seemsAlone(): boolean {
    if (!this.#modules.votingRight.isAmnesiac || this.lacksKnownBlocks) return false;
    return this.#isOnlyGateway() || (this.hasOnlyWitnesses && this.#haveWitnessesNothingNew());
  }

  /** True if there are other gateways, and none of them can restore this one's vote. */
  get hasOnlyWitnesses(): boolean {
    const { context, ledger, self } = this.#modules;
    return witnessesOf(context, ledger.state, self).length > 0;
  }

  /** Call this when a peer has no block that this gateway lacks. */
  noteLevel(peerId: string): void {
    const { context, ledger, clock } = this.#modules;
    const { nextInterval, height: at } = ledger.state;

    // An earlier answer proves nothing, because the peer may have received blocks and lost the connection since.
    if (intervalAt(clock.nowMs(), context.genesis.intervalMs) > nextInterval + 1)
      this.#levelAt.set(peerId, at);
  }

  start(): void {
    const { unknownCallers, votingRight, ledger } = this.#modules;
    this.#follow();
    this.#stopListening = ledger.onHeight(() => this.#follow());
    unknownCallers?.serveUnknown({
      isWanted: () => votingRight.blockers().some(({ code }) => MAY_LACK_BLOCKS.includes(code)),
      meet: (caller) => this.#meet(caller),
    });
  }

  async stop(): Promise<void> {
    this.#stopListening();
    this.#modules.unknownCallers?.serveUnknown(null);
    await this.#writes.ended();
  }

  /** Restores the vote once the user has confirmed that nobody has joined, so that nobody can hold a later block. */
  async continueAlone(): Promise<Verdict<null>> {
    const { votingRight, ledger } = this.#modules;
    if (!this.seemsAlone) return reject("RESTORE_NOT_ALONE");
    await votingRight.regain(ledger.state.height);
    return votingRight.isAmnesiac ? reject("JOURNAL_WRITE") : accept(null);
  }

  #isOnlyGateway(): boolean {
    const { context, ledger, self } = this.#modules;
    return onlyGatewayOf(context, ledger.state) === self;
  }

  /** A former gateway that still runs would close every interval, and the witnesses would have those blocks. */
  #haveWitnessesNothingNew(): boolean {
    const { context, ledger, self } = this.#modules;
    const { state } = ledger;
    return witnessesOf(context, state, self).every((peerId) => this.#levelAt.get(peerId) === state.height);
  }

  /** Notes the first neighbour, and deletes the note when the last one has left. */
  #follow(): void {
    const { ledger, votingRight } = this.#modules;
    if (this.#isOnlyGateway()) {
      this.#wasAlone = true;
      // A rewind or a forced recovery may have given up the noted block.
      if (this.#noted !== null && (votingRight.isVoter || !this.lacksKnownBlocks)) void this.#note(null);
    } else if (this.#wasAlone && this.#noted === null) void this.#note(ledger.state.height);
  }

  async #note(at: Height | null): Promise<void> {
    const { neighboursNote, logger } = this.#modules;
    this.#noted = at;
    await this.#writes
      .take(async () => neighboursNote?.keep(at))
      .catch((error: unknown) => logger.error("neighbours.not-noted", error));
  }

  async #meet({ peerId, request }: UnknownCaller): Promise<void> {
    const { context, ledger, links, clock, logger } = this.#modules;
    const ask = (bytes: Uint8Array) => request(bytes, LIMITS).catch(() => null);
    const history = await fetchRosterHistory(
      { context, state: ledger.state, clock, ask, ...LIMITS },
      FAR_HEIGHT,
    );
    if (history.kind !== "accept") return;
    const { voters } = history.value;
    const { roster } = contextAt(context, voters, height(voters.height + ACTIVE_AFTER));
    if (!gatewaysOf(roster).some((one) => one.peerId === peerId)) return;
    if (this.#wasAlone && voters.height > (this.#noted ?? 0)) await this.#note(voters.height);
    logger.info("neighbours.found", { gateways: gatewaysOf(roster).length, height: voters.height });
    links.admitProven({ roster, height: voters.height });
  }
}
