import { suite } from "uvu";
import * as assert from "uvu/assert";
import { verifiedValue, withChecksum } from "../../../../../agent/adapters/store/checksummedValue.ts";

const key = Uint8Array.of(1, 2, 3);
const value = Uint8Array.of(10, 20, 30, 40);
const test = suite("checksummedValue");

test("a value round-trips, even when it is empty", () => {
  assert.equal(verifiedValue(key, withChecksum(key, value)), value);
  assert.equal(verifiedValue(key, withChecksum(key, new Uint8Array())), new Uint8Array());
});

test("any changed bit in the checksum or the value is detected", () => {
  const sealed = withChecksum(key, value);
  for (let bit = 0; bit < sealed.length * 8; bit += 1) {
    const altered = Uint8Array.from(sealed);
    altered[bit >> 3]! ^= 1 << (bit & 7);
    assert.is(verifiedValue(key, altered), null, `bit ${bit}`);
  }
});

test("a value under another key, or a truncated or extended one, is detected", () => {
  const sealed = withChecksum(key, value);
  assert.is(verifiedValue(Uint8Array.of(1, 2, 4), sealed), null);
  assert.is(verifiedValue(Uint8Array.of(1, 2), sealed), null);
  for (let length = 0; length < sealed.length; length += 1)
    assert.is(verifiedValue(key, sealed.subarray(0, length)), null);
  assert.is(verifiedValue(key, Uint8Array.of(...sealed, 0)), null);
});

test("a byte cannot move from the key into the value", () => {
  const sealed = withChecksum(Uint8Array.of(1, 2), Uint8Array.of(3, 4));
  const wandered = Uint8Array.of(...sealed.subarray(0, 8), 2, 3, 4);
  assert.is(verifiedValue(Uint8Array.of(1), wandered), null);
});

test.run();
