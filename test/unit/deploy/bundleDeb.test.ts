/** The file that gateways update from, as a releaser makes and verifies it. */
import { createPublicKey, generateKeyPairSync } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { DeployError } from "../../../deploy/deployError.ts";
import { bundleDeb, verifyBundles } from "../../../deploy/release/bundleDeb.ts";
import { runTool } from "../../../deploy/runTool.ts";
import { readHead } from "../../../deploy/update/bundle.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";

const CONTROL =
  "Package: edso\nVersion: 0.2.0\nArchitecture: arm64\nMaintainer: a <a@b.example>\nDescription: small\n";

const test = suite("bundles of a release");

test("say what their package says, and are verified with it", () =>
  withTemporaryDirectory(async (folder) => {
    const { privateKey } = generateKeyPairSync("ed25519");
    const publicKey = createPublicKey(privateKey);
    mkdirSync(join(folder, "tree/DEBIAN"), { recursive: true });
    writeFileSync(join(folder, "tree/DEBIAN/control"), CONTROL);
    const deb = join(folder, "edso_0.2.0_arm64.deb");
    await runTool("dpkg-deb", ["--root-owner-group", "--build", join(folder, "tree"), deb]);
    const bundle = await bundleDeb(deb, privateKey);
    assert.is(bundle, join(folder, "edso_0.2.0_arm64.edso-update"));
    const bytes = readFileSync(bundle);
    const facts = readHead(bytes, [publicKey])?.facts;
    assert.equal([facts?.package, facts?.version, facts?.architecture], ["edso", "0.2.0", "arm64"]);
    assert.equal(verifyBundles(folder, publicKey), ["edso_0.2.0_arm64.edso-update"]);

    const refused = () =>
      assert.throws(
        () => verifyBundles(folder, publicKey),
        (error: DeployError) => error.code === "RELEASE_NOT_SIGNED",
      );
    for (const changed of [bytes.subarray(0, -1), bytes.subarray(0, 20), readFileSync(deb)]) {
      writeFileSync(bundle, changed);
      refused();
    }
    await bundleDeb(deb, generateKeyPairSync("ed25519").privateKey);
    refused();
  }));

test.run();
