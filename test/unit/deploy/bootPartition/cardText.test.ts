/** Text from any PC is read. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { readCardText } from "../../../../deploy/bootPartition/cardText.ts";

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
  test(`${name} is read`, () => assert.is(readCardText(bytes), TEXT));

test.run();
