/** The core's digests and both implementations behind `#sha256`, compared with OpenSSL's streaming interface. */
import { createHash, randomBytes } from "node:crypto";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import * as chosen from "#sha256";
import * as openssl from "../../../../agent/adapters/signer/opensslSha256.ts";
import { toHex } from "../../../../agent/core/bytes.ts";
import { hashOf, sha256Of } from "../../../../agent/core/hash.ts";
import * as portable from "../../../../agent/core/portableSha256.ts";

const digests = suite("sha256Of");

digests("matches OpenSSL for lengths around the concatenation limit, whole and in parts", () => {
  for (let length = 0; length <= 600; length += 1) {
    const bytes = randomBytes(length);
    const wanted = createHash("sha256").update(bytes).digest("hex");
    assert.is(toHex(sha256Of(bytes)), wanted, `${length}`);
    assert.is(hashOf(bytes), wanted, `${length} as a Hash`);
    for (const { digestBytes, digestHex } of [portable, openssl])
      assert.equal([toHex(digestBytes(bytes)), digestHex(bytes)], [wanted, wanted], `${length}`);
    const parts = [bytes.subarray(0, 1), bytes.subarray(1, 33), bytes.subarray(33)];
    assert.is(toHex(sha256Of(...parts)), wanted, `${length} in parts`);
  }
  assert.is(toHex(sha256Of()), createHash("sha256").digest("hex"));
});

digests("returns bytes that the next digest does not overwrite", () => {
  const first = sha256Of(Uint8Array.of(1), Uint8Array.of(2));
  const seen = toHex(first);
  sha256Of(first, first);
  assert.is(toHex(first), seen);
});

digests("comes from OpenSSL on Node", () => assert.is(chosen.digestBytes, openssl.digestBytes));

digests.run();
