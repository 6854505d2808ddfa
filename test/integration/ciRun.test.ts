/** Runs `.ci/run` and the test runner in a small repository, in which one test fails for odd seeds. */
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";

const REPO = resolve(import.meta.dirname, "../..");

/** Returns a test file that logs its name and its seed each time it runs. */
const testFile = (name: string, statement = "") => `
  import { appendFileSync } from "node:fs";
  import { test } from "uvu";
  import { propertySeed } from "${REPO}/test/support/runner/propertySeed.ts";
  const seed = propertySeed("${name}");
  appendFileSync("runs", "${name} " + seed + "\\n");
  test("${name}", () => { ${statement} });
  test.run();`;

/** The replacement for npm installs nothing. The scripts other than `test` only print or exit. */
const FILES = {
  "bin/npm": `#!/bin/sh
    case "$*" in
      test*) shift 3; exec "${process.execPath}" --import tsx test/run.ts "$@" ;;
      *check) exit 3 ;;
      *sim:ci*) echo "$6 passed, 0 failed" ;;
    esac`,
  "test/unit/planted.test.ts": testFile("planted", 'if (seed % 2 === 1) throw new Error("odd");'),
  "test/unit/rigs/sim/seeds.test.ts": testFile("long"),
  runs: "",
};

function ciRun(seed: string, ...parts: readonly string[]) {
  return withTemporaryDirectory(async (root) => {
    for (const path of [".ci", "package.json", "deploy/launch/requireNode.js", "test/run.ts", "test/support"])
      cpSync(join(REPO, path), join(root, path), { recursive: true });
    for (const path of ["node_modules", "agent"]) symlinkSync(join(REPO, path), join(root, path));
    for (const [path, text] of Object.entries(FILES)) {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), text, { mode: 0o755 });
    }
    const env = { ...process.env, EDSO_PROPERTY_SEED: seed, PATH: `${root}/bin:${process.env.PATH}` };
    const { status, stdout, stderr } = spawnSync(join(root, ".ci/run"), parts, { env, encoding: "utf8" });
    const ending = stdout
      .split(/^== finished .*\n/m)[1]
      ?.trimEnd()
      .split("\n");
    return { status, ending, output: stdout + stderr, runs: readFileSync(join(root, "runs"), "utf8") };
  });
}

test("a failed test runs once, fails the run, hides no other part and is named last", async () => {
  const { status, ending, output, runs } = await ciRun("7", "tests", "simulator");
  assert.is(runs, "planted 7\n", output);
  assert.equal(ending, [
    'failed: the step "tests" exited with status 1',
    'failed: test/unit/planted.test.ts: "planted"',
    "250 passed, 1 failed",
  ]);
  assert.is(status, 1);
});

test("--full runs the tests of both tiers and 1,000 seeds of the simulator", async () => {
  const { status, ending, output, runs } = await ciRun("8", "--full", "tests", "simulator");
  assert.equal([status, ending], [0, ["1002 passed, 0 failed"]], output);
  assert.equal(runs.trim().split("\n").sort(), ["long 8", "planted 8"]);
});

test("a commit's run has a fixed seed, and --full prints the seed that it has drawn", async () => {
  assert.is((await ciRun("", "tests")).runs, "planted 1\n");
  const { output, runs } = await ciRun("", "--full", "tests");
  const seed = /^== EDSO_PROPERTY_SEED=(\d+)/.exec(output)?.[1];
  assert.is.not(seed, "1");
  assert.match(runs, `planted ${seed}\n`);
});

test("a failed check and a rig without counts are one failure each", async () => {
  const { status, ending } = await ciRun("8", "--full", "static", "simulator", "powercuts");
  assert.equal(ending?.toSorted(), [
    "1000 passed, 2 failed",
    'failed: the step "lint" exited with status 3',
    'failed: the step "power cuts" printed no counts',
  ]);
  assert.is(status, 1);
});

test("an unknown part, a part of another tier and a malformed seed are refused", async () => {
  assert.is((await ciRun("8", "everything")).status, 64);
  assert.is((await ciRun("8", "powercuts")).status, 64);
  assert.is((await ciRun("eight", "tests")).status, 64);
});

test.run();
