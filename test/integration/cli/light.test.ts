/** A light node follows ledgers over HTTP: honest ones, one that withholds a change, and a second history. */

import { once } from "node:events";
import { existsSync } from "node:fs";
import { readdir, readFile, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { headersFrom } from "../../../agent/adapters/http/headersFrom.ts";
import { pointersFrom } from "../../../agent/adapters/http/pointersFrom.ts";
import { ENDPOINTS } from "../../../agent/api/endpoints.ts";
import type { StatusView } from "../../../agent/api/status.ts";
import { hashBytes } from "../../../agent/core/hash.ts";
import { cidOf } from "../../../agent/core/records/entry.ts";
import { height } from "../../../agent/core/units.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { edso } from "../../support/commands/cliWorld.ts";
import { withCommands } from "../../support/commands/recordsCommands.ts";
import { memoryStore, type StoreDisk } from "../../support/fakes/memoryStore.ts";
import { verify } from "../../support/ledger/chainBuilder.ts";
import { PLANTED } from "../../support/streets/plantedDay.ts";
import {
  atDeskOf,
  type ProvingDesk,
  provenStreet,
  provingDesk,
  RECORD_DIGEST,
} from "../../support/streets/provenStreet.ts";
import { idNamed, withRecords, YESTERDAY } from "../../support/streets/recordsStreet.ts";
import { recoveredStreet } from "../../support/streets/recoveredStreet.ts";

const test = suite("light node");
const street = await provenStreet();
const upTo = (disk: StoreDisk, last: number) => ({
  ...disk,
  blocks: disk.blocks.slice(0, last),
  changes: (disk.changes ?? []).filter((change) => change.height <= last),
});
type Follower = Pick<ProvingDesk, "file" | "genesisFile">;
/** A gateway's release: this one, or one that alters a record's hash. */
type Release = "current" | "altering";
const lightOf = ({ file }: Follower) => `${file}.light`;

/** Follows a gateway with this ledger, and returns the height reached or the error code. */
async function follow(desk: Follower, disk: StoreDisk | null, release: Release = "current") {
  const server = createServer(async ({ url = "" }, answer) =>
    answer.end(JSON.stringify(disk && (await answerOf(disk, url, release)))),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const run = await edso(
    ["light", url, "--genesis", desk.genesisFile, "--dir", lightOf(desk), "--once", "--json"],
    { verify },
  );
  server.close().closeAllConnections();
  return run.exit === 0 ? run.json().height : run.errorJson().code;
}

/** Returns the CIDs that `edso records find` lists, or the error code. */
async function found(desk: Follower, ...args: string[]) {
  const run = await edso(
    ["records", "find", ...args, "--light", lightOf(desk), "--genesis", desk.genesisFile, "--json"],
    { verify },
  );
  return run.exit === 0
    ? (run.json().records as { cid: string }[]).map(({ cid }) => cid)
    : run.errorJson().code;
}

function withAlteredDigest(encoded: Uint8Array): Uint8Array {
  const at = Buffer.from(encoded).indexOf(hashBytes(RECORD_DIGEST));
  return at < 0 ? encoded : Uint8Array.from(encoded).with(at, encoded[at]! ^ 1);
}

async function answerOf(disk: StoreDisk, url: string, release: Release) {
  const at = height(Number(url.split("/").at(-1)));
  const store = memoryStore(disk);
  const status = async () => ({ ledger: { base: disk.base ?? 0, height: disk.blocks.length } }) as StatusView;
  if (url.includes("pointers")) {
    const run = await pointersFrom({ status, block: (one) => store.block(one) }, at);
    return ENDPOINTS.pointers.answer.write(release === "altering" ? withAlteredDigest(run) : run, at);
  }
  if (url.includes("headers"))
    return ENDPOINTS.headers.answer.write(
      await headersFrom({ status, block: (one) => store.block(one) }, at),
      at,
    );
  const change = await store.changeAbove(at);
  return change === null
    ? ENDPOINTS.changeAbove.absent?.(at)
    : ENDPOINTS.changeAbove.answer.write(change, at);
}

test("continues where it stopped, and confirms a proof once it has seen its block", () =>
  atDeskOf(street, async (desk) => {
    const proof = await desk.prove("statement");
    assert.is(await follow(desk, upTo(street.disk, 5)), 5);
    assert.is((await desk.check(proof, "--light", lightOf(desk))).errorJson().code, "LIGHT_NO_BLOCK");
    assert.is(await follow(desk, street.disk), 12);
    assert.is(await follow(desk, upTo(street.disk, 5)), 12, "a gateway that is behind");
    assert.is((await desk.check(proof, "--light", lightOf(desk))).exit, 0);
    await writeFile(join(lightOf(desk), "0.headers"), "torn");
    assert.is(await follow(desk, street.disk), "LIGHT_DAMAGED");
  }));

test("rejects a gateway that withholds a change or blocks, and can start from one that has pruned blocks", () =>
  atDeskOf(street, async (desk) => {
    assert.is(await follow(desk, null), "LIGHT_UNANSWERED");
    assert.is(await follow(desk, { ...street.disk, changes: [] }), "LIGHT_REFUSED");
    assert.is(await follow(desk, upTo(street.disk, 9)), 9);
    const pruned = { ...street.disk, base: height(11) };
    assert.is(await follow(desk, pruned), "LIGHT_REFUSED");
    await rm(lightOf(desk), { recursive: true });
    assert.is(await follow(desk, pruned), 12);
  }));

test("refuses a second history signed by the same voters, which the genesis alone cannot detect", async () => {
  const rewritten = await provenStreet({ coins: 1n });
  const proof = await atDeskOf(rewritten, ({ prove }) => prove("statement"));
  await atDeskOf(street, async (desk) => {
    await follow(desk, upTo(street.disk, 2));
    assert.is(await follow(desk, rewritten.disk), "LIGHT_FORKED");
    assert.equal((await readdir(lightOf(desk))).sort(), ["0.headers", "2.fork", "pointers"]);
    assert.is(await follow(desk, street.disk), 12);
    assert.is((await desk.check(proof)).exit, 0);
    assert.is((await desk.check(proof, "--light", lightOf(desk))).errorJson().code, "LIGHT_FORKED");
  });
});

test("stops at a recovery, and follows it with the new genesis", () =>
  withTemporaryDirectory(async (directory) => {
    const { old, next, disk } = await recoveredStreet(directory);
    assert.is(await follow(await provingDesk(directory, old, {}), disk), "GENESIS_OUTDATED");
    assert.is(await follow(await provingDesk(directory, next, {}), disk), disk.blocks.length);
  }));

test("fetches the pointers that its directory lacks, and accepts none that its headers do not prove", () =>
  atDeskOf(street, async (desk) => {
    await follow(desk, street.disk);
    await rm(join(lightOf(desk), "pointers"), { recursive: true });
    assert.equal([await follow(desk, street.disk, "altering"), await found(desk)], ["LIGHT_REFUSED", []]);
    assert.equal([await follow(desk, street.disk), await found(desk)], [12, [`${cidOf(RECORD_DIGEST)}`]]);
    assert.equal(
      [await found(desk, idNamed("dep2")), await found(desk, "--from", "2020-01"), await found(desk, "dep1")],
      [[], [], "MEMBER_UNKNOWN"],
    );
    const file = join(lightOf(desk), "pointers", idNamed("dep1"));
    await writeFile(file, withAlteredDigest(await readFile(file)));
    assert.is(await found(desk), "LIGHT_DAMAGED");
  }));

test("a pointer leads a reader with a grant to the record, and is deleted when the owner erases it or leaves", () =>
  withRecords({ gateways: 2, days: 2 }, (records) =>
    withCommands(records, async (run, directory) => {
      const desk = { file: join(directory, "node"), genesisFile: join(directory, "genesis.cbor") };
      const catchUp = async (intervals: number) => {
        await records.pass(intervals);
        await follow(desk, records.street.gateway("dep2").storeDisk);
        return found(desk);
      };
      const [older = "", cid = ""] = await records.cids();
      const fetch = (keys: string, ...more: string[]) =>
        run(["records fetch", cid, "--light", lightOf(desk), "--genesis --keys", keys, ...more].join(" "));
      await records.grant("adviser");
      assert.equal(await catchUp(2), [older, cid]);
      assert.match((await fetch("adviser")).out, `Z,0,generation,${PLANTED[0]},,`);
      assert.match((await fetch("stranger")).error, "ACCESS_WAITS");
      assert.match((await fetch("adviser", "--from today")).error, "CLI_USAGE");
      await records.order({ kind: "erase", span: YESTERDAY });
      await records.pass(2);
      assert.match((await fetch("adviser")).error, "RECORD_UNAVAILABLE", "the light node is behind");
      assert.equal(await catchUp(0), [older]);
      assert.match((await fetch("adviser")).error, "LIGHT_NO_RECORD");
      const file = join(lightOf(desk), "pointers", idNamed("dep1"));
      assert.ok((await readFile(file)).length < 700, "only one pointer is left on the disk");
      await run("admin revoke dep1 --admin-keys grid-admin --yes");
      assert.equal([await catchUp(5), existsSync(file)], [[], false]);
    }),
  ));

test.run();
