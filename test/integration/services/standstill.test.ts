/** After a standstill, the street fetches the waiting readings before it closes their intervals, but not for ever. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { GRID_ADMIN } from "../../../agent/core/ledger/state/transaction.ts";
import { microCoins } from "../../../agent/core/units.ts";
import { signTransaction } from "../../support/ledger/chainBuilder.ts";
import { signPolicy, testPolicy } from "../../support/ledger/testPolicy.ts";
import { type Lie, lyingPeer } from "../../support/streets/lyingPeer.ts";
import { MemoryStreet, type StreetOptions } from "../../support/streets/memoryStreet.ts";

const test = suite("a street of four after a standstill");

const INTERVAL_MS = 30_000;
/** Two intervals, because those are shorter than ten minutes. */
const WAIT_MS = 60_000;
const DISK_MS = 20;
/** Only a proposal is this large. */
const PROPOSAL_BYTES = 4_000;
const NAMES = ["dep1", "dep2", "dep3", "dep4"];
const ENERGIES = { dep1: [60, 10], dep2: [0, 20], dep3: [0, 15], dep4: [0, 10] } as const;

/** Runs a street for three intervals, and then cuts all its links in the middle of the fourth. */
async function withStandstill(
  run: (street: MemoryStreet) => Promise<void>,
  options: Partial<StreetOptions> = {},
): Promise<void> {
  const street = new MemoryStreet({ gateways: 4, mode: "grid-tied", intervalMs: INTERVAL_MS, ...options });
  await street.start();
  try {
    const firstMs = street.genesis.body.firstInterval * INTERVAL_MS;
    await street.clock.advance(firstMs + INTERVAL_MS / 3 - street.clock.nowMs());
    await street.pass(3, ENERGIES);
    street.hub.partition();

    await run(street);
    for (const { name, faults } of street.gateways) assert.equal(faults, [], name);
  } finally {
    await street.stop();
  }
}

function link(street: MemoryStreet, names: readonly string[]) {
  street.hub.heal();
  street.hub.partition(names);
}

function blocksOf(street: MemoryStreet, name = "dep1") {
  return street.gateway(name).storeDisk.blocks.map(({ block }) => {
    const read = readBlock(block);
    if (read.kind !== "accept") throw new Error(read.code);
    return read.value;
  });
}

const heightOf = (street: MemoryStreet, name = "dep1") => street.gateway(name).storeDisk.blocks.length;

/** Returns the number of readings in each settled interval, as one digit each. */
function readingsOf(street: MemoryStreet, name = "dep1") {
  return blocksOf(street, name)
    .flatMap(({ body }) => body.intervals.map(({ readings }) => readings.length))
    .join("");
}

/** Returns the rounds that a gateway has entered, as `height/round`. */
function recallsOf(street: MemoryStreet, name: string) {
  const recalls = street.gateway(name).log.events.filter(({ event }) => event === "dso.recalled");
  return recalls.map(({ fields }) => `${fields.height}/${fields.toRound}`);
}

/** Returns the DSO of round 1, in which a standstill leaves the voters, and then the others. */
function dsoFirst(street: MemoryStreet) {
  const recall = street.gateway("dep1").log.events.find(({ event }) => event === "dso.recalled")!;
  return NAMES.toSorted(
    (one, other) => +(other === recall.fields.candidateName) - +(one === recall.fields.candidateName),
  );
}

/** Runs until the next block, and returns how long that took. */
async function msUntilBlock(street: MemoryStreet, name = "dep1") {
  const height = heightOf(street, name);
  const fromMs = street.clock.nowMs();
  await street.clock.advance(10 * WAIT_MS, () => heightOf(street, name) > height);
  return street.clock.nowMs() - fromMs;
}

/** Lets a test choose a gateway later that ignores one neighbour's requests, or changes its responses to all. */
function liar() {
  const plan = { name: "", ignores: "", lie: ((answer) => answer) as Lie };
  const wrapTransport: StreetOptions["wrapTransport"] = (name, transport, street) => {
    const lie: Lie = (answer) => (name === plan.name ? plan.lie(answer) : answer);
    const lying = lyingPeer(transport, () => street.context, lie);
    const isIgnored = (peerId) => name === plan.name && peerId === plan.ignores;
    return {
      ...lying,
      serve: (handler) =>
        lying.serve(async (request) => (isIgnored(request.peerId) ? null : handler(request))),
    };
  };
  return { plan, wrapTransport };
}

/** Restores every link, and runs until every gateway has settled that many intervals. */
async function catchUp(street: MemoryStreet, intervals: number) {
  const hasCaughtUp = () => NAMES.every((name) => readingsOf(street, name).length >= intervals);
  street.hub.heal();
  await street.clock.advance(INTERVAL_MS, hasCaughtUp);
  assert.ok(hasCaughtUp());
}

test("settles every reading in its own interval, although no pool holds them all", () =>
  withStandstill(async (street) => {
    await street.pass(110, ENERGIES);
    street.hub.heal();
    await street.pass(1, ENERGIES);

    assert.is(readingsOf(street), "4".repeat(114));
  }));

test("a gateway that gets the votes later does not fetch the block that it is deciding", () => {
  let fetchedBlocks = 0;
  const count: Lie = (answer) => {
    fetchedBlocks += answer.blocks.length;
    return answer;
  };
  const options: Partial<StreetOptions> = {
    wrapTransport: (_, transport, street) => lyingPeer(transport, () => street.context, count),
  };

  return withStandstill(async (street) => {
    await street.pass(110, ENERGIES);
    fetchedBlocks = 0;
    let isProposed = false;
    street.hub.delayWhere(({ to, channel, bytes }) => {
      const isProposal = channel === "votes" && bytes.length >= PROPOSAL_BYTES;
      isProposed ||= isProposal;
      return to === "dep4" && isProposed && !isProposal ? 300 : 1;
    });

    await catchUp(street, 113);
    assert.is(fetchedBlocks, 0);
  }, options);
});

test("a gateway with a slow disk fetches no readings before its pool has room for them", () =>
  withStandstill(async (street) => {
    await street.pass(110, ENERGIES);
    const { outbox } = street.gateway("dep4").power.modules;
    const release = outbox.release.bind(outbox);
    outbox.release = (released) =>
      new Promise((resolve) => street.clock.after(DISK_MS, () => resolve(release(released))));
    const refusedBefore = await street.refused("dep4", "READING_TOO_FAR");

    await catchUp(street, 113);
    assert.is(await street.refused("dep4", "READING_TOO_FAR"), refusedBefore);
  }));

test("waits for a home that returns later, names it, and recalls no DSO for waiting", () =>
  withStandstill(async (street) => {
    await street.pass(6, ENERGIES);
    const [dso, second, third, absent] = dsoFirst(street);
    link(street, [dso, second, third]);
    await street.clock.advance(WAIT_MS - 10_000);

    const { settlement, health } = await street.gateway(second).agent.status();
    assert.is(heightOf(street, dso), 3);
    assert.is(settlement.state, "settling");
    assert.equal(settlement.waitsFor?.homes, [absent]);
    assert.equal(
      health.faults.filter(({ code }) => code.startsWith("LEDGER_")).map(({ code }) => code),
      ["LEDGER_AWAITS_HOMES"],
    );

    street.hub.heal();
    await msUntilBlock(street, dso);
    assert.match(readingsOf(street, dso), /^4{9,}$/);
    for (const name of NAMES) assert.equal(recallsOf(street, name), ["4/1"], name);
  }));

test("waits for an absent home only once, however many blocks follow", () =>
  withStandstill(async (street) => {
    await street.pass(110, ENERGIES);
    const [dso, second, third, absent] = dsoFirst(street);
    link(street, [dso, second, third]);

    const firstMs = await msUntilBlock(street, dso);
    assert.ok(firstMs >= WAIT_MS && firstMs < WAIT_MS + 10_000, `${firstMs}`);
    assert.ok((await msUntilBlock(street, dso)) < 2_000);
    assert.match(readingsOf(street, dso), /^4443{110,}$/);
    assert.equal(recallsOf(street, second), ["4/1"]);

    const over = street.gateway(dso).log.events.filter(({ event }) => event === "standstill.wait-over");
    assert.equal(
      over.map(({ fields }) => fields.member),
      [absent],
    );
  }));

test("waits again after a quorum that returned only for a moment", () =>
  withStandstill(async (street) => {
    await street.pass(6, ENERGIES);
    const [dso, second, third] = dsoFirst(street);
    link(street, [dso, second, third]);
    await street.clock.advance(10_000);
    street.hub.partition();
    await street.pass(6, ENERGIES);

    link(street, [dso, second, third]);
    await street.clock.advance(WAIT_MS - 10_000);
    street.hub.heal();
    await street.pass(2, ENERGIES);
    assert.match(readingsOf(street), /^4{15,}$/);
  }));

test("does not wait for the readings of a home that was switched off and is back", () =>
  withStandstill(async (street) => {
    street.cutPower("dep4");
    await street.pass(6, ENERGIES);
    await street.restart("dep4");
    street.hub.heal();

    assert.ok((await msUntilBlock(street)) < WAIT_MS / 4);
    assert.is(readingsOf(street), "444333333");
  }));

test("fetches through a neighbour, and also finds out there that a home was switched off", () =>
  withStandstill(async (street) => {
    await street.pass(2, ENERGIES);
    const [dso, hub, metering, off] = dsoFirst(street);
    street.cutPower(off);
    await street.pass(4, ENERGIES);
    await street.restart(off);
    street.hub.heal();
    for (const [one, other] of [
      [dso, metering],
      [dso, off],
      [metering, off],
    ])
      street.hub.cut(one, other);

    assert.ok((await msUntilBlock(street, hub)) < WAIT_MS);
    assert.match(readingsOf(street, hub), /^444443333\d*$/);
  }));

test("recalls no DSO whose requests a member leaves unanswered, while it answers the other voters", () => {
  const { plan, wrapTransport } = liar();
  return withStandstill(
    async (street) => {
      await street.pass(1, ENERGIES);
      const [dso, second, , silent] = dsoFirst(street);
      street.cutPower(silent);
      await street.pass(5, ENERGIES);
      await street.restart(silent);
      Object.assign(plan, { name: silent, ignores: dso });
      street.hub.heal();

      const tookMs = await msUntilBlock(street, dso);
      assert.ok(tookMs >= WAIT_MS && tookMs < WAIT_MS + 10_000, `${tookMs}`);
      assert.equal(recallsOf(street, second), ["4/1"]);
    },
    { wrapTransport },
  );
});

test("does not take a neighbour's first empty response for all that it has", () => {
  const { plan, wrapTransport } = liar();
  return withStandstill(
    async (street) => {
      await street.pass(6, ENERGIES);
      const [, , , slow] = dsoFirst(street);
      let firstMs: number | null = null;
      const lie: Lie = (answer) => {
        firstMs ??= street.clock.nowMs();
        return street.clock.nowMs() < firstMs + 2_000 ? { ...answer, readings: [] } : answer;
      };
      Object.assign(plan, { name: slow, lie });
      street.hub.heal();

      await msUntilBlock(street);
      assert.is(readingsOf(street), "444444444");
    },
    { wrapTransport },
  );
});

test("applies prices that were signed before the standstill from the interval that they name", () =>
  withStandstill(async (street) => {
    const from = street.genesis.body.firstInterval + 7;
    const content = { kind: "policy", signed: signPolicy(testPolicy(from)) } as const;
    const signed = signTransaction(street.context, { signer: GRID_ADMIN, sequence: 1, content });
    assert.is((await street.gateway("dep3").agent.governance.take(signed, "taken")).kind, "accept");
    await street.pass(8, ENERGIES);
    street.hub.heal();
    await street.pass(1, ENERGIES);

    const intervals = blocksOf(street).flatMap(({ body }) => body.intervals);
    assert.is(intervals.find(({ settlement }) => settlement !== null)?.interval, from);
  }));

test("stops a home's purchases at its credit limit, in the interval in which it would have on time", async () => {
  const policiesFrom = (first) => [signPolicy(testPolicy(first, { creditLimit: microCoins(20_000n) }))];
  const balances: unknown[] = [];
  for (const isStanding of [false, true])
    await withStandstill(
      async (street) => {
        if (!isStanding) street.hub.heal();
        await street.pass(10, ENERGIES);
        street.hub.heal();
        await street.pass(1, ENERGIES);
        balances.push((await street.gateway("dep1").agent.money.accounts()).accounts);
      },
      { policiesFrom },
    );

  assert.equal(balances[1], balances[0]);
});

test.run();
