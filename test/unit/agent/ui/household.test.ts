/** Which meters the setup wizard takes as a household. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { en } from "../../../../agent/ui/texts/en.ts";
import type { Draft, MeterDraft } from "../../../../agent/ui/wizard/draft.ts";
import type { FoundMeter } from "../../../../agent/web/pageState.ts";

Object.defineProperty(globalThis, "navigator", { value: { language: "en" }, configurable: true });
const { choicesOf, firstProblem } = await import("../../../../agent/ui/wizard/household.ts");

const test = suite("the wizard's household");

/** A plant's meter, and the utility's with that export register. */
function wizard(exportWh: number | null, meters: Readonly<Record<string, MeterDraft>>) {
  const found = (id: string, importWh: number, exported: number | null) => ({
    id,
    port: id,
    unitId: 1,
    serial: id,
    kinds: [{ id }],
    importWh,
    exportWh: exported,
  });
  const { choices, missing } = check([found("sdm", 0, 900), found("sml", 500, exportWh)], meters);
  return { role: choices[1]?.role, missing };
}

function check(found: readonly object[], meters: Draft["meters"]) {
  const draft = { home: "a", meters } as Draft;
  const choices = choicesOf(found as FoundMeter[], draft, {});
  return { choices, missing: firstProblem(draft, choices) };
}

test("the utility's two-way meter beside a plant is suggested as the connection", () => {
  assert.equal(wizard(400, {}), { role: "grid", missing: null });
});

test("an import-only meter beside a plant is refused in either role, unless the plant has its own connection", () => {
  const { importOnly } = en.meters.set;
  const drafts = [{}, { role: "grid" }, { feedIn: "separate" }];
  assert.equal(
    drafts.map((sml) => wizard(null, { sml }).missing),
    [importOnly, importOnly, null],
  );
});

test("a battery needs a meter at the connection", () => {
  const sdm = { fuel: "battery" };
  assert.is(wizard(400, { sdm, sml: { role: "none" } }).missing, en.meters.set.battery);
  assert.is(wizard(400, { sdm }).missing, null);
});

test("an M-Bus meter that leaves open what T2 counts gets no model until the installer chooses one", () => {
  const kinds = [{ id: "mbus-tariff-export" }, { id: "mbus-tariff-sum" }];
  const meter = {
    id: "m",
    port: "p",
    unitId: 1,
    serial: "1",
    kinds,
    mbusMedium: "electricity",
    importWh: 9,
    exportWh: 4,
  };
  const problem = (m: MeterDraft) => check([meter], { m }).missing;
  assert.equal([problem({}), problem({ kind: "mbus-tariff-export" })], [en.meters.tariffs, null]);
});

test("an inverter whose unit depends on its firmware is saved only with a model that the installer chose", () => {
  const kinds = [{ id: "deye-3p-meter" }, { id: "deye-3p-meter-kwh" }];
  const meter = { id: "m", port: "p", unitId: 1, serial: "1", kinds, importWh: 9, exportWh: 4 };
  const problem = (m: MeterDraft) => check([meter], { m }).missing;
  assert.equal([problem({}), problem({ kind: "deye-3p-meter-kwh" })], [en.meters.firmware, null]);
});

test("a meter whose registers have not been read is saved only with a role that the installer chose", () => {
  const unread = { id: "m", serial: "1", kinds: [{ id: "sdm" }], importWh: null, exportWh: null };
  const outcome = (meter: object, m: MeterDraft = {}) => {
    const { choices, missing } = check([{ ...unread, ...meter }], { m });
    return missing ?? choices[0]?.role;
  };
  assert.is(outcome({}), en.meters.set.unread);
  assert.is(outcome({ importWh: 0, exportWh: 900 }), "generation");
  assert.is(outcome({}, { role: "consumption" }), "consumption");
  assert.is(outcome({ kinds: [{ id: "sml" }] }), "grid");
});

const modbus = (id: string, importKwh: number, exportKwh: number) => ({
  id,
  port: id,
  serial: id,
  kinds: [{ id: "sdm" }],
  importWh: importKwh * 1_000,
  exportWh: exportKwh * 1_000,
});

test("a meter beside a plant is suggested as the connection if both its counters have run", () => {
  for (const [importKwh, exportKwh, role] of [
    [3_100, 2_400, "grid"],
    [40_000, 60, "grid"],
    [3_100, 1, "consumption"],
  ] as const) {
    const { choices, missing } = check([modbus("a", importKwh, exportKwh), modbus("b", 30, 4_200)], {});
    assert.equal([...choices.map((one) => one.role), missing], [role, "generation", null]);
  }
});

test("two meters that count both ways are not added up as the connection unless the installer says so", () => {
  const found = [modbus("a", 3_100, 2_400), modbus("b", 900, 800)];
  assert.is(check(found, {}).missing, en.meters.set.twoWay);
  assert.is(check(found, { a: { role: "grid" } }).missing, en.meters.set.twoWay);
  assert.is(check(found, { b: { role: "generation", fuel: "battery" } }).missing, null);
  assert.is(check(found, { a: { role: "grid" }, b: { role: "grid" } }).missing, null);
});

test.run();
