/** Tests two gateways that are no longer at their enrolled addresses, and a clone of one of them. */

import { appendFile, copyFile, cp, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { freePorts } from "../support/base/freePorts.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { agentClient } from "../support/commands/agentClient.ts";
import { buildProgram, edso } from "../support/processes/demoProcess.ts";
import { startGateway } from "../support/processes/edsoProcess.ts";
import { untilAnswering } from "../support/processes/nextBlock.ts";

const test = suite("neighbours");
const NAMES = ["anna", "bert"];
/** A quarter of an hour in 2084. */
const NO_VOTES_BEFORE = "4000000";
const at = (host: number, port = 0) => `/ip4/127.0.0.${host}/tcp/${port}`;

test.before(buildProgram);

/** Each gateway enrols with an address at which nothing listens. */
async function layOut(root: string, ports: readonly number[]): Promise<void> {
  for (const [index, name] of NAMES.entries()) {
    const meter = ["--line", join(root, "no-line"), "--meter", `grid:eastron-sdm630:1:7${index}`];
    const place = ["--street", "lab", "--listen", at(1, ports[index]), "--address", at(2, ports[index])];
    const made = await edso("init", "--name", name, "--data", join(root, name), ...meter, ...place);
    assert.is(made.code, 0, made.stderr);
  }
  const enrolments = NAMES.map((name) => join(root, name, "enrolment.cbor"));
  const files = [
    "--street",
    "lab",
    "--mode",
    "islanded",
    "--out",
    join(root, "genesis"),
    "--admin-keys",
    join(root, "admin"),
  ];
  const signed = await edso("admin", "genesis", ...enrolments, ...files, "--first-interval", NO_VOTES_BEFORE);
  assert.is(signed.code, 0, signed.stderr);
  for (const name of NAMES) await copyFile(join(root, "genesis"), join(root, name, "genesis.cbor"));
}

/** With port 0 the clone does no discovery, so it can find anna only through its configuration. */
async function copyBert(root: string, [anna, bert]: readonly number[]): Promise<void> {
  await cp(join(root, "bert"), join(root, "copy"), { recursive: true });
  const file = join(root, "copy", "edso.yaml");
  await writeFile(file, (await readFile(file, "utf8")).replace(at(1, bert), at(1)));
  const neighbours = ["anna", "nobody"].map((name) => ({ name, address: at(1, anna) }));
  await appendFile(file, `neighbours: ${JSON.stringify(neighbours)}\n`);
}

test("find each other on their network or by the configuration, and all sides report a copied key", () =>
  withTemporaryDirectory(async (root) => {
    const ports = await freePorts(2);
    await layOut(root, ports);
    await copyBert(root, ports);
    const statusOf = (name: string) => agentClient(join(root, name, "agent.sock")).status();
    const codesOf = async (name: string) =>
      (await statusOf(name)).notices?.map(({ code }) => code).filter((code) => code !== "PRICES_NOT_SET") ??
      [];
    const running = NAMES.map((name) => startGateway(join(root, name)));
    try {
      await untilAnswering(running);
      for (const gateway of running) await gateway.logged("peer_connected", 1);
      assert.equal([await codesOf("anna"), await codesOf("bert")], [[], []]);
      const copy = startGateway(join(root, "copy"));
      running.push(copy);
      await untilAnswering([copy]);
      for (const name of ["bert", "copy"])
        while (!(await codesOf(name)).includes("KEY_CLONED")) await sleep(200);
      assert.equal(await codesOf("anna"), ["NEIGHBOUR_KEY_CLONED"]);
      assert.equal(await codesOf("copy"), ["KEY_CLONED", "NEIGHBOUR_UNKNOWN"]);
      assert.is((await statusOf("bert")).participation, "voter", "a neighbour's word takes no vote");
    } finally {
      await Promise.all(running.map((gateway) => gateway.stop()));
    }
  }));

test.run();
