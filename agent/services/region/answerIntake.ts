/** Submits the transactions that a regional service delivers, and keeps the refusals until they are reported. */

import type { TakenAnswerView } from "../../api/region.ts";
import { type LedgerContext, newestEpoch } from "../../core/ledger/state/context.ts";
import { type SignedTransaction, transactionId } from "../../core/ledger/state/transaction.ts";
import { isDeployable, type TransactionOutcome } from "../../core/region/streetStatus.ts";
import type { UploadAnswer } from "../../core/region/uploadAnswer.ts";
import { reject, type Verdict } from "../../core/verdict.ts";
import type { Logger } from "../../ports/logger.ts";

type Taken = TakenAnswerView["transactions"][number];

/** The refusals that need no report, because the sequence number is in use or will be offered again. */
const HARMLESS: Readonly<Record<string, Taken["state"]>> = {
  TRANSACTION_DUPLICATE: "known",
  TRANSACTION_REPLAYED: "known",
  TRANSACTION_CONTRADICTED: "deferred",
  TRANSACTION_AHEAD: "deferred",
  CHANGES_TOO_MANY: "deferred",
};

/** The dependencies of {@link AnswerIntake}. */
export type AnswerIntakeModules = {
  readonly context: LedgerContext;
  /** Validates a transaction, and queues and publishes it even if it will have no effect. */
  readonly submit: (signed: SignedTransaction) => Promise<Verdict<unknown>>;
  readonly logger: Logger;
};

/** Takes the transactions of one answer after another. */
export class AnswerIntake {
  readonly #modules: AnswerIntakeModules;
  #refused: readonly TransactionOutcome[] = [];

  constructor(modules: AnswerIntakeModules) {
    this.#modules = modules;
  }

  /** The refusal of the latest answer, if there was one. */
  get refused(): readonly TransactionOutcome[] {
    return this.#refused;
  }

  /** Submits the transactions up to the first that is refused. The later ones could not be included without it. */
  async take({ transactions, wanted }: UploadAnswer): Promise<readonly Taken[]> {
    const { context, logger } = this.#modules;
    // Signatures of another epoch are void here. After a recovery the region signs again, unless it hears of a refusal.
    const isOfOtherEpoch = wanted !== null && wanted.epoch !== newestEpoch(context).number;
    const taken: Taken[] = [];
    for (const signed of transactions) {
      const { sequence, content } = signed.transaction;
      const id = transactionId(signed.transaction);
      const isBlocked = isOfOtherEpoch || taken.some(({ state }) => state === "refused");
      const { state, code } = isBlocked
        ? ({ state: "deferred", code: null } as const)
        : await this.#submit(signed);
      taken.push({ id, sequence, state, code });
      const fields = { id, sequence, content: content.kind };
      if (state === "submitted") logger.info("region.transaction-submitted", fields);
      if (state === "refused" && this.#refused[0]?.transaction !== id)
        logger.warn("region.transaction-refused", { ...fields, code });
    }
    this.#refused = taken.flatMap(({ id, state, code }) =>
      state === "refused" ? [{ transaction: id, height: null, refusal: code }] : [],
    );
    return taken;
  }

  async #submit(signed: SignedTransaction): Promise<Pick<Taken, "state" | "code">> {
    const verdict = isDeployable(signed.transaction)
      ? await this.#modules.submit(signed)
      : reject("SENDER_NOT_DEPLOYABLE");
    if (verdict.kind === "accept") return { state: "submitted", code: null };
    return { state: HARMLESS[verdict.code] ?? "refused", code: verdict.code };
  }
}
