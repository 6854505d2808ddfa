import { join } from "node:path";
import type { Accounting } from "../../app/accounts/accounting.ts";
import type { Bookkeeper } from "../../app/accounts/site/bookkeeper.ts";
import { openAccounts } from "../../app/accounts/site/openAccounts.ts";
import { siteAccounting } from "../../app/accounts/site/siteAccounting.ts";
import { readQueue } from "../../app/admin/readQueue.ts";
import type { BillSettings } from "../../config/policy/billSettings.ts";
import { openAccountsStore, readRevision } from "../../config/stored/accountsStore.ts";
import { COMMUNITY_DIRECTORY, isCommunity, isHandedOver } from "../../config/stored/communityFile.ts";
import { isAgentError } from "../../core/errors.ts";
import type { PageModules } from "../pageModules.ts";
import { readForAWhile, type SiteQueries } from "../site/siteQueries.ts";
import type { ReadProgress } from "../site/siteViews.ts";
import type { Report } from "./jobs.ts";

export class AccountingTurns {
  readonly #modules: PageModules;
  readonly #queries: SiteQueries;
  #logged: ReadonlySet<string> = new Set();

  constructor(modules: PageModules, queries: SiteQueries) {
    this.#modules = modules;
    this.#queries = queries;
  }

  /**
   * Runs `act` with the accounts at the ledger's head, after all earlier jobs. If many blocks
   * have to be read first, it reads them in several turns, between which other jobs run.
   */
  async take<Result>(report: Report, act: (accounting: Accounting) => Promise<Result>): Promise<Result> {
    // An interrupted change may have new settings, which the turn reads first.
    await readRevision(this.#modules.dataDirectory);
    for (;;) {
      const turn = await this.#queries.inTurn(async (keeper, settings) => {
        const accounting = await this.#open(keeper, settings);
        return "readPercent" in accounting ? accounting : { result: await act(accounting) };
      });
      if ("result" in turn) return turn.result;
      report({ stage: "reading", percent: turn.readPercent });
    }
  }

  async #open(keeper: Bookkeeper, settings: BillSettings): Promise<Accounting | ReadProgress> {
    const { dataDirectory, accounts, clock, logger } = this.#modules;
    const store = await openAccountsStore(dataDirectory, clock.nowMs);
    const agent = accounts.agent();
    const queue = await readQueue(agent, dataDirectory);
    const read = await readForAWhile(keeper).catch((error) =>
      isAgentError(error) && error.code === "BOOKS_NO_SITE" ? null : Promise.reject(error),
    );
    if (read === null) return (await this.#communityOf(keeper)) ?? this.#streetOf(keeper);
    if ("readPercent" in read) return read;
    for (const { id, sequence } of queue.refused)
      if (!this.#logged.has(id)) logger.warn("page.accounts.lost", { sequence });
    this.#logged = new Set(queue.refused.map(({ id }) => id));
    return siteAccounting(
      await openAccounts(read, queue, { keeper, store, agent, settings, nowMs: clock.nowMs }),
    );
  }

  /** A community that the gateway keeps takes the place of the street's accounts. */
  async #communityOf({ ledger: source, place }: Bookkeeper): Promise<Accounting | null> {
    const directory = join(place.dataDirectory, COMMUNITY_DIRECTORY);
    if (!isCommunity(directory) || isHandedOver(directory)) return null;
    const { openCommunity } = await import("../../app/community/community.ts");
    const { communityAccounting } = await import("../../app/community/communityAccounting.ts");
    return {
      ...communityAccounting(await openCommunity(directory, this.#modules.clock.nowMs)),
      ledger: { source, context: place.context },
    };
  }

  async #streetOf({ ledger, place }: Bookkeeper): Promise<Accounting> {
    const { streetAccounting } = await import("../../app/accounts/street/streetAccounting.ts");
    const { readStreetAccounts } = await import("../../app/accounts/street/streetAccounts.ts");
    const agent = this.#modules.accounts.agent();
    const { nowMs } = this.#modules.clock;
    return streetAccounting(await readStreetAccounts({ ...place, ledger, agent, env: process.env, nowMs }));
  }
}
