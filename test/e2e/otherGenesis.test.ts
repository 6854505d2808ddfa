/**
 * An installer puts a second genesis into a gateway, and then restores the first. The ledger must be unchanged, and the
 * refused start must not hide that the outbox is lost.
 */

import { copyFile, readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { buildProgram, edso } from "../support/processes/demoProcess.ts";
import { startGateway } from "../support/processes/edsoProcess.ts";
import { nextBlock } from "../support/processes/nextBlock.ts";
import { setUpSolo } from "../support/processes/soloGateway.ts";
import { withSteppedDirectory } from "../support/processes/steppedClock.ts";

const test = suite("a second genesis");

test.before(buildProgram);

test("is refused by `edso start`, and leaves the ledger alone", () =>
  withSteppedDirectory(async (clock, directory) => {
    // No meter is needed: blocks are made without its readings.
    const line = join(directory, "no-such-line");
    const meter = "consumption:eastron-sdm630:1:77";
    const data = await setUpSolo({ directory, line, meter });
    const own = join(data, "genesis.cbor");
    const first = join(directory, "first");
    const second = join(directory, "second");
    await copyFile(own, first);
    const rules = ["--street", "lab", "--mode", "islanded"];
    const files = ["--out", second, "--admin-keys", join(directory, "admin"), join(data, "enrolment.cbor")];
    assert.is((await edso("admin", "genesis", ...rules, ...files)).code, 0);
    const gateway = startGateway(data);
    while ((await nextBlock(clock, [gateway])) < 2);
    assert.is(await gateway.stop(), 0);
    const height = gateway.named("block.committed").at(-1)?.height;
    await rm(join(data, "outbox.journal"));

    await copyFile(second, own);
    const refused = await edso("start", "--data", data);
    assert.is(refused.code, 78, refused.stderr);
    assert.match(refused.stderr, /code: EPOCH_OTHER_GENESIS/);
    assert.equal(
      (await readdir(data)).filter((name) => name.startsWith("ledger")),
      ["ledger"],
    );

    await copyFile(first, own);
    const again = startGateway(data);
    await again.logged("agent.started", 1);
    assert.is(again.named("ledger.opened")[0]?.height, height);
    assert.is(again.named("voting.abstained")[0]?.code, "AMNESIA");
    await again.stop();
  }));

test.run();
