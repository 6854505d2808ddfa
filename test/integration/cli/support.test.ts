/** What `edso support` refuses before it uses the network. test/e2e/supportTunnel.test.ts makes the connections. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { newSupportKey, supportIdOf } from "../../../agent/app/support/supportKeys.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { edso } from "../../support/commands/cliWorld.ts";

test("a damaged key, support ID, name or node is refused, and a pasted support ID is accepted", () =>
  withTemporaryDirectory(async (folder) => {
    const support = async (...words: string[]) =>
      (await edso(["support", ...words, "--folder", folder])).error;
    const id = supportIdOf(newSupportKey())!;
    assert.match(await support("add", "oak-1", id), "CLI_FILE_MISSING");
    await writeFile(join(folder, "support-key.pem"), "damaged");
    assert.match(await support("add", "oak-1", id), "is not a support key");

    await writeFile(join(folder, "support-key.pem"), newSupportKey());
    for (const wrong of [id.slice(1), "0".repeat(64)])
      assert.match(await support("add", "oak-1", wrong), "the support ID is invalid");
    assert.match(await support("add", "oak 1", id), "invalid name");
    assert.match(await support("config", "--dht", "nowhere"), "invalid --dht");

    assert.is(await support("add", "Oak-1.edso", ` ${id.toUpperCase().replace(/.{32}/, "$&\n")}`), "");
    assert.match(await support("add", "oak-2", id), "this is the support ID of oak-1");
    assert.is(await readFile(join(folder, "support-ids.txt"), "utf8"), `oak-1 ${id}\n`);
  }));

test.run();
