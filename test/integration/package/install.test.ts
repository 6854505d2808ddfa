/** Installs the npm package in an empty folder, checks its content and runs its program. */
import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join, posix, resolve } from "node:path";
import { promisify } from "node:util";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { buildProgram } from "../../support/processes/demoProcess.ts";
import { leaveOut } from "../../support/runner/leaveOut.ts";

const run = promisify(execFile);
const ROOT = resolve(import.meta.dirname, "../../..");
/** All that may be in the package. */
const PACKED =
  /^(package\.json|LICENSE|[A-Z]+\.md|docs\/.+\.(md|svg|png|csv)|dist\/(edso\.js(\.parts)?|THIRD-PARTY-NOTICES|manual\/.+\.gz))$/;
const REGISTRY_LIMIT_MS = 20_000;
const lack = await run("npm", ["view", "classic-level", "version"], {
  cwd: ROOT,
  timeout: REGISTRY_LIMIT_MS,
}).then(
  () => null,
  () => "the npm registry does not answer; the package's native modules come from there",
);

const test = suite("package");

test.before(buildProgram);

/** Packs the built program, and returns the tarball's path and its files. */
async function pack(directory: string): Promise<{ tarball: string; files: readonly string[] }> {
  // The script `prepare` would build the program again while other tests use it.
  const args = ["pack", "--ignore-scripts", "--silent", "--pack-destination", directory];
  const { stdout } = await run("npm", args, { cwd: ROOT });
  const tarball = join(directory, stdout.trim().split("\n").at(-1) ?? "");
  const listed = await run("tar", ["--list", "--gzip", "--file", tarball]);
  return {
    tarball,
    files: listed.stdout
      .trim()
      .split("\n")
      .map((path) => path.replace(/^package\//, "")),
  };
}

test("holds the program and its pages, no source and no test", () =>
  withTemporaryDirectory(async (directory) => {
    const { files } = await pack(directory);
    assert.equal(
      files.filter((file) => !PACKED.test(file)),
      [],
    );
    for (const file of [
      "dist/edso.js",
      "dist/edso.js.parts",
      "dist/manual/index.html.gz",
      "dist/THIRD-PARTY-NOTICES",
      "LICENSE",
      "README.md",
      "CHANGELOG.md",
    ])
      assert.ok(files.includes(file), file);
    const readme = await readFile(join(ROOT, "README.md"), "utf8");
    const linked = [...readme.matchAll(/\]\((?!https?:|#)([^)#]+)/g)].map(([, path = ""]) =>
      posix.normalize(path),
    );
    const isPacked = (path: string) => files.some((file) => file === path || file.startsWith(`${path}/`));
    assert.equal(
      linked.filter((path) => !isPacked(path)),
      [],
    );
  }));

if (lack !== null) {
  leaveOut("installing the package", lack);
} else {
  test("installed in an empty folder it settles an interval", () =>
    withTemporaryDirectory(async (directory) => {
      const { tarball } = await pack(directory);
      await run("npm", ["install", "--no-audit", "--no-fund", "--prefix", directory, tarball], {
        cwd: directory,
      });
      const program = join(directory, "node_modules/.bin/edso");
      const edso = (...args: string[]) => run(program, args, { cwd: directory });
      const { version } = JSON.parse(await readFile(join(ROOT, "package.json"), "utf8"));
      assert.is((await edso("--version")).stdout, `${version}\n`);
      const data = join(directory, "street");
      const demo = await edso("demo", "--json", "--intervals", "1", "--seed", "42", "--data", data);
      const intervals = demo.stdout
        .trim()
        .split("\n")
        .map((line) => JSON.parse(line));
      assert.equal(
        intervals.map(({ height }) => height),
        [1],
      );
    }));
}

test.run();
