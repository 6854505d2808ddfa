/** The one hasher that serves every digest, against OpenSSL. */
import { createHash, randomBytes } from "node:crypto";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { toHex } from "../../../../agent/core/bytes.ts";
import { sha256Of } from "../../../../agent/core/hash.ts";

const digests = suite("sha256Of");

digests("is OpenSSL's for every length around the joined ones, whole and in parts", () => {
  for (let length = 0; length <= 600; length += 1) {
    const bytes = randomBytes(length);
    const wanted = createHash("sha256").update(bytes).digest("hex");
    assert.is(toHex(sha256Of(bytes)), wanted, `${length}`);
    const parts = [bytes.subarray(0, 1), bytes.subarray(1, 33), bytes.subarray(33)];
    assert.is(toHex(sha256Of(...parts)), wanted, `${length} in parts`);
  }
  assert.is(toHex(sha256Of()), createHash("sha256").digest("hex"));
});

digests("gives bytes that the next digest leaves alone", () => {
  const first = sha256Of(Uint8Array.of(1), Uint8Array.of(2));
  const seen = toHex(first);
  sha256Of(first, first);
  assert.is(toHex(first), seen);
});

digests.run();
