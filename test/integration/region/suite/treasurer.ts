/** Runs the commands of the guide to the exchange between streets, with a street of real agents as `oak-road`. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import * as assert from "uvu/assert";
import { readBlock } from "../../../../agent/core/ledger/blocks/block.ts";
import { encodeGenesis } from "../../../../agent/core/membership/genesis.ts";
import { blockTotalsOf } from "../../../../agent/core/region/blockTotals.ts";
import { streetStatusOf } from "../../../../agent/core/region/streetStatus.ts";
import { encodeUpload, encodeUploadBody, uploadSignBytes } from "../../../../agent/core/region/upload.ts";
import { settleExchange } from "../../../../agent/region/exchange/settleExchange.ts";
import { receiveUpload } from "../../../../agent/region/ingest/receiveUpload.ts";
import { simulatedPolicy } from "../../../../agent/region/simulation/streetGenesis.ts";
import { addStreet } from "../../../../agent/region/streets/addStreet.ts";
import { type BilledStreet, withBilledStreet } from "../../../support/accounts/billedStreet.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { edsoArguments } from "../../../support/commands/commandLines.ts";
import { keys } from "../../../support/commands/office.ts";
import { guideSteps, guideText } from "../../../support/guides/guideSteps.ts";
import { addedStreet, runUntil } from "../../../support/region/addedStreet.ts";
import { BERLIN } from "../../../support/region/exchangeSteps.ts";
import { loginAs } from "../../../support/region/regionApi.ts";
import { regionCommand } from "../../../support/region/regionCli.ts";
import type { RegionTest } from "../../../support/region/regionSuite.ts";
import { TEST_SETTINGS, type TestRegion } from "../../../support/region/testRegion.ts";
import { headStateOf } from "../../../support/streets/agedStreet.ts";
import { signerOf } from "../../../support/streets/memoryStreet.ts";

const PARTS = [
  "docs/guides/region/use.md#settle-the-exchange-between-streets",
  "docs/guides/region/connect-a-street.md#check-and-book-the-exchange",
];
const PLAN = { from: "2027-03-31", until: "2027-04-01", solarPeakW: 9_000 };

export function treasurerTests(test: RegionTest): void {
  test("a treasurer checks a statement against the street's ledger and books it, as the guide says", (region) =>
    withTemporaryDirectory((directory) =>
      withBilledStreet(PLAN, (oak) => followGuide(region, oak, directory)),
    ));
}

async function followGuide(region: TestRegion, oak: BilledStreet, directory: string): Promise<void> {
  const file = join(directory, "oak-road.json");
  const march = join(directory, "march.json");
  const streetFiles = await uploadBoth(region, oak, directory);
  const replaced: Record<string, readonly string[]> = {
    "/tmp/oak-road.json": [file],
    "march.json": [march],
    "streets/*": streetFiles,
    "--admin-key": ["--admin-keys"],
    "/var/lib/edso/admin.key": [keys("grid-admin"), "--yes"],
  };
  const regulator = await loginAs(region, "regulator");
  const onGateway = await oak.serve(join(directory, "gateway"));
  const fees = () => headStateOf(oak.street.gateway("dep1").storeDisk).money.accounts.get("fees") ?? 0n;
  const before = fees();
  const page = PARTS.map(guideText).join("\n");
  let printed = "";
  for (const line of guideSteps(page).flatMap(({ text }) => edsoArguments(text))) {
    const words = line.flatMap((word) => replaced[word] ?? [word]);
    const done = await (words[0] === "region"
      ? regionCommand(region, regulator, words.slice(1))
      : onGateway(words));
    assert.is(done.exit, 0, `${line.join(" ")}: ${done.error}`);
    printed += done.out;
    if (words.includes("--json")) await writeFile(march, done.out);
    region.clock.nowMs = BERLIN.instantOf("2027-04-05");
    await settleExchange(region);
  }
  const promised = guideSteps(page.replace(/<!-- not run: .*/g, ""))
    .flatMap((step) => (step.kind === "run" ? step.expected : []))
    .filter((line) => line !== "…");
  const flat = (text: string) => text.replace(/\s+/g, " ");
  assert.ok(promised.length > 0);
  assert.equal(
    promised.filter((line) => !flat(printed).includes(flat(line))),
    [],
    printed,
  );
  const check = (await onGateway(["street", "check-exchange", file, "--json"])).json();
  assert.equal([check.ok, check.confirmedQuarterHours, check.unconfirmedQuarterHours], [true, 96, 0]);
  await oak.nextBlock();
  assert.is(fees() - before, BigInt(String(check.amountMicroCoins)));
  const text = await readFile(file, "utf8");
  for (const [changed, code] of [
    [text.replace(/(?<="fedInWh":\{"solar":)/, "1"), "EXCHANGE_DIFFERS"],
    [text.replace(/(?<="chainId":")/, "0"), "EXCHANGE_FILE_INVALID"],
    [text.slice(0, -9), "EXCHANGE_FILE_INVALID"],
    [await readFile(march, "utf8"), "EXCHANGE_FILE_INVALID"],
  ] as const) {
    await writeFile(file, changed);
    assert.match((await onGateway(["street", "check-exchange", file])).error, code);
  }
}

/** Adds the real street and a simulated one, uploads their last day of March, and returns their files. */
async function uploadBoth(
  region: TestRegion,
  oak: BilledStreet,
  directory: string,
): Promise<readonly string[]> {
  region.clock.nowMs = BERLIN.instantOf(PLAN.from);
  const mill = await addedStreet(region, "mill-lane", "north", {
    assets: { households: 20, solarW: 0, windW: 0, hydroW: 10_000, biogasW: 0, reserveW: 0 },
    policy: simulatedPolicy(TEST_SETTINGS, region.now()),
  });
  const genesis = encodeGenesis(oak.street.genesis);
  const upload = await uploadOf(oak);
  await addStreet(region, { genesis, area: "north", name: "oak-road" });
  await runUntil(region, BERLIN.instantOf("2027-04-01 02:00"), mill);
  assert.is((await receiveUpload(region, upload)).result, "stored");
  const contents = [genesis, upload, mill.genesisFile, await mill.sign(await mill.uploadFrom(1))];
  await Promise.all(contents.map((content, place) => writeFile(join(directory, `${place}`), content)));
  return contents.map((_, place) => join(directory, `${place}`));
}

async function uploadOf({ street }: BilledStreet): Promise<Uint8Array> {
  const { storeDisk } = street.gateway("dep1");
  const { roster } = street.context;
  const blocks = storeDisk.blocks.flatMap(({ block }) => {
    const read = readBlock(block);
    return read.kind === "accept" ? [blockTotalsOf(read.value, roster)] : [];
  });
  const status = streetStatusOf({
    state: headStateOf(storeDisk),
    oldest: 1,
    blocks: [],
    heldPolicies: [],
    refused: [],
  });
  const certificate = storeDisk.blocks.at(-1)?.certificate ?? new Uint8Array();
  const body = encodeUploadBody({
    chainId: roster.chainId,
    genesis: null,
    rosterHistory: [],
    blocks,
    certificate,
    status,
  });
  const signer = signerOf("dep1");
  return encodeUpload(signer.publicKey, body, await signer.sign(uploadSignBytes(roster.chainId, body)));
}
