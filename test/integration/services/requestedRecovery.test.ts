/** A recovery that the GridAdmin requests, with real agents in memory. */

import { mkdtemp } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { encode } from "../../../agent/core/codec.ts";
import { newestEpoch } from "../../../agent/core/ledger/state/context.ts";
import { memberIdOf } from "../../../agent/core/membership/address.ts";
import {
  answerSignBytes,
  encodeDocument,
  requestSignBytes,
} from "../../../agent/core/wire/recoveryDocuments.ts";
import { encodeDocumentList, PIECE_BYTES, readQuery } from "../../../agent/core/wire/recoveryQuery.ts";
import { seededRandom } from "../../../drivers/simulator/seededRandom.ts";
import { failsWith } from "../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { propertySeed } from "../../support/runner/propertySeed.ts";
import { signerOf } from "../../support/streets/memoryStreet.ts";
import { withStandstill } from "../../support/streets/recoveringStreet.ts";
import { adminRecover, loseVoteJournal, reportsOf } from "../../support/streets/recovery.ts";

const LEFT = ["dep1", "dep2"];
const GONE = ["dep3", "dep4"];
const REQUEST = { kind: "request", gone: GONE } as const;
const COMPLETE = { kind: "complete" } as const;
const idOf = (name) => memberIdOf(signerOf(name).publicKey);
const heightOf = (world, name) => world.street.gateway(name).storeDisk.blocks.length;
const statesOn = (world, name) =>
  world
    .recovery(name)
    .progress()
    .homes.map(({ state }) => state);

async function request(world, step = REQUEST) {
  const signed = await world.sign("dep1", step);
  await world.pass(3);
  return signed;
}

/** Confirms on these gateways, completes the recovery on dep1, and checks that they settle in the next epoch. */
async function complete(world, names) {
  await world.confirm(...names);
  await world.pass(9);
  const before = heightOf(world, "dep1");
  await world.sign("dep1", COMPLETE);
  await world.pass(10);
  for (const name of names)
    assert.equal([world.epochOf(name), heightOf(world, name) > before], [1, true], name);
  assertOneChain(world);
}

function assertOneChain({ street }) {
  const hashes = new Map();
  for (const { height, blockHash } of street.gateways.flatMap(({ storeDisk }) => storeDisk.blocks)) {
    assert.is(hashes.get(height) ?? blockHash, blockHash, `height ${height}`);
    hashes.set(height, blockHash);
  }
}

test("a street that settles sends nothing, and refuses a request", () =>
  withStandstill(4, ["dep4"], async (world) => {
    world.queries = 0;
    await world.pass(8);
    assert.is(world.queries, 0);
    await failsWith(() => world.plan("dep1", { kind: "request", gone: ["dep4"] }), "RECOVERY_NOT_NEEDED");
  }));

test("of two homes that are gone, one is declared lost, and nobody renounces before both others confirm", () =>
  withStandstill(4, GONE, async (world) => {
    await failsWith(() => world.plan("dep1", { kind: "request", gone: [] }), "RECOVERY_TOO_FEW");
    await failsWith(() => world.plan("dep1", { kind: "request", gone: ["dep2"] }), "RECOVERY_OUTDATED");
    await failsWith(() => world.sign("dep1", REQUEST, "dep1"), "RECOVERY_NOT_ADMIN");
    const { lost, kept } = await request(world);
    assert.equal([lost, kept], [["dep3"], ["dep4"]]);

    const { health } = await world.street.gateway("dep2").agent.status();
    assert.ok(health.faults.some(({ code }) => code === "RECOVERY_WAITING"));
    await world.confirm("dep2");
    await world.pass(9);
    assert.equal(world.renounced(), []);
    await failsWith(() => world.plan("dep1", COMPLETE), "RECOVERY_OUTDATED");
    await complete(world, LEFT);
  }));

test("a street of two continues with one", () =>
  withStandstill(2, ["dep2"], async (world) => {
    await request(world, { kind: "request", gone: ["dep2"] });
    await complete(world, ["dep1"]);
  }));

test("a gateway that has renounced without storing its report reports again", () =>
  withStandstill(4, GONE, async (world) => {
    await request(world);
    await world.confirm("dep2");
    world.switchOff("dep2");
    await reportsOf(world.street, ["dep2"]);
    await world.switchOn("dep2");
    await complete(world, LEFT);
  }));

test("documents reach homes that are connected only through a neighbour", () =>
  withStandstill(5, ["dep4", "dep5"], async (world) => {
    world.street.hub.cut("dep1", "dep3");
    await world.pass(8);
    await request(world, { kind: "request", gone: ["dep4", "dep5"] });
    await complete(world, ["dep1", "dep2", "dep3"]);
  }));

test("an older release and a read-only genesis show before anybody renounces", () =>
  withStandstill(4, GONE, async (world) => {
    world.deaf.add("dep2");
    await request(world);
    await world.confirm("dep1");
    await world.pass(9);
    assert.equal(statesOn(world, "dep1").slice(0, 2), ["confirmed", "unanswered"]);

    world.deaf.clear();
    world.readOnly.add("dep2");
    await world.pass(9);
    assert.equal(await world.confirm("dep2"), ["RECOVERY_UNABLE"]);
    assert.equal([statesOn(world, "dep1")[1], world.renounced()], ["unable", []]);
  }));

test("a confirmation does not count while its gateway is off, or if it has forgotten votes", () =>
  withStandstill(4, GONE, async (world) => {
    await request(world);
    await world.confirm("dep2");
    await world.pass(2);
    world.switchOff("dep2");
    await world.pass(9);
    await world.confirm("dep1");
    await world.pass(9);
    assert.equal(world.renounced(), []);

    loseVoteJournal(world.street.gateway("dep2"));
    await world.switchOn("dep2");
    await world.pass(9);
    assert.equal([world.stages(...LEFT), world.renounced()], [["insufficient", "insufficient"], []]);
  }));

test("a withdrawal and a replacement each end the confirmations, also on a gateway that was off", () =>
  withStandstill(4, GONE, async (world) => {
    const { hash } = await request(world);
    await world.confirm("dep2");
    world.switchOff("dep2");
    await world.confirm("dep1");
    await world.sign("dep1", { kind: "withdraw" });
    await world.switchOn("dep2");
    await world.pass(9);
    assert.equal(world.stages(...LEFT), ["withdrawn", "withdrawn"]);

    await request(world, { kind: "request", gone: ["dep4"] });
    assert.is((await world.recovery("dep2").confirm(hash)).code, "RECOVERY_OUTDATED");
    assert.equal([statesOn(world, "dep1").slice(0, 2), world.renounced()], [["ready", "ready"], []]);

    // A withdrawal belongs to one standstill, so the screen does not mention it in the next.
    await world.sign("dep1", { kind: "withdraw" });
    await world.switchOn("dep4");
    await world.pass(10);
    assert.equal(world.stages("dep1"), ["lapsed"]);
  }));

test("a request ends when the street settles again, and a later standstill does not revive it", () =>
  withStandstill(4, GONE, async (world) => {
    await request(world);
    await world.confirm("dep2");
    await world.switchOn("dep4");
    await world.pass(10);
    world.switchOff("dep4");
    await world.pass(8);
    assert.equal(world.stages(...LEFT), ["lapsed", "lapsed"]);
    assert.equal([await world.confirm("dep1"), world.renounced()], [["RECOVERY_OUTDATED"], []]);
  }));

test("if the lost homes return after the others have renounced, a new request declares nobody lost", () =>
  withStandstill(4, GONE, async (world) => {
    await request(world);
    await world.confirm(...LEFT);
    await world.pass(9);
    await world.switchOn(...GONE);
    await world.pass(9);
    assert.equal(world.stages("dep1"), ["paused"]);
    await failsWith(() => world.plan("dep1", COMPLETE), "RECOVERY_OUTDATED");

    assert.equal((await request(world, { kind: "request", gone: [] })).lost, []);
    await complete(world, [...LEFT, ...GONE]);
  }));

test("only one recovery is signed, and only on the gateway of the request", () =>
  withStandstill(4, GONE, async (world) => {
    await request(world);
    await world.confirm(...LEFT);
    await world.pass(9);
    await failsWith(() => world.plan("dep2", COMPLETE), "RECOVERY_ELSEWHERE");
    await failsWith(() => world.plan("dep2", REQUEST), "RECOVERY_ELSEWHERE");

    const late = [await world.plan("dep1", COMPLETE), await world.plan("dep1", REQUEST)];
    await world.sign("dep1", COMPLETE);
    await failsWith(() => world.plan("dep1", COMPLETE), "RECOVERY_OUTDATED");
    for (const { commit } of late)
      assert.is((await commit(signerOf("grid-admin"))).code, "RECOVERY_OUTDATED");

    await world.street.clock.advance(2_000);
    assert.equal(await world.confirm("dep1"), ["RECOVERY_RESTARTING"]);
  }));

test("a member can forge neither a request nor a neighbour's confirmation, nor send without end", () =>
  withStandstill(4, GONE, async (world) => {
    const epoch = newestEpoch(world.street.context);
    const { sign } = signerOf("dep2");
    const refused = async (code) => (await world.street.refused("dep1", code)) > 0;
    const forged = { number: 9, coordinator: idOf("dep2"), lost: [idOf("dep3")], absent: [], height: null };
    const signature = await sign(requestSignBytes(forged, epoch));
    world.offer("dep2", encodeDocument({ kind: "request", request: forged, signature }));
    await world.pass(4);
    assert.equal([world.stages("dep1"), await refused("BAD_SIGNATURE")], [["none"], true]);

    const { hash } = await request(world);
    const flags = { isAble: true, isSound: true, isConfirmed: true, hasRenounced: false };
    const answerOf = async (name, report) => {
      const answer = { member: idOf(name), request: hash, counter: 2 ** 50, ...flags, report };
      return encodeDocument({
        kind: "answer",
        answer,
        signature: await sign(answerSignBytes(answer, epoch)),
      });
    };
    world.offer("dep2", await answerOf("dep1", null));
    await world.pass(4);
    world.offer("dep2", await answerOf("dep2", { coordinator: idOf("dep1"), encoded: encode([]) }));
    await world.pass(4);
    assert.equal(statesOn(world, "dep1").slice(0, 2), ["ready", "unanswered"]);
    assert.is(await refused("RECOVERY_REPORT_REFUSED"), true);

    world.liars.set("dep2", async ({ bytes }) =>
      readQuery(bytes).value.kind === "list"
        ? encodeDocumentList([hash])
        : encode(new Uint8Array(PIECE_BYTES)),
    );
    await world.pass(4);
    assert.equal([await refused("MESSAGE_TOO_LONG"), world.renounced()], [true, []]);
  }));

test("a gateway that has reported is unable for a request on another gateway", () =>
  withStandstill(4, GONE, async (world) => {
    await request(world);
    await world.confirm(...LEFT);
    await world.pass(9);

    // A gateway that knew nothing of the reports would let the GridAdmin sign this.
    const other = { number: 9, coordinator: idOf("dep2"), lost: [idOf("dep3")], absent: [], height: null };
    const signature = await signerOf("grid-admin").sign(
      requestSignBytes(other, newestEpoch(world.street.context)),
    );
    await world.recovery("dep2").submit(encodeDocument({ kind: "request", request: other, signature }));
    await world.pass(3);
    assert.equal(await world.confirm(...LEFT), ["RECOVERY_UNABLE", "RECOVERY_UNABLE"]);
  }));

test("a recovery that a household has not confirmed waits for it, and a forced one is never offered", () =>
  withStandstill(4, GONE, (world) =>
    withTemporaryDirectory(async (directory) => {
      // dep2 agrees to lose dep3, and the recoveries below declare dep4 lost.
      await request(world);
      await world.confirm("dep2");
      world.switchOff(...LEFT);
      const given = {
        reports: await reportsOf(world.street, LEFT),
        blocks: world.street.gateway("dep1").storeDisk,
      };
      const signed = async (...rest) => {
        // Each is signed on a computer of its own, which has no record of the other.
        const computer = await mkdtemp(join(directory, "computer"));
        const file = await (await adminRecover(world.street, computer, { ...given, rest })).genesis();
        return encodeDocument({ kind: "genesis", file });
      };
      await world.switchOn(...LEFT);

      world.offer("dep1", await signed("--lost", "dep3", "--lost", "dep4", "--force"));
      await world.pass(9);
      assert.equal(world.stages("dep2"), ["confirming"]);

      world.offer("dep1", await signed("--lost", "dep4"));
      await world.pass(9);
      assert.equal([world.stages("dep2"), world.epochOf("dep2")], [["offered"], 0]);
      assert.equal([await world.confirm("dep2"), world.epochOf("dep2")], [["ok"], 1]);
    }),
  ));

test("random steps, power cuts and returns never lead to two recoveries or two chains", async () => {
  const seed = propertySeed("requestedRecovery");
  for (let run = 0; run < 4; run++)
    await withStandstill(4, GONE, async (world) => {
      const random = seededRandom(seed, run);
      const pick = (items) => items[Math.floor(random() * items.length)];
      const isFirstEpoch = (name) => !world.off.has(name) && world.epochOf(name) === 0;
      const confirmed = new Set();
      const signed = new Set();
      const sign = async (name, step) => {
        const { hash } = await world.sign(name, step);
        if (step.kind === "complete") signed.add(hash);
      };
      const confirm = async (name) => {
        if ((await world.confirm(name))[0] === "ok") confirmed.add(name);
      };
      const cut = async (name) => {
        world.switchOff(name);
        await world.switchOn(name);
      };
      const ask = (name) => sign(name, { kind: "request", gone: GONE.filter((one) => world.off.has(one)) });
      const disturbances = [ask, (name) => sign(name, { kind: "withdraw" }), confirm, cut, cut];
      const usualSteps = {
        confirming: confirm,
        renouncing: confirm,
        signable: (name) => sign(name, COMPLETE),
        offered: confirm,
      };
      // Most steps follow the screen, so that most runs get as far as a signature.
      const act = (name) =>
        (random() < 0.2 ? pick(disturbances) : (usualSteps[world.stages(name)[0]] ?? ask))(name);

      for (let step = 0; step < 30; step++) {
        const absent = pick(GONE);
        if (random() < 0.02) await (world.off.has(absent) ? world.switchOn(absent) : world.switchOff(absent));
        const name = pick([...LEFT, ...GONE].filter(isFirstEpoch));
        if (name === undefined) break;
        await act(name).catch((error) => assert.match(`${error.code}`, /^RECOVERY_/, error.stack));
        await world.pass(2);
        for (const one of world.renounced()) assert.ok(confirmed.has(one), `${one} renounced unasked`);
      }
      console.log(`run ${run}: ${confirmed.size} households confirmed, ${signed.size} recoveries signed`);
      assert.ok(signed.size <= 1, `run ${run} signed two recoveries`);
      assertOneChain(world);
    });
});

test.run();
