/** The list of streets shows every problem with its remedy, and a street that moves keeps its deployments. */
import * as assert from "uvu/assert";
import { randomNonceSigner } from "../../../../agent/adapters/signer/randomNonceSigner.ts";
import { ledgerContext } from "../../../../agent/core/ledger/state/context.ts";
import { contractsOf } from "../../../../agent/core/membership/contracts.ts";
import { chainIdOf, encodeGenesis } from "../../../../agent/core/membership/genesis.ts";
import { blockTotalsOf } from "../../../../agent/core/region/blockTotals.ts";
import { streetStatusOf } from "../../../../agent/core/region/streetStatus.ts";
import { encodeUpload, encodeUploadBody, uploadSignBytes } from "../../../../agent/core/region/upload.ts";
import { intervalIndex } from "../../../../agent/core/units.ts";
import { STREET_PROBLEMS } from "../../../../agent/region/database/schema/streetProblems.ts";
import { receiveUpload } from "../../../../agent/region/ingest/receiveUpload.ts";
import { RegionMetrics } from "../../../../agent/region/service/metrics.ts";
import { QUARTER_HOUR_MS, simulatedPolicy } from "../../../../agent/region/simulation/streetGenesis.ts";
import type { DeliveryReport, DeploymentList } from "../../../../agent/region/steering/api.ts";
import { addStreet } from "../../../../agent/region/streets/addStreet.ts";
import type { Filter, StreetList } from "../../../../agent/region/streets/streetsApi.ts";
import {
  ChainBuilder,
  type Did,
  testEnrolment,
  testGenesis,
  verify,
} from "../../../support/ledger/chainBuilder.ts";
import { signMessage } from "../../../support/ledger/fixtureSignatures.ts";
import { keyOf } from "../../../support/ledger/governedChain.ts";
import { loginAs, type Party } from "../../../support/region/regionApi.ts";
import { regionCommand } from "../../../support/region/regionCli.ts";
import type { RegionTest } from "../../../support/region/regionSuite.ts";
import { type SteeredRegion, withSteeredRegion } from "../../../support/region/steeredRegion.ts";
import { TEST_SETTINGS, TEST_START_MS } from "../../../support/region/testRegion.ts";
import { secretKeyOf } from "../../../support/streets/memoryStreet.ts";

const NAMES = ["dep1", "dep2", "dep3", "dep4", "dep5", "dep6"];
const KEYS = "--keys @regulator --admin-keys @grid-admin";
const OTHER = randomNonceSigner(secretKeyOf("other"));

export function streetProblemTests(register: RegionTest): void {
  const test = (name: string, run: (world: SteeredRegion) => Promise<void>) =>
    register(name, (region) => withSteeredRegion(region, run));
  test("missing homes need attention once they last, and until they are back", missingHomes);
  test("totals that an older version withholds by day need attention through the night", oldProtocol);
  test(
    "a small street, oversized totals and a policy that has ended or not begun need attention",
    otherFaults,
  );
  test(
    "a street that missed the newest prices needs attention until it gets them or they are cancelled",
    missedPrices,
  );
  test("a street that moves takes its deployments to the logins of its new area", moves);
}

/** Returns the first `count` homes with a load and no generation. */
function consuming(count: number): Record<string, Did> {
  return Object.fromEntries(NAMES.slice(0, count).map((name): [string, Did] => [name, [0, 170]]));
}

/** Adds a street of six homes without prices. The result settles and uploads intervals, and returns the street. */
async function ledgerStreet(world: SteeredRegion, protocolVersion: number) {
  const { region } = world;
  const changes = { mode: "grid-tied", contracts: contractsOf(protocolVersion) } as const;
  const genesis = testGenesis(
    NAMES.map((name) => testEnrolment(name)),
    changes,
  );
  const chain = new ChainBuilder(ledgerContext(genesis, verify));
  const chainId = chainIdOf(genesis.body);
  region.clock.nowMs = genesis.body.firstInterval * QUARTER_HOUR_MS;
  await addStreet(region, { genesis: encodeGenesis(genesis), area: "north" });
  return async (intervals: number, homes: Record<string, Did>) => {
    chain.settle(Array.from({ length: intervals }, () => homes));
    const { block } = chain.blocks.at(-1)!;
    region.clock.nowMs = chain.state.nextInterval * QUARTER_HOUR_MS;
    const body = encodeUploadBody({
      chainId,
      genesis: null,
      rosterHistory: [],
      blocks: [blockTotalsOf(block, chain.context.roster)],
      certificate: chain.headCertificate!,
      status: streetStatusOf({ state: chain.state, oldest: 1, blocks: [], heldPolicies: [], refused: [] }),
    });
    const signature = signMessage(secretKeyOf("dep1"), uploadSignBytes(chainId, body));
    assert.is((await receiveUpload(region, encodeUpload(keyOf("dep1"), body, signature))).result, "stored");
    return (await problems(world))["test-street"];
  };
}

/** Returns the problems of the streets that a filter lists, by name, and checks the filter's count. */
async function problems(
  { logins }: SteeredRegion,
  filter: Filter = "attention",
): Promise<Record<string, string>> {
  const { streets, counts } = (await logins["grid-admin"].get<StreetList>(`/streets?filter=${filter}`)).body;
  assert.is(counts[filter], streets.length);
  return Object.fromEntries(streets.map(({ name, problems }) => [name, problems.join()]));
}

async function printed(world: SteeredRegion, line: string): Promise<string> {
  return (await world.run("grid-admin", line)).out;
}

async function missingHomes(world: SteeredRegion) {
  const settle = await ledgerStreet(world, 6);
  assert.is(await settle(3, {}), "no-policy");
  assert.is(await settle(1, {}), "unmeasured,no-policy");
  assert.match(
    await printed(world, "street list"),
    /running, unmeasured, no-policy[\s\S]*unmeasured: Run `edso doctor`/,
  );
  assert.match(
    await printed(world, "report streets --csv"),
    /,running,.*,unmeasured no-policy,"It measures 0 of 6 homes/,
  );
  const scraped = await new RegionMetrics([]).response(world.region);
  assert.match(await scraped.text(), 'edso_region_street_problems{problem="unmeasured"} 1');
  assert.is(await settle(3, consuming(6)), "unmeasured,no-policy");
  assert.is(await settle(1, consuming(6)), "no-policy");
  await settle(12, consuming(6));
  assert.is(await settle(7, consuming(5)), "no-policy");
  // One complete interval does not hide a gateway that keeps failing.
  await settle(1, consuming(6));
  assert.is(await settle(1, consuming(5)), "partly-measured,no-policy");
  assert.match(await printed(world, "street show test-street"), "It measures 5 of 6 homes.");
  assert.is(await settle(1, consuming(4)), "few-households,no-policy");
  assert.match(
    await printed(world, "street show test-street"),
    /fewer than 5 households. It measures 4 of 6/,
  );
  assert.equal(Object.keys(await problems(world, "few-households")), ["test-street"]);
}

async function oldProtocol(world: SteeredRegion) {
  const settle = await ledgerStreet(world, 5);
  assert.is(await settle(16, consuming(6)), "no-policy");
  assert.is(await settle(8, { ...consuming(6), dep1: [900, 170] }), "old-protocol,no-policy");
  assert.match(await printed(world, "street show test-street"), /protocol version 5, .*edso admin upgrade/);
  for (let block = 0; block < 5; block++) assert.is(await settle(16, consuming(6)), "old-protocol,no-policy");
  assert.is(await settle(16, consuming(6)), "no-policy");
}

async function otherFaults(world: SteeredRegion) {
  const usual = simulatedPolicy(TEST_SETTINGS, TEST_START_MS);
  const short = { ...usual, to: intervalIndex(usual.from + 6) };
  const { assets } = (await world.add("sound")).plan;
  await world.add("small", { assets: { ...assets, households: 4 } });
  await world.add("huge", { assets: { ...assets, hydroW: 1e11 } });
  await world.add("ending", { policy: short });
  await world.add("flat", {
    policy: { ...short, tariff: { ...usual.tariff!, week: usual.tariff!.week.slice(0, 1) } },
  });
  // A row of an earlier release has no bounds.
  await world.region.database.query("update street set policy_bounds = null");
  await world.pass(5);
  const lasting = { huge: "too-large", small: "few-households" };
  assert.equal(await problems(world), lasting);
  assert.match(await printed(world, "street show small"), "No home is missing, so more must join it.");
  await world.pass(1);
  assert.equal(await problems(world), { ending: "policy-ended", ...lasting });
  await world.sign("regulator", `prices --street ending --fee 0.003 ${KEYS}`);
  await world.pass(2);
  assert.is((await problems(world)).ending, "policy-ended");
  await world.pass(3);
  assert.equal(await problems(world), lasting);
}

async function missedPrices(world: SteeredRegion) {
  const oak = await world.add("oak");
  const yew = await world.add("yew", { authorities: { gridAdmin: OTHER, regulator: OTHER } });
  await world.add("off");
  await world.pass(1);
  await world.sign("regulator", `prices --area north --fee 0.003 ${KEYS}`);
  assert.equal(await problems(world), { yew: "missed-prices" });
  assert.match(
    await printed(world, "street show yew"),
    /deployment 1 \(left-out: its key for this role was not given\)/,
  );
  await world.pass(2, [oak, yew]);
  assert.equal(await problems(world), { off: "missed-prices", yew: "missed-prices" });
  await world.pass(2, [oak, yew]);
  await world.pass(1);
  assert.equal(await problems(world), { off: "lagging", yew: "missed-prices" });
  assert.match(await printed(world, "street show off"), "deployment 1 (expired)");
  // Another login begins another deployment, which leaves out oak because it has these prices.
  await world.sign("grid-admin", `prices --area north --fee 0.003 ${KEYS} --keys @other --admin-keys @other`);
  await world.pass(2);
  assert.equal([(await world.states(2)).oak, await problems(world)], ["left-out unchanged", {}]);
  await world.sign("regulator", `prices --area north --fee 0.004 ${KEYS}`);
  await world.pass(2);
  await world.logins.regulator.post("/deployments/1/cancel", {});
  assert.equal(await problems(world, "missed-prices"), { yew: "missed-prices" });
  assert.match((await world.run("regulator", "cancel 3")).out, "no longer counts as a problem of 1 street.");
  assert.equal(
    [await world.states(3), await problems(world)],
    [{ oak: "taken", off: "taken", yew: "left-out other-key" }, {}],
  );
}

async function moves(world: SteeredRegion) {
  const { region } = world;
  await world.add("oak");
  await world.add("elm");
  await world.pass(1);
  await world.sign(
    "regulator",
    `request-feed-in --street oak ${world.period(8, 12)} --energy 1kWh --price 0.35 ${KEYS}`,
  );
  await world.sign("regulator", `prices --area north --fee 0.003 ${KEYS}`);
  const north = await loginAs(region, "regulator", ["north"]);
  const south = await loginAs(region, "regulator", ["south"]);
  const listed = async (party: Party, query = "") =>
    (await party.get<DeploymentList>(`/deployments${query}`)).body.deployments.map(
      ({ id, areas, streets }) => `${id} ${areas} ${streets.waiting}`,
    );
  assert.is((await world.run("grid-admin", "street change oak --area south")).code, null);
  const moved = [["2 north 1"], ["2 south 1", "1 south 1"], ["2 south 1", "1 south 1"]];
  const seen = async () => [
    await listed(north),
    await listed(south),
    await listed(world.logins.regulator, "?area=south"),
  ];
  assert.equal(await seen(), moved);
  assert.is((await north.get("/deployments/1/delivery")).code, "REGION_AREA_FORBIDDEN");
  assert.is((await south.get<DeliveryReport>("/deployments/1/delivery")).body.sum.askedWh, 1_000);
  // The migration repairs what an earlier release left after the same move.
  await region.database.query("update deployment set areas = '{north}'");
  await region.database.query(STREET_PROBLEMS.statements[3]);
  assert.equal(await seen(), moved);
  assert.match((await regionCommand(region, south, ["cancel", "2"])).out, "cancelled in 1 street");
  assert.equal(await world.states(2), { elm: "waiting", oak: "cancelled" });
}
