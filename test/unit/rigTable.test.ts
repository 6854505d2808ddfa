/** The table of rigs is complete: every runnable script has a row, and CI runs every row. */
import { readFileSync } from "node:fs";
import { posix, resolve } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { RIGS } from "../rigs/table.ts";
import { readRepository } from "../support/sources/readRepository.ts";

const ROOT = resolve(import.meta.dirname, "../..");
const FILES = new Map([...readRepository(ROOT)].filter(([path]) => /^test\/.*\.ts$/.test(path)));
const SCRIPTS: Record<string, string> = JSON.parse(
  readFileSync(resolve(ROOT, "package.json"), "utf8"),
).scripts;
const MOST_SCRIPTS = 20;
const OF_RIGS = /^test\/(rigs|bench|case-study)\//;
const READS_OPTIONS = /\b(runRig|optionsOrExit)\(\{/;
/** Nothing imports these files, and they are not rigs either. */
const NOT_RIGS = [
  /^test\/rigs\/main\.ts$/,
  // A rig starts these as child processes, or bundles them.
  /^test\/rigs\/(campaign|corruption|sim|twin)\/worker\.ts$/,
  /^test\/rigs\/(corruption\/probe|fleet\/others|homes\/flood|powercut\/(checker|device))\.ts$/,
  /^test\/bench\/(relayProcess|targets\/(homeMain|computed\/main))\.ts$/,
  // The simulator's bundle has these in place of the product's modules.
  /^test\/rigs\/sim\/shared\//,
];

const table = suite("the table of rigs");

table("has a row for every runnable script, and for nothing else", () => {
  assert.equal(runnableScripts(FILES), RIGS.map(({ module }) => `test/${module}`).sort());
});

table("would miss a new script, but not a module that the script imports", () => {
  const files = new Map([
    ["test/bench/new.ts", 'import { part } from "./part.ts";'],
    ["test/bench/part.ts", "export const part = 1;"],
  ]);
  assert.equal(runnableScripts(files), ["test/bench/new.ts"]);
});

table("has each name once", () => {
  assert.is(new Set(RIGS.map(({ name }) => name)).size, RIGS.length);
});

table("has no rig that CI neither runs nor loads", () => {
  const tests = [...FILES].filter(([path]) => /^test\/integration\/rigs\/short\/.*\.test\.ts$/.test(path));
  const ciRun = readFileSync(resolve(ROOT, ".ci/run"), "utf8");
  const untested = RIGS.filter(({ name, short }) =>
    short.kind === "script"
      ? !ciRun.includes(`npm run --silent ${short.script}`)
      : !tests.some(([, source]) => source.includes(`rig: "${name}"`)),
  );
  assert.equal(
    untested.map(({ name }) => name),
    [],
  );
});

table(`keeps package.json at ${MOST_SCRIPTS} scripts or fewer`, () => {
  assert.ok(Object.keys(SCRIPTS).length <= MOST_SCRIPTS);
});

table.run();

/** A file is runnable when it reads a rig's command line, or when no other file imports it. */
function runnableScripts(files: ReadonlyMap<string, string>): readonly string[] {
  const imported = new Set(
    [...files].flatMap(([path, source]) =>
      [...source.matchAll(/\b(?:from|import) \(?"(\.[^"]+)"/g)].map(([, target = ""]) =>
        posix.join(posix.dirname(path), target),
      ),
    ),
  );
  return [...files]
    .filter(([path, source]) => OF_RIGS.test(path) && (READS_OPTIONS.test(source) || !imported.has(path)))
    .map(([path]) => path)
    .filter((path) => !NOT_RIGS.some((pattern) => pattern.test(path)))
    .sort();
}
