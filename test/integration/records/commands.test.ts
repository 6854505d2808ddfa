/** `edso records`, `edso access` and `edso admin records`, as an owner, a reader and a GridAdmin type them. */

import { createHash } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";
import { CarReader } from "@ipld/car";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { InquiryView } from "../../../agent/api/records.ts";
import { fromHex, joinBytes } from "../../../agent/core/bytes.ts";
import { ZERO_HASH } from "../../../agent/core/hash.ts";
import { contractsOf } from "../../../agent/core/membership/contracts.ts";
import { formatReader } from "../../../agent/core/records/reader.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import { type RunLine, withCommands } from "../../support/commands/recordsCommands.ts";
import { PLANTED, plantedDay } from "../../support/streets/plantedDay.ts";
import { idNamed, readerNamed, TODAY, withRecords } from "../../support/streets/recordsStreet.ts";

const test = suite("commands of records");
const OWNER = idNamed("dep1");
const AS_READER = `${OWNER} --keys adviser --genesis --from yesterday`;

async function printed(run: RunLine, line: string): Promise<string> {
  const { exit, out, error } = await run(line);
  assert.is(exit, 0, error);
  return out;
}

async function refusal(run: RunLine, line: string): Promise<unknown> {
  const { code, detail } = (await run(`${line} --json`)).errorJson();
  return (detail as { apiCode?: string }).apiCode ?? code;
}

/**
 * Computes a CID of version 1, with the raw codec and a 32-byte SHA-256. It is written as `b` and lower-case base32 of
 * RFC 4648.
 */
function expectedCid(block: Uint8Array): string {
  const bytes = [1, 0x55, 0x12, 0x20, ...createHash("sha256").update(block).digest()];
  const bits = `${bytes.map((byte) => byte.toString(2).padStart(8, "0")).join("")}00`;
  return `b${bits.replace(/.{5}/g, (five) => "abcdefghijklmnopqrstuvwxyz234567"[Number.parseInt(five, 2)]!)}`;
}

test("a running street adopts terms, a reader asks, is confirmed, fetches and is revoked, and the owner erases", () =>
  withRecords({ gateways: 2, terms: null }, (records) =>
    withCommands(records, async (run, directory) => {
      assert.equal([await refusal(run, "records list"), records.running], ["RECORDS_NOT_PERMITTED", []]);
      await printed(
        run,
        `admin records dep1 --inquiry-days 7 --genesis --admin-keys grid-admin --sequence 1 --out ${directory}/tx`,
      );
      await agentClient(`${directory}/agent.sock`).submit(await readFile(`${directory}/tx`));
      await records.pass(4);
      assert.match(
        await printed(run, "records list"),
        /none before 2026-02-01.*2025-12-31 +bafkrei\w+ +128 +here, dep2/s,
      );
      assert.equal(
        [await records.notices(), await records.read("regulator", "dep2")],
        [["RECORDS_INQUIRY_COMING"], "ACCESS_WAITS"],
      );
      const { fingerprint, key } = (await run("access key --keys adviser --json")).json();
      assert.is(await refusal(run, `access request ${AS_READER} --reason heat-pump`), "ACCESS_WAITS");
      assert.match(await printed(run, "access list"), new RegExp(`${fingerprint} +2025-12-31 +"heat-pump"`));
      await printed(run, `access confirm ${fingerprint}`);
      await printed(run, "access grant dep2 --from 2025-12 --until 2026-03-01 --json");
      await records.pass(2);
      assert.match(await printed(run, "access list"), /dep2 +2025-12-01 to 2025-12-31 +2026-03-01 +active\n/);
      assert.is((await run("access request dep1 --keys dep2 --from yesterday --json")).json().rule, "grant");
      records.lies.set("dep1", (answer) =>
        answer.kind === "block" ? { ...answer, block: answer.block.toReversed() } : answer,
      );
      assert.match(await printed(run, `records fetch ${AS_READER}`), `Z,0,generation,${PLANTED[0]},,`);
      assert.match(await printed(run, `access revoke ${key}`), "keeps any already fetched");
      assert.is(await refusal(run, `records fetch ${AS_READER}`), "ACCESS_REVOKED");
      assert.match((await run("records erase --from yesterday")).error, "RECORDS_UNCONFIRMED");
      await printed(run, "records erase --from yesterday --yes");
      await records.pass(3);
      assert.match(await printed(run, "access audit"), /ACCESS_REVOKED +dep1.*allowed by a grant/s);
      assert.is(await printed(run, "records receipts"), "erased 2025-12-31\n  signed by  dep1, dep2\n");
      for (const line of ["records list", "records receipts", "access audit"])
        await printed(run, `${line} --json`);
    }),
  ));

test("an inquiry that the owner's gateway misses becomes unanswered, and is answered late when it returns", () =>
  withRecords({ terms: { inquiryDays: 5 }, intervalMs: 86_400_000 }, (records) =>
    withCommands(records, async (run) => {
      const asRegulator = "--keys regulator --genesis --via /ip4/127.0.0.1/tcp/1/p2p/dep2";
      const fetch = `records fetch ${OWNER} ${asRegulator} --from 2025-12-31 --reason tampering`;
      const states = async (flags: string) =>
        ((await run(`access inquiries ${flags}--json`)).json().inquiries as InquiryView[]).map(
          ({ state }) => state,
        );
      assert.is(await printed(run, "access inquiries"), "no inquiries about this household\n");
      const others = ["dep2", "dep3", "dep4"];
      for (const other of others) records.street.hub.cut("dep1", other);
      for (const attempt of [1, 2]) {
        assert.match(
          (await run(fetch)).error,
          /records this inquiry.*RECORD_UNAVAILABLE/s,
          `attempt ${attempt}`,
        );
        await records.street.clock.advance(2_000);
      }
      await records.pass(1);
      assert.match((await run(`${fetch} --to 2026-01-31`)).error, "request the newer days on their own");
      await records.pass(1);
      assert.equal(await states(`${asRegulator} `), ["waiting"]);
      await records.pass(3);
      assert.match(await printed(run, `access inquiries ${asRegulator}`), /2025-12-31 +unanswered since/);
      assert.is(
        await refusal(run, `access inquiries ${asRegulator.replace("regulator", "grid-admin")}`),
        "INQUIRY_NOT_PERMITTED",
      );
      records.street.hub.heal();
      await records.pass(2);
      assert.equal([await states(""), await records.notices()], [["answered"], ["RECORDS_INQUIRY_MADE"]]);
      for (const flags of ["", ` ${asRegulator}`])
        assert.match(await printed(run, `access inquiries${flags}`), /answered late .*; records: 1\n/);
      assert.match(
        await printed(run, fetch),
        `Z,0,generation,${PLANTED[0]},,`,
        "although the day is too old by now",
      );
      assert.match((await run(fetch)).error, "records this inquiry");
      await records.pass(2);
      assert.equal(await states(""), ["answered"], "reading old days does not renew the inquiry");
      assert.is(await refusal(run, fetch.replace("2025-12-31", "2025-12-30")), "ACCESS_WAITS");
    }),
  ));

test("under protocol version 4 the Regulator reads as before, and is told that the ledger lists no inquiry", () =>
  withRecords(
    { gateways: 1, terms: { inquiryDays: 5 }, amendGenesis: () => ({ contracts: contractsOf(4) }) },
    (records) =>
      withCommands(records, async (run) => {
        const allowed = (
          await run(`access request ${OWNER} --keys regulator --genesis --from yesterday --reason x --json`)
        ).json();
        assert.equal([allowed.rule, allowed.inquiryRefusal], ["inquiry", "TRANSACTION_NEEDS_RULES"]);
      }),
  ));

test("the GridAdmin names and removes a critical household, and any gateway shows it and the terms for records", () =>
  withRecords({ gateways: 2, terms: { inquiryDays: 5 } }, (records) =>
    withCommands(records, async (run) => {
      const sign = (line: string) => `admin ${line} --admin-keys grid-admin --yes`;
      await printed(run, sign("critical dep2"));
      await records.pass(2);
      assert.match(await printed(run, "street-info"), /critical +dep2: served first/);
      assert.is(await refusal(run, sign("critical dep1")), "CRITICAL_TOO_MANY");
      await printed(run, sign("ordinary dep2"));
      await records.pass(2);
      assert.is((await run("street-info --json")).json().critical, undefined);
      for (const line of ["street terms", "street terms --genesis"])
        assert.match(await printed(run, line), /read\sthe\slast\s5\sdays/);
    }),
  ));

test("@ipld/car can read a CAR file, its CIDs follow the specification, and it restores a lost record", () =>
  withRecords({ gateways: 1, days: 2 }, (records) =>
    withCommands(records, async (run, directory) => {
      const file = `${directory}/own.car`;
      const cids = await records.cids();
      const csv = await printed(run, "records fetch");
      await printed(run, `records export --out ${file} --json`);
      const whole = await readFile(file);
      const found: string[][] = [];
      for await (const { cid, bytes } of (await CarReader.fromBytes(whole)).blocks())
        found.push([`${cid}`, expectedCid(bytes)]);
      assert.equal(
        found.slice(1),
        cids.map((cid) => [cid, cid]),
      );
      assert.is(await printed(run, `records fetch --car ${file}`), csv);
      records.disk("dep1").delete(cids[0]!);
      assert.is(await refusal(run, "records fetch"), "RECORD_UNAVAILABLE");
      await printed(run, `records import ${file}`);
      assert.is(await printed(run, "records fetch"), csv);
      assert.is(await refusal(run, `records fetch ${AS_READER} --car ${file}`), "RECORD_UNREADABLE");
      assert.is(await refusal(run, `records fetch --keys adviser --car ${file}`), "RECORD_FORGED");
      const endless = joinBytes(whole, fromHex("ffffff7f01551220"), new Uint8Array(3_000_000));
      for (const [content, code] of [
        [whole.with(-1, whole.at(-1)! ^ 1), "RECORD_WRONG_CID"],
        [whole.subarray(0, -1), "RECORDS_CAR"],
        [csv, "RECORDS_CAR"],
        ["", "RECORDS_CAR"],
        [endless, "RECORD_TOO_LARGE"],
      ] as const) {
        await writeFile(file, content);
        assert.is(await refusal(run, `records import ${file}`), code);
      }
    }),
  ));

test("more days than fit in one answer are fetched completely, including today's sealed part", () =>
  withRecords({ gateways: 1, days: 63 }, (records) =>
    withCommands(records, async (run) => {
      records.profile.points.push(plantedDay(TODAY * 1_000, 600)[0]!);
      await printed(run, "records seal");
      await records.pass(2);
      assert.is((await printed(run, "records fetch")).trim().split("\n").length, 1 + 63 * 288 + 1);
    }),
  ));

test("mistyped input is refused with its error code", () =>
  withRecords({ gateways: 1 }, (records) =>
    withCommands(records, async (run, directory) => {
      const reader = readerNamed("adviser");
      const key = formatReader(reader);
      for (const [line, code] of [
        [`access grant ${key}`, "CLI_USAGE"],
        [`access grant ${key} --from 01/12/2025`, "CLI_USAGE"],
        [`access grant ${key} --from today --to today`, "CLI_USAGE"],
        [`access grant ${key} --from today --until yesterday`, "RECORDS_SPAN"],
        [`access grant ${key.slice(0, -1)} --from today`, "ACCESS_READER_UNKNOWN"],
        [
          `access grant ${formatReader({ ...reader, wrapTo: ZERO_HASH })} --from today`,
          "ACCESS_READER_UNKNOWN",
        ],
        [`access revoke ${key}${key}`, "API_BAD_RECORDS_ORDER"],
        [`access revoke ${key}`, "RECORDS_NO_GRANT"],
        [`access confirm ${key}`, "RECORDS_NO_GRANT"],
        ["access request nobody --from today", "MEMBER_UNKNOWN"],
        [`access request ${AS_READER} --reason \u001b[2J`, "CLI_USAGE"],
        [`access request ${AS_READER} --via nowhere`, "CLI_USAGE"],
        ["records erase --from 2027-01 --yes", "RECORDS_SPAN"],
        [`records import ${directory}/none`, "CLI_FILE_MISSING"],
      ] as const)
        assert.is(await refusal(run, line), code, line);
    }),
  ));

test.run();
