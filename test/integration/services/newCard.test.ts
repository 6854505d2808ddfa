/** What a gateway with a new SD card does while it catches up, and once it has fetched the older blocks. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { allPayments } from "../../../agent/app/accounts/street/paymentsArchive.ts";
import type { ReadAccounts } from "../../../agent/app/accounts/street/streetAccounts.ts";
import { BILL_FILE_NAME } from "../../../agent/config/policy/billFileName.ts";
import { toHex } from "../../../agent/core/bytes.ts";
import type { LedgerState } from "../../../agent/core/ledger/state/state.ts";
import { type Height, microCoins } from "../../../agent/core/units.ts";
import { Ballots } from "../../../agent/services/duties/ballots.ts";
import { ledgerHistory } from "../../../agent/services/ledger/ledgerHistory.ts";
import { Audit } from "../../../agent/services/records/audit.ts";
import type { RecordsModules } from "../../../agent/services/records/recordsContext.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { emptyStoreDisk, memoryStore } from "../../support/fakes/memoryStore.ts";
import { memberNamed } from "../../support/ledger/chainBuilder.ts";
import { commitPaper, paperLedger, type Wish } from "../../support/ledger/paperLedger.ts";
import { MemoryStreet } from "../../support/streets/memoryStreet.ts";

const test = suite("a new SD card");
const { context } = new MemoryStreet({
  gateways: 3,
  termMax: 4,
  mode: "grid-tied",
  amendGenesis: () => ({ records: { keepers: null, copies: 2, inquiryDays: 0 } }),
});
const self = memberNamed(context, "dep1");

/** Commits a block for each entry, and returns the ledger with its states by height. */
async function ledgerWith(wishes: readonly (Wish | undefined)[]) {
  const store = memoryStore(emptyStoreDisk());
  const ledger = await paperLedger(context, store);
  const states = [ledger.state];
  for (const wish of wishes) {
    await commitPaper(ledger, { intervals: [[]], wish });
    states.push(ledger.state);
  }
  return { store, ledger, states };
}

test("casts a ballot only when it has caught up", async () => {
  const { ledger } = await ledgerWith([]);
  const castAt: number[] = [];
  const submit = async () => castAt.push(ledger.state.height);
  const isBehind = () => ledger.state.height < 11;
  new Ballots({
    context,
    ledger,
    self: self.id,
    mayVote: () => true,
    isBehind,
    submit,
    logger: eventLog(),
  }).start();
  while (isBehind()) await commitPaper(ledger, { intervals: [[]] });
  assert.equal(castAt, [11]);
});

test("adds the payments of the older blocks to the treasurer's archive", () =>
  withTemporaryDirectory(async (dataDirectory) => {
    await writeFile(join(dataDirectory, BILL_FILE_NAME), "");
    const amount = microCoins(5n);
    const paid = {
      content: { kind: "payment", account: self.id, amount, reason: "paid", booksBack: null },
    } as const;
    const { store, ledger, states } = await ledgerWith([paid, undefined, paid]);
    const source = { block: (at: Height) => store.block(at), history: ledgerHistory(store) };
    const paymentsAbove = async (base: LedgerState) => {
      const { payments, knownFrom } = await allPayments({
        ledger: { source, context, base, head: ledger.state },
        state: ledger.state,
        genesis: context.genesis,
        waiting: [],
        households: [{ keys: new Set([self.id]), account: "0001" }],
        modules: { dataDirectory },
      } as unknown as ReadAccounts);
      return [payments.map(({ sequence }) => sequence), knownFrom];
    };
    assert.equal(await paymentsAbove(states[2]!), [[2], states[2]!.nextInterval]);
    assert.equal(await paymentsAbove(states[0]!), [[1, 2], 0]);
    assert.equal(await paymentsAbove(states[2]!), [[1, 2], 0], "pruning loses none");
  }));

test("adds the access decisions of the older blocks to the audit log", async () => {
  const decision = {
    request: "00".repeat(8),
    reader: toHex(self.publicKey),
    owner: self.id,
    span: { from: 0, to: 900 },
    atSeconds: 900,
    outcome: "owner",
  } as const;
  const decided = {
    signer: self.id,
    content: { kind: "records", act: { kind: "decisions", decisions: [decision] } },
  } as const;
  const { store: whole, ledger } = await ledgerWith([decided, decided, undefined, decided]);
  const store = { base: 3, block: async (at: Height) => (at < store.base ? null : whole.block(at)) };
  const files = { read: async () => null, write: async () => {} };
  const modules = { store, ledger, files, self: self.id, isStopping: () => false };
  const audit = new Audit(modules as unknown as RecordsModules);
  await audit.open();
  const heightsFrom = async (base: number) => {
    store.base = base;
    await audit.follow();
    return audit.entries.map(({ height }) => height);
  };
  assert.equal([await heightsFrom(3), await heightsFrom(2), await heightsFrom(0)], [[4], [4, 2], [4, 2, 1]]);
});

test.run();
