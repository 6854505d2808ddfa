/** Runs the real launcher on a small program whose source and bytecode print different things. */
import { spawnSync } from "node:child_process";
import {
  chmodSync,
  chownSync,
  readdirSync,
  readFileSync,
  renameSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { dirname, join, resolve } from "node:path";
import { buildSync } from "esbuild";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { indexedBytes } from "../../../deploy/launch/indexedFile.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { leaveOut } from "../../support/runner/leaveOut.ts";

const NOBODY = 65_534;
const SAY = 'console.log(require("./word.js"))';
const COUNTER = "globalThis.loads += 1; let count = 0; module.exports = { get next() { return ++count; } }";
const [launcher] = buildSync({
  entryPoints: [resolve(import.meta.dirname, "../../../deploy/launch/main.ts")],
  bundle: true,
  format: "esm",
  write: false,
}).outputFiles;

function writeParts(path: string, word: string, { id = "one", main = SAY } = {}): void {
  const part = (text: string) => ({ bytes: Buffer.from(`(function(module,require){${text}})\n`), note: 1 });
  const parts = {
    "./main.js": part(main),
    "./word.js": part(`module.exports="${word}"`),
    "./counter.js": part(COUNTER),
  };
  writeFileSync(`${path}.parts`, indexedBytes(id, new Map(Object.entries(parts))));
}

function said(path: string, ...args: readonly string[]): string {
  const { stdout, stderr } = spawnSync(process.execPath, [path, ...args], { encoding: "utf8" });
  return (stdout + stderr).trim();
}

function withProgram(use: (path: string) => void): Promise<void> {
  return withTemporaryDirectory(async (directory) => {
    const path = join(directory, "edso.mjs");
    writeFileSync(path, launcher!.text);
    writeParts(path, "made");
    use(path);
  });
}

function withBytecode(use: (path: string) => void): Promise<void> {
  return withProgram((path) => {
    assert.is(said(path, "--compile"), "");
    writeParts(path, "text");
    use(path);
  });
}

const test = suite("launcher");

test("runs the bytecode that it has made", () => withBytecode((path) => assert.is(said(path), "made")));

/** Prints the word, and whether V8's flags are those of a new process. */
const SAY_FLAGS = `const { cachedDataVersionTag } = require("node:v8");
  const usual = require("node:child_process").execFileSync(process.execPath, ["-p", "v8.cachedDataVersionTag()"]);
  console.log(require("./word.js"), cachedDataVersionTag() === Number(usual) ? "usual" : "small")`;

test("the agent and the web UI run with their own V8 flags, and still use the bytecode", () =>
  withBytecode((path) => {
    writeParts(path, "text", { main: SAY_FLAGS });
    assert.equal(
      ["start", "page", "status"].map((command) => said(path, command)),
      ["made small", "made small", "made usual"],
    );
  }));

test("the agent lets its heap grow further once it collects often", () =>
  withBytecode((path) => {
    const main = `const v8 = require("node:v8"), setFlags = v8.setFlagsFromString, percents = [];
      setFlags("--expose-gc");
      const collect = require("node:vm").runInNewContext("gc");
      setFlags("--no-expose-gc");
      v8.setFlagsFromString = (flags) => { percents.push(flags.split("=")[1]); setFlags(flags); };
      (async () => {
        while (percents.length < 4) { collect(); await new Promise((resolve) => setTimeout(resolve, 1)); }
        console.log(percents[0], percents[3], require("./word.js"));
      })()`;
    writeParts(path, "text", { main });
    assert.is(said(path, "start"), "10 0 made");
  }));

test("a deferred part runs once, when one of its exports is first read", () =>
  withProgram((path) => {
    const main = `globalThis.loads = 0; const counter = require("deferred:./counter.js"); console.log(String(loads));
      console.log(String([counter.next, require("./counter.js").next, require("deferred:./counter.js").next, counter.next, loads]))`;
    writeParts(path, "made", { main });
    assert.is(said(path), "0\n1,2,3,4,1");
  }));

test("a command leaves no file", () =>
  withProgram((path) => {
    assert.is(said(path), "made");
    assert.equal(readdirSync(dirname(path)), ["edso.mjs", "edso.mjs.parts"]);
  }));

const SPOILED: Record<string, (bytecode: string, path: string) => void> = {
  "that the group may write": (bytecode) => chmodSync(bytecode, 0o664),
  "of another build": (_, path) => writeParts(path, "text", { id: "two" }),
  "that is cut short": (bytecode) => truncateSync(bytecode, 200),
  "that is empty": (bytecode) => truncateSync(bytecode),
  "with a rotten byte": (bytecode) =>
    writeFileSync(bytecode, readFileSync(bytecode, "latin1").replace("made", "mace"), "latin1"),
  "behind a link": (bytecode) => {
    renameSync(bytecode, `${bytecode}.real`);
    symlinkSync(`${bytecode}.real`, bytecode);
  },
};
if (process.getuid?.() === 0) SPOILED["of another user"] = (bytecode) => chownSync(bytecode, NOBODY, NOBODY);
else leaveOut("bytecode of another user", "only root can give a file away");

for (const [which, spoil] of Object.entries(SPOILED))
  test(`does not run bytecode ${which}`, () =>
    withBytecode((path) => {
      spoil(`${path}.bytecode`, path);
      assert.is(said(path), "text");
    }));

test("a process that outlives an update loads its own parts", () =>
  withProgram((path) => {
    writeParts(`${path}.next`, "next");
    const update = `require("node:fs").renameSync("${path}.next.parts", "${path}.parts")`;
    writeParts(path, "made", { main: `${update};${SAY}` });
    assert.equal([said(path), said(path)], ["made", "next"]);
  }));

test.run();
