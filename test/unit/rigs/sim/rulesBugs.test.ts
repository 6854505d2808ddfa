/**
 * Breaks each rule about protocol versions, releases and successors once, and checks that a simulated street detects
 * it.
 */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { SINCE } from "../../../../agent/core/membership/contracts.ts";
import { CASES } from "../../../rigs/life/plan/cases.ts";
import { LIFE_BUGS } from "../../../rigs/life/ruleBugs.ts";
import type { runStreetLife } from "../../../rigs/life/streetLife.ts";
import { catchBug } from "../../../rigs/sim/bugRunner.ts";
import { GRID_BUGS } from "../../../rigs/sim/bugs/gridBugs.ts";
import { RULES_BUGS } from "../../../rigs/sim/bugs/rulesBugs.ts";
import { TARIFF_BUGS } from "../../../rigs/sim/bugs/tariffBugs.ts";
import { SITE_BUGS } from "../../../rigs/site/siteBugs.ts";
import { withPlantedBug } from "../../../support/sources/plantedBug.ts";

const caught = suite("simulated changes of protocol version");

/** The first seed shows it; the others are for when a change elsewhere has moved the draws. */
const SEEDS = 100;
/** The simulator has no planted bug for these rules, so only unit tests check their protocol version. */
const NOT_SIMULATED = [
  "namedCritical",
  "inquiries",
  "ratedLatePrice",
  "treasurer",
  "communities",
  "moreMeters",
  "publicTotals",
  "regionLink",
];

caught("have a planted bug for each rule of a later protocol version", () => {
  const broken = [
    ...[...RULES_BUGS, ...GRID_BUGS, ...TARIFF_BUGS].flatMap(({ patches }) => patches),
    ...SITE_BUGS,
    ...LIFE_BUGS,
  ].map(({ from }) => from);
  assert.equal(
    Object.entries(SINCE)
      .filter(([rule, edition]) => !broken.includes(`${rule}: ${edition}`))
      .map(([rule]) => rule),
    NOT_SIMULATED,
  );
});

for (const bug of RULES_BUGS) {
  caught(`catch "${bug.name}"`, async () => {
    const found = await catchBug(bug, SEEDS);
    assert.ok(found, "not caught");
    assert.not.match(found.fault, /^thrown/);
  });
}

for (const bug of LIFE_BUGS) {
  caught(`the whole-life test catches "${bug.to}"`, async () => {
    const { violations } = await withPlantedBug(
      "test/rigs/life/streetLife.ts",
      [bug],
      (rig: { runStreetLife: typeof runStreetLife }) => rig.runStreetLife(CASES[bug.shownBy]),
    );
    assert.ok(violations.some(({ check }) => check === bug.check));
  });
}

caught.run();
