/** Reports show nothing that isolates a household, neither of public totals nor of the totals of older blocks. */
import * as assert from "uvu/assert";
import { openStreetHistory } from "../../../../agent/core/ledger/reports/streetHistory.ts";
import { streetReport } from "../../../../agent/core/ledger/reports/streetReport.ts";
import { ledgerContext } from "../../../../agent/core/ledger/state/context.ts";
import { CONTRACTS, contractsOf } from "../../../../agent/core/membership/contracts.ts";
import { encodeGenesis } from "../../../../agent/core/membership/genesis.ts";
import { blockTotalsOf } from "../../../../agent/core/region/blockTotals.ts";
import { streetStatusOf } from "../../../../agent/core/region/streetStatus.ts";
import { encodeUpload, encodeUploadBody, uploadSignBytes } from "../../../../agent/core/region/upload.ts";
import { intervalIndex, wh } from "../../../../agent/core/units.ts";
import { HIDDEN_SUMS } from "../../../../agent/region/database/schema/hiddenSums.ts";
import { receiveUpload } from "../../../../agent/region/ingest/receiveUpload.ts";
import { type Login, parseStreetId, streetIdOf } from "../../../../agent/region/region.ts";
import { oneStreetReport } from "../../../../agent/region/reports/oneStreetReport.ts";
import { regulatorReport } from "../../../../agent/region/reports/regulatorReport.ts";
import { streetCsv } from "../../../../agent/region/reports/reportCsv.ts";
import type { Figures } from "../../../../agent/region/reports/reportsApi.ts";
import { streetText } from "../../../../agent/region/reports/reportText.ts";
import { recomputePending } from "../../../../agent/region/reports/sums/recompute.ts";
import { supplierReport } from "../../../../agent/region/reports/supplierReport.ts";
import { simulatedPolicy } from "../../../../agent/region/simulation/streetGenesis.ts";
import { addStreet } from "../../../../agent/region/streets/addStreet.ts";
import {
  ChainBuilder,
  type Did,
  testEnrolment,
  testGenesis,
  verify,
} from "../../../support/ledger/chainBuilder.ts";
import { publicKeyOf, signMessage } from "../../../support/ledger/fixtureSignatures.ts";
import { signPolicy } from "../../../support/ledger/testPolicy.ts";
import { addedStreet, runUntil } from "../../../support/region/addedStreet.ts";
import type { RegionTest } from "../../../support/region/regionSuite.ts";
import { calculatedFigures } from "../../../support/region/reportFigures.ts";
import { TEST_SETTINGS, TEST_START_MS, type TestRegion } from "../../../support/region/testRegion.ts";
import { secretKeyOf } from "../../../support/streets/memoryStreet.ts";

const QUARTER_MS = 900_000;
const HOUR_MS = 3_600_000;
const ALL: Login = { name: "test", role: "regulator", areas: null };
const DAY = { from: "2027-03-01", to: "2027-03-02" };
const ALWAYS = { generationPermille: 1_000, tradePermille: 1_000, curtailmentPermille: 1_000 };
/** Two homes have 804 Wh to spare, and the others lack 560 Wh. */
const SIX: Interval = {
  dep1: [900, 100],
  dep2: [0, 310],
  dep3: [0, 170],
  dep4: [50, 90],
  dep5: [0, 40],
  dep6: [7, 3],
};
const SUNNY: Interval = Object.fromEntries(Object.keys(SIX).map((name) => [name, [100, 30]]));

type Interval = Readonly<Record<string, Did>>;

/** Adds a street of six real households with solar roofs. `upload` settles a block for each interval and uploads them. */
async function realStreet(region: TestRegion, intervalMs: number, contracts = CONTRACTS) {
  const usual = simulatedPolicy(TEST_SETTINGS, TEST_START_MS, intervalMs);
  const policy = { ...usual, microgridId: "test-street", feedInLimit: wh(500n) };
  const genesis = testGenesis(
    Object.keys(SIX).map((name) => testEnrolment(name)),
    {
      mode: "grid-tied",
      intervalMs,
      contracts,
      firstInterval: intervalIndex(policy.from),
      policies: [signPolicy(policy)],
    },
  );
  const chain = new ChainBuilder(ledgerContext(genesis, verify));
  const { id } = await addStreet(region, { genesis: encodeGenesis(genesis), area: "north" });
  const { roster } = chain.context;
  const key = secretKeyOf("dep1");
  const upload = async (...intervals: readonly Interval[]) => {
    for (const interval of intervals) chain.settle([interval]);
    region.clock.nowMs = chain.state.nextInterval * intervalMs;
    const body = encodeUploadBody({
      chainId: roster.chainId,
      genesis: null,
      rosterHistory: [],
      certificate: chain.headCertificate!,
      // With the consent of all members, an older block is uploaded as release 0.2.0 uploads it.
      blocks: chain.blocks
        .slice(-intervals.length)
        .map(({ block }) => blockTotalsOf(block, roster, new Set(roster.byId.keys()))),
      status: streetStatusOf({ state: chain.state, oldest: 1, blocks: [], heldPolicies: [], refused: [] }),
    });
    const signature = signMessage(key, uploadSignBytes(roster.chainId, body));
    assert.is((await receiveUpload(region, encodeUpload(publicKeyOf(key), body, signature))).refusal, null);
    await recomputePending(region);
    return oneStreetReport(region, ALL, {
      ...DAY,
      street: parseStreetId(id)!,
      reason: "A test",
      by: "interval",
    });
  };
  return { chain, upload };
}

function assertOnlyFlows(
  figures: Figures | null | undefined,
  { baseLoadWh, fedInWh }: Pick<Figures, "baseLoadWh" | "fedInWh">,
): void {
  const { mix, co2: _, ...others } = figures!;
  assert.equal(others, {
    generatedWh: fedInWh,
    consumedWh: baseLoadWh,
    tradedWh: 0,
    baseLoadWh,
    fedInWh,
    uncoveredWh: 0,
    unsoldWh: 0,
    curtailedWh: 0,
    orders: 0,
    complied: 0,
    exceeded: 0,
    hidden: ALWAYS,
    prices: null,
  });
  const whOf = (...fuels: string[]) =>
    mix.reduce((sum, one) => sum + (fuels.includes(one.fuel) ? one.wh : 0), 0);
  assert.equal([whOf("grid-mix", "undeclared"), whOf("solar")], [baseLoadWh + fedInWh, 0]);
}

export function hiddenFigureTests(test: RegionTest): void {
  test("a hidden figure is empty, and a day's sum follows from its visible intervals", async (region) => {
    const report = await (await realStreet(region, QUARTER_MS)).upload(SIX, SUNNY, {
      ...SIX,
      dep1: [0, 333],
    });
    assert.equal(
      report.intervals?.map(({ figures }) => [
        figures?.generatedWh,
        figures?.consumedWh,
        figures?.tradedWh,
        figures?.baseLoadWh,
        figures?.fedInWh,
      ]),
      [
        [null, null, null, 0, 244],
        [600, 180, null, 0, 420],
        [null, null, null, 889, 0],
      ],
    );
    const { generatedWh, consumedWh, tradedWh, prices, hidden } = report.total.figures!;
    assert.equal(
      [generatedWh, consumedWh, tradedWh, prices, hidden],
      [244 + 600, 180 + 889, 0, null, { ...ALWAYS, generationPermille: 667 }],
    );
    assert.equal((await regulatorReport(region, ALL, DAY)).total, report.total);
    assert.match(streetCsv(report, ","), ",no,1,6,0,,,,0,244,,,,,,,EUR,,");
    assert.match(streetCsv({ ...report, intervals: null }, ","), /,66\.7,100\.0,100\.0\r\n$/);
    assert.match(
      streetText(report),
      /generation for 66\.7 % of the time[\s\S]*at least 0\.8 kWh generated[\s\S]*00:00:00 +- +- +- +0 +244 +- +-\n/,
    );
  });

  test("withheld and unmeasured intervals are unknown, and the supplier's load is otherwise complete", async (region) => {
    const report = await (await realStreet(region, QUARTER_MS)).upload(
      SIX,
      { dep1: [5, 5] },
      {},
      { ...SIX, dep6: "silent" },
    );
    const coverage = {
      streets: 1,
      expectedStreets: 1,
      withheldStreets: 1,
      coveredPermille: 458,
      withheldPermille: 250,
    };
    assert.equal([report.total.coverage, report.intervals?.[1]?.figures], [coverage, null]);
    const { quarterHours } = await supplierReport(region, ALL, {});
    assert.equal(
      quarterHours
        .slice(0, 4)
        .map(({ feedIn, coverage }) => [feedIn.provenWh, feedIn.estimatedWh, coverage.withheldStreets]),
      [
        [244, 244, 0],
        [null, null, 1],
        [null, null, 0],
        [240, 288, 0],
      ],
    );
  });

  test("older blocks show only draw and feed-in until their day is complete, and then equal the gateway's report", async (region) => {
    const { chain, upload } = await realStreet(region, 4 * HOUR_MS, contractsOf(5));
    // The first interval begins on the day before, so six of these begin on the day.
    const partial = await upload(SIX, SIX, SIX, { ...SIX, dep1: [2_000, 10] }, SIX, SIX);
    const own = () => {
      const settled = chain.blocks.slice(1).flatMap(({ block }) => block.body.intervals);
      const { mix, intervals } = streetReport(
        settled,
        openStreetHistory(chain.context.genesis, chain.state),
        4 * HOUR_MS,
      );
      const sum = (name: "generated" | "traded" | "curtailed" | "baseLoad" | "fedIn") =>
        intervals.reduce((all, one) => all + Number(one[name]), 0);
      return { mix: mix.map((share) => ({ ...share, wh: Number(share.wh) })), sum };
    };
    assertOnlyFlows(partial.total.figures, {
      baseLoadWh: own().sum("baseLoad"),
      fedInWh: own().sum("fedIn"),
    });
    const { total, intervals } = await upload({ ...SIX, dep1: [0, 333], dep6: "silent" });
    const { mix, sum } = own();
    const figures = total.figures!;
    assert.ok(sum("curtailed") > 0);
    assert.equal(
      [figures.generatedWh, figures.tradedWh, figures.curtailedWh, figures.mix, figures.hidden.tradePermille],
      [sum("generated"), sum("traded"), sum("curtailed"), mix, 0],
    );
    const { generatedWh, tradedWh, curtailedWh, priceMicroPerKwh, fedInWh, fuelsWh } =
      intervals![0]!.figures!;
    assert.equal(
      [generatedWh, tradedWh, curtailedWh, priceMicroPerKwh, fedInWh, fuelsWh],
      [null, null, null, null, 244, { undeclared: 244 }],
    );
    assert.equal(await region.database.query("select from street_interval where generated is null"), []);
  });

  test("older blocks stay hidden if five producers were measured for less than half of the day", async (region) => {
    const { upload } = await realStreet(region, 4 * HOUR_MS, contractsOf(5));
    const { total } = await upload(SIX, SIX, SIX, ...Array<Interval>(4).fill({ dep1: [5, 5] }));
    assertOnlyFlows(total.figures, { baseLoadWh: 0, fedInWh: 2 * 244 });
  });

  for (const kept of ["kept", "dropped"])
    test(`stored sums of release 0.2.0 are hidden at once, and return only for five producers, with intervals ${kept}`, async (region) => {
      const hourly = { intervalMs: HOUR_MS, policy: simulatedPolicy(TEST_SETTINGS, TEST_START_MS, HOUR_MS) };
      const streets = [
        await addedStreet(region, "five", "north", { ...hourly, gateways: 5 }),
        await addedStreet(region, "four", "south", hourly),
      ];
      await runUntil(region, TEST_START_MS + 24 * HOUR_MS, ...streets);
      await recomputePending(region);
      const unknown =
        "is_public = null, generation_hidden_ms = null, trade_hidden_ms = null, curtailment_hidden_ms = null";
      for (const statement of [
        kept === "dropped"
          ? "delete from street_interval"
          : `update street_interval set is_public = null, generated = coalesce(generated, 0), consumed = coalesce(consumed, base_load), traded = coalesce(traded, 0)`,
        ...["street_day", "area_day"].map((table) => `update ${table} set ${unknown}`),
        ...HIDDEN_SUMS.statements.filter((text) => text.startsWith("insert")),
      ])
        await region.database.query(statement);
      const [five, four] = streets.map((street) => calculatedFigures([street], DAY.from, DAY.to)!);
      const shown = async (place: number) => {
        const wanted = {
          ...DAY,
          street: streetIdOf(streets[place]!.chainId),
          reason: "A test",
          by: "day",
        } as const;
        const { figures } = (await oneStreetReport(region, ALL, wanted)).total;
        assert.equal((await regulatorReport(region, ALL, DAY)).byArea[place]?.figures, figures);
        return figures!;
      };
      assertOnlyFlows(await shown(0), five!);
      assertOnlyFlows(await shown(1), four!);
      await recomputePending(region);
      assert.equal(await shown(0), {
        ...five,
        hidden: { generationPermille: 0, tradePermille: 0, curtailmentPermille: 0 },
      });
      assertOnlyFlows(await shown(1), four!);
    });
}
