/** Text from any PC is read, and a password is erased from the SD card without changing any other byte. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { readCardSettings } from "../../../../deploy/firstBoot/cardSettings.ts";
import { readCardText } from "../../../../deploy/firstBoot/cardText.ts";
import { maskValue, overwrite } from "../../../../deploy/firstBoot/maskValue.ts";
import { wifiKey } from "../../../../deploy/firstBoot/wifi.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const TEXT = '# Café\r\n[wifi]\r\nssid = "Grün"\r\npassword = "correct horse" # mine\r\n';

const utf16le = Buffer.from(`\ufeff${TEXT}`, "utf16le");
const ENCODINGS: Readonly<Record<string, Buffer>> = {
  "UTF-8": Buffer.from(TEXT),
  "UTF-8 with its mark": Buffer.from(`\ufeff${TEXT}`),
  "UTF-16": utf16le,
  "UTF-16 without its mark": utf16le.subarray(2),
  "UTF-16, the other way round": Buffer.from(utf16le).swap16(),
  "Windows' own": Buffer.from(TEXT, "latin1"),
};

const test = suite("text of the card");

for (const [name, bytes] of Object.entries(ENCODINGS))
  test(`${name}: read, and the password overwritten in its place`, () =>
    withTemporaryDirectory(async (directory) => {
      const card = readCardText(bytes);
      assert.is(card.text, TEXT);
      const masked = maskValue(card, "password", 4);
      assert.ok(masked);
      const path = join(directory, "edso.toml");
      writeFileSync(path, bytes);
      overwrite(path, masked);
      const after = readFileSync(path);
      assert.is(after.length, bytes.length);
      assert.is(readCardText(after).text, TEXT.replace('"correct horse"', '"****"         '));
    }));

test("a password in any form of writing is found", () => {
  for (const written of ["'correct horse'", "“correct horse”", "correct horse", '"corr\\"ct horse"'])
    for (const line of [
      `password = ${written}`,
      `  Password=${written}  # mine`,
      `wifi.password = ${written}`,
    ]) {
      const card = readCardText(Buffer.from(`ssid = "a"\n${line}\nname = "b"\n`));
      const masked = maskValue(card, "password", 2);
      assert.ok(masked, line);
      const bytes = Buffer.from(card.text);
      masked.bytes.copy(bytes, masked.offset);
      assert.not.match(bytes.toString(), "horse");
      assert.match(bytes.toString(), 'name = "b"');
      assert.equal(readCardSettings(bytes.toString()).wifi?.value.password.value, { kind: "kept" });
    }
});

test("a network's key is the one that the standard prints", () => {
  // IEEE 802.11-2020, J.4.3
  assert.is(wifiKey("password", "IEEE"), "f42c6fc52df0ebef9ebb4b90b38a5f902e83fe1b135a70e23aed762e9710a12e");
  assert.is(
    wifiKey("ThisIsAPassword", "ThisIsASSID"),
    "0dc0d6eb90555ed6419756b9a15ec3e3209b63df707dd508d14581f8982721af",
  );
});

test.run();
