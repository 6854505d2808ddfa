/**
 * Runs the commands that an installer types over SSH. Four gateways in setup mode find each other by mDNS and found a
 * street.
 */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { buildProgram } from "../support/processes/demoProcess.ts";
import { inNetwork } from "../support/processes/inNetwork.ts";
import { nextBlock } from "../support/processes/nextBlock.ts";
import { withSteppedDirectory } from "../support/processes/steppedClock.ts";

const test = suite("a street by commands");
const NAMES = ["haus1", "haus2", "haus3", "haus4"];

test.before(buildProgram);

test("is found, confirmed and started, commits blocks, and serves each gateway's web UI on one computer", () =>
  withSteppedDirectory((clock, root) =>
    inNetwork(async (network, running) => {
      const data = (name: string) => ["--data", join(root, name)];
      const edso = async (...args: readonly string[]) => {
        const { code, stdout, stderr } = await network.edso(...args, "--json");
        assert.is(code, 0, stderr);
        return JSON.parse(stdout);
      };
      for (const [index, name] of NAMES.entries()) {
        // No meter is needed: blocks are made without its readings.
        const meter = ["--line", join(root, "no-line"), "--meter", `grid:eastron-sdm630:1:${index}`];
        const listen = ["--listen", `/ip4/0.0.0.0/tcp/${4001 + index}`];
        await edso("init", "--name", name, "--street", "street", ...data(name), ...meter, ...listen);
        const page = network.start("page", "--port", String(8001 + index), ...data(name));
        running.push(page);
        await page.logged("page.listening");
      }
      const [founder = "", ...others] = NAMES;
      const found = async () => (await edso("street", "find", ...data(founder))).neighbours;
      while ((await found()).length < others.length);
      for (const name of others) {
        const { code } = await edso("street", "code", ...data(name));
        await edso("street", "confirm", name, code, "--street", "lindenweg", ...data(founder));
      }
      const passphrase = join(root, "passphrase");
      await writeFile(passphrase, "kettle orbit velvet sandal\n");
      const key = ["--admin-key", join(root, "admin.sealed"), "--passphrase-file", passphrase];
      const terms = ["--street", "lindenweg", "--mode", "grid-tied"];
      const begun = await edso("street", "create", ...terms, ...key, ...data(founder));
      assert.equal([begun.members, begun.waiting], [NAMES, []]);
      const agents = NAMES.map((name) => network.startGateway(join(root, name)));
      running.push(...agents);
      await nextBlock(clock, agents);
      assert.is(await nextBlock(clock, agents), 1);
      const last = `http://10.99.0.1:${8079 + NAMES.length}`;
      assert.equal(
        [await network.statusOf(`${last}/readyz`), await network.statusOf(`${last}/api/v1/status`)],
        [200, 401],
      );
    }),
  ));

test.run();
