/** A gateway that receives no further blocks prunes by the clock, whether it has moved out or its street stands still. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { statusText } from "../../../agent/cli/gateway/status.ts";
import { isReduced } from "../../../agent/core/ledger/chain/reducedState.ts";
import { openArchive } from "../../../agent/core/ledger/reports/archive.ts";
import { GRID_ADMIN } from "../../../agent/core/ledger/state/transaction.ts";
import { enrolledMember } from "../../../agent/core/membership/enrolment.ts";
import { laterInterval } from "../../../agent/core/metering/interval.ts";
import { DAY_MS, HOUR_MS } from "../../../agent/core/units.ts";
import { KEEPER_CHECK_MS } from "../../../agent/services/duties/ledgerKeeper.ts";
import { pruningTime } from "../../../agent/services/duties/pruningTime.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { memoryClockNotes } from "../../support/fakes/memoryClockNotes.ts";
import { memoryStatements } from "../../support/fakes/memoryStatements.ts";
import { signTransaction } from "../../support/ledger/chainBuilder.ts";
import { signPolicy, testPolicy } from "../../support/ledger/testPolicy.ts";
import { headStateOf } from "../../support/streets/agedStreet.ts";
import { enrolmentOf, MemoryStreet } from "../../support/streets/memoryStreet.ts";
import { TotalsGateway } from "../../support/streets/totalsStreet.ts";

const idOf = (name) => enrolledMember(enrolmentOf(name).body);
const ENERGIES = { dep1: [700, 200], dep4: [0, 300] };

/** Returns a street without a named treasurer that keeps 60 days, after five intervals. */
async function runningStreet(gateways, options = {}, modules = {}) {
  const notes = Object.fromEntries([1, 2, 3, 4, 5].map((number) => [`dep${number}`, memoryClockNotes()]));
  const street = new MemoryStreet({
    gateways,
    ...options,
    policiesFrom: (from) => [signPolicy(testPolicy(from, { to: laterInterval(from, 9_000), keepDays: 60 }))],
    moreModules: (name) => ({ ...modules, clockNotes: notes[name] }),
  });
  for (const { storeDisk } of street.gateways) storeDisk.statements = memoryStatements();
  // A restart builds the gateway's modules again, now with the archive.
  for (const { name } of street.gateways) await street.restart(name);
  await street.pass(5, ENERGIES);
  return Object.assign(street, { confirmTime: (name) => notes[name].noteTrusted(street.clock.nowMs()) });
}

/** dep4 has been removed. Only dep4 and the cut-off member dep3 still run. */
async function afterMove(modules = {}) {
  const street = await runningStreet(4, {}, modules);
  const content = { kind: "roster", change: { kind: "revoke", member: idOf("dep4") } };
  const signed = signTransaction(street.context, { signer: GRID_ADMIN, sequence: 1, content });
  await street.gateway("dep1").agent.governance.take(signed, "taken");
  await street.pass(5, ENERGIES);
  for (const name of ["dep1", "dep2"]) await street.gateway(name).stop();
  return street;
}

/** Switches the gateways off for some days, and returns the lowest block of each once they have run for a while. */
async function basesAfter(street, days, names = ["dep4"]) {
  for (const name of ["dep3", "dep4"]) await street.gateway(name).stop();
  street.clock.leapTo(street.clock.nowMs() + days * DAY_MS);
  for (const name of names) await street.restart(name);
  await street.clock.advance(2 * KEEPER_CHECK_MS + 1_000);
  return names.map((name) => street.gateway(name).storeDisk.base ?? 0);
}

test("it is told that it has left, and keeps only its own part of the blocks and states after 60 days", async () => {
  const street = await afterMove();
  const { agent, storeDisk } = street.gateway("dep4");
  const { notices, ledger } = await agent.status();
  assert.equal(
    notices.map(({ code }) => code),
    ["MEMBERSHIP_ENDED"],
  );

  for (const days of [20, 20, 19]) assert.equal(await basesAfter(street, days), [0]);
  assert.equal(await basesAfter(street, 1), [ledger.height]);

  const archive = openArchive(street.context, await storeDisk.statements.archive(1));
  assert.is(archive.value.closing.height, ledger.height);
  for (const { members, money } of [archive.value.closing, headStateOf(storeDisk)])
    assert.equal([[...members.keys()], [...money.accounts.keys()]], [[idOf("dep4")], [idOf("dep4")]]);
  assert.ok(isReduced(storeDisk.blocks.at(-1).block));
  const { votes, held } = street.gateway("dep4").voteDisk;
  assert.equal([votes.length > 0, votes.some(({ basis }) => basis !== null), held], [true, false, null]);

  // The gateway still starts from that state.
  assert.equal(await basesAfter(street, 1), [ledger.height]);
  assert.equal(street.gateway("dep4").faults, []);
  await street.stop();
});

test("a DSO that has left says nothing about the street's present state, and takes no change", async () => {
  const street = await runningStreet(4);
  const { dsoName } = (await street.gateway("dep1").agent.status()).office;
  const { agent } = street.gateway(dsoName);
  const revoke = (name, sequence) => {
    const content = { kind: "roster", change: { kind: "revoke", member: idOf(name) } };
    return signTransaction(street.context, { signer: GRID_ADMIN, sequence, content });
  };
  await agent.governance.take(revoke(dsoName, 1), "taken");
  await street.pass(5, ENERGIES);

  const status = await agent.status();
  const text = statusText(status, false);
  assert.is(status.office.dsoName, dsoName);
  assert.match(text, `${dsoName} has left the street.`);
  assert.match(text, "no longer a member of the street");
  assert.not.match(text, /\byet\b.*street|street yet|online|offline|quorum|DSO|network/);

  const other = dsoName === "dep1" ? "dep2" : "dep1";
  assert.is((await agent.governance.take(revoke(other, 2), "taken")).code, "MEMBERSHIP_ENDED");
  await street.stop();
});

test("a gateway that was unplugged before its removal keeps only the newest block, once its clock is confirmed", async () => {
  const street = await runningStreet(4);
  await street.stop();
  const { storeDisk } = street.gateway("dep4");
  const newest = storeDisk.blocks.at(-1);
  const { state } = storeDisk;
  assert.equal(await basesAfter(street, 500), [0]);

  await street.confirmTime("dep4");
  assert.equal(await basesAfter(street, 0), [newest.height]);
  assert.equal([storeDisk.blocks.filter(Boolean), storeDisk.state], [[newest], state]);
  await street.stop();
});

test("a gateway that has missed its removal keeps trusting its clock across restarts, and prunes", async () => {
  const street = await runningStreet(4);
  await street.stop();
  const newest = street.gateway("dep4").storeDisk.blocks.at(-1);
  for (const days of [20, 20, 19]) assert.equal(await basesAfter(street, days), [0]);
  assert.equal(await basesAfter(street, 2), [newest.height]);
  await street.stop();
});

test("a street that stood still for longer than its retention resumes, and two gateways have every block", async () => {
  // Long intervals keep the catching up short.
  const street = await runningStreet(5, { intervalMs: HOUR_MS });
  // dep5 falls behind, so it needs a block that the ordinary homes will have pruned.
  await street.gateway("dep5").stop();
  await street.pass(3, ENERGIES);
  await street.stop();
  const blocks = street.gateway("dep1").storeDisk.blocks.slice();
  const bases = () => street.gateways.map(({ storeDisk }) => storeDisk.base ?? 0);

  // Each gateway first runs alone.
  street.clock.leapTo(street.clock.nowMs() + 61 * DAY_MS);
  for (const { name } of street.gateways) {
    await street.confirmTime(name);
    await street.restart(name);
    await street.clock.advance(KEEPER_CHECK_MS + 1_000);
    await street.gateway(name).stop();
  }
  const behind = street.gateway("dep5").storeDisk.blocks.length;
  assert.equal(bases(), [0, 0, blocks.length, blocks.length, behind]);

  // The three ordinary homes and one other are the quorum.
  const quorum = ["dep3", "dep4", "dep5", "dep1"];
  for (const name of quorum) await street.restart(name);
  // The street first waits for the readings of the absent home.
  const hasResumed = (name) => street.gateway(name).storeDisk.blocks.length > blocks.length;
  for (let seconds = 0; seconds < 3_600 && !quorum.every(hasResumed); seconds += 1)
    await street.clock.advance(1_000);
  await street.stop();
  for (const name of quorum) {
    assert.equal([hasResumed(name), street.gateway(name).faults], [true, []], name);
  }
  assert.equal(street.gateway("dep1").storeDisk.blocks.slice(0, blocks.length), blocks);
});

test("a gateway that has its removal prunes after a long time without power, and keeps its statement", async () => {
  const street = await afterMove();
  const { agent, storeDisk } = street.gateway("dep4");
  const { height } = (await agent.status()).ledger;
  const statement = () =>
    withTemporaryDirectory(async (data) => {
      const queries = new TotalsGateway({ context: street.context, disk: storeDisk }, data, "dep4").queries(
        () => ({}),
      );
      const { lines } = await queries.lines({ from: 0, to: 1e9, limit: 1_000 });
      return { lines, sums: await queries.sums([0, 1e9]) };
    });
  const before = await statement();
  assert.equal(await basesAfter(street, 30), [0]);
  assert.equal(await basesAfter(street, 31), [height]);

  assert.ok(isReduced(storeDisk.blocks.at(-1).block));
  assert.ok(before.lines.length > 0);
  assert.equal(await statement(), before);
  await street.stop();
});

test("a clock that has jumped ahead deletes nothing of a member, whether the gateway was running or not", async () => {
  const street = await afterMove();
  street.clock.stepWall(400 * DAY_MS);
  await street.clock.advance(2 * KEEPER_CHECK_MS);
  assert.is(street.gateway("dep3").storeDisk.base ?? 0, 0);
  assert.equal(await basesAfter(street, 0, ["dep3"]), [0]);
  await street.stop();
});

test("a gateway that has left with the accounts prunes after 800 days, and only by a trusted clock", async () => {
  const street = await afterMove({ leastKeptDays: () => 800 });
  const { height } = (await street.gateway("dep4").agent.status()).ledger;
  await street.stop();
  street.clock.leapTo(street.clock.nowMs() + 799 * DAY_MS);
  await street.confirmTime("dep4");
  assert.equal(await basesAfter(street, 0), [0]);
  assert.equal(await basesAfter(street, 30), [0]);

  await street.confirmTime("dep4");
  assert.equal(await basesAfter(street, 0), [height]);
  await street.stop();
});

test("the less the street needs a gateway's blocks, the less its clock must be trusted", async () => {
  const street = await afterMove();
  const head = headStateOf(street.gateway("dep4").storeDisk);
  await street.stop();
  const nowMs = () => street.clock.nowMs();
  const clocks = {
    unset: { nowMs, trust: () => "unsynchronised", jump: () => null },
    unconfirmed: { nowMs, trust: () => "unsynchronised", jump: () => ({ kind: "start", knownMs: 0 }) },
    trusted: { nowMs, trust: () => "synchronised", jump: () => null },
  };
  const countingClocks = ({ self, treasurer, points, awaitsSuccessors = false, ...more }) => {
    const modules = { context: street.context, enrolled: { id: idOf(self) }, ...more };
    const roster = { ...head.roster, removed: [...head.roster.removed, idOf("dep2")], points };
    const state = { ...head, roster, treasurer: treasurer && { gateway: idOf(treasurer) } };
    const counts = (name) =>
      pruningTime({ ...modules, clock: clocks[name] }, state, awaitsSuccessors) !== null;
    return Object.keys(clocks).filter(counts);
  };
  const member = { self: "dep3" };
  const former = { self: "dep4" };
  const withBills = { leastKeptDays: () => 800 };

  const cases = [
    [member, ["trusted"]],
    [{ ...member, treasurer: "dep3" }, []],
    [{ ...member, ...withBills }, []],
    [{ ...member, ...withBills, treasurer: "dep2" }, []],
    [{ ...member, ...withBills, treasurer: "dep1" }, ["trusted"]],
    [former, ["unconfirmed", "trusted"]],
    [{ ...former, ...withBills, treasurer: "dep1" }, ["unconfirmed", "trusted"]],
    [{ ...former, awaitsSuccessors: true }, ["trusted"]],
    [{ ...former, treasurer: "dep4" }, ["trusted"]],
    [{ ...former, ...withBills }, ["trusted"]],
    [{ ...former, ...withBills, treasurer: "dep2" }, ["trusted"]],
    [{ ...former, points: [{ gateway: idOf("dep4") }] }, []],
    [{ ...former, keepsCommunity: () => true }, []],
  ];
  for (const [facts, expected] of cases) assert.equal(countingClocks(facts), expected, JSON.stringify(facts));
});

test.run();
