/** The installer's keys are created once, with a passphrase, and are never replaced. */
import { spawnSync } from "node:child_process";
import { createPublicKey, generateKeyPairSync } from "node:crypto";
import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { PassThrough, Writable } from "node:stream";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { completeKeys, openKey } from "../../../../deploy/installer/keys.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const PASSPHRASE = "teapot violin harbour moss";
/** The files in the order in which they are written. */
const FILES = ["update-key.pem", "reserve-key.pem", "update-key.pub", "reserve-key.pub"];

/** Returns a terminal on which the user types one answer after each question. Without answers, it is no terminal. */
function terminal(...answers: string[]) {
  const input = Object.assign(new PassThrough(), { isTTY: answers.length > 0 });
  const seen: string[] = [];
  const output = new Writable({
    write(chunk, _encoding, done) {
      seen.push(String(chunk));
      if (String(chunk).endsWith(": ")) setImmediate(() => input.write(`${answers.shift()}\r`));
      done();
    },
  });
  return { input, output, seen, given: undefined };
}

const given = (passphrase: string) => ({ ...terminal(), given: passphrase });
const contents = (folder: string) =>
  Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), "utf8")]));

function assertPairs(folder: string): void {
  for (const kind of ["update", "reserve"]) {
    const pem = join(folder, `${kind}-key.pem`);
    const open = (passphrase: string) =>
      spawnSync("openssl", [
        "pkey",
        "-in",
        pem,
        "-pubout",
        "-passin",
        `pass:${passphrase}`,
      ]).stdout.toString();
    assert.is(open(PASSPHRASE), contents(folder)[`${kind}-key.pub`]);
    assert.is(open("another"), "");
    assert.is(statSync(pem).mode & 0o777, 0o600);
  }
  assert.is.not(contents(folder)["update-key.pub"], contents(folder)["reserve-key.pub"]);
}

const test = suite("the installer's keys");

test("are encrypted with a passphrase that is typed twice and never shown", () =>
  withTemporaryDirectory(async (folder) => {
    const source = terminal(PASSPHRASE, PASSPHRASE);
    await completeKeys(folder, source);
    assertPairs(folder);
    assert.match(source.seen.join(""), /Creating a new update key and a new reserve key.*again/s);
    assert.not.match(source.seen.join(""), "teapot");
  }));

for (const [what, source] of [
  ["no terminal", terminal()],
  ["an empty variable", given("")],
  ["an empty answer", terminal("", "")],
  ["a short passphrase", given("violin moss")],
  ["a guessable passphrase", given("password123456")],
  ["two different answers", terminal(PASSPHRASE, `${PASSPHRASE}x`)],
] as const)
  test(`are not created with ${what}`, () =>
    withTemporaryDirectory(async (folder) => {
      assert.is(await completeKeys(folder, source).catch((error) => error.code), "INSTALLER_PASSPHRASE");
      assert.equal(readdirSync(folder), []);
    }));

for (const written of [1, 2, 3])
  test(`are completed with the same passphrase after an interruption that left ${written} of the files`, () =>
    withTemporaryDirectory(async (folder) => {
      await completeKeys(folder, given(PASSPHRASE));
      for (const name of FILES.slice(written)) rmSync(join(folder, name));
      const before = contents(folder);
      const wrong = completeKeys(folder, given("some other long words"));
      assert.is(await wrong.catch((error) => error.code), "INSTALLER_PASSPHRASE");
      assert.equal(contents(folder), before);
      await completeKeys(folder, terminal(PASSPHRASE));
      assertPairs(folder);
      assert.equal({ ...contents(folder), ...before }, contents(folder));
    }));

test("need no passphrase once they exist, and a private key that was moved away is not replaced", () =>
  withTemporaryDirectory(async (folder) => {
    await completeKeys(folder, given(PASSPHRASE));
    for (const name of FILES.slice(0, 2)) {
      rmSync(join(folder, name));
      const before = contents(folder);
      await completeKeys(folder, terminal());
      assert.equal(contents(folder), before);
    }
  }));

test("are protected by scrypt, and a key with the PBKDF2 of an earlier release still opens", () =>
  withTemporaryDirectory(async (folder) => {
    const earlier = generateKeyPairSync("ed25519");
    const pem = join(folder, "update-key.pem");
    const encryption = {
      type: "pkcs8",
      format: "pem",
      cipher: "aes-256-cbc",
      passphrase: PASSPHRASE,
    } as const;
    writeFileSync(pem, earlier.privateKey.export(encryption));
    await completeKeys(folder, given(PASSPHRASE));

    assert.ok(createPublicKey(await openKey(pem, PASSPHRASE)).equals(earlier.publicKey));
    const parsed = `${spawnSync("openssl", ["asn1parse", "-in", join(folder, "reserve-key.pem")]).stdout}`;
    assert.match(parsed, /:scrypt\n.*:4000\n.*:08\n.*:05\n.*:aes-256-cbc\n/s);
  }));

test("form pairs even if two commands create them at once", () =>
  withTemporaryDirectory(async (folder) => {
    await Promise.all([1, 2].map(() => completeKeys(folder, given(PASSPHRASE))));
    assertPairs(folder);
  }));

test.run();
