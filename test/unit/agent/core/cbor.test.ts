/** What the codec expects of its library, beyond the vectors of the released formats. */
import { deepStrictEqual } from "node:assert";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { bytes, decode, encode } from "../../../../agent/core/codec.ts";

const cbor = suite("cbor");

for (const [name, hex, value] of [
  // RFC 8949, Appendix A
  ["1000000000000", "1b000000e8d4a51000", 1_000_000_000_000],
  ["18446744073709551615", "1bffffffffffffffff", 2n ** 64n - 1n],
  ["-18446744073709551616", "3bffffffffffffffff", -(2n ** 64n)],
  ["-1000", "3903e7", -1_000],
  ["h'01020304'", "4401020304", Uint8Array.of(1, 2, 3, 4)],
  ["water", "63e6b0b4", "水"],
  ["a pair of surrogates", "64f0908591", "𐅑"],
  ["[1, [2, 3], [4, 5]]", "8301820203820405", [1, [2, 3], [4, 5]]],
] as const)
  cbor(`writes ${name} as RFC 8949 does`, () => assert.is(Buffer.from(encode(value)).toString("hex"), hex));

cbor("copies byte strings out of a Buffer", () => {
  for (const length of [3, 100]) {
    const input = Buffer.from(encode(new Uint8Array(length).fill(7)));
    const verdict = decode(input, bytes(length), input.length);
    input.fill(0);
    deepStrictEqual(verdict.value, new Uint8Array(length).fill(7));
  }
});

cbor.run();
