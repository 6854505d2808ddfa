/** Opens the accounts of a site or of a street, for one job at a time. */
import { setTimeout as sleep } from "node:timers/promises";
import type { Accounting, OpenAccounting } from "../../billing/accounting.ts";
import type { Bookkeeper } from "../../billing/accounts/bookkeeper.ts";
import { openAccounts } from "../../billing/accounts/openAccounts.ts";
import { PendingTransactions } from "../../billing/accounts/pendingTransactions.ts";
import { siteAccounting } from "../../billing/accounts/siteAccounting.ts";
import { isAgentError } from "../../core/errors.ts";
import { GRID_ADMIN } from "../../core/ledger/state/transaction.ts";
import { lastSequence } from "../../core/ledger/transactions/validateTransaction.ts";
import type { PageModules } from "../pageModules.ts";
import type { SiteQueries } from "../site/siteQueries.ts";
import type { Report } from "./jobs.ts";

const POLL_EVERY_MS = 2_000;
/** The notice lists this many transactions that had no effect. The log has all of them. */
const MAX_LOST = 20;

export class AccountingTurns {
  readonly #modules: PageModules;
  readonly #queries: SiteQueries;
  #street: { readonly keeper: Bookkeeper; readonly open: OpenAccounting } | null = null;
  #lost: readonly string[] = [];

  constructor(modules: PageModules, queries: SiteQueries) {
    this.#modules = modules;
    this.#queries = queries;
  }

  /** Runs `act` with the accounts at the ledger's head, after all earlier jobs and requests of tenants. */
  take<Result>(report: Report, act: (accounting: Accounting) => Promise<Result>): Promise<Result> {
    const { dataDirectory, accounts, logger } = this.#modules;
    return this.#queries.inTurn(async (keeper, settings) => {
      const read = await keeper
        .read((at, head) => report({ stage: "reading", percent: Math.floor((100 * at) / head) }))
        .catch((error) =>
          isAgentError(error) && error.code === "BOOKS_NO_SITE" ? null : Promise.reject(error),
        );
      if (read === null) return act(await (await this.#streetOf(keeper))(report));
      const waiting = new PendingTransactions(dataDirectory, accounts.agent(), ({ sequence, text }) => {
        logger.warn("page.accounts.lost", { sequence });
        this.#lost = [...this.#lost, text].slice(-MAX_LOST);
      });
      const untilSettled = async (sequence: number) => {
        if (sequence <= lastSequence(read.state, GRID_ADMIN)) return;
        report({ stage: "waiting", percent: null });
        while ((await accounts.agent().dso()).nextAdminSequence <= sequence)
          await sleep(POLL_EVERY_MS, null, { ref: false });
      };
      const open = await openAccounts(read, { keeper, waiting, settings });
      return act(siteAccounting({ ...open, untilSettled, lost: this.#lost }));
    });
  }

  /** The keeper is replaced whenever the ledger's context changes, and the street's reader with it. */
  async #streetOf(keeper: Bookkeeper): Promise<OpenAccounting> {
    if (this.#street?.keeper !== keeper) {
      const { streetAccounting } = await import("../../billing/street/streetAccounting.ts");
      const { context, dataDirectory } = keeper.place;
      const agent = this.#modules.accounts.agent();
      const open = streetAccounting({
        ledger: keeper.ledger,
        agent,
        context,
        dataDirectory,
        env: process.env,
      });
      this.#street = { keeper, open };
    }
    return this.#street.open;
  }
}
