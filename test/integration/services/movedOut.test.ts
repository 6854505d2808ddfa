/** A gateway that has moved out says so, and prunes by the clock because it receives no further blocks. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { openArchive } from "../../../agent/core/ledger/reports/archive.ts";
import { GRID_ADMIN } from "../../../agent/core/ledger/state/transaction.ts";
import { enrolledMember } from "../../../agent/core/membership/enrolment.ts";
import { laterInterval } from "../../../agent/core/metering/interval.ts";
import { DAY_MS } from "../../../agent/core/units.ts";
import { presentAfterMove } from "../../../agent/services/duties/departure.ts";
import { KEEPER_CHECK_MS } from "../../../agent/services/duties/ledgerKeeper.ts";
import { memoryClockNotes } from "../../support/fakes/memoryClockNotes.ts";
import { memoryStatements } from "../../support/fakes/memoryStatements.ts";
import { signTransaction } from "../../support/ledger/chainBuilder.ts";
import { signPolicy, testPolicy } from "../../support/ledger/testPolicy.ts";
import { headStateOf } from "../../support/streets/agedStreet.ts";
import { enrolmentOf, MemoryStreet } from "../../support/streets/memoryStreet.ts";

const idOf = (name) => enrolledMember(enrolmentOf(name).body);
const ENERGIES = { dep1: [700, 200], dep4: [0, 300] };

/** dep4 has been removed from a street that keeps 60 days. Only dep4 and the cut-off member dep3 still run. */
async function afterMove() {
  const notes = { dep3: memoryClockNotes(), dep4: memoryClockNotes() };
  const street = new MemoryStreet({
    gateways: 4,
    policiesFrom: (from) => [signPolicy(testPolicy(from, { to: laterInterval(from, 9_000), keepDays: 60 }))],
    moreModules: (name) => ({ clockNotes: notes[name] }),
  });
  for (const name of ["dep3", "dep4"]) street.gateway(name).storeDisk.statements = memoryStatements();
  // A restart builds the gateway's modules again, now with the archive.
  for (const { name } of street.gateways) await street.restart(name);
  await street.pass(3, ENERGIES);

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

test("it is told that it has left, and keeps only its statements and the last block after 60 days", async () => {
  const street = await afterMove();
  const { agent, storeDisk } = street.gateway("dep4");
  const { notices, ledger } = await agent.status();
  assert.equal(
    notices.map(({ code }) => code),
    ["MEMBERSHIP_ENDED"],
  );

  // No outage is long enough to need a confirmation of the clock.
  for (const days of [20, 20, 19]) assert.equal(await basesAfter(street, days, ["dep3", "dep4"]), [0, 0]);
  assert.equal(await basesAfter(street, 1, ["dep3", "dep4"]), [0, ledger.height]);

  const archive = openArchive(street.context, await storeDisk.statements.archive(1));
  assert.is(archive.value.closing.height, ledger.height);
  assert.equal(await basesAfter(street, 1), [ledger.height]);
  assert.equal(street.gateway("dep4").faults, []);
  await street.stop();
});

test("a clock that has jumped ahead deletes nothing, whether the gateway was running or not", async () => {
  const street = await afterMove();
  street.clock.stepWall(400 * DAY_MS);
  await street.clock.advance(2 * KEEPER_CHECK_MS);
  assert.is(street.gateway("dep4").storeDisk.base ?? 0, 0);
  assert.equal(await basesAfter(street, 0), [0]);
  await street.stop();
});

test("the clock counts only after a move, and once a home that stays has the accounts", async () => {
  const street = await afterMove();
  const head = headStateOf(street.gateway("dep4").storeDisk);
  await street.stop();
  const prunes = ({ self = "dep4", treasurer, ...more }) => {
    const modules = { context: street.context, clock: street.clock, enrolled: { id: idOf(self) }, ...more };
    const removed = [...head.roster.removed, idOf("dep2")];
    const state = { ...head, roster: { ...head.roster, removed } };
    return (
      presentAfterMove(modules, { ...state, treasurer: treasurer && { gateway: idOf(treasurer) } }) !== null
    );
  };
  const withBills = { leastKeptDays: () => 800 };

  const cases = [
    [{}, true],
    [{ self: "dep3" }, false],
    [{ treasurer: "dep4" }, false],
    [{ keepsCommunity: () => true }, false],
    [withBills, false],
    [{ ...withBills, treasurer: "dep2" }, false],
    [{ ...withBills, treasurer: "dep1" }, true],
  ];
  for (const [facts, expected] of cases) assert.is(prunes(facts), expected, JSON.stringify(facts));
});

test.run();
