/** The key file of an HTTP device. */
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { gatherFiles } from "../../../../agent/app/backup/contents.ts";
import { loadConfig } from "../../../../agent/config/settings/load.ts";
import { readDeviceLogin } from "../../../../agent/config/settings/meterKeyFile.ts";
import { addMeterKey } from "../../../../agent/config/stored/meterKeyFiles.ts";
import { FileError } from "../../../../agent/files/fileError.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { LINES } from "../../../support/commands/configText.ts";

const test = suite("the login of an HTTP device");

test("is read as it was written", () =>
  withTemporaryDirectory(async (directory) => {
    for (const login of [
      { user: "owner", secret: "Grüße: #1 a", certificate: null },
      { user: null, secret: "t".repeat(2048), certificate: "ab".repeat(32) },
    ])
      assert.equal(readDeviceLogin(await addMeterKey(directory, login)), login);
  }));

test("fits into a backup", () =>
  withTemporaryDirectory(async (directory) => {
    const file = join(directory, "edso.yaml");
    const keys = join(directory, "keys");
    await mkdir(keys);
    await writeFile(file, `name: dep1\ndataDirectory: .\n${LINES}`);
    await addMeterKey(keys, { user: null, secret: "t".repeat(2048), certificate: "ab".repeat(32) });
    const files = await gatherFiles(file, loadConfig(file, {}));
    assert.ok(files.some(([name]) => name === "keys/meter-1.key"));
  }));

test("may have Windows line ends, and a fingerprint as a browser shows it", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "key");
    await writeFile(path, `token: abc\r\n\r\ncertificate: ${Array(32).fill("AB").join(":")}\r\n`);
    assert.equal(readDeviceLogin(path), { user: null, secret: "abc", certificate: "ab".repeat(32) });
  }));

test("is refused without being quoted if a line is unknown, empty, repeated or malformed", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "key");
    const valid = "password: s3cret\n";
    const further = ["pasword: x", "token: s3cret", "user:", 'user: a"b', "certificate: 12"];
    for (const text of ["", "s3cret", ...further.map((line) => valid + line)]) {
      await writeFile(path, text);
      assert.throws(
        () => readDeviceLogin(path),
        (error: unknown) =>
          error instanceof FileError &&
          error.code === "METER_KEY" &&
          !JSON.stringify(error.detail).includes("s3cret"),
        text,
      );
    }
  }));

test.run();
