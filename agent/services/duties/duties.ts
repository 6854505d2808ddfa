/**
 * Manages this gateway's transactions, including those that it submits automatically as a participant in
 * consensus.
 */
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { Evidence } from "../../core/ledger/state/evidence.ts";
import type { SignedTransaction, TransactionContent } from "../../core/ledger/state/transaction.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Outbox } from "../../ports/outbox.ts";
import type { Signer } from "../../ports/signer.ts";
import type { ChangeQueue } from "../changes/changeQueue.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import { OwnTransactions } from "../pools/ownTransactions.ts";
import type { TransactionPool } from "../pools/transactionPool.ts";
import type { VotingRight } from "../voting/votingRight.ts";
import { Ballots } from "./ballots.ts";
import { EvidenceReports } from "./evidenceReports.ts";
import { Presence } from "./presence.ts";
import { Rejoin } from "./rejoin.ts";

/** The dependencies of {@link Duties}. */
export type DutiesModules = {
  readonly context: LedgerContext;
  readonly self: MemberId;
  readonly ledger: LedgerService;
  readonly signer: Signer;
  readonly transactionOutbox: Outbox;
  readonly transactionPool: TransactionPool;
  readonly changes: Pick<ChangeQueue, "follow">;
  readonly votingRight: VotingRight;
  /** Returns true while peers report a higher head. */
  readonly isBehind: () => boolean;
  readonly drawNonce: () => Uint8Array;
  /** Sends a durably stored transaction to the other gateways. */
  readonly publish: (signed: SignedTransaction) => void;
  readonly logger: Logger;
};

/** Holds this gateway's transactions, and runs the services that submit transactions automatically. */
export class Duties {
  readonly #own: OwnTransactions;
  readonly #changes: DutiesModules["changes"];
  readonly #evidence: EvidenceReports;
  readonly #parts: readonly { start(): void; stop(): void }[];

  constructor(modules: DutiesModules) {
    const { votingRight } = modules;
    this.#own = new OwnTransactions({ ...modules, outbox: modules.transactionOutbox });
    this.#changes = modules.changes;
    const asking = {
      ...modules,
      submit: (content: TransactionContent) => this.submit(content),
      waiting: () => this.waiting(),
    };
    this.#evidence = new EvidenceReports(asking);
    this.#parts = [
      this.#evidence,
      new Ballots({ ...asking, mayVote: () => votingRight.isVoter }),
      new Rejoin({
        ...asking,
        isAmnesiac: () => votingRight.isAmnesiac,
        onReturn: (height) => void votingRight.regain(height),
      }),
      new Presence(asking),
    ];
  }

  async start(): Promise<void> {
    await this.#own.start();
    for (const part of this.#parts) part.start();
  }

  stop(): void {
    for (const part of this.#parts) part.stop();
    this.#own.stop();
  }

  /**
   * Queues evidence of two conflicting statements. Either this gateway or another one will submit it to the
   * ledger.
   */
  report(evidence: Evidence): void {
    this.#evidence.report(evidence);
  }

  /** Returns this gateway's transactions that are not yet in a block, oldest first. */
  waiting(): readonly SignedTransaction[] {
    return this.#own.waiting();
  }

  /**
   * Signs a transaction, stores it durably and returns it.
   *
   * @param signer one of this gateway's metering points; defaults to the gateway itself
   * @throws ServiceError with the codes of `OwnTransactions.submit`
   */
  submit(content: TransactionContent, signer?: MemberId): Promise<SignedTransaction> {
    return this.#own.submit(content, signer);
  }

  /** Like {@link submit}, for a transaction that a person asked for. The list of changes shows its outcome. */
  async submitChange(content: TransactionContent, signer?: MemberId): Promise<SignedTransaction> {
    const signed = await this.#own.submit(content, signer);
    await this.#changes.follow(signed);
    return signed;
  }
}
