/** A release is accepted only as it was signed, and only a proper key signs one. */
import { execFileSync } from "node:child_process";
import { createPublicKey, generateKeyPairSync } from "node:crypto";
import { appendFileSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { DeployError, type DeployErrorCode } from "../../../deploy/deployError.ts";
import { releaseKey } from "../../../deploy/release/releaseKey.ts";
import { signSums, verifySums } from "../../../deploy/release/signedSums.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";

const NAMES = ["b.deb", "a.deb"];
const test = suite("signed release");

function codeOf(act: () => unknown): DeployErrorCode | "none" {
  try {
    act();
    return "none";
  } catch (error) {
    if (error instanceof DeployError) return error.code;
    throw error;
  }
}

async function withRelease(use: (folder: string, verify: () => readonly string[]) => void): Promise<void> {
  const { privateKey, publicKey } = generateKeyPairSync("ed25519");
  await withTemporaryDirectory(async (folder) => {
    for (const name of NAMES) writeFileSync(join(folder, name), name);
    signSums(folder, NAMES, privateKey);
    writeFileSync(join(folder, "public.pem"), publicKey.export({ type: "spki", format: "pem" }));
    use(folder, () => verifySums(folder, publicKey));
  });
}

test("is accepted by us, by sha256sum and by openssl", () =>
  withRelease((folder, verify) => {
    assert.equal(verify(), ["a.deb", "b.deb"]);
    execFileSync("sha256sum", ["--check", "--strict", "--quiet", "SHA256SUMS"], { cwd: folder });
    const check = "pkeyutl -verify -rawin -pubin -inkey public.pem -in SHA256SUMS -sigfile SHA256SUMS.sig";
    execFileSync("openssl", check.split(" "), { cwd: folder });
  }));

const DAMAGES: Readonly<Record<string, (folder: string) => void>> = {
  "a changed file": (folder) => appendFileSync(join(folder, "a.deb"), "x"),
  "a missing file": (folder) => rmSync(join(folder, "a.deb")),
  "another line in the sums": (folder) =>
    appendFileSync(join(folder, "SHA256SUMS"), `${"0".repeat(64)}  c.deb\n`),
  "a missing signature": (folder) => rmSync(join(folder, "SHA256SUMS.sig")),
  "a signature cut short": (folder) => writeFileSync(join(folder, "SHA256SUMS.sig"), "x"),
};
for (const [damage, spoil] of Object.entries(DAMAGES)) {
  test(`is refused with ${damage}`, () =>
    withRelease((folder, verify) => {
      spoil(folder);
      assert.is(codeOf(verify), "RELEASE_NOT_SIGNED");
    }));
}

test("takes a key with its passphrase, and refuses every other", () =>
  withTemporaryDirectory(async (folder) => {
    const repository = join(folder, "repository");
    mkdirSync(repository);
    const write = (path: string, type: "ed25519" | "ed448", mode = 0o600) => {
      const { privateKey } =
        type === "ed25519" ? generateKeyPairSync("ed25519") : generateKeyPairSync("ed448");
      const lock = { cipher: "aes-256-cbc", passphrase: "right" };
      writeFileSync(join(folder, path), privateKey.export({ type: "pkcs8", format: "pem", ...lock }), {
        mode,
      });
    };
    write("good", "ed25519");
    write("open", "ed25519", 0o644);
    write("other", "ed448");
    write("repository/key", "ed25519");
    const read = (path: string, passphrase = "right") =>
      releaseKey(join(folder, path), passphrase, repository);
    assert.is(createPublicKey(read("good")).asymmetricKeyType, "ed25519");
    assert.is(
      codeOf(() => read("good", "wrong")),
      "RELEASE_KEY",
    );
    for (const path of ["open", "other", "missing"])
      assert.is(
        codeOf(() => read(path)),
        "RELEASE_KEY",
        path,
      );
    assert.is(
      codeOf(() => read("repository/key")),
      "RELEASE_KEY_IN_REPOSITORY",
    );
  }));

test.run();
