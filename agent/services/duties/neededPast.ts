/**
 * Decides how much of the street's past this gateway needs. The treasurer and the deputy need whatever a corrected
 * bill needs, and any other home deletes what is from before its admission.
 *
 * @source docs/concepts/data-retention.md, "The treasurer and the deputy"
 */

import { isBillingKeeper } from "../../core/ledger/chain/billingKeepers.ts";
import type { Retention } from "../../core/ledger/chain/retention.ts";
import { openStreetHistory, withRosterHistoryEntry } from "../../core/ledger/reports/streetHistory.ts";
import { contextAt, genesisState } from "../../core/ledger/state/context.ts";
import { hasMovedOut } from "../../core/ledger/state/movedOut.ts";
import { encodeState, type LedgerState } from "../../core/ledger/state/state.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { BILLING_KEEP_DAYS } from "../../core/membership/keepDays.ts";
import type { Height } from "../../core/units.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import { type ChainModules, provenSnapshot, recompute } from "../ledger/ledgerOpening.ts";
import { ownKeys, type PruningModules } from "../ledger/pruning.ts";
import { changesBetween } from "../ledger/storedRosterHistory.ts";

/** The dependencies of {@link NeededPast}. `leastKeptDays` says what the gateway's own files ask for. */
export type NeededPastModules = ChainModules &
  Pick<Retention, "leastKeptDays"> & {
    readonly enrolled: PruningModules["enrolled"];
    readonly ledger: Pick<LedgerService, "state" | "next">;
    readonly statements?: PruningModules["statements"];
    readonly isUpdateProved?: () => Promise<boolean>;
  };

/**
 * A former treasurer or deputy keeps its blocks for this many snapshots, which is 32 days of quarter hours. It may
 * have the only copy, which its successor must fetch first.
 */
const HANDOVER_SNAPSHOTS = 12;

/** Remembers what the stored states say about this gateway, because reading one takes a signature check. */
export class NeededPast {
  readonly #modules: NeededPastModules;
  #wasKeeperAt: ReadonlyMap<Height, boolean> = new Map();
  #base: { readonly of: string; readonly isBeforeAdmission: boolean } | null = null;
  /** The block that admitted this home, if the ledger has earlier ones. */
  #admission: Height | null = null;

  constructor(modules: NeededPastModules) {
    this.#modules = modules;
  }

  /** True if the ledger begins before the home's admission, and the gateway needs nothing earlier. */
  get isComplete(): boolean {
    if (this.#base === null || this.#modules.store.base === 0 || this.#keepsForBills()) return false;
    // Until it is admitted, a home that takes over a name would pass for its predecessor.
    return this.#base.isBeforeAdmission || !this.#isMember();
  }

  /** Returns the fewest days of blocks to keep, whatever the policy says. */
  leastKeptDays(): number {
    const isOrWasKeeper = this.#isKeeper() || [...this.#wasKeeperAt.values()].includes(true);
    // After a move, this may be the last copy unless the treasurer is a home that stays.
    const { state } = this.#modules.ledger;
    const isNeeded = () =>
      this.#isMember() || (state.treasurer && hasMovedOut(state, state.treasurer.gateway));
    const forStreet = isOrWasKeeper && isNeeded() ? BILLING_KEEP_DAYS : 0;
    return Math.max(forStreet, this.#modules.leastKeptDays?.() ?? 0);
  }

  /**
   * Reads the stored states that are new, and deletes the blocks from before the admission. Call it before blocks are pruned or fetched.
   *
   * @throws ServiceError `LEDGER_DAMAGED`; StoreError
   */
  async refresh(): Promise<void> {
    await this.#readRecentRoles();
    await this.#readBase();
    await this.#dropBeforeAdmission();
  }

  async #readRecentRoles(): Promise<void> {
    const { context, store, enrolled } = this.#modules;

    const wasKeeperAt = new Map<Height, boolean>();
    for (const at of store.snapshotHeights().slice(0, HANDOVER_SNAPSHOTS)) {
      const known = this.#wasKeeperAt.get(at);
      wasKeeperAt.set(
        at,
        known ?? isBillingKeeper(context, await provenSnapshot(this.#modules, at), enrolled.id),
      );
    }
    this.#wasKeeperAt = wasKeeperAt;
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
    this.#base = { of, isBeforeAdmission };
  }

  async #admissionAbove(first: LedgerState, keys: readonly MemberId[]): Promise<Height | null> {
    const { context, store, ledger } = this.#modules;
    let history = openStreetHistory(context.genesis, first, context.epochs);
    const isAdmitted = () => keys.some((key) => history.households.has(key));
    if (isAdmitted()) return null;

    for await (const { height, entry } of changesBetween(store, first.height, ledger.state.height)) {
      history = withRosterHistoryEntry(history, entry);
      if (isAdmitted()) return height > 1 ? height : null;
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
    return this.#isKeeper() || (this.#modules.leastKeptDays?.() ?? 0) > 0;
  }

  #isKeeper(): boolean {
    const { context, ledger, enrolled } = this.#modules;
    return isBillingKeeper(context, ledger.state, enrolled.id);
  }

  #isMember(): boolean {
    const { ledger, enrolled } = this.#modules;
    return ledger.next.roster.byId.has(enrolled.id) && !hasMovedOut(ledger.state, enrolled.id);
  }
}
