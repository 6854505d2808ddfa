/** A gateway with a real LevelDB ledger in a street in memory. It is restarted as the product restarts it. */
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { openDamagedLedgers } from "../../../agent/adapters/store/damagedLedgers.ts";
import { openStore } from "../../../agent/adapters/store/levelStore.ts";
import { ledgersMovedAside, quarantineLedger } from "../../../agent/adapters/store/quarantine.ts";
import type { LedgerStore } from "../../../agent/ports/ledgerStore.ts";
import { ledgerAtStart } from "../../../agent/services/ledgerAtStart.ts";
import { type RunStart, type SupervisedRuns, superviseRuns } from "../../../agent/services/supervisor.ts";
import { MemoryStreet, type StreetOptions } from "./memoryStreet.ts";

/** The name of that gateway. */
export const LEVEL_GATEWAY = "dep1";
/** The fake time between two waits for the real disk. */
const STEP_MS = 25;

/** A street of which one gateway has a real ledger. */
export class LevelStreet {
  readonly street: MemoryStreet;
  readonly directory: string;
  /** A test sets this to put a wrapper between the agent and its store. */
  wrap: (store: LedgerStore) => LedgerStore = (store) => store;
  #store: LedgerStore | null = null;
  #setAside = 0;
  #start: RunStart | null = null;

  /** Creates the street, with the real ledger below the directory `parent`. */
  constructor(parent: string, options: StreetOptions) {
    this.directory = join(parent, "ledger");
    this.street = new MemoryStreet({
      ...options,
      wrapStore: (name, store) => (name === LEVEL_GATEWAY && this.#store !== null ? this.#store : store),
      ledgersSetAside: (name) => (name === LEVEL_GATEWAY ? this.#setAside : 0),
      onFault: (name, error) => {
        if (name === LEVEL_GATEWAY) this.#start?.onFault(error);
      },
    });
  }

  get gateway() {
    return this.street.gateway(LEVEL_GATEWAY);
  }

  /** Starts the gateway as the composition root does. */
  begin(): Promise<SupervisedRuns> {
    return superviseRuns({
      begin: (start) => this.#begin(start),
      setAside: () => quarantineLedger(this.directory, this.street.clock.nowMs()),
      logger: this.gateway.log,
    });
  }

  /** Lets time pass slowly enough for a real disk. */
  async pass(fakeMs: number): Promise<void> {
    for (let passedMs = 0; passedMs < fakeMs; passedMs += STEP_MS) {
      await this.street.clock.advance(STEP_MS);
      await new Promise((resolve) => setTimeout(resolve, 1));
    }
  }

  /** Returns the names of the damaged ledgers that the gateway has moved aside. */
  aside(): Promise<readonly string[]> {
    return ledgersMovedAside(this.directory);
  }

  async #begin(start: RunStart): Promise<() => Promise<void>> {
    await mkdir(join(this.directory, ".."), { recursive: true });
    let store = await openStore(this.directory);
    this.#start = start;
    try {
      store = await this.#ledgerAtStart(store, start);
      this.#store = this.wrap(store);
      this.#setAside = (await this.aside()).length;
      await this.street.restart(LEVEL_GATEWAY);
    } catch (error) {
      await store.close();
      throw error;
    }
    const { stop } = this.gateway;
    return async () => {
      await stop();
      await store.close();
    };
  }

  #ledgerAtStart(store: LedgerStore, { setAside }: RunStart): Promise<LedgerStore> {
    const { voteDisk, outboxDisk, log: logger } = this.gateway;
    const { votes, returnedAt, epoch } = voteDisk;
    return ledgerAtStart({
      context: this.street.context,
      store,
      voteJournal: { votes: () => votes, returnedAt: () => returnedAt, epoch: () => epoch },
      released: outboxDisk.lastRelease,
      damagedLedgers: openDamagedLedgers(this.directory),
      setAside,
      logger,
    });
  }
}
