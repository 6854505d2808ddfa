/**
 * Tells the household for a week that the admin key was replaced, because a thief of the spare key could have done it.
 * The state does not say when that happened, so a start searches the recent blocks.
 */

import { toHex } from "../../core/bytes.ts";
import { successionsOf } from "../../core/ledger/state/successions.ts";
import { GRID_ADMIN } from "../../core/ledger/state/transaction.ts";
import type { SuccessionStatement } from "../../core/membership/successionStatement.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import type { Logger } from "../../ports/logger.ts";
import { transactionsDownFrom } from "../changes/outcomes.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import { type FoundFault, fault } from "./fault.ts";

type Modules = {
  readonly ledger: Pick<LedgerService, "state" | "next" | "onHeight">;
  readonly store: Pick<LedgerStore, "block">;
  readonly logger: Pick<Logger, "error">;
};

const NOTICE_MS = 7 * 86_400_000;
/** A week of quarter hours. It bounds the search in a street with shorter intervals. */
const MAX_SEARCHED_BLOCKS = 672;

export class AdminKeyWatch {
  readonly #modules: Modules;
  /** The height of the newest takeover, or null if it is not recent. */
  #takenOverAt: number | null = null;
  #stopListening = () => {};
  #searching: Promise<void> = Promise.resolve();
  #isStopped = false;

  constructor(modules: Modules) {
    this.#modules = modules;
  }

  start(): void {
    const { ledger, logger } = this.#modules;
    let takeovers = this.#line().length;
    this.#stopListening = ledger.onHeight(() => {
      if (this.#line().length > takeovers) this.#takenOverAt = ledger.state.height;
      takeovers = this.#line().length;
    });

    // Metering must not wait for the search.
    this.#searching = this.#search().catch((error: unknown) =>
      logger.error("admin-key.search-failed", error),
    );
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#stopListening();
    await this.#searching;
  }

  faults(): readonly FoundFault[] {
    const key = this.#line().at(-1)?.successor;
    if (key === undefined || this.#takenOverAt === null) return [];
    if (this.#modules.ledger.state.height - this.#takenOverAt >= this.#noticeBlocks()) return [];

    // With the key's number as its subject, a further takeover is sent as a new notification.
    return [fault("ADMIN_KEY_REPLACED", "warning", { subject: toHex(key.subarray(1, 5)) })];
  }

  async #search(): Promise<void> {
    const { ledger, store } = this.#modules;
    const head = ledger.state.height;
    if (this.#line().length === 0) return;

    for await (const { at, transactions } of transactionsDownFrom(head, store)) {
      if (this.#isStopped || head - at >= Math.min(this.#noticeBlocks(), MAX_SEARCHED_BLOCKS)) return;
      const hasTakeover = transactions.some(
        ({
          refusal,
          signed: {
            transaction: { content },
          },
        }) =>
          refusal === null &&
          content.kind === "succession" &&
          content.authority === GRID_ADMIN &&
          content.step === "take-over",
      );
      if (hasTakeover) this.#takenOverAt ??= at;
      if (this.#takenOverAt !== null) return;
    }
  }

  #line(): readonly SuccessionStatement[] {
    return successionsOf(this.#modules.ledger.state)[GRID_ADMIN].line;
  }

  #noticeBlocks(): number {
    return NOTICE_MS / this.#modules.ledger.next.genesis.intervalMs;
  }
}
