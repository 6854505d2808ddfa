/**
 * A street whose gateway dep1 keeps a real ledger and real statements. It alternates between months of blocks that are
 * computed without agents, and hours in which real agents run.
 */

import { join } from "node:path";
import { openStore } from "../../../agent/adapters/store/levelStore.ts";
import { statementFiles } from "../../../agent/adapters/store/statementFiles.ts";
import { beginBlock, contextOfNext } from "../../../agent/core/ledger/state/context.ts";
import type { LedgerState } from "../../../agent/core/ledger/state/state.ts";
import { readState } from "../../../agent/core/ledger/state/state.ts";
import type { TransactionContent } from "../../../agent/core/ledger/state/transaction.ts";
import { ABSENT_CERTIFICATES } from "../../../agent/core/ledger/transactions/absences.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import type { Policy } from "../../../agent/core/membership/policy.ts";
import { microCoins } from "../../../agent/core/units.ts";
import type { ArchiveStore } from "../../../agent/ports/archiveStore.ts";
import type { LedgerStore } from "../../../agent/ports/ledgerStore.ts";
import type { LedgerService } from "../../../agent/services/ledger/ledger.ts";
import { pruneOldest } from "../../../agent/services/ledger/pruning.ts";
import { MIN_FREE_BYTES } from "../../../agent/services/voting/diskGuard.ts";
import { emptyOutboxDisk } from "../../support/fakes/memoryOutbox.ts";
import { emptyStoreDisk } from "../../support/fakes/memoryStore.ts";
import { memberNamed } from "../../support/ledger/chainBuilder.ts";
import type { Wish } from "../../support/ledger/paperLedger.ts";
import {
  commitPaper,
  PaperHouseholds,
  paperLedger,
  paperReadings,
} from "../../support/ledger/paperLedger.ts";
import { signPolicy } from "../../support/ledger/testPolicy.ts";
import { MemoryStreet } from "../../support/streets/memoryStreet.ts";
import { loseVoteJournal } from "../../support/streets/recovery.ts";

export const HOUR_MS = 3_600_000;
/** The gateway that stores everything. */
export const KEEPER = "dep1";
/** These voters have an unreliable connection. Each is suspended and reinstated every four days. */
const FLAKY = ["dep4", "dep5", "dep6"];
/** Every gateway is online for this many blocks before the agents start. */
const CALM_BLOCKS = 16;
/** This is enough to vote, but too little to fetch old blocks. One gateway fetches them at the end. */
const SMALL_DISK_BYTES = 2 * MIN_FREE_BYTES;
const TOP_UP_BLOCKS = 720;

export class AgingStreet {
  readonly street: MemoryStreet;
  readonly households = new PaperHouseholds();
  /** The gateways that have not joined yet. */
  readonly waiting: string[];
  readonly directory: string;
  readonly statements: ArchiveStore;
  /** The open LevelDB ledgers. All other gateways keep their ledger in memory. */
  readonly #stores = new Map<string, LedgerStore>();
  readonly #running = new Set<string>();
  /** The largest sizes, measured before each pruning. */
  readonly largest = { ledgerBytes: 0, totalBytes: 0 };

  constructor(directory: string, members: number, newcomers: number, policy: (from: number) => Policy) {
    this.directory = directory;
    this.waiting = Array.from({ length: newcomers }, (_, index) => `dep${members + 1 + index}`);
    this.street = new MemoryStreet({
      gateways: members + newcomers,
      newcomers: [...this.waiting],
      intervalMs: HOUR_MS,
      mode: "grid-tied",
      policiesFrom: (from) => [signPolicy(policy(from))],
      wrapStore: (name, store) => this.#stores.get(name) ?? store,
    });
    for (const { space } of this.street.gateways) space.freeBytes = SMALL_DISK_BYTES;
    // All gateways are connected directly, so a forwarded message would only be a duplicate.
    const origins = new WeakMap<Uint8Array, string>();
    this.street.hub.dropWhere(({ from, bytes }) => {
      if (!origins.has(bytes)) origins.set(bytes, from);
      return origins.get(bytes) !== from;
    });
    this.statements = this.#held(statementFiles(join(directory, KEEPER, "statements")));
    this.street.gateway(KEEPER).storeDisk.statements = this.statements;
  }

  /** Returns a gateway's LevelDB ledger, and opens it if necessary. */
  async store(name = KEEPER): Promise<LedgerStore> {
    const store = this.#stores.get(name) ?? this.#held(await openStore(join(this.directory, name, "ledger")));
    this.#stores.set(name, store);
    return store;
  }

  async closeStore(name = KEEPER): Promise<void> {
    await this.#stores.get(name)?.close();
    this.#stores.delete(name);
  }

  /** Returns the head state of dep1's ledger and the context of its next block. */
  async head(): Promise<Pick<LedgerService, "state" | "next">> {
    const read = readState((await (await this.store()).head())?.state ?? new Uint8Array());
    if (read.kind !== "accept") throw new Error(read.code);
    return { state: read.value, next: contextOfNext(this.street.context, read.value) };
  }

  /**
   * Settles every hour before `until` in one block each, without agents. The clock ends 10 s before `until`, and the
   * new blocks are not marked as verified.
   */
  async onPaper(
    until: number,
    signal: AbortSignal,
    changes: readonly TransactionContent[] = [],
  ): Promise<void> {
    const { context, clock } = this.street;
    // This process has computed or validated all blocks that the store already has.
    await (await this.store()).markVerified();
    const ledger = await paperLedger(context, await this.store());
    const flaky = FLAKY.map((name) => memberNamed(context, name).id);
    const wishes = changes.map((content) => ({ content }));
    while (ledger.state.nextInterval < until) {
      signal.throwIfAborted();
      const away = until - ledger.state.nextInterval > CALM_BLOCKS ? flaky : [];
      await commitPaper(ledger, {
        intervals: [paperReadings(ledger, this.households)],
        wish:
          (beginBlock(context, ledger.state).state.pendingChange === null && wishes.shift()) ||
          wishOf(ledger, away),
        away,
      });
      if (ledger.state.height % 24 === 0) await this.#prune(ledger.state);
    }
    await clock.advance(until * HOUR_MS - 10_000 - clock.nowMs());
  }

  /** Starts a gateway's agent, with its meters set to the household's registers. */
  async start(name: string): Promise<void> {
    const { generation, consumption } = this.street.gateway(name);
    generation.set(this.households.of(name)[0]);
    consumption.set(this.households.of(name)[1]);
    await this.street.restart(name);
    this.#running.add(name);
  }

  /** Stops the named agents, by default all, and throws the first fault of any of them. */
  async stop(names: readonly string[] = [...this.#running]): Promise<void> {
    for (const name of names) {
      const { stop, faults } = this.street.gateway(name);
      await stop();
      this.#running.delete(name);
      if (faults.length > 0) throw faults[0];
    }
  }

  /** Erases everything on a gateway except its key. */
  replaceCard(name: string): void {
    const gateway = this.street.gateway(name);
    Object.assign(gateway.storeDisk, emptyStoreDisk(), {
      base: 0,
      snapshots: [],
      changes: [],
      rules: 0,
      isSound: false,
    });
    Object.assign(gateway.outboxDisk, emptyOutboxDisk());
    Object.assign(gateway.transactionDisk, emptyOutboxDisk());
    loseVoteJournal(gateway);
  }

  async #prune(head: LedgerState): Promise<void> {
    const {
      street: { context },
      statements,
      largest,
    } = this;
    const store = await this.store();
    const ledgerBytes = await store.sizeBytes();
    largest.ledgerBytes = Math.max(largest.ledgerBytes, ledgerBytes);
    largest.totalBytes = Math.max(largest.totalBytes, ledgerBytes + (await statements.sizeBytes()));
    await pruneOldest({ context, store, statements, enrolled: memberNamed(context, KEEPER) }, head);
  }

  /** Wraps a port so that the street's clock stands still during real disk I/O. */
  #held<Port extends object>(port: Port): Port {
    return new Proxy(port, {
      get: (target, key) => {
        const value: unknown = Reflect.get(target, key);
        if (typeof value !== "function") return value;
        return (...given: unknown[]) => {
          const answer: unknown = value.apply(target, given);
          return answer instanceof Promise ? this.street.clock.hold(answer) : answer;
        };
      },
    });
  }
}

function wishOf({ next, state }: LedgerService, away: readonly MemberId[]): Wish | undefined {
  const keeper = memberNamed(next, KEEPER).id;
  if (state.height % TOP_UP_BLOCKS === 1)
    return { content: { kind: "issue", to: keeper, amount: microCoins(50_000_000n) } };
  if (state.pendingChange !== null) return undefined;
  const [back] = state.roster.suspended;
  if (back !== undefined) return { content: { kind: "roster", change: { kind: "reinstate", member: back } } };
  const member = away.find((id) => state.absences.get(id) === ABSENT_CERTIFICATES);
  return member && { signer: keeper, content: { kind: "roster", change: { kind: "suspend", member } } };
}
