/** A founder is restored from a full backup that knows no neighbour, and from a later small one. */

import { appendFile, copyFile, readdir, rm, writeFile } from "node:fs/promises";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { QUARTER_MS } from "../support/base/quarterMs.ts";
import { privateDht } from "../support/network/privateDht.ts";
import { agentAt } from "../support/processes/nextBlock.ts";
import { type SteppedStreet, withSteppedStreet } from "../support/processes/steppedStreet.ts";

const OWN = "--passphrase-file ~/words --data ~/oak-1";
const ALONE = "recover alone --yes --data ~/oak-1";
const LATER = ["oak-2", "oak-3"];

test("it waits for a confirmation while it is alone, and finds the neighbours that have joined since", () =>
  withSteppedStreet(async (street) => {
    const status = () => agentAt(street.path("oak-1")).status();
    await writeFile(street.path("words"), "copper lantern meadow river\n");
    await street.enrol("oak-1");
    await street.found(["oak-1"]);
    await street.start("oak-1");
    await street.nextBlock();
    const saved = await street.nextBlock();
    await street.run(`backup --full --out ~/old.backup ${OWN}`);

    await street.end("oak-1", "SIGKILL");
    await replaceCard(street, "old");
    await street.clock.stepTo(street.clock.lastBoundaryMs() + QUARTER_MS);
    await street.until("oak-1", async () =>
      (await status()).health?.faults.some(({ code }) => code === "NEIGHBOURS_UNKNOWN"),
    );
    assert.equal([(await status()).participation, (await status()).ledger.height], ["observer", saved]);
    await street.run(ALONE);
    assert.ok((await street.nextBlock()) > saved);

    for (const name of LATER) {
      await street.enrol(name);
      await street.run(`admin admit ~/${name}/enrolment.cbor --admin-keys ~/admin --yes --data ~/oak-1`);
      await copyFile(street.path("oak-1", "genesis.cbor"), street.path(name, "genesis.cbor"));
    }
    await street.nextBlock();
    await Promise.all(LATER.map((name) => street.start(name)));
    await street.stepUntil("oak-1", async () => (await status()).voters.total === 3);
    await street.end("oak-1", "SIGTERM");
    await street.run(`backup --out ~/small.backup ${OWN}`);

    for (const name of LATER) await street.end(name, "SIGTERM");
    await replaceCard(street, "small");
    assert.match(await street.run(ALONE, 69), "RESTORE_NOT_ALONE");

    await street.end("oak-1", "SIGKILL");
    await replaceCard(street, "old");
    await Promise.all(LATER.map((name) => street.start(name)));
    await street.until("oak-1", async () => (await status()).voters.total === 3);
    assert.match(await street.run(ALONE, 69), "RESTORE_NOT_ALONE");
    await street.stepUntil("oak-1", async () => (await status()).participation === "voter");
    assert.is((await status()).ledger.head, (await agentAt(street.path("oak-2")).status()).ledger.head);

    // A damaged ledger is moved aside, and the new one names no neighbour either.
    const reached = await street.nextBlock();
    await street.end("oak-1", "SIGTERM");
    await writeFile(street.path("oak-1", "ledger", "CURRENT"), "damaged");
    await street.start("oak-1");
    await street.until("oak-1", async () => (await status()).ledger.height >= reached);
    assert.match(String(await readdir(street.path("oak-1"))), /ledger\.damaged/);
  }));

test("its neighbours find it through automatic connections, although its backup knows none of them", async () => {
  const dht = await privateDht();
  await withSteppedStreet(async (street) => {
    const settings = `autoConnect: true\nbootstrapNodes: ${JSON.stringify(dht.bootstrapNodes)}\n`;
    const hasNeighbour = async (agent) => (await agent.status()).voters.total === 2;
    await writeFile(street.path("words"), "copper lantern meadow river\n");
    for (const name of ["oak-1", "oak-2"]) {
      await street.enrol(name);
      await appendFile(street.path(name, "edso.yaml"), settings);
    }
    await street.found(["oak-1"]);
    await street.start("oak-1");
    await street.nextBlock();
    await street.run(`backup --out ~/small.backup ${OWN}`);

    await street.run("admin admit ~/oak-2/enrolment.cbor --admin-keys ~/admin --yes --data ~/oak-1");
    await copyFile(street.path("oak-1", "genesis.cbor"), street.path("oak-2", "genesis.cbor"));
    await street.nextBlock();
    await street.start("oak-2");
    await street.stepUntil("oak-2", hasNeighbour);

    // On a port that nobody knows, the restored gateway is as unreachable as one behind a router.
    await street.end("oak-1", "SIGKILL");
    await rm(street.path("oak-1"), { recursive: true });
    await street.run(`restore ~/small.backup ${OWN}`);
    await street.run("config set listen /ip4/127.0.0.1/tcp/0 --data ~/oak-1");
    await street.start("oak-1");
    await street.until("oak-1", hasNeighbour);
  }).finally(dht.stop);
});

async function replaceCard(street: SteppedStreet, backup: string): Promise<void> {
  await rm(street.path("oak-1"), { recursive: true });
  await street.run(`restore ~/${backup}.backup ${OWN}`);
  await street.start("oak-1");
  await street.until("oak-1", (agent) => agent.status());
}

test.run();
