/** Every change that a gateway has accepted is applied once, or is reported as refused. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { adoptWaiting } from "../../../agent/app/admin/adoptWaiting.ts";
import {
  readPendingTransactions,
  storePendingTransaction,
} from "../../../agent/config/stored/pendingTransactions.ts";
import { encodeTransaction, type TransactionContent } from "../../../agent/core/ledger/state/transaction.ts";
import { microCoins } from "../../../agent/core/units.ts";
import type { ChangeStore } from "../../../agent/ports/changeStore.ts";
import { accepted } from "../../released/formats/vector.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { memoryChanges } from "../../support/fakes/memoryChanges.ts";
import { paymentsOf, signBatch } from "../../support/ledger/batchCases.ts";
import { byAdmin, successionOf } from "../../support/ledger/governedChain.ts";
import { enrolmentOf, MemoryStreet, type StreetOptions } from "../../support/streets/memoryStreet.ts";
import { adminRecover, renounceGateway, reportsOf } from "../../support/streets/recovery.ts";

const test = suite("the queue of changes");

async function running(options: Partial<StreetOptions> = {}) {
  const stores: Record<string, ChangeStore> = {};
  const moreModules = (name: string) => {
    stores[name] ??= memoryChanges();
    return { changeStore: stores[name] };
  };
  /** The heights for which dep1 has no block, as after a snapshot. */
  const skipped = { upTo: 0 };
  const wrapStore: StreetOptions["wrapStore"] = (name, store) =>
    Object.assign(Object.create(store), {
      block: async (at: never) => (name === "dep1" && at <= skipped.upTo ? null : store.block(at)),
    });
  const street = new MemoryStreet({ gateways: 3, rules: 5, moreModules, wrapStore, ...options });
  const first = await street.startGateway("dep1");
  await street.start(["dep1", ...(options.newcomers ?? [])]);
  await street.pass(2, {});
  const agent = (name: string) => street.gateway(name).agent;
  const to = street.context.roster.members[0]!.id;
  const submit = (
    name: string,
    first: number,
    contents: readonly TransactionContent[],
    replaces?: string[],
  ) =>
    agent(name).changes.submit(
      signBatch(street.context, contents, first).map((signed) => ({ signed })),
      replaces,
    );
  return {
    street,
    first,
    stores,
    skipped,
    agent,
    submit,
    issues: (...amounts: number[]) =>
      amounts.map((amount) => ({ kind: "issue", to, amount: microCoins(BigInt(amount)) }) as const),
    outcomes: (name: string) =>
      agent(name)
        .changes.list()
        .changes.map(({ state, code }) => code ?? state),
    notices: async (name: string) =>
      (await agent(name).status()).notices
        ?.map(({ code }) => code)
        .filter((code) => code.startsWith("CHANGE")),
    used: async (name: string) => (await agent(name).governance.dso()).nextAdminSequence - 1,
    restart: async (...names: string[]) => {
      for (const name of names) street.cutPower(name);
      for (const name of names) await street.restart(name);
    },
  };
}

const codeOf = (verdict: { kind: string; code?: string }) => verdict.code ?? verdict.kind;

test("a batch beyond one block and a ballot survive a power cut in the whole street", async () => {
  const { street, agent, submit, issues, outcomes, restart } = await running();
  const { changes } = accepted(await submit("dep1", 1, issues(1, 2, 3, 4, 5, 6, 7, 8, 9)));
  assert.is(new Set(changes.map(({ expectedAt }) => expectedAt)).size, 3);
  assert.is((await agent("dep1").governance.charter()).blocksBeforeAdminTransaction, 2);
  await agent("dep1").governance.castBallot("dep2");
  await restart("dep1", "dep2", "dep3");
  assert.equal(outcomes("dep1"), Array(10).fill("waiting"));
  await street.pass(6, {});
  assert.equal([outcomes("dep1"), outcomes("dep2")], [Array(10).fill("applied"), []]);
});

test("the neighbours deliver a change whose gateway does not return from the power cut", async () => {
  const { street, submit, issues, used, restart } = await running({ intervalMs: 60_000 });
  await street.clock.advance(20_000);
  accepted(await submit("dep1", 1, issues(1)));
  await street.clock.advance(2_000);
  assert.is(await used("dep2"), 0);
  street.cutPower("dep1");
  await restart("dep2", "dep3");
  await street.pass(3, {});
  assert.is(await used("dep2"), 1);
});

test("a batch is stored completely or not at all, and nothing is sent before it is stored", async () => {
  const { street, stores, submit, issues, outcomes, used } = await running();
  assert.match(
    JSON.stringify(await submit("dep1", 1, issues(1, 2, 3, 4, 5, 0))),
    /ISSUE_RANGE.*entry 6 of 6/,
  );
  assert.is(codeOf(await submit("dep1", 1, issues(...Array(1_201).fill(1)))), "CHANGES_TOO_MANY");
  stores.dep1!.keep = () => Promise.reject(new Error("the disk is full"));
  assert.is(await submit("dep1", 1, issues(1)).catch(codeOf), "TRANSACTION_NOT_DURABLE");
  await street.pass(3, {});
  assert.equal([outcomes("dep1"), await used("dep1")], [[], 0]);
});

test("admissions wait for each other on protocol version 5, and a later change cancels none", async () => {
  const { street, submit, issues, outcomes } = await running({ gateways: 5, newcomers: ["dep4", "dep5"] });
  for (const [at, name] of ["dep4", "dep5"].entries())
    accepted(
      await submit("dep1", at + 1, [
        { kind: "roster", change: { kind: "admit", enrolment: enrolmentOf(name), isVoter: false } },
      ]),
    );
  assert.is(codeOf(await submit("dep1", 2, issues(1))), "TRANSACTION_CONTRADICTED");
  accepted(await submit("dep1", 3, issues(1)));
  await street.pass(5, {});
  assert.equal(outcomes("dep1"), Array(3).fill("applied"));
});

test("a displaced batch stops, and its notice stays until each change is signed again or dismissed", async () => {
  const { street, agent, submit, issues, outcomes, notices, restart } = await running();
  const ids = accepted(await submit("dep1", 1, issues(1, 2, 3, 4, 5, 6, 7))).changes.map(({ id }) => id);
  await street.clock.advance(100);
  accepted(await submit("dep2", 5, issues(7)));
  street.cutPower("dep1");
  await street.pass(5, {});
  await street.restart("dep1");
  await street.pass(4, {});
  assert.equal(outcomes("dep1").slice(3), [
    "applied",
    "CHANGE_DISPLACED",
    "CHANGE_OVERTAKEN",
    "CHANGE_OVERTAKEN",
  ]);
  await restart("dep1");
  assert.equal([await notices("dep1"), await notices("dep2")], [["CHANGE_REFUSED"], []]);
  assert.is(
    codeOf(await submit("dep1", 6, issues(7), [ids[6]!])),
    "CHANGE_NOT_REPEATABLE",
    "dep2 made this change",
  );
  accepted(await submit("dep1", 6, issues(5), [ids[4]!]));
  assert.is(codeOf(await submit("dep1", 7, issues(5), [ids[4]!])), "CHANGE_NOT_REPEATABLE");
  accepted(await submit("dep1", 7, issues(6)));
  assert.is(codeOf(await agent("dep1").changes.markSeen([ids[0]!])), "CHANGE_NOT_REFUSED");
  assert.equal(await notices("dep1"), ["CHANGE_REFUSED"]);
  accepted(await agent("dep1").changes.markSeen([ids[6]!]));
  await restart("dep1");
  assert.equal(await notices("dep1"), []);
});

test("a booking that two gateways make at the same time is reported until it is dismissed", async () => {
  const { street, agent, submit, issues, outcomes, notices } = await running();
  accepted(await submit("dep1", 1, issues(7)));
  const { changes } = accepted(await submit("dep2", 2, issues(7, 8)));
  await street.pass(3, {});
  assert.equal(
    [outcomes("dep2"), await notices("dep2")],
    [["CHANGE_DOUBLED", "applied"], ["CHANGE_DOUBLED"]],
  );
  accepted(await agent("dep2").changes.markSeen([changes[0]!.id]));
  assert.equal(await notices("dep2"), []);
});

test("a refused payment is not signed again after an import of its amount, even one that waits elsewhere", async () => {
  const { street, agent, submit, issues, notices } = await running({ intervalMs: 60_000 });
  const typed = paymentsOf(street.context, 2, "2027-01-05, January");
  const imported = paymentsOf(street.context, 2, "2027-01-05");
  await street.clock.advance(20_000);
  const { changes } = accepted(await submit("dep1", 1, [...issues(1, 2, 3, 4), ...typed]));
  await street.clock.advance(100);
  accepted(await submit("dep2", 5, issues(5)));
  street.cutPower("dep1");
  await street.pass(3, {});
  await street.restart("dep1");
  await street.pass(1, {});
  assert.is(
    agent("dep1")
      .changes.list()
      .changes.filter(({ canSignAgain }) => canSignAgain).length,
    2,
  );
  for (const [at, name] of ["dep1", "dep2"].entries()) {
    accepted(await submit(name, 6 + at, [imported[at]!]));
    await street.clock.advance(100);
    assert.is(
      codeOf(await submit("dep1", 7 + at, [typed[at]!], [changes[4 + at]!.id])),
      "CHANGE_NOT_REPEATABLE",
    );
    assert.equal(await notices("dep1"), ["CHANGE_REFUSED"]);
  }
});

test("a change behind a missing number raises a notice until that number is used", async () => {
  const { street, submit, issues, outcomes, notices } = await running({ gateways: 1 });
  assert.is(codeOf(await submit("dep1", 9, issues(9))), "TRANSACTION_AHEAD");
  accepted(await submit("dep1", 2, issues(2)));
  await street.pass(2, {});
  assert.equal([outcomes("dep1"), await notices("dep1")], [["CHANGE_STUCK"], ["CHANGE_STUCK"]]);
  assert.is(codeOf(await submit("dep1", 1, issues(3, 4))), "CHANGE_STUCK");
  accepted(await submit("dep1", 1, issues(1)));
  await street.pass(2, {});
  assert.equal([outcomes("dep1"), await notices("dep1")], [["applied", "applied"], []]);
});

test("a waiting change states no time while the street makes no blocks", async () => {
  const { street, agent, submit, issues, outcomes } = await running({ intervalMs: 60_000 });
  for (const name of ["dep2", "dep3"]) street.cutPower(name);
  accepted(await submit("dep1", 1, issues(1)));
  await street.clock.advance(30_000);
  assert.equal(outcomes("dep1"), ["PEERS_TOO_FEW"]);
  await street.pass(10, {});
  assert.equal(
    [outcomes("dep1"), agent("dep1").changes.list().changes[0]?.expectedAt],
    [["LEDGER_STANDS"], null],
  );
  await street.restart("dep2");
  await street.pass(5, {});
  assert.equal(outcomes("dep1"), ["applied"]);
});

test("a waiting change states no time on a gateway that has renounced its epoch", async () => {
  const { street, submit, issues, outcomes } = await running({ gateways: 1 });
  accepted(await submit("dep1", 1, issues(1)));
  street.cutPower("dep1");
  await renounceGateway(street, "dep1");
  await street.restart("dep1");
  assert.equal(outcomes("dep1"), ["EPOCH_RENOUNCED"]);
});

test("a change of the former key is refused once its successor has taken over", async () => {
  const { street, agent, submit, issues, outcomes } = await running({ gateways: 1 });
  const { context } = street;
  accepted(await submit("dep1", 4, issues(4)));
  for (const [sequence, by] of [
    [1, "grid-admin"],
    [2, "next"],
  ] as const) {
    accepted(
      await agent("dep1").governance.take(
        byAdmin(context, sequence, successionOf(context, sequence, "grid-admin", by, "next"), by),
      ),
    );
    await street.pass(2, {});
  }
  assert.equal(outcomes("dep1"), ["CHANGE_KEY_REPLACED", "applied", "applied"]);
});

test("the list keeps the newest finished changes, and an idle queue writes nothing", async () => {
  const { street, stores, agent, submit, issues } = await running({ gateways: 1, rules: 6 });
  accepted(await submit("dep1", 1, issues(...Array(260).fill(1))));
  await street.pass(3, {});
  const { changes } = agent("dep1").changes.list();
  assert.equal([changes.length, changes[0]?.sequence, changes.at(-1)?.state], [256, 5, "applied"]);
  let writes = 0;
  stores.dep1!.keep = async () => void writes++;
  await street.pass(3, {});
  assert.is(writes, 0);
});

test("after missing blocks, no change is sent or offered for signing again", async () => {
  const { street, skipped, agent, submit, issues, used } = await running({ gateways: 1 });
  accepted(await submit("dep1", 1, issues(1, 2, 3, 4, 5)));
  await agent("dep1").changes.withdraw();
  accepted(await submit("dep1", 5, issues(6)));
  skipped.upTo = Infinity;
  await street.pass(3, {});
  const shown = agent("dep1")
    .changes.list()
    .changes.map(({ code, canSignAgain }) => [code, canSignAgain]);
  assert.equal([shown, await used("dep1")], [Array(6).fill(["CHANGE_OUTCOME_UNKNOWN", false]), 4]);
});

test("a booking that is held back is not sent once another gateway has made it", async () => {
  const { street, submit, issues, outcomes } = await running();
  accepted(await submit("dep1", 1, issues(1, 2, 3, 4, 5)));
  accepted(await submit("dep1", 6, issues(600)));
  await street.clock.advance(100);
  street.cutPower("dep1");
  await street.pass(5, {});
  accepted(await submit("dep2", 5, issues(600)));
  await street.pass(5, {});
  await street.restart("dep1");
  await street.pass(5, {});
  assert.equal(outcomes("dep1").slice(4), ["CHANGE_DISPLACED", "CHANGE_OVERTAKEN"]);
});

test("withdrawn changes free their numbers across a restart, and can be signed again", async () => {
  const { street, agent, submit, issues, outcomes, restart } = await running({ gateways: 1 });
  accepted(await submit("dep1", 1, issues(1, 2, 3, 4, 5, 6)));
  const { changes } = await agent("dep1").changes.withdraw();
  await restart("dep1");
  accepted(await submit("dep1", 5, issues(6), [changes[1]!.id]));
  await street.pass(3, {});
  assert.equal(outcomes("dep1").slice(3), ["applied", "CHANGE_WITHDRAWN", "CHANGE_WITHDRAWN", "applied"]);
});

test("a full disk hides neither an outcome nor a ballot, and both are stored afterwards", async () => {
  const { street, stores, agent, submit, issues, outcomes, restart } = await running({ gateways: 1 });
  accepted(await submit("dep1", 1, issues(1)));
  const { keep } = stores.dep1!;
  stores.dep1!.keep = () => Promise.reject(new Error("the disk is full"));
  await agent("dep1").governance.castBallot("dep1");
  await street.pass(3, {});
  assert.equal(outcomes("dep1"), ["applied", "applied"]);
  stores.dep1!.keep = keep;
  await street.pass(1, {});
  await restart("dep1");
  assert.equal(outcomes("dep1"), ["applied", "applied"]);
});

test("the refusal of an earlier change gives the notice a new subject", async () => {
  const { street, agent, submit, issues } = await running({ gateways: 1 });
  const subject = async () => {
    await street.pass(2, {});
    return (await agent("dep1").status()).notices!.find(({ code }) => code === "CHANGE_REFUSED")!.subject;
  };
  for (const sequence of [3, 1])
    accepted(await agent("dep1").governance.take(byAdmin(street.context, sequence, issues(0)[0]!), "taken"));
  const first = await subject();
  accepted(await submit("dep1", 2, issues(9)));
  assert.is.not(await subject(), first);
});

test("a waiting file of release 0.2.0 outlasts a full disk, and is not offered once a block has repeated it", () =>
  withTemporaryDirectory(async (data) => {
    const { street, first, stores, agent, submit, issues } = await running({ gateways: 2 });
    accepted(await submit("dep2", 1, issues(1, 9)));
    await street.pass(3, {});
    await storePendingTransaction(data, 1, encodeTransaction(byAdmin(street.context, 1, issues(9)[0]!)));
    const { keep } = stores.dep1!;
    const filesLeft = [] as number[];
    for (const write of [() => Promise.reject(new Error("the disk is full")), keep]) {
      stores.dep1!.keep = write;
      await adoptWaiting(data, first, [], eventLog());
      filesLeft.push((await readPendingTransactions(data)).length);
    }
    const [change] = agent("dep1").changes.list().changes;
    assert.equal([filesLeft, change?.code, change?.canSignAgain], [[1, 0], "CHANGE_DISPLACED", false]);
  }));

test("a recovery names a lost voter that joined after the founding", () =>
  withTemporaryDirectory(async (directory) => {
    const { street, submit } = await running({ gateways: 4, newcomers: ["dep4"] });
    accepted(
      await submit("dep1", 1, [
        { kind: "roster", change: { kind: "admit", enrolment: enrolmentOf("dep4"), isVoter: true } },
      ]),
    );
    await street.pass(4, {});
    const names = ["dep1", "dep2", "dep3"];
    for (const name of names) street.cutPower(name);
    const reports = await reportsOf(street, names);
    const blocks = street.gateway("dep1").storeDisk;
    const run = await adminRecover(street, directory, {
      reports,
      blocks,
      rest: ["--lost", "dep4", "--json"],
    });
    assert.equal(run.json().lost, ["dep4"]);
  }));

test.run();
