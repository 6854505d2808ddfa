/**
 * Decides how much of the street's past this gateway needs. The treasurer and the deputy need whatever a corrected
 * bill needs, and so does a former one until its successors have it. Any other home deletes what is from before its
 * admission.
 *
 * @source docs/concepts/data-retention.md, "The treasurer and the deputy"
 */

import { billingKeepers } from "../../core/ledger/chain/billingKeepers.ts";
import type { Retention } from "../../core/ledger/chain/retention.ts";
import { SNAPSHOT_EVERY } from "../../core/ledger/chain/snapshotPlan.ts";
import { openStreetHistory, withRosterHistoryEntry } from "../../core/ledger/reports/streetHistory.ts";
import { contextAt, genesisState } from "../../core/ledger/state/context.ts";
import { hasMovedOut } from "../../core/ledger/state/movedOut.ts";
import { encodeState, type LedgerState } from "../../core/ledger/state/state.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { BILLING_KEEP_DAYS } from "../../core/membership/keepDays.ts";
import { type Height, height } from "../../core/units.ts";
import type { Transport } from "../../ports/transport.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import { type ChainModules, provenSnapshot, recompute } from "../ledger/ledgerOpening.ts";
import { ownKeys, type PruningModules } from "../ledger/pruning.ts";
import { changesBetween } from "../ledger/storedRosterHistory.ts";
import type { SyncPeers } from "../network/syncPeers.ts";

/** The dependencies of {@link NeededPast}. `leastKeptDays` says what the gateway's own files ask for. */
export type NeededPastModules = ChainModules &
  Pick<Retention, "leastKeptDays"> & {
    readonly enrolled: PruningModules["enrolled"];
    readonly ledger: Pick<LedgerService, "state" | "next">;
    readonly peers: Pick<SyncPeers, "holds">;
    readonly transport: Pick<Transport, "peers">;
    readonly statements?: PruningModules["statements"];
    readonly isUpdateProved?: () => Promise<boolean>;
  };

/** Remembers what the stored states say about this gateway, because reading one takes a signature check. */
export class NeededPast {
  readonly #modules: NeededPastModules;
  /** The keepers in the stored states, from the newest state back to one in which this household was a keeper. */
  #keepersAt: ReadonlyMap<Height, readonly MemberId[]> = new Map();
  /** The household's present and earlier keys. */
  #keys: readonly MemberId[];
  #base: { readonly of: string; readonly isBeforeAdmission: boolean } | null = null;
  /** The block that admitted this home, if the ledger has earlier ones. */
  #admission: Height | null = null;

  constructor(modules: NeededPastModules) {
    this.#modules = modules;
    this.#keys = [modules.enrolled.id];
  }

  /** True if the ledger begins before the home's admission, and the gateway needs nothing earlier. */
  get isComplete(): boolean {
    if (this.#base === null || this.#modules.store.base === 0 || this.#keepsForBills()) return false;
    // Until it is admitted, a home that takes over a name would pass for its predecessor.
    return this.#base.isBeforeAdmission || !this.#isMember();
  }

  /** Returns the fewest days of blocks to keep, whatever the policy says. */
  leastKeptDays(): number {
    const isFormerKeeper = !this.isKeeper() && this.awaitsSuccessors();
    return Math.max(isFormerKeeper ? BILLING_KEEP_DAYS : 0, this.leastFetchedDays());
  }

  /** Returns the fewest days of blocks to fetch. A former keeper only keeps what it has. */
  leastFetchedDays(): number {
    return Math.max(this.isKeeper() ? BILLING_KEEP_DAYS : 0, this.#modules.leastKeptDays?.() ?? 0);
  }

  /** Returns true for a former keeper that may have one of the last two copies of a block. */
  awaitsSuccessors(): boolean {
    const { store, ledger, peers, transport } = this.#modules;
    const { state } = ledger;
    const former = this.#lastKeepersWithSelf();
    if (former === undefined) return false;

    // After a move, no neighbour answers any more, so the ledger must show that a copy stays in the street.
    if (!this.#isMember()) {
      const stays = (id: MemberId) => !this.#keys.includes(id) && !hasMovedOut(state, id);
      return !former.some(stays) || (state.treasurer !== undefined && !stays(state.treasurer.gateway));
    }

    // A response is a few minutes old, so it may lack the newest blocks. A card that has died since is not connected.
    const first = height(Math.max(1, store.base));
    const last = height(Math.max(first, state.height - SNAPSHOT_EVERY));
    const connected = transport.peers().flatMap((peer) => (peer.connected ? [peer.peerId] : []));
    return !this.#otherKeepers().every((id) => connected.includes(id) && peers.holds(id, first, last));
  }

  /** Returns the peer ids of the keepers with which this gateway exchanges or compares old blocks. */
  keepersToReach(): readonly string[] {
    const isInvolved = this.isKeeper() || this.#lastKeepersWithSelf() !== undefined;
    return isInvolved ? this.#otherKeepers() : [];
  }

  /**
   * Reads the stored states that are new, and deletes the blocks from before the admission. Call it before blocks are pruned or fetched.
   *
   * @throws ServiceError `LEDGER_DAMAGED`; StoreError
   */
  async refresh(): Promise<void> {
    await this.#readBase();
    await this.#readFormerKeepers();
    await this.#dropBeforeAdmission();
  }

  async #readFormerKeepers(): Promise<void> {
    const { context, store } = this.#modules;

    const keepersAt = new Map<Height, readonly MemberId[]>();
    for (const at of store.snapshotHeights()) {
      const keepers =
        this.#keepersAt.get(at) ?? billingKeepers(context, await provenSnapshot(this.#modules, at));
      keepersAt.set(at, keepers);
      if (keepers.some((id) => this.#keys.includes(id))) break;
    }
    this.#keepersAt = keepersAt;
  }

  /** Returns the keepers of the newest stored state in which this household was one of them. */
  #lastKeepersWithSelf(): readonly MemberId[] | undefined {
    return [...this.#keepersAt.values()].find((keepers) => keepers.some((id) => this.#keys.includes(id)));
  }

  #otherKeepers(): readonly string[] {
    const { context, ledger, enrolled } = this.#modules;
    return billingKeepers(context, ledger.state)
      .filter((id) => id !== enrolled.id)
      .flatMap((id) => ledger.next.roster.byId.get(id)?.peerId ?? []);
  }

  async #readBase(): Promise<void> {
    const { context, store, ledger } = this.#modules;
    const { base } = store;
    // A later change of the roster can reveal that this gateway has taken over an earlier member's place.
    const of = `${base} ${ledger.state.rosterChanges}`;
    if ((base > 0 && !store.snapshotHeights().includes(base)) || this.#base?.of === of) return;

    const first = await this.#firstState();
    const keys = [...(await ownKeys(this.#modules, first, ledger.state))];
    const { byId } = contextAt(context, first, base).roster;
    const isBeforeAdmission = !keys.some((key) => byId.has(key));
    this.#admission = isBeforeAdmission ? await this.#admissionAbove(first, keys) : null;
    this.#keys = keys;
    this.#base = { of, isBeforeAdmission };
  }

  async #admissionAbove(first: LedgerState, keys: readonly MemberId[]): Promise<Height | null> {
    const { context, store, ledger } = this.#modules;
    let history = openStreetHistory(context.genesis, first, context.epochs);
    const isAdmitted = () => keys.some((key) => history.households.has(key));
    if (isAdmitted()) return null;

    for await (const { height: at, entry } of changesBetween(store, first.height, ledger.state.height)) {
      history = withRosterHistoryEntry(history, entry);
      if (isAdmitted()) return at > 1 ? at : null;
    }
    return null;
  }

  /** The gateway needed those blocks only to verify its admission. They hold nothing of its own to archive. */
  async #dropBeforeAdmission(): Promise<void> {
    const { store, ledger, statements, isUpdateProved } = this.#modules;
    const admission = this.#admission;
    if (admission === null || admission <= store.base || !this.#isMember()) return;
    // Beside a single voter, this home has the only second copy, and may soon be the deputy.
    if (this.leastKeptDays() > 0 || ledger.next.voters.voters.length < 2) return;
    if (statements === undefined || (await isUpdateProved?.()) === false) return;

    const below = store.snapshotHeights().find((at) => at >= store.base && at <= admission);
    const from = await (below === undefined ? this.#firstState() : provenSnapshot(this.#modules, below));
    await store.dropBelow(admission, encodeState(await recompute(this.#modules, from, admission)));
  }

  async #firstState(): Promise<LedgerState> {
    const { context, store } = this.#modules;
    return store.base === 0 ? genesisState(context) : provenSnapshot(this.#modules, store.base);
  }

  #keepsForBills(): boolean {
    return this.isKeeper() || (this.#modules.leastKeptDays?.() ?? 0) > 0;
  }

  /** Returns true if the ledger names this gateway as one that keeps the blocks for bills. */
  isKeeper(): boolean {
    const { context, ledger, enrolled } = this.#modules;
    // A treasurer that has moved out without a handover still has to bill.
    if (ledger.state.treasurer?.gateway === enrolled.id) return true;
    return this.#isMember() && billingKeepers(context, ledger.state).includes(enrolled.id);
  }

  #isMember(): boolean {
    const { ledger, enrolled } = this.#modules;
    return ledger.next.roster.byId.has(enrolled.id) && !hasMovedOut(ledger.state, enrolled.id);
  }
}
