import { suite } from "uvu";
import * as assert from "uvu/assert";
import { cborMemberBitmap, memberBitmapDecoder } from "../../../../../agent/core/wire/memberBitmap.ts";
import { failsWith } from "../../../../support/base/failure.ts";

const test = suite("member bitmap");

const NINE = Array.from({ length: 9 }, (_, place) => ({ id: `m${place}` }));

test("the first position is the lowest bit of the first byte", () => {
  assert.equal(cborMemberBitmap(new Set(["m0", "m3", "m8"]), NINE), Uint8Array.of(0b0000_1001, 0b0000_0001));
  assert.equal(memberBitmapDecoder(NINE)(Uint8Array.of(0b0000_1001, 1)), new Set(["m0", "m3", "m8"]));
});

test("a member without a position is left out", () => {
  assert.equal(cborMemberBitmap(new Set(["stranger"]), NINE), Uint8Array.of(0, 0));
});

test("a bitmap of another length, or with a bit beyond the last position, is refused", async () => {
  for (const bad of [new Uint8Array(1), new Uint8Array(3), Uint8Array.of(0, 2), [], "00", null]) {
    await failsWith(() => memberBitmapDecoder(NINE)(bad), "CODEC_SHAPE");
  }
});

test.run();
