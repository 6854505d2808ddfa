/** Every test file belongs to a tier, the tiers keep their budgets, and the runner schedules the files as planned. */
import { existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { costLines } from "../../support/runner/costTables.ts";
import { recordedCosts, withMeasured } from "../../support/runner/fileCosts.ts";
import { findTestFiles } from "../../support/runner/findTestFiles.ts";
import { runInLanes } from "../../support/runner/runTests.ts";
import { type PlanFacts, planOf } from "../../support/runner/testPlan.ts";
import {
  ALWAYS_COMMIT,
  COMMIT_JOURNEYS,
  GROUPS,
  groupOf,
  isQuick,
  tierOf,
} from "../../support/runner/tiers.ts";

const TEST_DIR = join(import.meta.dirname, "../..");
const PATHS = findTestFiles(TEST_DIR).map((file) => relative(TEST_DIR, file));
/**
 * Two cores have 40 minutes of CPU time in 20 minutes. The other parts of `.ci/run` take 5 of them, and a 2 GHz Xeon
 * needs up to two thirds more than the records say.
 */
const COMMIT_BUDGET_MINUTES = 21;
const FACTS: PlanFacts = { sourceOf: () => "", costOf: () => 1, canIsolate: true, mayShare: true };

const plan = (paths: readonly string[], facts: Partial<PlanFacts> = {}) =>
  planOf("", paths, { ...FACTS, ...facts });
const filesOf = (paths: readonly string[], facts: Partial<PlanFacts> = {}) =>
  plan(paths, facts).map(({ files }) => files.join(" "));

test("every file that is named like a test has the ending that the runner looks for", () => {
  const named = readdirSync(TEST_DIR, { recursive: true, encoding: "utf8" }).filter((path) =>
    /\.(test|spec)\.\w+$/.test(path),
  );
  assert.equal(
    named.filter((path) => !PATHS.includes(path)),
    [],
  );
});

test("finds test files wherever they are", () =>
  withTemporaryDirectory(async (root) => {
    const files = ["a.test.ts", "e2e/c.test.ts", "unit/core/b.test.ts"];
    for (const file of [...files, "unit/notATest.ts"]) {
      mkdirSync(dirname(join(root, file)), { recursive: true });
      writeFileSync(join(root, file), "");
    }
    assert.equal(
      findTestFiles(root),
      files.map((file) => join(root, file)),
    );
  }));

test("every test file has a group, and every group has files", () => {
  assert.equal(new Set(PATHS.map((path) => groupOf(path).name)), new Set(GROUPS.map(({ name }) => name)));
  assert.throws(() => groupOf("elsewhere/new.test.ts"), /belongs to no group/);
});

test("every file that is named for a commit exists", () => {
  assert.equal(
    [...COMMIT_JOURNEYS, ...ALWAYS_COMMIT].filter((path) => !existsSync(join(TEST_DIR, path))),
    [],
  );
});

test("the recorded cost of a commit's tests is within their budget", () => {
  const costOf = recordedCosts();
  const costs = PATHS.filter((path) => tierOf(path, costOf(path)) === "commit").map(costOf);
  const minutes = costs.reduce((sum, seconds) => sum + seconds, 0) / 60;
  assert.ok(minutes <= COMMIT_BUDGET_MINUTES, `${minutes} minutes`);
});

for (const [path, seconds, quick, tier] of [
  ["architecture.test.ts", 5, true, "commit"],
  ["unit/agent/core/market/balance.test.ts", 0.9, true, "commit"],
  ["unit/agent/core/market/balance.test.ts", 1, false, "commit"],
  ["integration/services/street.test.ts", 0.9, true, "commit"],
  ["unit/deploy/refusals.test.ts", 0.9, false, "commit"],
  ["unit/rigs/sim/seeds.test.ts", 0.9, false, "full"],
  ["contract/meter.test.ts", 0.9, false, "commit"],
  ["unit/rigs/sim/rulesBugs.test.ts", 99, false, "commit"],
  ["integration/accounts/bills.test.ts", 2.4, false, "commit"],
  ["integration/accounts/bills.test.ts", 2.5, false, "full"],
  ["integration/rigs/administration.test.ts", 99, false, "commit"],
  ["integration/package/install.test.ts", 99, false, "commit"],
  ["integration/deploy/deb.test.ts", 1, false, "full"],
  ["e2e/killedDso.test.ts", 99, false, "commit"],
  ["e2e/new.test.ts", 1, false, "full"],
] as const)
  test(`${path} with ${seconds} s is ${quick ? "" : "not "}quick and in the tier ${tier}`, () => {
    assert.equal([isQuick(path, seconds), tierOf(path, seconds)], [quick, tier]);
  });

test("files that wait start first, and among them the most expensive", () => {
  const costs: Record<string, number> = { "unit/a": 99, "e2e/b": 3, "e2e/c": 9 };
  assert.equal(filesOf(Object.keys(costs), { costOf: (path) => costs[path]! }), ["e2e/c", "e2e/b", "unit/a"]);
});

test("files that compute share a process up to a cost, unless they set a global or the run is a full one", () => {
  const paths = ["unit/a", "unit/b", "unit/c"];
  assert.equal(filesOf(paths), ["unit/a unit/b unit/c"]);
  assert.equal(filesOf(paths, { costOf: () => 20 }), ["unit/a unit/b", "unit/c"]);
  const sourceOf = (file: string) => (file === "unit/b" ? 'process.env.TZ = "UTC";' : "");
  assert.equal(filesOf(paths, { sourceOf }), ["unit/a unit/c", "unit/b"]);
  assert.equal(filesOf(paths, { mayShare: false }), paths);
  const ofTwoGroups = ["integration/cli/a", "integration/page/b", "unit/c"];
  assert.equal(filesOf(ofTwoGroups), ["integration/cli/a integration/page/b", "unit/c"]);
});

test("a file that waits gets a network of its own if it can, and a place in a queue if not", () => {
  const paths = ["e2e/a", "contract/b", "integration/package/c"];
  const places = (canIsolate: boolean) =>
    plan(paths, { canIsolate }).map((job) => job.isIsolated || job.queue);
  assert.equal(places(true), [true, true, "integration"]);
  assert.equal(places(false), ["end to end", "integration", "integration"]);
});

test("two jobs of a queue never run at the same time, and none is lost", async () => {
  const jobs = plan(["e2e/a", "e2e/b", "e2e/c", "contract/d", "unit/e"], { canIsolate: false });
  const events: string[] = [];
  await runInLanes(jobs, async ({ files }) => {
    events.push(`+${files}`);
    await nextTurn();
    events.push(`-${files}`);
  });
  assert.is(
    events.filter((event) => event.includes("e2e")).join(" "),
    "+e2e/a -e2e/a +e2e/b -e2e/b +e2e/c -e2e/c",
  );
  assert.ok(events.indexOf("+contract/d") < events.indexOf("-e2e/a"));
  assert.is(events.length, 2 * jobs.length);
});

test("a long run ends with its most expensive files and the cost of each group", () => {
  const verdict = { passed: 1, failed: 0, failedTests: [], problems: [], leftOut: [], output: "" };
  const results = Array.from({ length: 12 }, (_, at) => ({
    ...verdict,
    file: `${at < 2 ? "contract" : "unit"}/${at}`,
    durationMs: 20_000,
    cpuMs: at * 1_000,
  }));
  const lines = costLines("", results).map((line) => line.trim().replace(/ +/g, " "));
  assert.is(lines[1], "20 11 unit/11");
  assert.equal(lines.slice(-3), [
    "200 65 computing, 10 files",
    "40 1 other integration, 2 files",
    "240 66 all 12 files",
  ]);
  assert.equal(costLines("", results.slice(0, 10)), []);
});

test("a log of a slower machine changes only the records of changed and new files", () => {
  const records = { a: 1, b: 2, c: 3, d: 4, changed: 5, unrun: 6 };
  const measured = { a: 2, b: 4, c: 6, d: 8, changed: 30, added: 9 };
  assert.equal(withMeasured(records, measured), { ...records, changed: 15, added: 4.5 });
  assert.equal(withMeasured(records, { changed: 30 }), { ...records, changed: 30 });
});

test.run();
