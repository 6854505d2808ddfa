/** A site with one gateway loses its SD card, and continues from a full backup that was made while its agent ran. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { blockAt } from "../support/processes/blockWith.ts";
import { buildProgram } from "../support/processes/demoProcess.ts";
import { type LoneSite, withLoneSite } from "../support/processes/loneSite.ts";
import { untilAnswering } from "../support/processes/nextBlock.ts";
import { withSteppedDirectory } from "../support/processes/steppedClock.ts";

/** The main meter, the solar plant and two flats. */
const POINTS = 4;

const test = suite("a full backup");

test.before(buildProgram);

test("restores a site with one gateway, and settles the time since the backup from the meters' counters", () =>
  withSteppedDirectory((clock, root) =>
    withLoneSite(clock, join(root, "site"), root, (site) => loseCard(site, root)),
  ));

test.run();

async function loseCard(site: LoneSite, root: string): Promise<void> {
  const data = join(root, "site");
  const restored = join(root, "new-card");
  const file = join(root, "site.backup");
  const passphrase = ["--passphrase-file", join(root, "passphrase")];
  await writeFile(join(root, "passphrase"), "correct horse battery staple\n");
  site.start(data);
  // The first block admits the metering points, and they begin to meter at the end of the third.
  while ((await site.nextBlock()) < 3);
  const kept = await site.nextBlock();
  assert.is((await blockAt(data, kept)).body.intervals[0]?.main?.rule, "consumption");
  const made = await site.edso(["backup", "--full", "--data", data, "--out", file, ...passphrase]);
  assert.match(made, `the ledger up to height ${kept}`);
  // Other tests lower the cost of scrypt, so this one checks the cost in the headers that the program writes.
  const keyFile = join(root, "sealed.key");
  await site.edso(["admin", "seal", join(data, "keys"), "--out", keyFile, ...passphrase]);
  for (const path of [file, keyFile])
    assert.equal([...(await readFile(path)).subarray(13, 16)], [16, 8, 2], path);
  await site.nextBlock();
  assert.is(await site.nextBlock(), kept + 2);
  await site.end("SIGKILL");

  assert.match(await site.edso(["restore", file, "--data", restored, ...passphrase]), "the only gateway");
  await untilAnswering([site.start(restored)]);
  assert.match(await site.edso(["recover", "alone", "--yes", "--data", restored]), "--last-bill NUMBER");
  // The gateway begins to meter, measures an interval, and then signs the readings that span the gap before it.
  await site.nextBlock();
  await site.nextBlock();
  const { late } = (await blockAt(restored, await site.nextBlock())).body;
  const spanning = late.filter(
    ({ signed: { reading } }) => reading.content.kind === "spanning" && reading.content.meters.length > 0,
  );
  assert.is(new Set(spanning.map(({ correction }) => correction.member)).size, POINTS);
  await site.end("SIGTERM");
  assert.match(await site.edso(["ledger", "verify", "--data", restored]), "ledger is valid");
}
