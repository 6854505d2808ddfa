/**
 * Keeps a region open for as long as its database allows. It waits for a database that is down, migrates one that is
 * older, stops using one that a newer release has changed, and knows the cause while the region is not ready.
 */

import { isDeepStrictEqual } from "node:util";
import { backOff } from "../../base/backOff.ts";
import { pause } from "../../cli/shared/terminal/terminal.ts";
import { isAgentError } from "../../core/errors.ts";
import type { Database } from "../database/database.ts";
import { migrate, pendingMigrations } from "../database/migrate.ts";
import type { Region } from "../region.ts";
import { RegionError } from "../regionError.ts";
import { requireSpace } from "./requireSpace.ts";
import { storedSettings } from "./storedSettings.ts";

const CHECK_EVERY_MS = 10_000;
/** The pause after a failure doubles from the first value to the second, because opening PGlite takes seconds of CPU. */
const RETRY_MS = { first: 1_000, most: 30_000 } as const;
/** Anybody may ask for the health, so a result is reused for this long. */
const FRESH_MS = 1_000;
/** A health check reports a database that takes longer than this as down. */
const ANSWER_WITHIN_MS = 5_000;

/** Whatever runs on an open region. */
export type Running = { stop(): Promise<void> };

export type SupervisorPlan<Started extends Running> = Omit<Region, "settings" | "database"> & {
  readonly openDatabase: () => Promise<Database>;
  readonly start: (region: Region) => Started;
};

export class RegionSupervisor<Started extends Running> {
  readonly #plan: SupervisorPlan<Started>;
  readonly #stopping = new AbortController();
  #open: { readonly region: Region; readonly started: Started } | null = null;
  #failure: unknown = new RegionError("REGION_STARTING");
  #isFull = false;
  #checking: Promise<void> | null = null;
  #checkedAtMs = Number.NEGATIVE_INFINITY;
  #watching: Promise<void> = Promise.resolve();

  constructor(plan: SupervisorPlan<Started>) {
    this.#plan = plan;
  }

  /** Resolves after the first attempt to open the region, whether or not it succeeded. */
  async start(): Promise<void> {
    const first = this.#check();
    this.#watching = first.then(() => this.#watch());
    await first;
  }

  /** Returns the open region and what runs on it. While there is none, it throws the cause. */
  current(): { readonly region: Region; readonly started: Started } {
    if (this.#open === null) throw this.#failure;
    return this.#open;
  }

  /** Returns why the region is not ready, or null if it is. It answers within a few seconds. */
  async failure(): Promise<unknown> {
    if (this.#open === null || performance.now() - this.#checkedAtMs < FRESH_MS) return this.#failure;
    const answered = new AbortController();
    const late = new RegionError("REGION_DATABASE_DOWN", { why: "the database does not answer" });
    return Promise.race([
      this.#check().then(() => this.#failure),
      pause(ANSWER_WITHIN_MS, answered.signal).then(() => late),
    ]).finally(() => answered.abort());
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    await this.#watching;
    await this.#checking;
    await this.#close(new RegionError("REGION_DATABASE_DOWN", { why: "the service has stopped" }));
  }

  async #watch(): Promise<void> {
    const { signal } = this.#stopping;
    for (let retries = 0; ;) {
      await pause(
        this.#failure === null ? CHECK_EVERY_MS : backOff(retries, RETRY_MS.first, RETRY_MS.most),
        signal,
      );
      if (signal.aborted) return;
      retries = this.#failure === null ? 0 : retries + 1;
      await this.#check();
    }
  }

  #check(): Promise<void> {
    this.#checking ??= this.#examine()
      .then(
        () => this.#report(null),
        (failure) => this.#report(failure),
      )
      .finally(() => {
        this.#checking = null;
        this.#checkedAtMs = performance.now();
      });
    return this.#checking;
  }

  async #examine(): Promise<void> {
    if (this.#open === null) return this.#openRegion();
    const { database, settings } = this.#open.region;
    try {
      // A backup may have been restored meanwhile, with an older schema or even of another region.
      const isSame = isDeepStrictEqual(await storedSettings(database), settings);
      if (isSame && (await pendingMigrations(database)).length === 0) return await this.#probeSpace(database);
    } catch (failure) {
      // A pool reconnects by itself. PGlite must be opened again.
      const isPassing = codeOf(failure) === "REGION_DATABASE_DOWN" && database.engine !== "pglite";
      if (!isPassing && codeOf(failure) !== "REGION_DATABASE_FULL") await this.#close(failure);
      throw failure;
    }
    await this.#close(new RegionError("REGION_STARTING"));
    return this.#openRegion();
  }

  async #openRegion(): Promise<void> {
    const { openDatabase, start, ...parts } = this.#plan;
    const database = this.#notingFull(await openDatabase());
    try {
      // The settings come first, so that a wrong URL creates no tables in somebody else's database.
      const settings = await storedSettings(database);
      const applied = await migrate(database);
      if (applied.length > 0) parts.log.info("region.migrated", { migrations: applied.join(",") });
      const region = { ...parts, settings, database };
      this.#open = { region, started: start(region) };
    } catch (failure) {
      await database.close().catch(() => {});
      throw failure;
    }
    await this.#probeSpace(database);
  }

  /** A full database still answers queries, so it counts as full from a failed write until a write succeeds. */
  async #probeSpace(database: Database): Promise<void> {
    if (!this.#isFull) return;
    await requireSpace(database);
    this.#isFull = false;
  }

  #notingFull(database: Database): Database {
    const note = (failure: unknown): never => {
      this.#isFull ||= codeOf(failure) === "REGION_DATABASE_FULL";
      throw failure;
    };
    return {
      ...database,
      query: <Row>(...given: Parameters<Database["query"]>) => database.query<Row>(...given).catch(note),
      transaction: (work) => database.transaction(work).catch(note),
    };
  }

  async #close(cause: unknown): Promise<void> {
    const open = this.#open;
    this.#open = null;
    this.#report(cause);
    await open?.started.stop();
    await open?.region.database.close().catch(() => {});
  }

  /** Records the state, and logs it if it has changed. */
  #report(failure: unknown): void {
    const isNew = codeOf(failure) !== codeOf(this.#failure);
    this.#failure = failure;
    if (!isNew || this.#stopping.signal.aborted) return;
    if (failure !== null) this.#plan.log.error("region.unavailable", failure);
    else this.#plan.log.info("region.ready", { engine: this.#open?.region.database.engine ?? null });
  }
}

/** Returns the error code of a failure, or null for none. */
export function codeOf(failure: unknown): string | null {
  if (failure === null) return null;
  return isAgentError(failure) ? failure.code : "UNEXPECTED";
}
