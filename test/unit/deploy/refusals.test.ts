/** What building, releasing and updating refuse before they begin. */

import { spawnSync } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { architectureOf } from "../../../deploy/deb/architectures.ts";
import { unpackNpmPackage } from "../../../deploy/deb/npmPackage.ts";
import { sourceEpoch } from "../../../deploy/deb/sourceEpoch.ts";
import { runTool } from "../../../deploy/runTool.ts";
import { takeOver } from "../../../deploy/takeOver/takeOver.ts";
import { bytesOf } from "../../../deploy/update/source.ts";
import manifest from "../../../package.json" with { type: "json" };
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { unprivileged } from "../../support/base/unprivileged.ts";

const test = suite("refusals");

const pinned = (folder: string) => ({ name: "own", version: `file:${folder}`, integrity: "sha512-other" });
const REFUSED: Readonly<Record<string, (directory: string) => Promise<unknown>>> = {
  DEPLOY_ARCHITECTURE: async () => architectureOf("armhf"),
  DEPLOY_EPOCH: (directory) => sourceEpoch({ SOURCE_DATE_EPOCH: "soon" }, directory),
  DEPLOY_TOOL: () => runTool("false", []),
  DEPLOY_FETCH: (directory) => unpackNpmPackage(pinned(join(directory, "none")), [], directory),
  DEPLOY_INTEGRITY: async (directory) => {
    await writeFile(join(directory, "package.json"), '{ "name": "own", "version": "1.0.0" }');
    await unpackNpmPackage(pinned(directory), [], directory);
  },
  TAKE_OVER_NOT_ROOT: (directory) => unprivileged(() => takeOver(directory, directory)),
  UPDATE_NO_FILE: (directory) => bytesOf(join(directory, "none")).next(),
};

for (const [code, attempt] of Object.entries(REFUSED))
  test(`a failed precondition is reported as ${code}`, async () => {
    assert.is(await withTemporaryDirectory(attempt).catch((error) => error.code), code);
  });

test("a key that npm has kept for itself is not replaced by the default key", () => {
  const args = ["run", "--silent", "sign", "--key-file=reserve-key.pem"];
  assert.match(spawnSync("npm", args, { encoding: "utf8" }).stderr, "npm did not pass --key-file on");
});

for (const script of ["card", "package", "sign", "deb", "release", "lint:firmware"] as const)
  test(`npm run ${script} answers --help with its usage`, () => {
    const entry = manifest.scripts[script].replace("tsx ", "");
    const { status, stdout } = spawnSync(process.execPath, ["--import", "tsx", entry, "--help"], {
      encoding: "utf8",
    });
    assert.match(stdout, `usage: npm run ${script} -- `);
    assert.is(status, 0);
  });

test("a release needs a key and committed sources, and an update needs a file", () =>
  withTemporaryDirectory(async (directory) => {
    const env = { ...process.env, GIT_DIR: join(directory, ".git"), GIT_WORK_TREE: directory };
    const run = (...args: string[]) =>
      spawnSync(process.execPath, ["--import", "tsx", ...args], { env, encoding: "utf8" });
    const key = join(directory, "key.pem");
    await writeFile(key, generateKeyPairSync("ed25519").privateKey.export({ type: "pkcs8", format: "pem" }), {
      mode: 0o600,
    });
    spawnSync("git", ["init"], { env });
    assert.match(run("deploy/release/main.ts").stderr, "DEPLOY_USAGE");
    assert.match(
      run("deploy/release/main.ts", "--key", key, "--out", directory).stderr,
      "RELEASE_UNCOMMITTED",
    );
    assert.match(run("deploy/update/main.ts").stdout, "UPDATE_USAGE");
  }));

test.run();
