/**
 * A site's ledger of plain objects, which needs no signatures and has only four intervals a day. Tests count its intervals
 * from 29 March 2025 in UTC. The ledger begins at -2, so interval `n` is usually in block `n + 3`.
 */

import { Bookkeeper } from "../../../agent/app/accounts/site/bookkeeper.ts";
import { decode } from "../../../agent/core/codec.ts";
import { hashOf } from "../../../agent/core/hash.ts";
import { addTo } from "../../../agent/core/integers.ts";
import { genesisState } from "../../../agent/core/ledger/state/context.ts";
import {
  GRID_ADMIN,
  MAX_TRANSACTION_BYTES,
  signedTransaction,
} from "../../../agent/core/ledger/state/transaction.ts";
import { bookingPostings } from "../../../agent/core/site/accountSteps.ts";
import { holderAt, withTenancy } from "../../../agent/core/site/tenancy.ts";
import { LocalTime } from "../../../agent/input/localTime.ts";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { testContext } from "../ledger/chainBuilder.ts";
import { testPolicy } from "../ledger/testPolicy.ts";
import { FLAT_1, FLAT_2 } from "./inventedSite.ts";

export const INTERVAL_MS = 6 * 3_600_000;
export const BEGIN = Date.UTC(2025, 2, 29) / INTERVAL_MS;

const context = testContext(1, { intervalMs: INTERVAL_MS, firstInterval: BEGIN - 2 });
const time = new LocalTime("UTC");
const gateway = context.roster.members[0].id;
const POINTS = ["flat-1", "flat-2"].map((name) => {
  const meters = [{ serial: `meter-of-${name}`, role: "consumption", fuel: null }];
  return { name, kind: "flat", meters, ratingW: 11_000, gateway };
});

/** Runs `act` with a ledger whose two blocks have listed two flats. Each flat then costs one coin in each interval. */
export function withSiteLedger(act) {
  return withTemporaryDirectory((dataDirectory) => act(new SiteLedger(dataDirectory)));
}

class SiteLedger {
  /** A test changes this to prune the ledger, to rewind it, or to give one block another hash. */
  stored = { base: 0, head: null, replaced: null };
  /** The heights of the blocks whose content a keeper has read. */
  reads = [];
  waiting = [];
  #states = [genesisState(context)];
  #blocks = [null];

  agent = {
    submit: async (bytes) =>
      this.waiting.push(decode(bytes, signedTransaction, MAX_TRANSACTION_BYTES).value.transaction),
    changes: async () => ({ changes: [] }),
    /** A caller that waits for a transaction gets a new block. */
    dso: async () => ({ nextAdminSequence: this.settle().sequences.get(GRID_ADMIN) + 1 }),
  };

  constructor(dataDirectory) {
    this.dataDirectory = dataDirectory;
    this.waiting.push({ content: { kind: "roster", change: { kind: "points", listed: POINTS } } });
    this.until(0);
  }

  state = () => this.#states.at(-1);

  /** Adds a transaction with these steps to the waiting ones. */
  sign = (...steps) => {
    const sequence = this.state().sequences.get(GRID_ADMIN) + this.waiting.length + 1;
    this.waiting.push({ signer: GRID_ADMIN, sequence, content: { kind: "accounts", steps } });
  };

  until = (end, intervalsPerBlock = 1) => {
    while (this.state().nextInterval < BEGIN + end) this.settle(intervalsPerBlock);
  };

  settle = (count = 1) => {
    const before = this.state();
    const { nextInterval: from } = before;
    const intervals = Array.from({ length: count }, (_, at) => settledInterval(before, from + at));
    const waiting = this.waiting.splice(0);
    const state = stateAfter(before, intervals, waiting);
    const transactions = waiting.map((transaction) => ({ signed: { transaction }, refusal: null }));
    const header = { height: state.height, from, to: from + count - 1 };
    this.#states.push(state);
    this.#blocks.push({
      block: { header, body: { late: [], intervals, transactions } },
      stored: { height: state.height, blockHash: state.head },
    });
    return state;
  };

  /** Returns a keeper that gets the states and blocks without decoding and verifying them. */
  newKeeper = (place = {}) => {
    const { stored, reads, dataDirectory } = this;
    const head = () => this.#states.at(stored.head ?? -1);
    const has = (at) => stored.base <= at && at <= head().height;
    const block = async (at) => {
      if (at === stored.replaced) return { blockHash: "another" };
      return has(at) ? this.#blocks[at].stored : null;
    };
    const keeper = new Bookkeeper({ block }, { context, dataDirectory, time, ...place });
    const blocks = this.#blocks;
    const policies = [{ policy: testPolicy(context.genesis.firstInterval) }];
    return Object.assign(keeper, {
      states: async () => ({ context, head: { ...head(), policies }, base: this.#states[stored.base] }),
      async *blocks(first, last) {
        for (let at = first; at <= last && has(at); at += 1) {
          reads.push(at);
          yield blocks[at];
        }
      },
    });
  };
}

function settledInterval({ accounts }, interval) {
  const charges = (interval < BEGIN ? [] : [FLAT_1, FLAT_2]).map((point) => {
    const account = holderAt(accounts?.tenancies ?? [], point, interval);
    return { point, account, amount: -1_000_000n, standing: 0n };
  });
  return { interval, outcome: { trades: [], residuals: [] }, settlement: null, readings: [], charges };
}

function stateAfter(state, intervals, transactions) {
  const steps = (kind) =>
    transactions.flatMap(({ content }) => content.steps ?? []).filter((step) => step.kind === kind);
  const balances = new Map([...state.money.accounts, ["supplier", 1n]]);
  const postings = [
    ...intervals.flatMap(({ charges }) => charges),
    ...steps("book").flatMap(bookingPostings),
  ];
  for (const { account, amount } of postings) addTo(balances, account, amount);
  const { tenancies = [], bills = 0 } = state.accounts ?? {};
  const accounts = {
    tenancies: steps("tenancy").reduce(withTenancy, tenancies),
    bills: bills + steps("bill").length,
  };
  return {
    ...state,
    height: state.height + 1,
    head: hashOf(Uint8Array.of(state.height)),
    nextInterval: state.nextInterval + intervals.length,
    roster: { ...state.roster, points: POINTS },
    sequences: new Map([[GRID_ADMIN, (state.sequences.get(GRID_ADMIN) ?? 0) + transactions.length]]),
    money: { ...state.money, accounts: balances },
    accounts: state.height < 2 ? undefined : accounts,
  };
}
