/** The roster decides whether sums may use the totals of older blocks. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import type { Fuel, MeterRole } from "../../../../../agent/core/membership/meterRoles.ts";
import type { Roster } from "../../../../../agent/core/membership/roster.ts";
import { wh } from "../../../../../agent/core/units.ts";
import { marginOf, summedIntervals } from "../../../../../agent/region/reports/olderTotals.ts";
import type { StoredInterval } from "../../../../../agent/region/reports/storedIntervals.ts";

const HOUR_MS = 3_600_000;

const members = (count: number, role: MeterRole, fuel: Fuel | null = null, kind?: string) =>
  Array.from({ length: count }, () => ({ meters: [{ role, fuel }], point: kind && { kind } }));
const roofs = (count: number) => members(count, "generation", "solar");

for (const [street, all, groups, fuels] of [
  ["one roof among many homes", [roofs(1), members(30, "consumption")], -4, -4],
  ["seven roofs", [roofs(7), members(3, "consumption")], 2, 2],
  ["five roofs and a battery", [roofs(5), members(1, "generation", "battery")], 1, -4],
  ["five roofs and a home with only a grid meter", [roofs(5), members(1, "grid")], 0, -4],
  ["only grid meters", [members(9, "grid")], -5, 4],
  [
    "a common plant",
    [
      members(1, "generation", "solar", "plant"),
      members(1, "grid", null, "main"),
      members(5, "consumption", null, "flat"),
    ],
    Infinity,
    Infinity,
  ],
  [
    "a common plant and a flat that generates",
    [members(5, "generation", "solar", "plant"), members(1, "generation", "solar", "flat")],
    -4,
    -4,
  ],
] as const)
  test(`the margin of a street with ${street}`, () => {
    assert.equal(marginOf({ members: all.flat() } as unknown as Roster), { groups, fuels });
  });

test("an interval with too many missing homes is hidden, and a rare fuel is undeclared all day", async () => {
  const day = Array.from({ length: 24 }, (_, hour) => ({
    startMs: hour * HOUR_MS,
    height: hour + 1,
    isPublic: false,
    policy: null,
    fuels: [["biogas", wh(30n)]],
    totals: { generated: 50, traded: 20, fed_in: 10, base_load: 0, measured: 6, missing: hour === 0 ? 2 : 1 },
  })) as unknown as readonly StoredInterval[];
  const terms = { fromMs: 0, untilMs: 24 * HOUR_MS, intervalMs: HOUR_MS };
  const summed = await summedIntervals(day, terms, async () => ({ groups: 1, fuels: 0 }));
  assert.equal(
    summed.slice(0, 2).map(({ totals, fuels }) => [totals?.generated, fuels]),
    [
      [null, [["undeclared", 10n]]],
      [50, [["undeclared", 30n]]],
    ],
  );
});

test.run();
