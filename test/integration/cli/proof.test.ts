/** Proofs are written from a ledger, and checked with nothing but the genesis. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { LedgerSource } from "../../../agent/app/ledger/source.ts";
import { gatherProof } from "../../../agent/app/proofs/gatherProof.ts";
import type { ProofStep } from "../../../agent/core/ledger/proofs/checkProof.ts";
import type { ProvenFacts, ProvenLine } from "../../../agent/core/ledger/proofs/provenFacts.ts";
import { NEWEST_PROTOCOL_VERSION, SINCE } from "../../../agent/core/membership/contracts.ts";
import { encodeGenesis } from "../../../agent/core/membership/genesis.ts";
import { laterInterval } from "../../../agent/core/metering/interval.ts";
import { cidOf } from "../../../agent/core/records/entry.ts";
import { pruneOldest } from "../../../agent/services/ledger/pruning.ts";
import { failsWith } from "../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { stopped } from "../../support/commands/cliStreet.ts";
import { type CliRun, edso } from "../../support/commands/cliWorld.ts";
import { memoryStore } from "../../support/fakes/memoryStore.ts";
import { memberNamed } from "../../support/ledger/chainBuilder.ts";
import {
  agedLedger,
  agedStreet,
  FAST_AGEING,
  headStateOf,
  withArchives,
} from "../../support/streets/agedStreet.ts";
import {
  atDeskOf,
  changedBytes,
  PROVEN_FIRST,
  type ProvingDesk,
  provenStreet,
  provingDesk,
  RECORD_DIGEST,
} from "../../support/streets/provenStreet.ts";
import { recoveredStreet } from "../../support/streets/recoveredStreet.ts";

const test = suite("proofs");
const street = await provenStreet();
const at = (block: number) => String(PROVEN_FIRST + block - 1);
const factsOf = (run: CliRun) => run.json() as unknown as ProvenFacts & { steps: readonly ProofStep[] };
const figures = (lines: readonly Pick<ProvenLine, "receivedWh" | "givenWh" | "changeMicroCoins">[]) =>
  lines.map(({ receivedWh, givenWh, changeMicroCoins }) => [receivedWh, givenWh, changeMicroCoins]);

/** Returns the statement's lines that blocks contain. The differences of the final settlement have a cause. */
async function statedLines({ ask }: ProvingDesk, ...args: string[]) {
  const { lines } = (await ask("statement", "--json", ...args)).json();
  return lines.filter(({ cause }) => cause === undefined) as (ProvenLine & { reference: string })[];
}

async function provesItsStatement(desk: ProvingDesk, ...args: string[]) {
  const facts = factsOf(await desk.check(await desk.prove("statement", ...args)));
  assert.ok(facts.lines.length > 0);
  assert.equal(figures(facts.lines), figures(await statedLines(desk, ...args)));
  return facts;
}

for (let rules = 1; rules <= NEWEST_PROTOCOL_VERSION; rules += 1)
  test(`under protocol version ${rules} a statement is proven line by line, across an admission and a new key`, async () =>
    atDeskOf(await provenStreet({ rules }), async (desk) => {
      const { readings, addresses, untradedWh, steps } = await provesItsStatement(desk, "--member", "dep3");
      assert.equal([readings.length, addresses.length, untradedWh], [12, 2, 0]);
      assert.equal(steps.slice(1, 3), [
        { kind: "trail", changes: 2 },
        { kind: "votes", ...(rules < 6 ? { signers: 4, voters: 5 } : { signers: 3, voters: 4 }), height: 12 },
      ]);
      assert.is(
        (await desk.tryProve("reading", at(1))).error.includes("can be guessed"),
        rules < SINCE.records,
      );
    }));

test("a reading, a late one, a trade and a record are each proven without the others", () =>
  atDeskOf(street, async (desk) => {
    const proven = async (...args: string[]) => factsOf(await desk.check(await desk.prove(...args)));
    const heights = ({ readings, lines, records }: ProvenFacts) =>
      [readings, lines, records].map((facts) => facts.map(({ height }) => height));
    assert.equal(heights(await proven("reading", at(9))), [[9], [], []]);
    assert.equal(heights(await proven("reading", at(5))), [[6], [6], []], "with its correction");
    assert.equal(heights(await proven("record", `${cidOf(RECORD_DIGEST)}`)), [[], [], [2]]);
    for (const line of await statedLines(desk, "--from", at(2), "--to", at(4))) {
      const { lines, readings } = await proven("trade", line.reference);
      assert.equal([figures(lines), readings], [figures([line]), []]);
    }
    const { out } = await edso(["verify", desk.file, "--genesis", desk.genesisFile]);
    const labelled = await edso(["verify", desk.file, "--genesis", desk.genesisFile, "--currency", "CHF"]);
    assert.match(labelled.out, /CHF\/kWh.*not that they are in CHF/s);
    assert.match(
      out,
      /ok {2}Block 3 was signed by 3 of 4 voters[\s\S]*Member meter1\w+\.test-street\.grid1[\s\S]*Proven/,
    );
    assert.match(out, /(bought from|sold to|exported to|imported from) +\w/);
  }));

test("no proof is written for what the ledger lacks, and a file of another kind is identified", () =>
  atDeskOf(street, async ({ tryProve, check, file }) => {
    for (const args of [
      ["reading", at(13)],
      ["trade", `2-${at(2)}-t99`],
      ["record", "bafk"],
    ])
      assert.match((await tryProve(...args)).error, "code: PROOF_NO_FACT");
    assert.is((await tryProve("trade", `1-${at(1)}-x0`)).exit, 64);
    assert.not.ok(existsSync(file));
    const { code, why } = (await check(encodeGenesis(street.genesis))).errorJson();
    assert.equal([code, why], ["PROOF_UNREADABLE", `${file} is a genesis, not a proof`]);
  }));

test("a change of any one byte is refused", () =>
  atDeskOf(street, async ({ prove }) => {
    const proof = await prove("statement", "--from", at(4), "--to", at(5));
    const outcomes = Object.keys(changedBytes(street.context, proof)).sort();
    assert.equal(outcomes, [
      "GENESIS_OUTDATED",
      "PROOF_FACT",
      "PROOF_OTHER_STREET",
      "PROOF_UNDECIDED",
      "PROOF_UNREADABLE",
      "PROOF_VOTERS",
    ]);
  }));

test("a period that is too long for one file is refused", async () => {
  const ledger = await stopped(street.disk, null).openLedger!("");
  const source = { ...ledger, head: async () => ({ height: 12, base: 0 }) } as unknown as LedgerSource;
  const period = { from: PROVEN_FIRST, to: laterInterval(PROVEN_FIRST, 12) };
  const keys = new Set([memberNamed(street.context, "dep1").id]);
  const gather = () =>
    gatherProof({ source, ...street }, keys, { kind: "statement", period }, period.from, 4_096);
  await failsWith(gather, "PROOF_TOO_LONG");
});

test("after pruning the ledger verifies, and the household's lines are proven from the statement archives", async () => {
  const { genesis, context } = agedStreet();
  const disk = withArchives(await agedLedger());
  const modules = {
    ...FAST_AGEING,
    context,
    store: memoryStore(disk),
    statements: disk.statements,
    enrolled: memberNamed(context, "dep1"),
  };
  while ((await pruneOldest(modules, headStateOf(disk))) !== null);
  await atDeskOf({ genesis, disk }, async (desk) => {
    assert.is((await desk.ask("ledger", "verify", "--json")).json().base, 512);
    const of = (block: number) => String(context.genesis.firstInterval + block - 1);
    assert.is((await provesItsStatement(desk, "--from", of(250), "--to", of(520))).height, 513);
    const { readings, height } = factsOf(await desk.check(await desk.prove("reading", of(3))));
    assert.equal([readings.map((one) => one.height), height], [[3], 256]);
  });
});

test("proofs work across a recovery, earlier proofs stay valid, and an outdated genesis is reported", () =>
  withTemporaryDirectory(async (directory) => {
    const { old, next, disk, before, base } = await recoveredStreet(directory);
    const early = await provingDesk(join(directory, "early"), old, stopped(before, null));
    const desk = await provingDesk(join(directory, "late"), next, stopped(disk, null));
    assert.ok((await provesItsStatement(desk)).height > base);
    assert.is((await early.check(await desk.prove("statement"))).errorJson().code, "GENESIS_OUTDATED");
    const { height, lines } = factsOf(await desk.check(await early.prove("statement")));
    assert.is(height, base);
    const upToBase = await provesItsStatement(desk, "--to", new Date(lines.at(-1)!.toMs).toISOString());
    assert.equal(upToBase.steps[2], { kind: "recovery", height: base });
  }));

test.run();
