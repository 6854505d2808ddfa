/**
 * Tests who gets records, and what the ledger logs about it.
 * @source docs/reference/protocol/records.md, "Access requests"
 */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { ZERO_HASH } from "../../../agent/core/hash.ts";
import { readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { gridAdminIdOf } from "../../../agent/core/membership/address.ts";
import { chainIdOf } from "../../../agent/core/membership/genesis.ts";
import { keyEnvelopeSignBytes } from "../../../agent/core/records/keyEnvelope.ts";
import type { Answered } from "../../../agent/core/records/message.ts";
import { fingerprint, formatReader } from "../../../agent/core/records/reader.ts";
import type { SignedRequest } from "../../../agent/core/records/request.ts";
import { DAY_SECONDS } from "../../../agent/core/records/timeRange.ts";
import { signerOf } from "../../support/streets/memoryStreet.ts";
import { plantedDay } from "../../support/streets/plantedDay.ts";
import {
  idNamed,
  type RecordsStreet,
  readerNamed,
  saidBy,
  TODAY,
  withRecords,
  YESTERDAY,
} from "../../support/streets/recordsStreet.ts";

const test = suite("consent");
const DAY = plantedDay(YESTERDAY.from * 1_000, 600);
const LONG_AGO = { from: TODAY - 31 * DAY_SECONDS, to: TODAY };

/**
 * Each row has the requester, the verdict on a valid request, the verdict on days beyond grant and terms, and whether
 * the ledger logs it.
 */
const ASKERS = [
  ["dep1", "owner", "owner", true],
  ["grantee", "grant", "ACCESS_WAITS", true],
  ["revoked", "ACCESS_REVOKED", "ACCESS_REVOKED", true],
  ["stranger", "ACCESS_WAITS", "ACCESS_WAITS", false],
  ["regulator", "inquiry", "ACCESS_WAITS", true],
] as const;

function onLedger({ street }: RecordsStreet, name: string): readonly string[] {
  const settled = street.gateway("dep2").storeDisk.blocks.flatMap(({ block }) => {
    const read = readBlock(block);
    return read.kind === "accept"
      ? read.value.body.transactions.filter(({ refusal }) => refusal === null)
      : [];
  });
  const { key } = readerNamed(name);
  return settled
    .flatMap(
      ({
        signed: {
          transaction: { content },
        },
      }) => (content.kind === "records" && content.act.kind === "decisions" ? content.act.decisions : []),
    )
    .filter(({ reader }) => reader === key)
    .map(({ outcome }) => outcome);
}

for (const [name, valid, beyond, isLogged] of ASKERS)
  test(`each kind of request by ${name} has its verdict, and ${isLogged ? "its" : "no"} entry on the ledger`, () =>
    withRecords({ gateways: 2, terms: { inquiryDays: 30 } }, async (records) => {
      for (const reader of ["grantee", "revoked"]) await records.grant(reader);
      await records.order({ kind: "revoke", reader: fingerprint(readerNamed("revoked").key) });
      await records.pass(2);
      const expected: string[] = [];
      const gets = async (verdict: string, signed: SignedRequest) => {
        assert.is(await records.verdict("dep1", signed), verdict);
        expected.push(verdict);
      };
      const first = records.request(name);
      await gets(valid, first);
      await gets("ACCESS_REPLAYED", first);
      await gets("ACCESS_UNSIGNED", { ...records.request(name), signature: new Uint8Array() });
      await gets("ACCESS_UNSIGNED", records.request("forger", { reader: readerNamed(name) }));
      for (const off of [-301, 301])
        await gets("ACCESS_EXPIRED", records.request(name, { atSeconds: records.nowSeconds + off }));
      await gets("ACCESS_WRONG_METER", records.request(name, { owner: idNamed("nobody") }));
      await gets("ACCESS_WRONG_MICROGRID", records.request(name, { microgridId: "other" }));
      await gets(
        "ACCESS_WRONG_GRID_ADMIN",
        records.request(name, { gridAdminId: gridAdminIdOf(signerOf("other").publicKey) }),
      );
      await gets(beyond, records.request(name, { span: LONG_AGO }));
      const isRefused =
        (await records.order({ kind: "refuse", reader: formatReader(readerNamed(name)) })) === "accept";
      assert.is(isRefused, beyond === "ACCESS_WAITS");
      if (isRefused) expected.push("ACCESS_NOT_GRANTED");
      await gets(isRefused ? "ACCESS_NOT_GRANTED" : beyond, records.request(name, { span: LONG_AGO }));
      await records.pass(3);
      assert.equal(onLedger(records, name), isLogged ? expected : []);
      const audit = (await records.api()).access().audit.map(({ outcome }) => outcome);
      assert.equal(
        audit.reverse(),
        onLedger(records, name).filter((one) => one !== "ACCESS_WRONG_METER"),
      );
      for (let asked = 3; asked < 30; asked += 1)
        assert.is.not(await records.verdict("dep1", records.request(name)), "ACCESS_TOO_MANY");
      await gets("ACCESS_TOO_MANY", records.request(name));
      await records.pass(4);
      assert.is(onLedger(records, name).at(-1), isLogged ? "ACCESS_TOO_MANY" : undefined);
    }));

test("a grant opens its days at any holder, and a revocation ends a download at once and its key envelopes with the block", () =>
  withRecords({ days: 2 }, async (records) => {
    const cids = await records.cids();
    const slips = () =>
      cids.map((cid) => records.running.map((name) => records.keyEnvelopes(name, cid).length).join(""));
    await records.grant("grantee");
    assert.is(await records.read("grantee", "dep2"), "ACCESS_WAITS");
    await records.pass(2);
    assert.equal([slips(), (await records.api()).access().waiting], [["1111", "2222"], []]);
    assert.equal(await records.read("grantee", "dep2"), DAY);
    const { ticket } = (await records.ask("dep2", {
      kind: "request",
      signed: records.request("grantee"),
    })) as Answered<"allowed">;
    const fetch = async (day: number, shown = ticket) =>
      saidBy(
        await records.ask("dep2", {
          kind: "block",
          ticket: shown,
          digest: records.keyEnvelopes("dep1", cids[day]!)[0]!.body.entry.digest,
        }),
      );
    assert.equal(
      [await fetch(0), await fetch(1), await fetch(1, ZERO_HASH)],
      ["RECORD_UNAVAILABLE", "block", "ACCESS_EXPIRED"],
    );
    await records.order({ kind: "revoke", reader: formatReader(readerNamed("grantee")) });
    await records.street.clock.advance(5);
    assert.is(await fetch(1), "ACCESS_REVOKED");
    await records.pass(2);
    assert.equal(slips(), ["1111", "1111"]);
  }));

test("a stranger's request reaches the owner, survives a restart, and allows reading from confirmation until the grant ends", () =>
  withRecords({ gateways: 2 }, async (records) => {
    const own = records.request("dep1");
    assert.equal(
      [await records.read("stranger", "dep2"), await records.verdict("dep1", own)],
      ["ACCESS_WAITS", "owner"],
    );
    assert.is(await records.read("stranger", "dep2", LONG_AGO), "ACCESS_WAITS");
    await records.street.gateway("dep1").stop();
    await records.street.restart("dep1");
    const [waiting] = (await records.api()).access().waiting;
    assert.equal([waiting?.span, await records.notices()], [YESTERDAY, ["RECORDS_ASKED_FOR"]]);
    assert.is(await records.verdict("dep1", own), "ACCESS_REPLAYED");
    await records.order({
      kind: "confirm",
      reader: waiting!.reader.fingerprint,
      untilSeconds: records.nowSeconds + 20,
    });
    await records.pass(3);
    assert.equal([await records.read("stranger", "dep2"), await records.notices()], [DAY, []]);
    await records.pass(1);
    assert.is(await records.read("stranger", "dep2"), "ACCESS_WAITS");
  }));

test("the Regulator must give a reason, is reported to the owner and cannot write, and the GridAdmin reads nothing", () =>
  withRecords({ gateways: 2, terms: { inquiryDays: 30 } }, async (records) => {
    const [cid = ""] = await records.cids();
    assert.is(
      await records.verdict("dep2", records.request("regulator", { reason: " " })),
      "ACCESS_NO_REASON",
    );
    assert.equal(
      [await records.read("regulator", "dep2"), await records.notices()],
      [DAY, ["RECORDS_READ_BY_REGULATOR"]],
    );
    assert.is((await records.api()).access().inquiries[0]?.reason, "a meter is doubted");
    const hold = {
      kind: "hold",
      keyEnvelopes: records.keyEnvelopes("dep1", cid),
      block: new Uint8Array(),
    } as const;
    assert.is(saidBy(await records.ask("dep2", hold)), "ACCESS_READ_ONLY");
    assert.is(await records.read("grid-admin", "dep2"), "ACCESS_WAITS");
    records.street.hub.cut("dep1", "dep2");
    assert.is(await records.read("regulator", "dep2"), "1 lacking");
    records.street.clock.stepWall(3_700_000);
    assert.is(await records.read("regulator", "dep2"), "ACCESS_NOT_NOW");
  }));

test("the terms give no access to a GridAdmin that is also the Regulator", () =>
  withRecords(
    {
      gateways: 1,
      terms: { inquiryDays: 30 },
      amendGenesis: ({ gridAdminKey }) => ({ regulatorKey: gridAdminKey }),
    },
    async (records) => assert.is(await records.read("grid-admin", "dep1"), "ACCESS_WAITS"),
  ));

test("a member that names a neighbour's block as a record of its own does not get it", () =>
  withRecords({ gateways: 2 }, async (records) => {
    const body = {
      ...records.keyEnvelopes("dep1", (await records.cids())[0]!)[0]!.body,
      ownerKey: readerNamed("dep2").key,
      wrapTo: readerNamed("dep2").wrapTo,
    };
    const signature = await signerOf("dep2").sign(
      keyEnvelopeSignBytes(body, chainIdOf(records.street.genesis.body)),
    );
    const claimed = { records: [{ span: YESTERDAY, mark: "00000000" }], keyEnvelopes: [{ body, signature }] };
    records.lies.set("dep2", (answer) => ({ ...answer, ...claimed }));
    const { ticket, keyEnvelopes } = (await records.ask("dep1", {
      kind: "request",
      signed: records.request("dep2", { owner: idNamed("dep2") }),
    })) as Answered<"allowed">;
    assert.is(
      saidBy(
        await records.ask("dep1", { kind: "block", ticket, digest: keyEnvelopes[0]!.body.entry.digest }),
      ),
      "RECORD_UNAVAILABLE",
    );
  }));

test("requests forged in a reader's name neither fill the ledger nor keep the reader out", () =>
  withRecords({ gateways: 2 }, async (records) => {
    const forged = records.request("forger", { reader: readerNamed("dep1") });
    for (let sent = 0; sent < 100; sent += 1) await records.verdict("dep2", forged);
    assert.equal(await records.read("dep1", "dep2"), DAY);
    await records.pass(3);
    assert.equal(onLedger(records, "dep1"), [...Array(4).fill("ACCESS_UNSIGNED"), "owner"]);
  }));

test("nothing is served if the ledger has no capacity to log the access", () =>
  withRecords({ gateways: 2 }, async (records) => {
    const readers = ["a", "b", "c", "d"];
    for (const name of readers) await records.grant(name);
    await records.pass(2);
    const verdicts: string[] = [];
    for (let sent = 0; sent < 93; sent += 1)
      verdicts.push(await records.verdict("dep2", records.request(readers[sent % 4]!)));
    assert.equal(verdicts.slice(-2), ["grant", "ACCESS_TOO_MANY"]);
    await records.pass(7);
    assert.is(readers.flatMap((name) => onLedger(records, name)).length, 92);
  }));

test.run();
