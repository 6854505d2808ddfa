/** The mutation rig changes what it says it changes, and counts a mutant as caught only for a real failure. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { AREAS, areaOf, sourceFiles, testFilesOf } from "../../../rigs/mutation/areas.ts";
import { describeMutation, drawMutations, mutationsOf } from "../../../rigs/mutation/mutations.ts";
import { type Baseline, baselineOf, runMutant, selectionsFor } from "../../../rigs/mutation/runMutant.ts";
import { SWITCH, withSwitches } from "../../../rigs/mutation/switches.ts";
import type { JobEnd } from "../../../rigs/mutation/TestProcess.ts";
import type { Job } from "../../../rigs/mutation/worker.ts";

const test = suite("the mutation rig");
const FILE = "agent/core/market/sum.ts";
const SOURCE = "// 2 × π\nlet sum = a;\nif (a < b) sum += Math.min(a, b);\nelse sum = 0;\nresult = sum;";
const MUTATIONS = mutationsOf(new Map([[FILE, SOURCE]]));
const PASSED = { failure: null, setup: [], tests: [] };
const failedAt = (index: number): JobEnd => ({ ...PASSED, failure: { test: index, message: "wrong sum" } });
const baseline = (name: string, cpuMs: number): Baseline => ({
  ...PASSED,
  file: `test/unit/agent/${name}.test.ts`,
  tests: [
    { cpuMs, reached: [] },
    { cpuMs, reached: [0] },
  ],
  passesAlone: new Map(),
});
const judged = (answer: (job: Job) => JobEnd, number = 0) =>
  runMutant(
    { run: async (job) => answer(job) },
    number,
    selectionsFor(number, MUTATIONS[0]!, [baseline("core/market/sum", 1)]),
  );

test("each switch makes the change that is reported for it, and none is on by default", () => {
  const body = `let result; ${withSwitches(FILE, SOURCE, MUTATIONS)} return result;`;
  const resultWith = (active: number) =>
    new Function("a", "b", SWITCH, body)(2, 5, (number: number) => number === active);
  assert.is(resultWith(-1), 4);
  assert.equal(
    MUTATIONS.map((mutation, number) => [
      describeMutation(mutation).replace(`${FILE}:`, ""),
      resultWith(number),
    ]),
    [
      ["3 (condition) `a < b` becomes `true`", 4],
      ["3 (condition) `a < b` becomes `false`", 0],
      ["3 (relational) `a < b` becomes `a >= b`", 0],
      ["3 (boundary) `a < b` becomes `a <= b`", 4],
      ["3 (statement) `sum += Math.min(a, b);` is removed", 2],
      ["3 (arithmetic) `sum += Math.min(a, b)` becomes `sum -= Math.min(a, b)`", 0],
      ["3 (min/max) `Math.min` becomes `Math.max`", 7],
      ["4 (statement) `sum = 0;` is removed", 4],
      ["4 (constant) `0` becomes `1`", 4],
      ["5 (statement) `result = sum;` is removed", undefined],
    ],
  );
});

test("a seed repeats its sample, and another seed draws another", () => {
  assert.is(new Set(drawMutations(MUTATIONS, 4, 1)).size, 4);
  assert.equal(drawMutations(MUTATIONS, 4, 1), drawMutations(MUTATIONS, 4, 1));
  assert.not.equal(drawMutations(MUTATIONS, 4, 1), drawMutations(MUTATIONS, 4, 2));
});

test("every area has sources and tests, and none of its tests runs very many cases", () => {
  for (const area of AREAS) {
    const tests = testFilesOf([area]);
    assert.ok(sourceFiles([area]).length > 0 && tests.length > 0, area.name);
    assert.not.match(tests.join(), /\.(property|street)\.test/, area.name);
  }
});

test("the accounts include the amounts of a bill, but neither its texts nor its layout", () => {
  assert.is(areaOf("agent/app/accounts/document/billDocument.ts").name, "accounts");
  for (const file of ["bills/billMessages.ts", "document/pdf/tables.ts"])
    assert.throws(() => areaOf(`agent/app/accounts/${file}`), /belongs to no area/);
});

test("only the area's tests that execute a mutation run: the source's own first, then the cheapest", () => {
  const files = [
    baseline("core/market/slow", 5),
    baseline("services/dispatch/other", 1),
    baseline("core/market/fast", 2),
    baseline("core/market/sum", 9),
  ];
  assert.equal(
    selectionsFor(0, MUTATIONS[0]!, files).map(({ cpuMs, tests }) => [cpuMs, tests]),
    [
      [9, [1]],
      [2, [1]],
      [5, [1]],
    ],
  );
});

test("a failure, a hang, a survivor and code that no test executes are told apart", async () => {
  const failing = ({ mutation }: Job) => (mutation === null ? PASSED : failedAt(1));
  assert.equal(
    [await judged(failing), await judged(() => "hang"), await judged(() => PASSED), await judged(failing, 1)],
    ["failed", "hung", "survived", "unreached"],
  );
});

test("a test that fails only because an earlier test was left out catches nothing", async () => {
  assert.is(await judged(({ tests }) => (tests === null ? PASSED : failedAt(1))), "survived");
});

test("a test that fails without a mutation ends the run", async () => {
  const error = await baselineOf({ run: async () => failedAt(0) }, "sum.test.ts").catch(String);
  assert.is(error, "Error: sum.test.ts fails without a mutation: wrong sum");
});

test.run();
