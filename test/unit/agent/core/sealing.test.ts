/** Encryption under a content key and to a records key. @source RFC 9180, appendix A.2.1, sequence number 0 */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { fromHex, toHex } from "../../../../agent/core/bytes.ts";
import { SEAL_BYTES, seal, unseal, unwrap, wrap, wrappingKeyOf } from "../../../../agent/core/sealing.ts";

const DRAWN = fromHex("f4ec9b33b792c372c1d2c2063507b684ef925b8c75a42dbcbf57d63ccd381600");
const SECRET = fromHex("8057991eef8f1f1af18f4a9491d16a1ce333f695d4db8e38da75975c4478e0fb");
const CONTENT = new TextEncoder().encode("Beauty is truth, truth beauty");
const BINDING = { purpose: "Ode on a Grecian Urn", boundTo: new TextEncoder().encode("Count-0") };
const ENC = "1afa08d3dec047a643885163f1180476fa7ddb54c6a8029ea33f95796bf2ac4a";
const CT = "1c5250d8034ec2b784ba2cfd69dbdb8af406cfe3ff938e131f0def8c8b60b4db21993c62ce81883d2dd1b51a28";

const test = suite("sealing");

test("wraps and unwraps as RFC 9180 does", () => {
  assert.is(toHex(wrap(CONTENT, wrappingKeyOf(SECRET), BINDING, DRAWN) ?? DRAWN), ENC + CT);
  assert.equal(unwrap(fromHex(ENC + CT), SECRET, BINDING), CONTENT);
});

test("a wrapped key does not open with another key, purpose or binding, or when truncated", () => {
  const wrapped = fromHex(ENC + CT);
  assert.is(unwrap(wrapped, DRAWN, BINDING), null);
  assert.is(unwrap(wrapped, SECRET, { ...BINDING, purpose: "other" }), null);
  assert.is(unwrap(wrapped, SECRET, { ...BINDING, boundTo: CONTENT }), null);
  assert.is(unwrap(wrapped.subarray(0, 20), SECRET, BINDING), null);
});

test("nothing is wrapped to a key of low order", () => {
  assert.is(wrap(CONTENT, new Uint8Array(32), BINDING, DRAWN), null);
});

test("sealed data opens only when it is unchanged, with its key and its binding", () => {
  const { boundTo } = BINDING;
  const sealed = seal(CONTENT, SECRET, boundTo, DRAWN);
  assert.is(sealed.length, CONTENT.length + SEAL_BYTES);
  assert.equal(unseal(sealed, SECRET, boundTo), CONTENT);
  assert.is(unseal(sealed, DRAWN, boundTo), null);
  assert.is(unseal(sealed, SECRET, CONTENT), null);
  for (const [at, byte] of sealed.entries())
    assert.is(unseal(sealed.with(at, byte ^ 1), SECRET, boundTo), null);
});

test.run();
