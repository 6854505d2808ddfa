import { suite } from "uvu";
import * as assert from "uvu/assert";
import { EnergySensors } from "../../../../../agent/adapters/homeAssistant/energySensors.ts";
import { LOST_SERIES } from "../../../../../agent/config/stored/seriesFiles.ts";
import { DAY_MS } from "../../../../../agent/core/units.ts";
import { statusAt } from "../../../../support/fakes/fakeAgentView.ts";

const STATUS = statusAt(5);
const NOW_MS = Date.parse(STATUS.now);
const NOW_SECONDS = NOW_MS / 1_000;

/** Returns a gateway's sensors, and a function that gives the number and the value after a sample. */
async function started(file: string | null) {
  const load = async () => (file === null ? null : new TextEncoder().encode(file));
  const sensors = new EnergySensors({ load, keep: async () => {} }, 44_000);
  await sensors.start();
  const shown = (importWh: number, meter = {}, status = {}) => {
    const sample = { ...STATUS.meters[0]!, role: "grid", importWh, ...meter };
    const values = sensors.follow("grid_1", sample, true, { ...STATUS, ...status });
    return values && [values.number, values.importWh];
  };
  return { sensors, shown };
}

const test = suite("energy sensors");

test("a fall of 1 kWh keeps the sensor and its value, and a larger one is reported for a week", async () => {
  const { sensors, shown } = await started(null);
  assert.equal([shown(5_000), shown(4_000), sensors.hasReplaced(NOW_MS)], [[0, 5_000], [0, 5_000], false]);
  assert.equal(
    [shown(3_999), shown(4_100)],
    [
      [NOW_SECONDS, 3_999],
      [NOW_SECONDS, 4_100],
    ],
  );
  assert.equal(
    [6, 7].map((days) => sensors.hasReplaced(NOW_MS + days * DAY_MS)),
    [true, false],
  );
});

test("a sensor that is numbered by the time waits for the clock", async () => {
  const { shown } = await started(LOST_SERIES);
  assert.equal([shown(5_000, {}, { clock: "unsynchronised" }), shown(5_000)], [null, [NOW_SECONDS, 5_000]]);
});

test("a reset begins the next number, also after a restore", async () => {
  const { sensors, shown } = await started(LOST_SERIES);
  sensors.recall("grid_1", JSON.stringify({ number: 2, importWh: 4_000, exportWh: null, atMs: NOW_MS }));
  assert.equal(
    [shown(5_000), shown(0, { series: 1, resets: 1 })],
    [
      [2, 5_000],
      [3, 0],
    ],
  );
});

test("a sensor that only the discovery message names waits for the ledger", async () => {
  const { sensors, shown } = await started(LOST_SERIES);
  sensors.recallAnnounced(JSON.stringify({ components: { grid_1_2_import: {}, grid_1_power: {} } }));
  assert.equal(
    [shown(5_000, {}, statusAt(0)), shown(5_000)],
    [
      [2, null],
      [2, 5_000],
    ],
  );
});

test.run();
