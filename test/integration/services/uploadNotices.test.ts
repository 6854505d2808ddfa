/** Every household learns of its street's uploads, and an older street's totals leave it only with consent. */
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { enrolledMember } from "../../../agent/core/membership/enrolment.ts";
import { encodeUploadChoices } from "../../../agent/core/wire/uploadNotices.ts";
import { byAdmin } from "../../support/ledger/governedChain.ts";
import { HOST, NoticedStreet, withNoticedStreet } from "../../support/region/noticedStreet.ts";
import { enrolmentOf } from "../../support/streets/memoryStreet.ts";

const test = suite("upload notices");
const THROUGH_DEP3 = { recipient: HOST, isDecided: false, gateways: ["dep3"], withheld: null };
const ALL = ["dep1", "dep2", "dep3", "dep4", "dep5"];
const oneLine = (text: string) => text.replace(/\s+/g, " ");

/** Returns a "+" for each uploaded block with generation, and a "-" for each withheld one. */
function uploaded({ region }: NoticedStreet, from = 2): string {
  return region.blocks
    .slice(from)
    .map(({ proof }) =>
      proof === null ? "-" : proof.intervals.some(({ totals }) => totals.generated > 0n) ? "+" : "",
    )
    .join("");
}

async function choose(world: NoticedStreet, names: readonly string[], agrees: boolean, recipient = HOST) {
  for (const name of names)
    assert.is((await world.street.gateway(name).agent.uploadConsent({ agrees, recipient })).kind, "accept");
}

/** Has the sender's list of exposed homes agree, and returns that list. */
async function agreeAll(world: NoticedStreet): Promise<readonly string[]> {
  const homes = (await world.uploads("dep3"))?.recipients[0]?.withheld?.homes ?? [];
  assert.ok(homes.includes("dep1"));
  await choose(world, homes, true);
  return homes;
}

test("reach a gateway that was off, outlast a restart, cost nothing afterwards, and end with the setting", async () => {
  const world = new NoticedStreet(6);
  const { street, counts, deaf, senders } = world;
  deaf.add("dep4");
  await street.start(["dep5"]);
  await world.pass(8);
  assert.is(await world.uploads("dep4"), undefined);
  await street.gateway("dep3").stop();
  await street.startGateway("dep5");
  await world.pass(4);
  for (const name of ["dep1", "dep2", "dep5"])
    assert.equal((await world.uploads(name))?.recipients, [THROUGH_DEP3]);
  await street.restart("dep3");
  await world.restart("dep1");
  assert.equal((await world.uploads("dep1"))?.recipients, [THROUGH_DEP3]);
  await world.pass(6);
  const before = { ...counts };
  await world.pass(4);
  assert.equal([counts, counts.writes], [before, 4]);
  const refused = await street.gateway("dep1").agent.uploadConsent({ agrees: true, recipient: HOST });
  assert.match(JSON.stringify(refused), /SENDER_CONSENT.*needs no consent/);
  senders.clear();
  await world.restart("dep3");
  await world.pass(4);
  assert.is(await world.uploads("dep1"), undefined);
  await street.stop();
});

test("show the GridAdmin's decision and what it delegates", () =>
  withNoticedStreet(6, (world) =>
    world.withCommands("dep1", async (run) => {
      const decide = async (sequence: number, link: object) => {
        const signed = byAdmin(world.street.context, sequence, { kind: "region", link } as never);
        assert.is((await world.street.gateway("dep1").agent.governance.take(signed)).kind, "accept");
        await world.pass(4);
        return oneLine((await run("status")).out);
      };
      assert.match(
        oneLine((await run("status")).out),
        "uploads to region.test, through dep3 draw and feed-in",
      );
      const link = { kind: "connected", url: `https://${HOST}/secret-path`, caPem: null, delegates: null };
      assert.match(await decide(1, link), "uploads to region.test, by the GridAdmin's decision");
      assert.equal((await world.uploads("dep1"))?.recipients, [
        { ...THROUGH_DEP3, isDecided: true, gateways: [] },
      ]);
      assert.match(await decide(2, { kind: "forbidden" }), "uploads forbidden by the GridAdmin");
    }),
  ));

test("an older street withholds its totals at a stated cost, until the exposed homes agree for that recipient", () =>
  withNoticedStreet(5, (world) =>
    world.withCommands("dep1", async (run) => {
      const { recent, recipients } = (await world.uploads("dep1"))!;
      const { intervals, fedInWh, drawWh } = recipients[0]!.withheld!;
      assert.equal([recent?.exposing, fedInWh, drawWh], [intervals, intervals * 500, 0]);
      const { out } = await run("status --verbose");
      assert.match(oneLine((await run("status")).out), `withheld ${intervals} of the last`);
      assert.match(
        oneLine(out),
        /consent not given.*would expose dep1.* [\d.]+ kWh fed in .*version 6.*edso consent give/,
      );
      assert.not.match(out, "SENDER_");
      for (const line of ["consent give other.test", "consent give files", "consent withdraw region.tset"])
        assert.match((await run(line)).error, "SENDER_CONSENT");
      world.isDiskFull = true;
      assert.is.not((await run(`consent give ${HOST}`)).exit, 0);
      assert.equal((await world.uploads("dep1"))?.consents, []);
      world.isDiskFull = false;

      // The backlog from before the consent stays withheld.
      world.region.cutOff.add("dep3");
      await world.pass(2);
      assert.match(oneLine((await run(`consent give ${HOST}`)).out), "consent given to region.test");
      await agreeAll(world);
      const since = Date.parse((await world.uploads("dep1"))!.consents[0]!.since);
      assert.ok(since > world.street.clock.nowMs());
      await world.pass(2);
      world.region.cutOff.clear();
      await world.restart("dep3");
      await world.pass(6);
      // The restart can leave an interval with four measured homes, which is withheld in any case.
      assert.match(uploaded(world), /^-+\+[+-]*\+$/);
      const first = world.region.blocks.slice(2).find(({ proof }) => proof !== null);
      assert.is(first!.header.from * world.street.genesis.body.intervalMs, since);

      assert.match((await run("consent withdraw")).out, "The consent is withdrawn");
      await world.pass(5);
      assert.match(uploaded(world), /\+-{2,}$/);
    }),
  ));

test("neither an old notice, a sender's old disk nor another household's file restores a consent", () =>
  withNoticedStreet(5, async (world) => {
    const { street, disks } = world;
    await agreeAll(world);
    await world.pass(5);
    assert.match(uploaded(world), /\+$/);
    const old = new Map(disks);
    await street.gateway("dep3").stop();
    const held = world.region.height;
    await choose(world, ["dep1"], false);
    await world.pass(3);
    await street.restart("dep3");
    await world.pass(5);
    assert.match(uploaded(world, held), /^-+$/);

    // Every gateway forgets the withdrawal, and dep1 finds the consent of the household before it.
    await street.stop();
    for (const name of ALL) disks.set(`${name} notices`, old.get(`${name} notices`)!);
    const consents = [{ recipient: HOST, from: 0 }];
    disks.set(
      "dep1 choices",
      encodeUploadChoices(enrolledMember(enrolmentOf("former").body), { filesUntil: 0, consents }),
    );
    for (const name of ALL) await street.restart(name);
    await world.pass(7);
    assert.equal((await world.uploads("dep1"))?.consents, []);
    assert.match(uploaded(world, held), /^-{10,}$/);
  }));

test("upload files are announced, state their cost, and do not use a consent that names a host", () =>
  withNoticedStreet(5, (world) =>
    world.withCommands("dep2", async (run, directory) => {
      const homes = await agreeAll(world);
      await world.pass(3);
      const write = async (folder: string, flags = "") => {
        let isDone = false;
        const running = run(`upload --out ${join(directory, folder)}${flags}`).finally(() => {
          isDone = true;
        });
        // The builder pauses on the street's clock.
        while (!isDone) await world.street.clock.advance(0).then(() => new Promise(setImmediate));
        return running;
      };
      const { intervals: count, exposing } = (await world.uploads("dep1"))!.recent!;
      assert.ok(count > 6);
      const cost = `withheld ${exposing} intervals, which would expose dep1`;
      assert.match(oneLine((await write("first")).out), cost);
      await world.pass(3);
      const files = (await world.uploads("dep1"))?.recipients.find(({ recipient }) => recipient === "files");
      assert.equal(files?.gateways, ["dep2"]);
      await choose(world, homes, true, "files");
      await world.pass(5);
      const { withheld } = (await write("second", " --json")).json() as { withheld: { intervals: number } };
      assert.ok(withheld.intervals < (await world.uploads("dep1"))!.recent!.exposing);
    }),
  ));

test.run();
