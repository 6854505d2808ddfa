/** Three neighbours hold each gateway's current backup, and an owner notices a holder that does not. */
import { randomBytes } from "node:crypto";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { BACKUP_CODE_FILE, keepBackupCode } from "../../../agent/app/backup/backupCodeFile.ts";
import { deleteAccountsFiles } from "../../../agent/config/stored/formerAccountsFiles.ts";
import { encode } from "../../../agent/core/codec.ts";
import { hashOf } from "../../../agent/core/hash.ts";
import { GRID_ADMIN } from "../../../agent/core/ledger/state/transaction.ts";
import { chainIdOf } from "../../../agent/core/membership/genesis.ts";
import { encodeBackupIndex, headFor, headSignBytes } from "../../../agent/core/records/backupCopy.ts";
import { offerSignBytes } from "../../../agent/core/records/backupMessage.ts";
import { encodeQuestion, readQuestion, readRecordsAnswer } from "../../../agent/core/records/message.ts";
import { rankedHolders } from "../../../agent/services/records/copyHolders.ts";
import { signTransaction } from "../../support/ledger/chainBuilder.ts";
import { NEXT_CODE } from "../../support/storage/copiedGateway.ts";
import { idOf, withCopies } from "../../support/streets/copyingStreet.ts";
import { enrolmentOf, signerOf } from "../../support/streets/memoryStreet.ts";

const OTHERS = ["dep2", "dep3", "dep4"];
const ARCHIVE = "statements/1-256.1-257.cbor.gz";
const kindOf = (bytes) => readQuestion(bytes).value.request?.kind;
const codeOf = (promise) => promise.catch((error) => error.code);

/** Checks that a holder has the blocks of its index, and no others. */
function assertNoOtherBlocks(street, holder) {
  const listed = street.index(holder).body.blocks.map(({ digest }) => digest);
  assert.equal([...street.folder(holder).keys()].sort(), [...listed, "index"].sort());
}

/** Offers dep4 a copy with this many blocks of 1 MB, and returns the kind of the answer or its error code. */
async function offer(street, owner, megabytes, { signer = owner, replaces } = {}) {
  const stored = street.index("dep4", owner).head;
  const blocks = Array.from({ length: megabytes }, () => ({
    digest: hashOf(randomBytes(8)),
    bytes: 1_000_000,
  }));
  const body = { blocks, sealed: new Uint8Array() };
  const head = headFor({ ...stored, order: stored.order + 1 }, body);
  const index = encodeBackupIndex({ head, body, signature: await signerOf(owner).sign(headSignBytes(head)) });
  const offered = { kind: "offer", owner: idOf(owner), index, replaces: replaces ?? stored.order };
  const signature = await signerOf(signer).sign(
    offerSignBytes(chainIdOf(street.street.genesis.body), idOf("dep4"), offered),
  );
  const question = encodeQuestion({ kind: "backup", request: { ...offered, signature } });
  const answer = readRecordsAnswer(await street.copies.ask(signer, "dep4", question));
  return answer.code ?? answer.response.kind;
}

test("three of five neighbours hold a copy that only the backup code opens, and an idle hour costs nothing", () =>
  withCopies({ gateways: 6 }, async (street) => {
    for (const { name } of street.street.gateways) assert.is(street.holders(name).length, 3, name);
    const { state, holders } = street.api("dep1").own();
    assert.equal([state, holders.map(({ name }) => name).sort()], ["held", street.holders()]);

    const [holder] = street.holders();
    assert.match((await street.filesAt(holder))["edso.yaml"], "dep1-1");
    assert.is(await codeOf(street.filesAt(holder, "AAAA-1234-5678-9ABC-DEFH")), "BACKUP_PASSPHRASE_WRONG");
    assert.not.match(Buffer.concat([...street.folder(holder).values()]).toString("latin1"), "dep1");

    await street.pass(1);
    const work = [];
    street.copies.onWrite = (...write) => work.push(write);
    street.copies.relay = async (...request) => void work.push(request);
    await street.pass(2);
    assert.equal(work, []);
  }));

test("in a street of 60, no gateway is among the first three holders of more than ten", () => {
  const ids = Array.from({ length: 60 }, (_, at) => idOf(`dep${at + 1}`));
  const chosen = ids.flatMap((owner) => rankedHolders(owner, ids).slice(0, 3));
  assert.ok(Math.max(...ids.map((id) => chosen.filter((one) => one === id).length)) <= 10);
});

test("each kind of change reaches the holders within five minutes, without a block", () =>
  withCopies({}, async (street) => {
    const { clock } = street.street;
    const changes = {
      "keys/meter-1.key": "key",
      "edso.yaml": (await street.filesAt("dep2"))["edso.yaml"].replace("dep1-1", "swapped"),
      "genesis.cbor": "recovered",
      "accounts/bills/a.json": "{}",
      [ARCHIVE]: "archive",
    };
    for (const [path, content] of Object.entries(changes)) {
      await street.write("dep1", path, content);
      clock.leapTo(clock.nowMs() + 300_000);
      await clock.advance(1);
      for (const holder of OTHERS) assert.is((await street.filesAt(holder))[path], content, path);
    }
  }));

test("a copy reaches holders that only a neighbour can reach, and comes back from them", () => {
  const prepare = ({ street }) => {
    for (const name of ["dep3", "dep4"]) street.hub.cut("dep1", name);
  };
  return withCopies({ prepare }, async (street) => {
    assert.equal(street.holders(), OTHERS);
    assert.equal((await street.api("dep1").find(idOf("dep3"))).holders, ["dep1", "dep2", "dep4"]);
  });
});

test("a holder keeps its last whole copy until the next one is whole", () =>
  withCopies({}, async (street) => {
    const before = await street.filesAt("dep2");
    const pass = street.copies.relay;
    let puts = 0;
    street.copies.relay = async (_, to, bytes, send) =>
      to === "dep2" && kindOf(bytes) === "put" && ++puts > 1 ? null : send();
    for (const name of ["a", "b", "c"])
      await street.write("dep1", `statements/${name}`, randomBytes(100_000));
    await street.write("dep1", "genesis.cbor", "recovered");
    await street.pass(1);
    assert.ok(puts > 1);
    assert.equal(await street.filesAt("dep2"), before);

    street.copies.relay = pass;
    await street.api("dep1").copyNow();
    assert.is((await street.filesAt("dep2"))["genesis.cbor"], "recovered");
    assertNoOtherBlocks(street, "dep2");
  }));

test("a new code ends the old copies, also at a holder that was off until the owner had died", () =>
  withCopies({}, async (street) => {
    const old = new Map(street.folder("dep4"));
    await street.off("dep4");
    await keepBackupCode(street.card("dep1").directory, NEXT_CODE);
    await street.pass(1);
    for (const holder of ["dep2", "dep3"]) {
      assert.is(await codeOf(street.filesAt(holder)), "BACKUP_PASSPHRASE_WRONG");
      assert.ok(await street.filesAt(holder, NEXT_CODE));
      assertNoOtherBlocks(street, holder);
    }

    await street.off("dep1");
    await street.on("dep4");
    await street.pass(2);
    assert.equal(street.holders(), ["dep2", "dep3"]);
    assert.is((await street.api("dep4").find(idOf("dep1"))).code, "BBBB");

    // Not even damaged copies under the new code make a gateway hand out one under the old code.
    street.card("dep4").folders.set(idOf("dep1"), old);
    for (const holder of ["dep2", "dep3"])
      street.folder(holder).set(street.index(holder).body.blocks[0].digest, Uint8Array.of(1));
    assert.is(await street.api("dep4").find(idOf("dep1")), null);
  }));

test("erased names and deleted accounts leave the copies, also at a holder that was off and has been replaced", () =>
  withCopies({ gateways: 6 }, async (street) => {
    await street.write("dep1", "accounts/tenants.json", "Maria Huber");
    await street.write("dep1", "accounts/history/1.json", "{}");
    await street.pass(1);
    const first = street.holders();
    await street.off(first[0]);
    await street.write("dep1", "accounts/tenants.json", "erased");
    await street.write("dep1", "accounts/history/2.json", "{}");
    await street.skip(48);
    assert.is(street.holders().length, 4);

    await street.on(first[0]);
    await street.pass(3);
    assert.equal(street.holders(), first);
    for (const holder of first) assert.is((await street.filesAt(holder))["accounts/tenants.json"], "erased");

    await deleteAccountsFiles(street.card("dep1").directory);
    await street.pass(1);
    for (const holder of first) {
      assert.not.match(Object.keys(await street.filesAt(holder)).join(), "accounts");
      assertNoOtherBlocks(street, holder);
    }
  }));

test("a move-out frees the holders' space at once, and the removal of a dead gateway only after 60 days", () =>
  withCopies({ gateways: 8, newcomers: ["dep8"] }, async (street) => {
    const { context } = street.street;
    await street.off("dep5");
    const changes = [
      { kind: "revoke", member: idOf("dep6") },
      { kind: "rekey", member: idOf("dep5"), enrolment: enrolmentOf("dep8") },
    ];
    for (const [at, change] of changes.entries()) {
      const signed = signTransaction(context, {
        signer: GRID_ADMIN,
        sequence: at + 1,
        content: { kind: "roster", change },
      });
      await street.street.gateway("dep1").agent.governance.take(signed, "taken");
      await street.pass(4);
    }
    await street.off("dep4");
    await street.skip(72);

    const isOnline = (name) => !["dep4", "dep5"].includes(name);
    assert.equal(street.holders("dep6").filter(isOnline), []);
    assert.equal([...street.card("dep6").folders.keys()], ["own"]);
    assert.equal(await street.faults("dep6"), []);
    assert.ok(await street.api("dep1").find(idOf("dep4")));

    const name = `former-${idOf("dep5").slice(-8)}`;
    assert.ok((await street.api("dep1").homes()).homes.some((home) => home.name === name));
    assert.is((await street.api("dep1").find(idOf("dep5"))).name, name);

    // Simulating 60 days of blocks would take minutes, so the holders' notes are made older instead.
    const [first, second] = street.holders("dep5").filter(isOnline);
    const daysAgo = (days) => encode(street.street.clock.nowMs() - days * 86_400_000);
    assert.ok(street.folder(first, "dep5").has("removed"));
    street.folder(first, "dep5").set("removed", daysAgo(60));
    street.folder(second, "dep5").set("removed", daysAgo(59));
    await street.pass(1);
    assert.equal(
      [street.holders("dep5").includes(first), street.holders("dep5").includes(second)],
      [false, true],
    );
  }));

test("the copy stays after new keys even if the old gateway is online, because the new one lacks its archives", () =>
  withCopies({ gateways: 6, newcomers: ["dep6"] }, async (street) => {
    await street.write("dep1", ARCHIVE, "archive");
    await street.pass(1);
    const holders = street.holders();
    assert.is(holders.length, 3);

    const change = { kind: "rekey", member: idOf("dep1"), enrolment: enrolmentOf("dep6") };
    const signed = signTransaction(street.street.context, {
      signer: GRID_ADMIN,
      sequence: 1,
      content: { kind: "roster", change },
    });
    await street.street.gateway("dep2").agent.governance.take(signed, "taken");
    await street.pass(4);
    await street.skip(72);

    assert.equal(street.holders(), holders);
    assert.is((await street.api("dep2").find(idOf("dep1"))).name, `former-${idOf("dep1").slice(-8)}`);
    for (const holder of holders) {
      assert.is((await street.filesAt(holder))[ARCHIVE], "archive");
      assert.ok(street.folder(holder).has("removed"), "the 60 days have begun");
    }
  }));

test("a holder takes at most 1 GiB of one owner, and only what the owner offers for its copy", () =>
  withCopies({}, async (street) => {
    assert.is(await offer(street, "dep1", 1_074), "BACKUP_NO_ROOM");
    assert.is(await offer(street, "dep1", 1_073), "lacks");
    assert.is(await offer(street, "dep1", 1, { signer: "dep2" }), "BACKUP_COPY_INVALID");
    assert.is(await offer(street, "dep1", 1, { replaces: 0 }), "BACKUP_COPY_INVALID");
    assert.ok(await street.filesAt("dep4"));
  }));

test("a holder takes at most 4 GiB of all owners, and frees the part of one that a restart has interrupted", () => {
  // Only dep4 can hold, so it has everybody's copy.
  const prepare = ({ copies }) => {
    copies.relay = async (_, to, __, send) => (to === "dep4" ? send() : null);
  };
  return withCopies({ gateways: 6, prepare }, async (street) => {
    const answers = [];
    for (const owner of ["dep1", "dep2", "dep3", "dep5", "dep6"])
      answers.push(await offer(street, owner, 1_000));
    assert.equal(answers, ["lacks", "lacks", "lacks", "lacks", "BACKUP_NO_ROOM"]);

    street.folder("dep4").set(hashOf(Uint8Array.of(1)), Uint8Array.of(1));
    await street.on("dep4");
    assert.is(await offer(street, "dep6", 1_000), "lacks");
    assertNoOtherBlocks(street, "dep4");
  });
});

test("a holder with little disk space gives its place to the next, and an owner with little reports a failure", () =>
  withCopies({ gateways: 5 }, async (street) => {
    const [full] = street.holders();
    street.street.gateway(full).space.freeBytes = 150_000_000;
    for (const name of ["dep1", full]) await street.write(name, ARCHIVE, "archive");
    await street.pass(1);

    const current = street
      .api("dep1")
      .own()
      .holders.filter(({ isCurrent }) => isCurrent);
    assert.equal([current.length, current.some(({ name }) => name === full)], [3, false]);
    assert.is(street.api(full).own().state, "failed");
  }));

const WRONG_COPIES = {
  "an old": (_, old) => old,
  "a changed": (street) =>
    new Map(
      [...street.folder("dep2")].map(([name, block]) => [
        name,
        name === "index" ? block : block.with(0, ~block[0]),
      ]),
    ),
  "a foreign": (street) => new Map(street.folder("dep2", "dep3")),
};

for (const [kind, wrongCopy] of Object.entries(WRONG_COPIES))
  test(`a holder that serves ${kind} copy is noticed by a neighbour that fetches it, and by the owner`, () =>
    withCopies({}, async (street) => {
      const old = new Map(street.folder("dep2"));
      await street.write("dep1", ARCHIVE, "archive");
      await street.pass(1);
      street.card("dep2").folders.set(idOf("dep1"), wrongCopy(street, old));

      const { holders, outdated, invalid } = await street.api("dep2").find(idOf("dep1"));
      assert.equal(holders, ["dep3", "dep4"]);
      assert.equal(
        { outdated, invalid },
        kind === "an old" ? { outdated: ["dep2"], invalid: [] } : { outdated: [], invalid: ["dep2"] },
      );

      await street.skip(24);
      assert.ok((await street.street.refused("dep1", "BACKUP_COPY_INVALID")) > 0);
      await street.pass(2);
      const isHolder = street
        .api("dep1")
        .own()
        .holders.some(({ name }) => name === "dep2");
      assert.is(isHolder, kind !== "a foreign");
      if (isHolder) assert.is((await street.filesAt("dep2"))[ARCHIVE], "archive");
    }));

test("neighbours that know no copies are passed over, and are asked less and less often", () =>
  withCopies({ outdated: ["dep2", "dep3"] }, async (street) => {
    assert.equal([street.holders(), street.api("dep1").own().state], [["dep4"], "held"]);
    await street.pass(16);

    let requests = 0;
    street.copies.relay = (from, to, _, send) => {
      if (from === "dep1" && to === "dep2") requests += 1;
      return send();
    };
    await street.pass(4);
    assert.ok(requests <= 1, `${requests} requests`);
  }));

test("a gateway warns once no neighbour has held its current copy for a day, until one does", () =>
  withCopies({}, async (street) => {
    // An update from release 0.5.0 leaves a gateway without a backup code.
    const { directory } = street.card("dep2");
    await rm(join(directory, BACKUP_CODE_FILE));
    const pass = street.copies.relay;
    street.copies.relay = async () => null;
    await street.write("dep1", ARCHIVE, "archive");
    await street.pass(1);
    await street.skip(21);
    const faults = () => Promise.all(["dep1", "dep2"].map((name) => street.faults(name)));
    assert.equal(await faults(), [[], []]);
    await street.skip(2);
    assert.equal(await faults(), [["BACKUP_NOT_HELD warning"], ["BACKUP_NO_CODE warning"]]);

    street.copies.relay = pass;
    await keepBackupCode(directory, NEXT_CODE);
    for (const name of ["dep1", "dep2"]) await street.api(name).copyNow();
    assert.equal(await faults(), [[], []]);
  }));

test.run();
