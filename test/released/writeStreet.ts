/**
 * Stores the next stage of the street:
 * `npx tsx test/released/writeStreet.ts FROM TO PROGRAM [--upgrade] [--tariffs] [--outage] [--treasurer] [--bills]
 * [--batches] [--history] [--final-bills] [--copies]`. It runs the street of the folder FROM with PROGRAM for a few
 * blocks, and writes the folder TO.
 */

import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import * as assert from "uvu/assert";
import type { StreetInfoView } from "../../agent/api/streetInfo.ts";
import type { Block } from "../../agent/core/ledger/blocks/block.ts";
import { MixedStreet, WITNESS } from "../rigs/releases/mixedStreet.ts";
import { upgradeByCommand } from "../rigs/releases/steps.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { billStreet } from "./billStreet.ts";
import { continueAccounts } from "./continueAccounts.ts";
import { billFinalSettlement, copyBackups } from "./copyStreet.ts";
import { handOverAccounts } from "./handOverAccounts.ts";
import { setTariffs } from "./setTariffs.ts";
import { startGateways, withClockOf } from "./storedGateway.ts";
import { QUESTIONS, type StoredStreet, unpackStreet } from "./storedStreet.ts";
import { submitBatches } from "./submitBatches.ts";

const BLOCKS = 4;
const INTERVAL_MS = 5_000;

const [from, to, program, ...options] = process.argv.slice(2);
if (from === undefined || to === undefined || program === undefined)
  throw new Error(
    "usage: writeStreet.ts FROM TO PROGRAM [--upgrade] [--tariffs] [--outage] [--treasurer] [--bills] [--batches] [--history] [--final-bills] [--copies]",
  );
const folder = join(import.meta.dirname, to);

await withTemporaryDirectory(async (directory) => {
  const stored = await unpackStreet(from, directory);
  const bundle = resolve(program);
  const facts = await withClockOf(stored, async (clock) => {
    const gateways = await startGateways(stored, stored.members, bundle, { clock });
    const street = new MixedStreet(stored, bundle, gateways, clock);
    return runOn(street, stored).finally(() => street.stop());
  });
  mkdirSync(join(folder, "expected"), { recursive: true });
  writeFileSync(join(folder, "street.json"), `${JSON.stringify(facts, null, 2)}\n`);
  for (const member of stored.members) {
    for (const [question, command] of Object.entries(QUESTIONS)) {
      const data = ["--data", stored.directoryOf(member)];
      const answer = execFileSync(process.execPath, [bundle, ...command, ...data, "--json"]);
      if (question === "verify") assert.is(JSON.parse(`${answer}`).height, facts.height, "stopped too late");
      writeFileSync(join(folder, "expected", `${member}.${question}.json`), answer);
    }
    rmSync(join(stored.directoryOf(member), "page.json"), { force: true });
  }
  const owner = ["--owner=0", "--group=0", "--numeric-owner", "--sort=name"];
  execFileSync("tar", ["-czf", join(folder, "street.tar.gz"), ...owner, "-C", directory, "street"]);
});

/** Returns the facts of the street right after a block that holds a measured reading of every member. */
async function runOn(street: MixedStreet, stored: StoredStreet) {
  if (options.includes("--upgrade")) await upgradeByCommand(street);
  if (options.includes("--tariffs"))
    await withTemporaryDirectory((directory) => setTariffs(street, directory));
  if (options.includes("--outage"))
    await street.install(stored.members.at(-1)!, resolve(program!), async () =>
      street.block((await street.height()) + BLOCKS),
    );
  await street.block((await completeBlock(street, stored)).header.height + BLOCKS, stored.members);
  if (options.includes("--treasurer"))
    await withTemporaryDirectory((directory) => handOverAccounts(street, stored, directory));
  if (options.includes("--bills")) await billStreet(street, stored);
  if (options.includes("--batches")) await submitBatches(street, stored);
  const running = { program: resolve(program!), street, stored };
  if (options.includes("--history")) await continueAccounts(running);
  if (options.includes("--final-bills")) await billFinalSettlement(running);
  if (options.includes("--copies")) await copyBackups(running);
  const { members } = await street.ask<StreetInfoView>(WITNESS, "charter");
  const { header, body } = await completeBlock(street, stored);
  const { interval, readings } = body.intervals.at(-1)!;
  const before = JSON.parse(readFileSync(join(import.meta.dirname, from!, "street.json"), "utf8"));
  const meters = before.meters.map((meter: { member: string; unitId: 1 | 2 }) => {
    const { address } = members.find(({ name }) => name === meter.member)!;
    const content = readings.find(({ reading }) => reading.member === address)?.reading.content;
    if (content?.kind !== "measured") throw new Error(`${meter.member} is missing from the last block`);
    const [register] = content.meters[meter.unitId - 1]!.end;
    return { ...meter, [meter.unitId === 1 ? "exportWh" : "importWh"]: Number(register) };
  });
  return { height: header.height, until: new Date((interval + 1) * INTERVAL_MS).toISOString(), meters };
}

/** Waits for a new block that lacks only the readings of the homes whose gateways never start. */
async function completeBlock(street: MixedStreet, stored: StoredStreet): Promise<Block> {
  const { members } = await street.ask<StreetInfoView>(WITNESS, "charter");
  const absent = members.length - stored.members.length;
  for (;;) {
    const block = await street.block((await street.height()) + 1, stored.members);
    if (block.body.intervals.every(({ outcome }) => outcome.missing.length <= absent)) return block;
  }
}
