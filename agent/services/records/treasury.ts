/**
 * Signs the revisions of a street's accounts on the treasurer's gateway, and keeps their copy on the others. It also
 * compares the accounts with the ledger after every block, which covers a power cut and a write while it was stopped,
 * and has each household fetch its bills.
 *
 * @source docs/reference/protocol/treasurer.md
 */

import type { HoldersView, TreasurerApi, TreasurerView } from "../../api/treasurer.ts";
import { Turns } from "../../base/turns.ts";
import type { Hash } from "../../core/hash.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { hasMovedOut } from "../../core/ledger/state/movedOut.ts";
import { isInForce } from "../../core/ledger/state/protocolVersion.ts";
import { gridAdminKeys } from "../../core/ledger/state/successions.ts";
import { GRID_ADMIN, type SignedTransaction } from "../../core/ledger/state/transaction.ts";
import type { Treasurer } from "../../core/ledger/state/treasurer.ts";
import { effectOf } from "../../core/ledger/transactions/applyTransactions.ts";
import { lastSequence } from "../../core/ledger/transactions/validateTransaction.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import type { Treasury, TreasuryIo } from "../../ports/treasury.ts";
import type { TransactionPool } from "../pools/transactionPool.ts";
import type { AccountsSharing } from "./accountsSharing.ts";
import type { RecordsContext } from "./recordsContext.ts";
import { ledgerStanding } from "./runningLedger.ts";

/** A member can have four waiting transactions. The last two are reserved for new bills and SEPA files. */
const MAX_ORDINARY_WAITING = 2;

export type TreasuryModules = Omit<RecordsContext, "transactionPool" | "store"> & {
  readonly store: LedgerStore;
  readonly context: LedgerContext;
  /** If absent, this gateway signs no revision and holds no copy. */
  readonly treasury?: Treasury;
  readonly transactionPool: Pick<TransactionPool, "next" | "onAdded">;
  readonly isBehind: () => boolean;
};

type Opened = TreasuryIo & AccountsSharing;

/** Loads its storage and its channel only in a street that has a treasurer. */
export class TreasuryService implements TreasurerApi {
  readonly #modules: TreasuryModules;
  readonly #turns = new Turns();
  #opening: Promise<Opened> | undefined;
  #stopListening = () => {};
  #isDue = false;
  #isStopping = false;
  #hasFailed = false;
  #unconfirmed: MemberId | null = null;
  /** The other treasurer whose copy is safe, if this gateway could not prove that it has everything. */
  #safeSuccessor: MemberId | null = null;

  constructor(modules: TreasuryModules) {
    this.#modules = modules;
  }

  start(): void {
    const { ledger, transactionPool } = this.#modules;
    this.#stopListening = ledger.onHeight(() => this.#wake());
    transactionPool.onAdded((signed) => void (isOfTreasurer(signed) && this.#wake()));
    this.#wake();
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    this.#stopListening();
    await this.#turns.ended();
    await (await this.#opening?.catch(() => null))?.stop();
  }

  async view(): Promise<TreasurerView> {
    const { self, ledger } = this.#modules;
    const expected = this.#expected();
    const isConfirmed = expected.treasurer && (await (await this.#open())?.isConfirmed(expected.treasurer));
    const name = expected.treasurer && ledger.next.roster.byId.get(expected.treasurer.gateway)?.name;
    return {
      schema: "edso.treasurer/1",
      self,
      ledger: this.#standing(),
      ...expected,
      isConfirmed: isConfirmed === true,
      ...(name && { treasurerName: name }),
      ...(this.asksToDeleteAccounts && { asksToDeleteAccounts: true }),
    };
  }

  /** The treasurer's gateway, if this one lacks the GridAdmin's signature for it. */
  get unconfirmed(): MemberId | null {
    return this.#unconfirmed;
  }

  /** True if this gateway still has the accounts after a handover, and only its household can decide to delete them. */
  get asksToDeleteAccounts(): boolean {
    const successor = this.#safeSuccessor && this.#successor();
    return successor !== null && successor.gateway === this.#safeSuccessor;
  }

  async record(): Promise<TreasurerView> {
    await this.#turns.take(() => this.#record());
    return this.view();
  }

  async holders(wanted?: Parameters<TreasurerApi["holders"]>[0]): Promise<HoldersView> {
    const { treasurer } = this.#expected();
    const { byId } = this.#modules.ledger.next.roster;
    const schema = "edso.accounts-holders/1";
    const opened = treasurer && (await this.#open());
    if (treasurer === null || !opened) return { schema, names: [] };
    const namesOf = (ids: readonly MemberId[]) => ids.map((id) => byId.get(id)?.name ?? id).sort();
    if (wanted === "one") return { schema, names: namesOf(await opened.copies.oneHolder(treasurer)) };
    const names = namesOf(await opened.copies.holders(treasurer));
    const { changes, unprotected } = await opened.survey(treasurer);
    return { schema, names, changes, unprotected: namesOf(unprotected) };
  }

  async copyBlock(digest: Hash): Promise<Uint8Array | null> {
    return (await this.#open())?.copies.block(digest, this.#expected().treasurer?.gateway ?? null) ?? null;
  }

  #standing(): TreasurerView["ledger"] {
    return ledgerStanding(this.#modules);
  }

  /** Returns the treasurer as the next block will name it. */
  #expected(): { readonly treasurer: Treasurer | null; readonly isHandoverWaiting: boolean } {
    const { ledger, transactionPool } = this.#modules;
    let state = ledger.state;
    let isHandoverWaiting = false;
    for (const { transaction } of transactionPool.next(state)) {
      const { kind } = transaction.content;
      if (kind !== "treasurer" && (kind !== "payment" || state.treasurer !== undefined)) continue;
      const effect = effectOf(ledger.next, state, transaction);
      if (effect.kind !== "accept") continue;
      state = effect.value;
      isHandoverWaiting ||= kind === "treasurer" && transaction.signer === GRID_ADMIN;
    }
    return { treasurer: state.treasurer ?? null, isHandoverWaiting };
  }

  #wake(): void {
    const { ledger, logger } = this.#modules;
    if (this.#isDue || !isInForce("treasurer", ledger.next.genesis, ledger.state)) return;
    this.#isDue = true;
    void this.#turns.take(async () => {
      this.#isDue = false;
      try {
        if (!this.#isStopping) await this.#follow();
        this.#hasFailed = false;
      } catch (error) {
        if (!this.#hasFailed) logger.error("accounts.copy.failed", error);
        this.#hasFailed = true;
      }
    });
  }

  async #follow(): Promise<void> {
    // An old ledger may name this gateway and its revision although both have been replaced.
    const isCurrent = this.#standing() === "current";
    if (isCurrent && !this.#ownWaiting().some(isOfTreasurer)) await this.#record();
    const { treasurer } = this.#expected();
    const opened = treasurer && (await this.#open());
    await this.#checkConfirmation();
    if (treasurer !== null && isCurrent) {
      opened?.fetcher?.follow();
      await opened?.copies.follow(treasurer);
    }
    await this.#checkSuccessor();
  }

  /** Deletes a former treasurer's accounts once the successor's copy is safe. What may be lost is left to the household. */
  async #checkSuccessor(): Promise<void> {
    const { self, ledger, logger } = this.#modules;
    const successor = this.#successor();
    if (successor === null) this.#safeSuccessor = null;
    if (successor === null || successor.gateway === this.#safeSuccessor) return;

    const opened = this.#standing() === "current" ? await this.#open() : undefined;
    if (opened && (await opened.copies.oneHolder(successor)).length > 0) {
      const isStillFormer = () => this.#successor()?.gateway === successor.gateway;
      if (await opened.deleteHandedOver(opened.running.source, isStillFormer))
        logger.info("accounts.deleted");
      else this.#safeSuccessor = successor.gateway;
    } else if (hasMovedOut(ledger.state, self)) {
      // A gateway that has moved out can ask no holder.
      this.#safeSuccessor = successor.gateway;
    }
  }

  /** Returns the treasurer if it is another member, and this gateway still has personal data of the accounts. */
  #successor(): Treasurer | null {
    const { self, ledger, treasury } = this.#modules;
    const treasurer = this.#named();
    if (treasurer === null || treasurer.gateway === self || hasMovedOut(ledger.state, treasurer.gateway))
      return null;
    return treasury?.hasPersonalData() ? treasurer : null;
  }

  /** A gateway without the newest blocks fetches no confirmation, so its lack of one means nothing. */
  async #checkConfirmation(): Promise<void> {
    const treasurer = this.#standing() === "current" ? this.#named() : null;
    const opened = treasurer && (await this.#open());
    const isLacking = treasurer !== null && opened?.fetcher && !(await opened.isConfirmed(treasurer));
    this.#unconfirmed = isLacking ? treasurer.gateway : null;
  }

  /** A waiting claim or handover may still be refused, so only a block decides whose bills count. */
  #named(): Treasurer | null {
    const { treasurer, isHandoverWaiting } = this.#expected();
    const isNamed = treasurer?.gateway === this.#modules.ledger.state.treasurer?.gateway;
    return isNamed && !isHandoverWaiting ? treasurer : null;
  }

  /** Directly after a block, the outbox still has the transactions that the block has settled. */
  #ownWaiting(): readonly SignedTransaction[] {
    const { ledger, duties } = this.#modules;
    return duties
      .waiting()
      .filter(({ transaction: { signer, sequence } }) => sequence > lastSequence(ledger.state, signer));
  }

  async #record(): Promise<void> {
    const { self, ledger, duties, treasury } = this.#modules;
    const { treasurer, isHandoverWaiting } = this.#expected();
    if (isHandoverWaiting || (treasurer?.gateway ?? self) !== self || !treasury?.hasWritten()) return;
    if (!isInForce("treasurer", ledger.next.genesis, ledger.state) || !ledger.next.roster.byId.has(self))
      return;
    const revision = await (await this.#open())?.nextRevision({
      newest: treasurer?.revisions[0] ?? null,
      readers: gridAdminKeys(ledger.next.genesis, ledger.state),
      isNumbersOnly: this.#ownWaiting().length >= MAX_ORDINARY_WAITING,
    });
    if (revision) await duties.submit({ kind: "treasurer", gateway: self, revision });
  }

  #open(): Promise<Opened> | undefined {
    this.#opening ??= this.#modules.treasury?.open().then(async (io) => {
      const { startSharing } = await import("./accountsSharing.ts");
      const own = {
        isStopping: () => this.#isStopping,
        treasurer: () => this.#named(),
        onConfirmed: () => this.#checkConfirmation(),
        expected: () => this.#expected().treasurer,
      };
      return { ...io, ...startSharing({ ...this.#modules, ...io, ...own }) };
    });
    return this.#opening;
  }
}

function isOfTreasurer({ transaction }: SignedTransaction): boolean {
  return transaction.content.kind === "treasurer";
}
