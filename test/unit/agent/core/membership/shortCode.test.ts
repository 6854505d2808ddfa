/** Short codes: how five bytes are shown, and how typed variants are read. */
import * as fc from "fast-check";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { fromHex } from "../../../../../agent/core/bytes.ts";
import {
  readShortCode,
  SHORT_CODE_BYTES,
  shortCodeOf,
  showShortCode,
} from "../../../../../agent/core/membership/shortCode.ts";
import { propertySeed } from "../../../../support/runner/propertySeed.ts";

const test = suite("short codes");
const seed = propertySeed("claimCode");
const anyCode = fc.uint8Array({ minLength: SHORT_CODE_BYTES, maxLength: SHORT_CODE_BYTES }).map(shortCodeOf);

/** Each character has five bits, from the left. The codes are worked out from the specification. */
const CODES: readonly (readonly [hex: string, shown: string])[] = [
  ["0000000000", "0000-0000"],
  ["ffffffffff", "ZZZZ-ZZZZ"],
  ["0000000001", "0000-0001"],
  ["8000000000", "G000-0000"],
  // 10011 00111 10111 10100 00010 11101 01001 01111 are 19, 7, 23, 20, 2, 29, 9 and 15.
  ["99ef41752f", "K7QM-2X9F"],
];

for (const [hex, shown] of CODES) {
  test(`${hex} is ${shown}`, () => {
    assert.is(showShortCode(shortCodeOf(fromHex(hex))), shown);
  });
}

for (const typed of ["k7qm-2x9f", "K7QM2X9F", " k7qm 2x9f ", "K7QM–2X9F", "K7QM−2X9F", "K-7-Q-M-2-X-9-F"]) {
  test(`${JSON.stringify(typed)} is read as K7QM-2X9F`, () => {
    assert.is(readShortCode(typed), "K7QM2X9F");
  });
}

test("O is read as 0, I and L as 1, in either case", () => {
  assert.is(readShortCode("OoIi-LlAB"), "001111AB");
});

for (const typed of ["", "K7QM-2X9", "K7QM-2X9FF", "K7QM-2X9U", "K7QM-2X9ß", "K7QM.2X9F", "К7QM-2X9F"]) {
  test(`${JSON.stringify(typed)} is not a code`, () => {
    assert.is(readShortCode(typed), null);
  });
}

test("a text of any length costs no more than a short one", () => {
  assert.is(readShortCode(`K7QM-2X9F${" ".repeat(1_000_000)}`), null);
});

test("each code is read back from how it is shown, in capitals or not", async () => {
  const isReadBack = fc.property(anyCode, (code) => {
    assert.is(readShortCode(showShortCode(code)), code);
    assert.is(readShortCode(showShortCode(code).toLowerCase()), code);
  });
  await fc.assert(isReadBack, { seed });
});

test("any other number of bytes makes no code", () => {
  assert.throws(() => shortCodeOf(new Uint8Array(4)), RangeError);
  assert.throws(() => shortCodeOf(new Uint8Array(6)), RangeError);
});

test.run();
