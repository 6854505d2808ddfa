/**
 * Tests a system for which node-pty has no binary, such as 32-bit ARM. Gateways run there, but meters cannot be
 * simulated.
 */
import { execFile } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Metafile } from "esbuild";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import manifest from "../../package.json" with { type: "json" };
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { buildProgram, type CommandResult, PROGRAM } from "../support/processes/demoProcess.ts";

/** Reports another processor architecture to node-pty only. */
const FAKED_ARM = `
const Module = require("node:module");
const load = Module._load;
Module._load = function (request, ...rest) {
  if (request !== "./unixTerminal") return load.call(this, request, ...rest);
  Object.defineProperty(process, "arch", { value: "arm" });
  return load.call(this, request, ...rest);
};
`;

const test = suite("a system without node-pty's binary");

test.before(buildProgram);

async function onArm(directory: string, ...args: readonly string[]): Promise<CommandResult> {
  const preload = join(directory, "arm.cjs");
  await writeFile(preload, FAKED_ARM);
  return promisify(execFile)(process.execPath, ["--require", preload, PROGRAM, ...args]).then(
    ({ stdout, stderr }) => ({ code: 0, stdout, stderr }),
    ({ code, stdout, stderr }) => ({ code, stdout, stderr }),
  );
}

test("runs every command that simulates nothing", () =>
  withTemporaryDirectory(async (directory) => {
    assert.equal(await onArm(directory, "--version"), {
      code: 0,
      stdout: `${manifest.version}\n`,
      stderr: "",
    });
    const status = await onArm(directory, "status", "--data", directory);
    assert.match(status.stderr, /code: CONFIG_MISSING/);
  }));

test("says what the demo lacks", () =>
  withTemporaryDirectory(async (directory) => {
    const { code, stderr } = await onArm(directory, "demo", "--data", join(directory, "street"));
    assert.is(code, 69, stderr);
    assert.match(stderr, /^edso: meters cannot be simulated on this system$/m);
    assert.match(stderr, /^ {2}why: {2}.*does not support your platform: linux-arm$/m);
    assert.match(stderr, /^ {2}next: .*64-bit/m);
    assert.match(stderr, /^ {2}code: DRIVER_NO_TTY$/m);
  }));

test("the bundle loads node-pty only when it simulates meters", async () => {
  const { outputs }: Metafile = JSON.parse(await readFile(join(PROGRAM, "../metafile.json"), "utf8"));
  const imports = Object.values(outputs).flatMap((output) => output.imports);
  assert.equal(
    imports.filter(({ path }) => path === "@lydell/node-pty").map(({ kind }) => kind),
    ["dynamic-import"],
  );
});

test.run();
