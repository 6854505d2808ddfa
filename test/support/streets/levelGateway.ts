/** A gateway with a real LevelDB ledger in a street in memory. It is restarted as the product restarts it. */
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { openDamagedLedgers } from "../../../agent/adapters/store/damagedLedgers.ts";
import { openStore } from "../../../agent/adapters/store/levelStore.ts";
import { ledgersMovedAside, quarantineLedger } from "../../../agent/adapters/store/quarantine.ts";
import type { LedgerStore } from "../../../agent/ports/ledgerStore.ts";
import { ledgerAtStart } from "../../../agent/services/ledgerAtStart.ts";
import { type RunStart, type SupervisedRuns, superviseRuns } from "../../../agent/services/supervisor.ts";
import type { FakeClock } from "../fakes/fakeClock.ts";
import { MemoryStreet, type StreetOptions } from "./memoryStreet.ts";

/** The name of that gateway. */
export const LEVEL_GATEWAY = "dep1";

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
    const { clock } = this.street;
    return superviseRuns({
      begin: (start) => clock.hold(this.#begin(start)),
      setAside: () => clock.hold(quarantineLedger(this.directory, clock.nowMs())),
      logger: this.gateway.log,
    });
  }

  /** Lets time pass. The clock stands still while the real disk works, so the disk's speed has no effect. */
  pass(fakeMs: number): Promise<void> {
    return this.street.clock.advance(fakeMs);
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
      this.#store = this.wrap(holdingClock(store, this.street.clock));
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

/** Returns a store whose every call keeps the clock from advancing until it has finished. */
function holdingClock(store: LedgerStore, clock: FakeClock): LedgerStore {
  return new Proxy(store, {
    get(target, name) {
      const member = Reflect.get(target, name);
      if (typeof member !== "function") return member;
      return (...args: unknown[]) => {
        const result = member.apply(target, args);
        return result instanceof Promise ? clock.hold(result) : result;
      };
    },
  });
}
