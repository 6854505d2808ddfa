/** Which sensors a gateway has, and when they have a state. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { entitiesOf, shownMeters } from "../../../../../agent/adapters/homeAssistant/entities.ts";
import type { StatusView } from "../../../../../agent/api/status.ts";
import { healthWith, intervalAtHeight, statusAt, TARIFF } from "../../../../support/fakes/fakeAgentView.ts";

const entities = suite("entities");
const meters = statusAt(3).meters.map((meter, at) => ({ ...meter, serial: at === 0 ? "a/#" : "7" }));
const shown = (status: StatusView, isFresh = true, number = 0) =>
  shownMeters(status).map((meter) => ({
    meter,
    isFresh,
    energy: { number, importWh: meter.importWh ?? null, exportWh: meter.exportWh ?? null },
  }));
const statesOf = (status = statusAt(3), isFresh = true) =>
  Object.fromEntries(
    entitiesOf({ ...status, meters }, intervalAtHeight(3), shown({ ...status, meters }, isFresh), {
      tariff: TARIFF,
      totals: null,
    }).map(({ id, state }) => [id, state]),
  );

entities(
  "generation is positive, an unknown value is not zero, and a serial number cannot act as a wildcard",
  () => {
    assert.equal(statesOf(), {
      "generation_a-2f-23_export": null,
      "generation_a-2f-23_power": 1200,
      consumption_7_import: null,
      consumption_7_power: null,
      sold: 30,
      bought: 0,
      price: null,
      voters: 2,
      height: 3,
      health: "OK",
      problem: "OFF",
    });
  },
);

entities("after a reset, a register is a new sensor, and the power is not", () => {
  const status = { ...statusAt(3), meters: [meters[1]!] };
  const ids = entitiesOf(status, null, shown(status, true, 2), { tariff: TARIFF, totals: null }).map(
    ({ id }) => id,
  );
  assert.equal(ids.slice(0, 2), ["consumption_7_2_import", "consumption_7_power"]);
});

entities("each meter is named after its kind of device, and a battery has both directions", () => {
  const generator = (serial: string, fuel: string) => ({
    ...meters[0]!,
    serial,
    fuel,
    importWh: 5,
    exportWh: 7,
  });
  const status = { ...statusAt(3), meters: [generator("1", "solar"), generator("2", "battery")] };
  const found = entitiesOf(status, null, shown(status), { tariff: TARIFF, totals: null });
  assert.equal(
    found.slice(0, 5).map(({ id, described, state }) => [id, described.name, state]),
    [
      ["generation_1_export", "Solar energy produced", 7],
      ["generation_1_power", "Solar power", 1200],
      ["generation_2_import", "Battery energy charged", 5],
      ["generation_2_export", "Battery energy discharged", 7],
      ["generation_2_power", "Battery power", 1200],
    ],
  );
});

entities("a warning is a problem and is named, and a note is not a problem", () => {
  const [warned, noted] = [healthWith(["warning", "PRICES_NOT_SET"]), healthWith(["info", "VOTE_DUE"])].map(
    (health) => statesOf({ ...statusAt(3), health }),
  );
  assert.equal([warned?.problem, noted?.problem], ["ON", "OFF"]);
  assert.match(String(warned?.health), "has no prices");
});

entities("a site's main meter and plant are sensors, and its flats are not", () => {
  const point = (name: string, role: string) => ({ ...meters[0]!, point: name, role, serial: name });
  const points = [point("main", "grid"), point("roof", "generation"), point("flat1", "consumption")];
  const ids = Object.keys(statesOf({ ...statusAt(3), points })).filter((id) => /main|roof|flat/.test(id));
  assert.equal(
    ids.filter((id) => id.endsWith("_power")),
    ["grid_main_power", "generation_roof_power"],
  );
});

entities("an old sample and the trades of a stalled street have no state", () => {
  const states = statesOf(
    { ...statusAt(3), settlement: { state: "no-quorum", since: "", unsettledIntervals: 5 } },
    false,
  );
  assert.equal([states["generation_a-2f-23_power"], states.sold], [null, null]);
});

entities(
  "with a currency, money and prices have the classes and units that the Energy dashboard accepts",
  () => {
    const status = statusAt(3);
    const from = Date.parse(status.now) / TARIFF.intervalMs;
    const step = {
      from,
      to: from + 1,
      policyVersion: 1,
      trade: "0",
      supplierSells: "320000",
      supplierBuys: "-15000",
      fee: "0",
    };
    const tariff = {
      ...TARIFF,
      currency: "CHF",
      steps: [{ ...step, from: from - 1, to: from, trade: "1" }, step],
    };
    const totals = {
      street: "",
      currency: "CHF",
      since: status.now,
      height: 3,
      cost: 1_250_001n,
      compensation: 0n,
      saved: -5n,
      importedWh: 7n,
      exportedWh: 0n,
    };
    const found = (changes = {}) =>
      entitiesOf(status, null, [], { tariff: { ...tariff, ...changes }, totals })
        .filter(({ described }) => String(described.unit_of_measurement).startsWith("CHF"))
        .map(({ id, described: one, state }) => [
          id,
          one.device_class,
          one.state_class,
          one.unit_of_measurement,
          state,
        ]);
    const total = (value: string) => `{"total":${value},"since":"2026-01-01T00:00:00.000Z"}`;
    assert.equal(found(), [
      ["price", undefined, undefined, "CHF/kWh", null],
      ["cost", "monetary", "total", "CHF", total("1.250001")],
      ["compensation", "monetary", "total", "CHF", total("0")],
      ["trade_price", undefined, "measurement", "CHF/kWh", 0],
      ["saved", "monetary", "total", "CHF", total("-0.000005")],
      ["import_price", undefined, "measurement", "CHF/kWh", 0.32],
      ["export_price", undefined, "measurement", "CHF/kWh", -0.015],
    ]);
    assert.equal(found({ mode: "islanded" }), found().slice(0, 4));
    const settled = (...roles: readonly string[]) =>
      entitiesOf(
        { ...status, meters: roles.map((role) => ({ role }) as StatusView["meters"][number]) },
        null,
        [],
        { tariff, totals },
      ).flatMap(({ id, state }) => (id.startsWith("settled") ? [state] : []));
    assert.equal(
      [settled("generation", "consumption"), settled("generation", "grid"), settled("consumption")],
      [[total("7"), total("0")], [], []],
    );
  },
);

entities.run();
