/** Finds the roster of each uploaded block by following the stored membership history. */
import type { KnownRosters } from "../../core/ledger/proofs/knownRosters.ts";
import { contextFromRosters } from "../../core/ledger/proofs/knownRosters.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { Roster } from "../../core/membership/roster.ts";
import { verifyRosterHistory } from "../../core/region/verifyUpload.ts";
import { type Height, height } from "../../core/units.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import { ledgerDamaged } from "../ledger/ledgerOpening.ts";
import { changesBetween } from "../ledger/storedRosterHistory.ts";

/** The dependencies of {@link RosterCursor}. */
export type RosterCursorModules = {
  readonly context: LedgerContext;
  readonly store: Pick<LedgerStore, "changeAbove">;
  /** Lets other work run. */
  readonly pause: () => Promise<void>;
};

/** A position in the membership history. It keeps only the newest voters, so its memory does not grow. */
export class RosterCursor {
  readonly #modules: RosterCursorModules;
  /** The ledger has verified its own history, so the signatures are not checked again. */
  readonly #trusting: LedgerContext;
  #known: KnownRosters = [];
  /** Every entry up to this height has been followed. */
  #reached: Height = height(0);

  constructor(modules: RosterCursorModules) {
    const { context } = modules;
    this.#modules = modules;
    this.#trusting = { ...context, voters: { ...context.voters, verify: () => true } };
  }

  /**
   * Returns the roster of a committed block. A lower height than before starts again from the genesis.
   *
   * @throws StoreError; ServiceError `LEDGER_DAMAGED` if the history cannot be followed
   */
  async rosterAt(at: Height): Promise<Roster> {
    const { context, store, pause } = this.#modules;
    const below = height(at - 1);
    if (below < this.#reached) [this.#known, this.#reached] = [[], height(0)];
    for await (const change of changesBetween(store, this.#reached, below)) {
      const added = verifyRosterHistory(this.#trusting, this.#known, [change.entry]);
      if (added.kind !== "accept") throw ledgerDamaged(change.height, added.code);
      [this.#known, this.#reached] = [added.value.length > 0 ? added.value : this.#known, change.height];
      await pause();
    }
    this.#reached = below;
    return contextFromRosters(context, this.#known, at).roster;
  }
}
