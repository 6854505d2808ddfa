/** The supplier's deficit, the regional feed-in request and its delivery, on simulated streets and on real blocks. */
import * as assert from "uvu/assert";
import { gridOf } from "../../../../agent/core/grid/gridState.ts";
import { ZERO_HASH } from "../../../../agent/core/hash.ts";
import { chainContext } from "../../../../agent/core/ledger/state/context.ts";
import { GRID_ADMIN } from "../../../../agent/core/ledger/state/transaction.ts";
import { validateTransaction } from "../../../../agent/core/ledger/transactions/validateTransaction.ts";
import { chainIdOf } from "../../../../agent/core/membership/genesis.ts";
import { encodeGenesisFile } from "../../../../agent/core/membership/genesisFile.ts";
import { NO_DELTA } from "../../../../agent/core/membership/rosterDelta.ts";
import { blockTotalsOf } from "../../../../agent/core/region/blockTotals.ts";
import { streetStatusOf } from "../../../../agent/core/region/streetStatus.ts";
import { encodeUpload, encodeUploadBody, uploadSignBytes } from "../../../../agent/core/region/upload.ts";
import { receiveUpload } from "../../../../agent/region/ingest/receiveUpload.ts";
import { streetIdOf } from "../../../../agent/region/region.ts";
import type { SimulatedStreet } from "../../../../agent/region/simulation/simulatedStreet.ts";
import { QUARTER_HOUR_MS, simulatedPolicy } from "../../../../agent/region/simulation/streetGenesis.ts";
import type { DeliveryReport } from "../../../../agent/region/steering/api.ts";
import { localSteering } from "../../../../agent/region/steering/localSteering.ts";
import { submitPlan } from "../../../../agent/region/steering/signing/plan.ts";
import { planShares } from "../../../../agent/region/steering/signing/planInstructions.ts";
import { waitingTransactions } from "../../../../agent/region/steering/streetHooks.ts";
import { addStreet } from "../../../../agent/region/streets/addStreet.ts";
import { changeStreet } from "../../../../agent/region/streets/changeStreet.ts";
import { failsWith } from "../../../support/base/failure.ts";
import { type Did, testGenesis, verify } from "../../../support/ledger/chainBuilder.ts";
import { signMessage } from "../../../support/ledger/fixtureSignatures.ts";
import { GridStreet } from "../../../support/ledger/gridStreet.ts";
import { signRecovery } from "../../../support/ledger/recoveryCases.ts";
import { signPolicy } from "../../../support/ledger/testPolicy.ts";
import { weeklyPolicy } from "../../../support/ledger/weeklyPolicy.ts";
import { runUntil } from "../../../support/region/addedStreet.ts";
import type { RegionTest } from "../../../support/region/regionSuite.ts";
import {
  type SteeredRegion,
  SUPPLIER_KEY,
  withSteeredRegion,
} from "../../../support/region/steeredRegion.ts";
import { PARTIES, TEST_SETTINGS, TEST_START_MS } from "../../../support/region/testRegion.ts";
import { secretKeyOf } from "../../../support/streets/memoryStreet.ts";

const HOUR_MS = 3_600_000;
const ADMIN = "--admin-keys @grid-admin";
const REQUEST = `request-feed-in --area north --price 0.35 --keys @regulator ${ADMIN}`;
const NAMING = `name-supplier ${SUPPLIER_KEY} --area north --keys @regulator ${ADMIN}`;
const DEFICIT = "deficit --area north --keys @supplier";
const ASSETS = { households: 20, solarW: 0, windW: 0, hydroW: 0, biogasW: 0, reserveW: 0 };
const FIVE: Record<string, Did> = {
  dep1: [900, 100],
  dep2: [0, 310],
  dep3: [0, 170],
  dep4: [50, 90],
  dep5: [0, 40],
};

const report = async (world: SteeredRegion, id: number) =>
  (await world.run("regulator", `delivery ${id} --json`)).json<DeliveryReport>();

/** Sums a street's responses to feed-in requests from its own blocks. */
function responses(street: SimulatedStreet) {
  const answers = street.blocks.flatMap(({ proof }) => proof?.intervals[0]?.answer ?? []);
  const sum = (name: "asked" | "promised" | "given" | "paid") =>
    answers.reduce((all, one) => all + Number(one[name]), 0);
  return [sum("asked"), sum("promised"), sum("given"), `${sum("paid")}`];
}

/** A street of five gateways whose blocks are real, and which uploads after each of them. */
async function realStreet({ region }: SteeredRegion) {
  const firstInterval = simulatedPolicy(TEST_SETTINGS, TEST_START_MS).from;
  const fuels = Object.fromEntries(Object.keys(FIVE).map((name) => [name, "solar" as const]));
  const street = new GridStreet(
    fuels,
    {},
    { firstInterval, policies: [signPolicy(weeklyPolicy(firstInterval))] },
  );
  const { chain } = street;
  const genesis = testGenesis([], chain.context.genesis);
  const chainId = chainIdOf(genesis.body);
  await addStreet(region, {
    genesis: encodeGenesisFile({ genesis, recoveries: [], adopted: null }),
    area: "north",
  });
  const pass = async (did = FIVE) => {
    street.pass(did);
    region.clock.nowMs += QUARTER_HOUR_MS;
    const { block } = chain.blocks.at(-1)!;
    const blocks = [{ height: block.header.height, transactions: block.body.transactions }];
    const body = encodeUploadBody({
      chainId,
      genesis: null,
      rosterHistory: [],
      certificate: chain.headCertificate!,
      blocks: [blockTotalsOf(block, chain.context.roster)],
      status: streetStatusOf({ state: chain.state, oldest: 1, blocks, heldPolicies: [], refused: [] }),
    });
    const { publicKey } = chain.context.roster.byId.get(street.idOf("dep1"))!;
    const signature = signMessage(secretKeyOf("dep1"), uploadSignBytes(chainId, body));
    const { refusal, transactions } = await receiveUpload(region, encodeUpload(publicKey, body, signature));
    assert.is(refusal, null);
    for (const signed of transactions) {
      assert.is(validateTransaction(chain.context, chain.state, signed).kind, "accept");
      street.ask(GRID_ADMIN, signed.transaction.content);
    }
  };
  return { street, genesis, chainId, pass };
}

export function steeringFeedInTests(register: RegionTest): void {
  const test = (name: string, run: (world: SteeredRegion) => Promise<void>) =>
    register(name, (region) => withSteeredRegion(region, run));

  test("a request is divided by recent feed-in, and the report equals the streets' blocks", async (world) => {
    const large = await world.add("large", { assets: { ...ASSETS, biogasW: 90_000 } });
    const small = await world.add("small", { assets: { ...ASSETS, hydroW: 30_000 } });
    await world.add("dark", { assets: ASSETS });
    await world.add("island", { mode: "islanded" });
    const stopped = await world.add("stopped");
    const forked = await world.add("forked");
    await world.pass(1);
    const twin = forked.fork();
    await world.pass(1);
    twin.settleUntil(world.region.now());
    await twin.sync((bytes) => receiveUpload(world.region, bytes));
    world.streets = world.streets.filter((street) => street !== stopped && street !== forked);
    await runUntil(world.region, TEST_START_MS + 24 * HOUR_MS, ...world.streets);
    await world.sign("regulator", NAMING);
    await world.sign("supplier", `${DEFICIT} ${world.period(6, 10)} --energy 70kWh --buys 0.12`);
    await world.sign("grid-admin", `deploy ${ADMIN}`);
    const out = await world.sign("regulator", `${REQUEST} ${world.period(6, 10)} --energy 60.001kWh`);
    assert.match(out, "the supplier pays at most 21.00035 EUR");
    assert.equal(await world.states(3), {
      dark: "left-out no-deficit",
      forked: "left-out forked",
      island: "left-out islanded",
      large: "waiting",
      small: "waiting",
      stopped: "left-out stopped",
    });
    await world.pass(8);
    const half = await report(world, 3);
    assert.ok(half.sum.unknownWh > 29_000 && half.sum.provenWh + half.sum.unknownWh === 60_001);
    await world.pass(2);
    const { sum, streets, series } = await report(world, 3);
    assert.equal(
      streets.map((one) => [one.askedWh, one.promisedWh, one.deliveredWh, one.rewardsMicro]),
      [large, small].map(responses),
    );
    assert.equal([sum.provenWh, sum.unknownWh, series.length], [60_001, 0, 4]);
    const fedIn = (street: SimulatedStreet) =>
      street.blocks
        .slice(6, 10)
        .reduce((all, { proof }) => all + Number(proof?.intervals[0]?.totals.fedIn), 0);
    assert.ok(Math.abs(streets[0]!.askedWh - (60_001 * fedIn(large)) / (fedIn(large) + fedIn(small))) < 2);
    const csv = (await world.logins.supplier.get("/deployments/3/delivery.csv")).text;
    assert.match(csv, `north,,,sum,,,60001,60001,${sum.promisedWh},${sum.deliveredWh},0,0,0,`);
    assert.is(`\ufeff${(await world.run("supplier", "delivery 3 --csv")).out}`, csv);
    await changeStreet(world.region, world.logins["grid-admin"].login, streetIdOf(small.chainId), {
      area: "south",
    });
    assert.equal(
      (await report(world, 3)).areas.map(({ area, askedWh }) => [area, askedWh]),
      streets.map(({ askedWh }, place) => [["north", "south"][place], askedWh]),
    );
  });

  test("the estimate for a past period does not reveal a street's feed-in", async (world) => {
    await world.add("mill", { assets: { ...ASSETS, hydroW: 30_000 } });
    await runUntil(world.region, TEST_START_MS + 26 * HOUR_MS, ...world.streets);
    const [, from = "", , to = ""] = world.period(-2, -1).split(" ");
    const { streets } = await localSteering(world.region, world.logins.regulator.login).candidates({
      terms: { kind: "feed-in", from, to, energyWh: 1, priceMicroPerKwh: "1" },
      selection: { areas: ["north"], streets: [] },
      after: null,
    });
    assert.equal(
      streets.map((one) => one.kind === "left-out" && one.reason),
      ["too-soon"],
    );
  });

  test("a street that fell short is asked for less, and the shortfall is named", async (world) => {
    await world.add("battery", { assets: { ...ASSETS, reserveW: 60_000 } });
    await world.add("empty", { assets: ASSETS });
    await world.pass(1);
    const first = await world.sign("regulator", `${REQUEST} ${world.period(4, 6)} --energy 20kWh`);
    assert.match(first, "the streets cannot give enough; 3.000 kWh are missing");
    await world.pass(2);
    await runUntil(world.region, world.region.now() + 23.5 * HOUR_MS, ...world.streets);
    await world.sign("regulator", `${REQUEST} ${world.period(4, 6)} --energy 12kWh`);
    assert.equal(await world.states(2), { battery: "waiting", empty: "left-out no-share" });
    assert.is((await report(world, 2)).sum.askedWh, 12_000);
  });

  test("new streets with intervals of seconds take a request, and a repeated command adds nothing", async (world) => {
    const policy = simulatedPolicy(TEST_SETTINGS, TEST_START_MS, 2_000);
    const fast = await world.add("fast", { intervalMs: 2_000, policy });
    await world.add("new");
    world.streets = [fast];
    const tick = async (count: number) => {
      for (let passed = 0; passed < count; passed++)
        await runUntil(world.region, world.region.now() + 2_000, fast);
    };
    await tick(1);
    const early = await world.run(
      "regulator",
      `${REQUEST} ${world.period(5, 10, 2_000)} --energy 50Wh --yes`,
    );
    assert.match(early.out, "the start is too soon for it (the earliest start is");
    const line = `${REQUEST} ${world.period(15, 20, 2_000)} --energy 33Wh`;
    await world.sign("regulator", line);
    assert.match(await world.sign("regulator", line), "0.033 kWh were signed before");
    assert.match(
      (await world.run("regulator", line.replace("33Wh", "5Wh"))).out,
      "it has another feed-in request",
    );
    await tick(20);
    assert.equal(
      [await world.states(1), responses(fast)[0]],
      [{ fast: "taken", new: "left-out no-upload" }, 33],
    );
  });

  test("a refused instruction leaves its number to the next, and a repeat divides its share again", async (world) => {
    const oak = await world.add("oak");
    await world.pass(1);
    await world.sign("regulator", NAMING);
    await world.sign("supplier", `${DEFICIT} ${world.period(12, 14)} --energy 5kWh ${ADMIN}`);
    const line = `${REQUEST} ${world.period(12, 14)} --energy 5kWh`;
    await world.sign("regulator", line);
    const lower = `${DEFICIT} ${world.period(12, 14)} --energy 2kWh ${ADMIN}`;
    // The supplier's deficit is cancelled after the Regulator has relied on it.
    await world.run("supplier", "cancel 2");
    await world.sign("grid-admin", `deploy ${ADMIN}`);
    await world.pass(2);
    assert.equal(
      [await world.states(3), (await report(world, 3)).sum.askedWh],
      [{ oak: "refused CALL_NO_DEFICIT" }, 0],
    );
    await world.sign("supplier", lower);
    assert.match(await world.sign("regulator", line), "3.000 kWh are missing");
    await world.pass(2);
    assert.equal([await world.states(3), gridOf(oak.state).words.regulator], [{ oak: "taken" }, 2]);
    assert.equal(
      gridOf(oak.state).calls.map(({ wh }) => wh),
      [1_000n],
    );
  });

  test("neither the signer nor the service lets the shares exceed the request", async (world) => {
    const { region, logins } = world;
    await world.add("oak");
    await world.pass(1);
    const session = {
      service: localSteering(region, logins.regulator.login),
      settings: region.settings,
      verify,
      selection: { areas: ["north"], streets: [] },
      nowMs: region.now(),
      signers: [PARTIES.regulator],
      admins: [],
      regulatorKeys: [],
    };
    const [, from = "", , to = ""] = world.period(6, 8).split(" ");
    const terms = { kind: "feed-in", from, to, energyWh: 900, priceMicroPerKwh: "350000" } as const;
    const plan = await planShares(session, terms);
    const less = { ...terms, energyWh: 899 };
    await failsWith(() => submitPlan(session, { ...plan, terms: less }), "DEPLOYMENT_INVALID");
    assert.equal(await region.database.query("select from deployment"), []);
    for (const other of [less, { ...terms, priceMicroPerKwh: "1" }]) {
      const open = () => session.service.open({ terms: other, selection: session.selection });
      await failsWith(
        () => submitPlan({ ...session, service: { ...session.service, open } }, plan),
        "DEPLOYMENT_INVALID",
      );
    }
    for (const energy of ["400", "1.5Wh", "0kWh", "1,5kWh"])
      assert.is(
        (await world.run("regulator", `${REQUEST} ${world.period(6, 8)} --energy ${energy}`)).code,
        "CLI_USAGE",
      );
  });

  test("real blocks take prices and a request, and a withheld interval is reported as such", async (world) => {
    const { street, pass } = await realStreet(world);
    await pass();
    await world.sign("regulator", `prices --area north --supplier-buys 0.05 --keys @regulator ${ADMIN}`);
    await world.sign("regulator", NAMING);
    await world.sign("supplier", `${DEFICIT} ${world.period(4, 7)} --energy 901Wh ${ADMIN}`);
    await world.sign("regulator", `${REQUEST} ${world.period(4, 7)} --energy 901Wh`);
    for (let block = 0; block < 6; block++) await pass();
    await pass({ ...FIVE, dep5: "silent" });
    assert.equal(
      [await world.states(1), street.grid.words],
      [{ "test-street": "proven" }, { regulator: 2, supplier: 1 }],
    );
    // The homes export 240 Wh in each interval, which earn 0.35 less the supplier's 0.05. Their promise is hidden.
    assert.equal((await report(world, 4)).sum, {
      askedWh: 901,
      provenWh: 601,
      promisedWh: 0,
      deliveredWh: 480,
      rewardsMicro: "144000",
      unknownWh: 0,
      withheldWh: 300,
      replacedWh: 0,
      rewardsHiddenWh: 0,
      promiseUnknownWh: 601,
    });
    assert.match(
      (await world.run("regulator", "delivery 4")).out,
      "0.300 kWh of the asked energy have a result that is withheld",
    );
  });

  test("after a recovery, the GridAdmin signs for the new epoch what it discarded", async (world) => {
    const { street, genesis, chainId, pass } = await realStreet(world);
    await pass();
    const { state } = street.chain;
    await world.sign("regulator", NAMING);
    for (let block = 0; block < 2; block++) await pass();
    await world.sign(
      "regulator",
      `prices --area north --fee 0.004 --from 2027-03-02 --keys @regulator ${ADMIN}`,
    );
    const recovery = signRecovery({
      epoch: 1,
      previous: chainId,
      head: { height: state.height, hash: state.head, stateRoot: ZERO_HASH },
      prepared: null,
      roster: NO_DELTA,
      reporters: [],
      lost: [],
      isProven: false,
    });
    const file = { genesis, recoveries: [recovery], adopted: null };
    await addStreet(world.region, { genesis: encodeGenesisFile(file), area: "north" });
    assert.equal(
      await waitingTransactions(world.region.database, streetIdOf(chainId), world.region.now()),
      [],
    );
    for (const id of [1, 2]) assert.equal(await world.states(id), { "test-street": "signed recovered" });
    assert.match((await world.run("grid-admin", `deploy ${ADMIN}`)).out, "it has not uploaded since");
    // The street states these numbers with its first upload of the new epoch.
    await world.region.database.query(
      "update street set admin_sequence = 0, regulator_number = 0, supplier_key = null, stated_by = 'dep1'",
    );
    await world.sign("grid-admin", `deploy ${ADMIN}`);
    const waiting = await waitingTransactions(world.region.database, streetIdOf(chainId), world.region.now());
    const verdicts = waiting.map(
      (signed) => validateTransaction(chainContext(file, verify), state, signed).kind,
    );
    assert.equal(verdicts, ["accept", "accept"]);
  });
}
