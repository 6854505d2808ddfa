/**
 * Which editions of the rules this gateway and the others know, and which the street needs.
 *
 * @source docs/rules.md, "Releases side by side"
 */

import { maxFaulty } from "../../core/consensus/quorum.ts";
import { type Block, readBlock } from "../../core/ledger/blocks/block.ts";
import { editionNeeds, knownToAll } from "../../core/ledger/blocks/blockNeeds.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { rulesOf } from "../../core/ledger/state/rules.ts";
import { type SignedTransaction, transactionNeeds } from "../../core/ledger/state/transaction.ts";
import { editionsStated } from "../../core/ledger/transactions/applyRules.ts";
import { isReadByQuorum } from "../../core/ledger/transactions/firstChange.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { FIRST_RELEASE, NEWEST_RULES } from "../../core/membership/contracts.ts";
import { height } from "../../core/units.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import { signal } from "../base/signal.ts";
import type { LedgerService } from "./ledger.ts";

/** What it is told from. */
export type ReleasesModules = {
  readonly context: LedgerContext;
  readonly ledger: Pick<LedgerService, "state" | "next" | "onCommit" | "onHeight">;
  readonly store: Pick<LedgerStore, "rules" | "block">;
  readonly clock: Clock;
  readonly isUpdateProved?: () => Promise<boolean>;
  readonly newestRules?: number;
  readonly onFault: (error: unknown) => void;
};

/** Blocks whose readings tell what their gateways know: one reading that comes late changes nothing. */
const RECENT_BLOCKS = 4;
/** Between two looks whether the update has proved itself. */
const TRIAL_LOOK_MS = 5_000;

/** The releases of a street, as one running gateway sees them. */
export class Releases {
  /** The newest edition that this release has. */
  readonly newest: number;
  readonly #modules: ReleasesModules;
  readonly #changes = signal<void>();
  readonly #stops: Cancel[] = [];
  /** By PeerId, since the last block; bounded by the roster. */
  readonly #hints = new Map<string, number>();
  #recent: readonly ReadonlyMap<MemberId, number>[] = [];
  #isOnTrial = false;
  #isStopped = false;
  #cancelLook: Cancel = () => {};

  constructor(modules: ReleasesModules) {
    this.#modules = modules;
    this.newest = modules.newestRules ?? NEWEST_RULES;
  }

  /** What this gateway reads, stores and says that it knows: on trial nothing that its disk does not need already. */
  get own(): number {
    const { store, context } = this.#modules;
    return this.#isOnTrial ? Math.max(store.rules, knownToAll(context)) : this.newest;
  }

  /** False when the own ledger says that the next block is of an edition beyond {@link own}. */
  get canFollow(): boolean {
    const { context, ledger } = this.#modules;
    return editionNeeds(rulesOf(context.genesis, ledger.state).edition) <= this.own;
  }

  /** What the blocks above the head need by the word of more gateways than may lie: for people, and for nothing else. */
  get hinted(): number {
    const liars = maxFaulty(this.#modules.ledger.next.voters.voters.length);
    return [...this.#hints.values()].sort((one, other) => other - one)[liars] ?? FIRST_RELEASE;
  }

  /** Before anything is stored; it looks again until the update has proved itself. */
  async watchTrial(): Promise<void> {
    const { isUpdateProved, clock, onFault } = this.#modules;
    this.#isOnTrial = isUpdateProved !== undefined && !(await isUpdateProved());
    if (this.#isStopped) return;
    if (!this.#isOnTrial) return this.#changes.send();
    this.#cancelLook = clock.after(TRIAL_LOOK_MS, () => void this.watchTrial().catch(onFault));
  }

  /** Once the ledger is open. @throws StoreError */
  async start(): Promise<void> {
    const { ledger, store } = this.#modules;
    const head = ledger.state.height;
    for (let at = Math.max(1, head - RECENT_BLOCKS + 1); at <= head; at += 1) {
      const stored = await store.block(height(at));
      const read = stored === null ? null : readBlock(stored.block);
      if (read?.kind === "accept") this.#note(read.value);
    }
    this.#stops.push(
      ledger.onCommit(({ block }) => this.#note(block)),
      ledger.onHeight(() => {
        this.#hints.clear();
        this.#changes.send();
      }),
    );
  }

  stop(): void {
    this.#isStopped = true;
    for (const stop of [this.#cancelLook, ...this.#stops]) stop();
  }

  /** @param listener called whenever {@link canFollow} may have changed */
  onChange(listener: () => void): void {
    this.#changes.listen(listener);
  }

  /** @param peerId of a gateway that is further on @param needs what it says that its blocks need */
  hint(peerId: string, needs: number): void {
    this.#hints.set(peerId, needs);
  }

  /** @returns the newest edition that each gateway knows, of those whose readings recent blocks have */
  stated(): ReadonlyMap<MemberId, number> {
    return new Map(this.#recent.flatMap((editions) => [...editions]));
  }

  /** @param signed a transaction @returns true when a block with it could be read here, and by a quorum */
  isReadable(signed: SignedTransaction): boolean {
    const { next, state } = this.#modules.ledger;
    return transactionNeeds(signed) <= this.own && isReadByQuorum(next, state, signed, this.stated());
  }

  #note({ body }: Block): void {
    const readings = [
      ...body.late.map(({ signed }) => signed),
      ...body.intervals.flatMap((one) => one.readings),
    ];
    this.#recent = [...this.#recent, editionsStated(readings)].slice(-RECENT_BLOCKS);
  }
}
