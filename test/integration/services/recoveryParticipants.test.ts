/** Requested recoveries in which some gateways cannot take part, do not confirm, have no vote or return too late. */

import { test } from "uvu";
import * as assert from "uvu/assert";
import { failsWith } from "../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { RecoveringStreet, withStandstill } from "../../support/streets/recoveringStreet.ts";
import { adminRecover, loseVoteJournal, reportsOf } from "../../support/streets/recovery.ts";

const COMPLETE = { kind: "complete" } as const;
const faultsOn = async (world, name) =>
  (await world.street.gateway(name).agent.status()).health.faults
    .map(({ code }) => code)
    .filter((code) => code.startsWith("RECOVERY_"));

async function request(world, gone, without = []) {
  const review = await world.sign("dep1", { kind: "request", gone, without });
  await world.pass(3);
  return review;
}

async function confirm(world, ...names) {
  assert.equal(
    await world.confirm(...names),
    names.map(() => "ok"),
  );
  await world.pass(9);
}

test("a gateway that cannot install a genesis takes no request, and nobody renounces for it", () =>
  withStandstill(4, ["dep3", "dep4"], async (world) => {
    world.readOnly.add("dep1");
    await failsWith(() => request(world, ["dep3", "dep4"]), "RECOVERY_UNABLE");

    world.readOnly.clear();
    await request(world, ["dep3", "dep4"]);
    await world.confirm("dep1", "dep2");
    world.readOnly.add("dep1");
    await world.pass(9);
    assert.equal([world.stages("dep1", "dep2"), world.renounced()], [["insufficient", "insufficient"], []]);
  }));

test("a request that cannot be enough asks no household, and its replacement succeeds", () =>
  withStandstill(4, ["dep3", "dep4"], async (world) => {
    loseVoteJournal(world.street.gateway("dep3"));
    await world.switchOn("dep3");
    await world.pass(60);
    assert.equal((await request(world, ["dep4"])).lost, []);
    assert.equal([world.stages("dep2"), await faultsOn(world, "dep2")], [["insufficient"], []]);
    assert.equal(await world.confirm("dep2"), ["RECOVERY_OUTDATED"]);

    assert.equal((await request(world, ["dep4"])).lost, ["dep4"]);
    await confirm(world, "dep1", "dep2", "dep3");
    assert.equal((await world.sign("dep1", COMPLETE)).late, []);
  }));

test("a home that the GridAdmin plans without does not renounce, is named in the review, and stays a member", () =>
  withStandstill(4, ["dep3", "dep4"], async (world) => {
    await request(world, ["dep3", "dep4"]);
    await confirm(world, "dep1", "dep2");
    await world.switchOn("dep3");
    await world.pass(5);
    await failsWith(() => request(world, ["dep4"], ["nobody"]), "RECOVERY_OUTDATED");
    await failsWith(() => request(world, [], ["dep3"]), "RECOVERY_TOO_FEW");

    assert.equal((await request(world, ["dep4"], ["dep3"])).lost, ["dep4"]);
    await confirm(world, "dep1", "dep2");
    assert.equal([world.stages("dep3"), world.renounced()], [["signable"], ["dep1", "dep2"]]);
    assert.equal((await world.sign("dep1", COMPLETE)).late, ["dep3"]);

    await world.pass(5);
    assert.equal([world.stages("dep3"), await world.confirm("dep3")], [["offered"], ["ok"]]);
  }));

test("a suspended home confirms without renouncing, joins by itself, and cannot coordinate", async () => {
  const world = new RecoveringStreet(5);
  const homeOf = (name) =>
    world
      .recovery("dep1")
      .progress()
      .homes.find((home) => home.name === name);
  await world.street.start();
  await world.pass(4);
  world.switchOff("dep2");
  for (let tries = 0; tries < 30 && homeOf("dep2").isVoter; tries++) await world.pass(10);
  world.switchOff("dep4", "dep5");
  await world.pass(2);
  await world.switchOn("dep2");
  await world.pass(20);

  await failsWith(() => world.plan("dep2", { kind: "request", gone: ["dep4", "dep5"] }), "RECOVERY_UNABLE");
  await request(world, ["dep4", "dep5"]);
  await confirm(world, "dep1", "dep3");
  assert.equal((await world.plan("dep1", COMPLETE)).review.late, ["dep2", "dep5"]);
  assert.equal(await faultsOn(world, "dep2"), ["RECOVERY_WAITING"]);

  await confirm(world, "dep2");
  assert.equal([homeOf("dep2").state, world.renounced()], ["confirmed", ["dep1", "dep3"]]);
  assert.equal((await world.sign("dep1", COMPLETE)).late, ["dep5"]);
  await world.pass(4);
  assert.is(world.epochOf("dep2"), 1);
});

test("gateways that have seen the recovery sign no other after a restart, and the lost home is told", () =>
  withStandstill(4, ["dep3", "dep4"], async (world) => {
    await request(world, ["dep3", "dep4"]);
    await confirm(world, "dep1", "dep2");
    await world.sign("dep1", COMPLETE);
    await world.pass(6);
    await world.switchOn("dep3", "dep4");
    await world.pass(10);

    world.switchOff("dep1", "dep2", "dep3", "dep4");
    await world.switchOn("dep3", "dep4");
    assert.equal(world.stages("dep3", "dep4"), ["lost", "offered"]);
    await world.pass(6);
    for (const name of ["dep3", "dep4"])
      await failsWith(
        () => world.plan(name, { kind: "request", gone: ["dep1", "dep2"] }),
        "RECOVERY_OUTDATED",
      );
    assert.equal(await faultsOn(world, "dep3"), ["RECOVERY_DECLARED_LOST"]);
    assert.equal(await world.confirm("dep3", "dep4"), ["RECOVERY_DECLARED_LOST", "ok"]);
    assert.equal([world.epochOf("dep3"), world.epochOf("dep4")], [0, 1]);
  }));

test("the browser neither completes nor requests a recovery after a command has signed one", () =>
  withStandstill(4, ["dep3", "dep4"], (world) =>
    withTemporaryDirectory(async (directory) => {
      world.records.push(directory);
      await request(world, ["dep3", "dep4"]);
      await confirm(world, "dep1", "dep2");
      world.switchOff("dep1", "dep2");
      const reports = await reportsOf(world.street, ["dep1", "dep2"]);
      const blocks = world.street.gateway("dep1").storeDisk;
      assert.is(
        (await adminRecover(world.street, directory, { reports, blocks, rest: ["--lost=dep4"] })).exit,
        0,
      );

      await world.switchOn("dep1", "dep2");
      await world.pass(9);
      await failsWith(() => world.sign("dep1", COMPLETE), "RECOVERY_SECOND");
      await failsWith(() => request(world, ["dep3", "dep4"]), "RECOVERY_SECOND");
      assert.is(world.epochOf("dep1"), 0);
    }),
  ));

test.run();
