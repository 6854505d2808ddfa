/** When Health and `edso site check` report a site's metering difference. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { differenceWarnings } from "../../../../../agent/app/site/differenceWarnings.ts";
import { MAIN_METERING_POINT } from "../../../../../agent/core/membership/meteringPoints.ts";
import {
  meteringDifferenceFaults,
  withComparedIntervals,
} from "../../../../../agent/services/health/meteringDifference.ts";

const HOUR_MS = 3_600_000;
const reading = (member, wh) => ({ reading: { member, content: { kind: "measured", position: -wh } } });

/** Each hour has a metering difference, and the flats consume 10 kWh in it while a plant generates 4 kWh. */
function faultsAfter(differences, rule = "consumption") {
  const readings = [
    reading(MAIN_METERING_POINT, 50_000n),
    reading("flats", 10_000n),
    reading("plant", -4_000n),
  ];
  const blocks = differences.map((gap, interval) => ({
    header: { to: interval },
    body: { intervals: [{ interval, readings, main: { gap, rule } }] },
  }));
  return meteringDifferenceFaults(
    blocks.reduce((known, block) => withComparedIntervals(known, block, HOUR_MS), []),
  );
}

test("a difference of more than a tenth is a fault from the first hour, and for at most a day", () => {
  assert.equal([faultsAfter([1_000n]), faultsAfter([6_000n], "silence")], [[], []]);
  assert.match(faultsAfter([-1_001n])[0].energy, "1.001 kWh less");
  assert.is(faultsAfter([60_000n, ...Array(23).fill(0n)])[0].code, "METER_SITE_DIFFERENCE");
  assert.equal(faultsAfter([60_000n, ...Array(24).fill(0n)]), []);
});

test("the check of a site compares the power of its main meter with that of the others", () => {
  const polled = (...powers) =>
    powers.map((activePowerW, at) => ({
      meter: { point: at === 0 ? "main" : `point-${at}`, role: at === 0 ? "grid" : "consumption" },
      readOut: activePowerW === null ? null : { values: [{ quantity: "activePower", value: activePowerW }] },
    }));
  assert.match(differenceWarnings(polled(9_000, 1_500, 1_500))[0], /9000 W, but .* 3000 W/);
  assert.equal(differenceWarnings(polled(3_900, 1_500, 1_500)), []);
  assert.equal(differenceWarnings(polled(-2_000, 3_000, -5_000)), []);
  assert.equal(differenceWarnings(polled(9_000, 1_500, null)), []);
});

test.run();
