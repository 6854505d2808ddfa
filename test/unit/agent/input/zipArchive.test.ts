import { test } from "uvu";
import * as assert from "uvu/assert";
import { openZip } from "../../../../agent/input/zipArchive.ts";
import { zipOf } from "../../../support/accounts/bankFiles.ts";

const refuse = (message: string) => new Error(message);
const unpackAll = (zip: Uint8Array, maxBytes = 1_000) =>
  [...openZip(zip, maxBytes, refuse).values()].map((unpack) => unpack().length);

/** Returns an archive of 2,000 letters, with a change in its directory entry. */
function withEntry(change: (entry: Buffer) => void): Buffer {
  const zip = zipOf({ a: "a".repeat(2_000) });
  change(zip.subarray(zip.indexOf("504b0102", 0, "hex")));
  return zip;
}

test("the limit applies to all files together", () => {
  const zip = zipOf({ a: "a".repeat(600), b: "b".repeat(400) });
  assert.equal(unpackAll(zip), [600, 400]);
  assert.throws(() => unpackAll(zip, 999), /unpacks to more than 999 bytes/);
});

test("a file that is larger than the archive declares is not unpacked", () => {
  for (const declared of [0, 10])
    assert.throws(() => unpackAll(withEntry((entry) => entry.writeUInt32LE(declared, 24))), /damaged/);
});

test("a wrong checksum and a password are named", () => {
  const zip = zipOf({ a: "a" });
  zip.writeUInt32LE(1, 14);
  assert.throws(() => unpackAll(zip), /damaged/);
  assert.throws(() => unpackAll(withEntry((entry) => entry.writeUInt16LE(1, 8))), /protected by a password/);
});

test.run();
