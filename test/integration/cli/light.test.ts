/** A light node follows ledgers over HTTP: honest ones, one that withholds a change, and a second history. */

import { once } from "node:events";
import { readdir, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { headersFrom } from "../../../agent/adapters/http/headersFrom.ts";
import { ENDPOINTS } from "../../../agent/api/endpoints.ts";
import type { StatusView } from "../../../agent/api/status.ts";
import { height } from "../../../agent/core/units.ts";
import { verify } from "../../support/chainBuilder.ts";
import { edso } from "../../support/cliWorld.ts";
import { memoryStore, type StoreDisk } from "../../support/memoryStore.ts";
import { atDeskOf, type ProvingDesk, provenStreet, provingDesk } from "../../support/provenStreet.ts";
import { recoveredStreet } from "../../support/recoveredStreet.ts";
import { withTemporaryDirectory } from "../../support/temporaryDirectory.ts";

const test = suite("light node");
const street = await provenStreet();
const upTo = (disk: StoreDisk, last: number) => ({
  ...disk,
  blocks: disk.blocks.slice(0, last),
  changes: (disk.changes ?? []).filter((change) => change.height <= last),
});
const lightOf = ({ file }: ProvingDesk) => `${file}.light`;

/** Follows a gateway with this ledger, and returns the height reached or the error code. */
async function follow(desk: ProvingDesk, disk: StoreDisk | null) {
  const server = createServer(async ({ url = "" }, answer) =>
    answer.end(JSON.stringify(disk && (await answerOf(disk, url)))),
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

async function answerOf(disk: StoreDisk, url: string) {
  const [at, store] = [height(Number(url.split("/").at(-1))), memoryStore(disk)];
  const status = async () => ({ ledger: { base: disk.base ?? 0, height: disk.blocks.length } }) as StatusView;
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
    assert.equal((await readdir(lightOf(desk))).sort(), ["0.headers", "2.fork"]);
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

test.run();
