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
  import { propertySeed } from "../support/runner/propertySeed.ts";
  const seed = propertySeed("${name}");
  appendFileSync("runs", "${name} " + seed + "\\n");
  test("${name}", () => { ${statement} });
  test.run();`;

/** The replacements for npm and node install nothing. The scripts other than `test` only print or exit. */
const FILES = {
  "bin/node": `#!/bin/sh\necho v24.0.0`,
  "bin/npm": `#!/bin/sh
    case "$*" in
      test*) shift 3; exec "${process.execPath}" --import tsx test/run.ts "$@" ;;
      *check) exit 3 ;;
      *sim:ci) echo '5 passed, 0 failed' ;;
    esac`,
  "test/unit/planted.test.ts": testFile("planted", 'if (seed % 2 === 1) throw new Error("odd");'),
  "test/unit/long.property.test.ts": testFile("long"),
  "test/unit/idle.test.ts": `// needs an idle machine${testFile("idle")}`,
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

test("a failure that depends on the seed runs once, fails the run, hides no later part and is named last", async () => {
  const { status, ending, output, runs } = await ciRun("7", "computing", "alone");
  assert.is(runs, "planted 7\nlong 7\nidle 7\n", output);
  assert.equal(ending, [
    'failed: the step "quick tests, Node 24" exited with status 1',
    'failed: test/unit/planted.test.ts: "planted"',
    "2 passed, 1 failed",
  ]);
  assert.is(status, 1);
});

test("the same tests pass with another seed", async () => {
  const { status, ending, output } = await ciRun("8", "computing");
  assert.equal([status, ending], [0, ["2 passed, 0 failed"]], output);
});

test("a run without a seed prints the one that its tests use", async () => {
  const { output, runs } = await ciRun("", "alone");
  assert.is(runs, `idle ${/^== EDSO_PROPERTY_SEED=(\d+)/.exec(output)?.[1]}\n`);
});

test("a failed check and a rig without counts are one failure each", async () => {
  const { status, ending } = await ciRun("8", "static", "simulator", "powercuts");
  assert.equal(ending?.toSorted(), [
    "5 passed, 2 failed",
    'failed: the step "lint" exited with status 3',
    'failed: the step "power cuts" printed no counts',
  ]);
  assert.is(status, 1);
});

test("an unknown part and a malformed seed are refused", async () => {
  assert.is((await ciRun("8", "everything")).status, 64);
  assert.is((await ciRun("eight", "alone")).status, 64);
});

test.run();
