/**
 * Keeps the copy on a site's USB stick current, and issues new bills once the stick or another gateway has them.
 *
 * @source docs/guides/building.md, "5. Keep a second copy"
 */

import { Turns } from "../../base/turns.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { GRID_ADMIN } from "../../core/ledger/state/transaction.ts";
import { lastSequence } from "../../core/ledger/transactions/validateTransaction.ts";
import { gatewaysOf } from "../../core/membership/roster.ts";
import { DAY_MS, MINUTE_MS } from "../../core/units.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { OwnCopyStore } from "../../ports/copies.ts";
import type { Logger } from "../../ports/logger.ts";
import type { SecondCopyIo, SecondCopyState, StickOutcome } from "../../ports/secondCopy.ts";
import type { LedgerService } from "../ledger/ledger.ts";

export type SecondCopyModules = SecondCopyIo & {
  readonly ledger: Pick<LedgerService, "state" | "next" | "onHeight">;
  readonly clock: Pick<Clock, "after" | "monotonicMs">;
  readonly logger: Logger;
  readonly own: Pick<OwnCopyStore, "hasCode" | "version">;
  readonly isBehind: () => boolean;
  /** Delivers a current copy to the gateways that are online, and returns true if one of them holds it. */
  readonly copyToHolders: () => Promise<boolean>;
};

const RETRY_MS = 5 * MINUTE_MS;

export class SecondCopy {
  readonly #modules: SecondCopyModules;
  readonly #turns = new Turns();
  #stick: StickOutcome | null = null;
  /** When the stick got its copy, on the monotonic clock, and what that copy has. */
  #copied: { readonly atMs: number; readonly version: string } | null = null;
  #hasCode = true;
  #isDue = false;
  #isStopped = false;
  #stopListening: Cancel = () => {};
  #cancelRetry: Cancel = () => {};

  constructor(modules: SecondCopyModules) {
    this.#modules = modules;
  }

  async start(): Promise<void> {
    const { ledger, startCounting } = this.#modules;
    await startCounting(lastBillOf(ledger.state));
    this.#stopListening = ledger.onHeight(() => this.#wake());
    this.#wake();
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#stopListening();
    this.#cancelRetry();
    await this.#turns.ended();
  }

  /** Writes to the stick even if no copy is due, and resolves when the copies have succeeded or failed. */
  copyNow(): Promise<void> {
    return this.#turns.take(() => {
      this.#copied = null;
      return this.#run();
    });
  }

  /** Returns the state of the copy that the site has chosen, or null if there is nothing to say yet. */
  state(): SecondCopyState | null {
    const { wantsWitness, copyToStick, ledger } = this.#modules;
    if (!this.#hasCode && (wantsWitness || copyToStick !== null)) return { kind: "no-code" };
    if (wantsWitness && gatewaysOf(ledger.next.roster).length === 1) return { kind: "no-witness" };
    return this.#stick;
  }

  #wake(): void {
    if (this.#isDue) return;
    this.#isDue = true;
    void this.#turns.take(() => {
      this.#isDue = false;
      return this.#run();
    });
  }

  async #run(): Promise<void> {
    const { clock, logger, isBehind } = this.#modules;
    this.#cancelRetry();
    if (this.#isStopped) return;

    // A gateway that catches up would make a copy for each change that it fetches.
    const isPutOff = isBehind();
    if (!isPutOff) await this.#copy().catch((error: unknown) => logger.error("backup.copy.failed", error));

    const hasFailed = this.#stick !== null && this.#stick.kind !== "copied";
    if ((isPutOff || hasFailed) && !this.#isStopped)
      this.#cancelRetry = clock.after(RETRY_MS, () => this.#wake());
  }

  async #copy(): Promise<void> {
    const { ledger, own, lastCopiedBill, noteCopiedBills, copyToHolders } = this.#modules;
    this.#hasCode = own.hasCode();

    // A copy that begins now has at least the bills of this state.
    const { state } = ledger;
    const lastBill = lastBillOf(state);
    const isOnStick = await this.#updateStick(state);
    if (lastBill <= lastCopiedBill()) return;

    if (isOnStick || (await copyToHolders())) await noteCopiedBills(lastBill);
  }

  /** Returns true if the stick has the state's payments and bills. Readings alone are copied once a day. */
  async #updateStick(state: LedgerState): Promise<boolean> {
    const { copyToStick, own, clock, logger } = this.#modules;
    if (copyToStick === null) return false;

    const version = `${lastSequence(state, GRID_ADMIN)} ${lastBillOf(state)} ${own.version()}`;
    const atMs = clock.monotonicMs();
    if (this.#copied?.version === version && atMs - this.#copied.atMs < DAY_MS) return true;

    const before = this.#stick;
    this.#stick = await copyToStick();
    this.#copied = this.#stick.kind === "copied" ? { atMs, version } : null;
    if (this.#copied !== null) logger.info("stick.copied", { height: state.height });
    else if (before?.kind !== this.#stick.kind) logger.warn("stick.not-copied", this.#stick);
    return this.#copied !== null;
  }
}

function lastBillOf({ accounts }: LedgerState): number {
  return accounts?.bills ?? 0;
}
