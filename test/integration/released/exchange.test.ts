/** The months of the exchange between streets that release 0.2.0 has closed keep its rules, and its files stay valid. */
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { quarterHoursOfMonth } from "../../../agent/config/policy/months.ts";
import { readStatementFile } from "../../../agent/config/stored/exchangeFiles.ts";
import { flowOf } from "../../../agent/core/exchange/figures.ts";
import type { Flow } from "../../../agent/core/exchange/flows.ts";
import { checkStatementFile, type StatementFile } from "../../../agent/core/exchange/statementFile.ts";
import { wh } from "../../../agent/core/units.ts";
import { restoreBackup } from "../../../agent/region/backup/restoreBackup.ts";
import { openPglite } from "../../../agent/region/database/pglite.ts";
import { buildStatementFile } from "../../../agent/region/exchange/buildStatementFile.ts";
import { settleExchange } from "../../../agent/region/exchange/settleExchange.ts";
import { areaStatement } from "../../../agent/region/exchange/statements.ts";
import { parseStreetId, type Region } from "../../../agent/region/region.ts";
import { recorded, withUnpacked } from "../../released/recordedFiles.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { verify } from "../../support/ledger/chainBuilder.ts";
import { BERLIN } from "../../support/region/exchangeSteps.ts";
import { TEST_SETTINGS } from "../../support/region/testRegion.ts";

const ARCHIVE = "c8f0e240/region.tar.br";
const { at } = recorded<{ readonly at: string }>("c8f0e240/region.json");

const test = suite("the exchange of c8f0e240");

/** Checks a file against a ledger that has the file's own flows, and a reward in each quarter hour of November. */
function differencesOf(file: StatementFile) {
  const own = file.months.map(({ month, quarterHours }) => ({
    ...quarterHoursOfMonth(BERLIN, month),
    flows: quarterHours
      .map(flowOf)
      .map(
        (flow): Flow =>
          flow.kind === "included" && month === "2026-11" ? { ...flow, rewarded: wh(9n) } : flow,
      ),
  }));
  return checkStatementFile(file, own, 2).differences;
}

test("its statement files pass the check", () =>
  withUnpacked(ARCHIVE, async (directory) => {
    for (const street of ["ash-road", "elm-road", "fir-road"])
      assert.equal(differencesOf(await readStatementFile(join(directory, `${street}.json`))), []);
  }));

test("its open month gets signed prices, and its closed month is corrected without them", () =>
  withUnpacked(ARCHIVE, async (directory) => {
    const database = await openPglite(null);
    const region: Region = {
      settings: TEST_SETTINGS,
      database,
      verify,
      now: () => Date.parse(at),
      log: eventLog(),
    };
    const december = () => areaStatement(region, "north", "2026-12");
    const afterChange = async (change: string) => {
      await database.query(`update street_interval set ${change} where at < '2026-11-30T23:00Z'`);
      await database.query("update street set revision = revision + 1");
      await database.query(
        "insert into exchange_stale_day values ('north', '2026-11-30', 0) on conflict do nothing",
      );
      await settleExchange(region);
      return december();
    };
    try {
      await restoreBackup(database, join(directory, "region.backup"));
      assert.is((await december()).streetsMicroCoins, "22830000");
      const matched = await afterChange("delivered = fed_in");
      assert.equal(
        matched.lines.map(({ month, unsignedQuarterHours }) => [month, unsignedQuarterHours]),
        [["2026-12", 0]],
      );
      assert.is.not(matched.streetsMicroCoins, "22830000");
      const { lines, streets } = await afterChange("base_load = 2 * base_load");
      const [correction] = lines;
      // The terms of November are 0.30 and 0.08 EUR. Each of the three streets is rounded twice.
      assert.ok(Math.abs(Number(correction?.amountMicroCoins) - Number(correction?.givenWh) * 220) <= 60_000);
      assert.ok(correction?.month === "2026-11" && correction.givenWh > 100_000);
      for (const { streetId } of streets) {
        const selection = { area: "north", month: "2026-12", streetId: parseStreetId(streetId) ?? 0 };
        assert.equal(differencesOf(await buildStatementFile(region, selection)), []);
      }
    } finally {
      await database.close();
    }
  }));

test.run();
