/** CPace against the draft's test vectors. @source draft-irtf-cfrg-cpace-21, appendix B.3 */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { fromHex, toHex } from "../../../../../agent/core/bytes.ts";
import { agreedKey, scalarOf, shareOf } from "../../../../../agent/core/membership/cpace.ts";

const test = suite("CPace");
const text = (value: string) => new TextEncoder().encode(value);
const littleEndian = (hex: string) => BigInt(`0x${hex.match(/../g)?.reverse().join("")}`);

const SESSION = fromHex("7e4b4791d6a8ef019b936c79fb7f2c57");
const INPUTS = {
  secret: text("Password"),
  channel: text("\x0bA_initiator\x0bB_responder"),
  sessionId: SESSION,
};
const FOUNDER = {
  scalar: littleEndian("da3d23700a9e5699258aef94dc060dfda5ebb61f02a5ea77fad53f4ff0976d08"),
  share: fromHex("d6bac480f2c386c394efc7c47adb9925dcd2630b64f240c50f8d0eec482b9157"),
  data: text("ADa"),
};
const NEIGHBOUR = {
  scalar: littleEndian("d2316b454718c35362d83d69df6320f38578ed5984651435e2949762d900b80d"),
  share: fromHex("3ea7e0b19560d7c0b0f5734f63b955286dfa8232b5ebe63324e2d9e7433f7258"),
  data: text("ADb"),
};
const KEY =
  "b69effbf61b51d56401c0f65601abe428de8206feaaf0e32198896dcae7b35cd" +
  "2b38950a39dfd5d4a79164614c2984f7daa460b588c1e80c3fa2068af7900447";

test("each side sends the draft's point", () => {
  assert.is(toHex(shareOf(INPUTS, FOUNDER.scalar)), toHex(FOUNDER.share));
  assert.is(toHex(shareOf(INPUTS, NEIGHBOUR.scalar)), toHex(NEIGHBOUR.share));
});

test("both sides have the draft's key", () => {
  const founders = agreedKey(SESSION, FOUNDER.scalar, NEIGHBOUR.share, FOUNDER, NEIGHBOUR);
  const neighbours = agreedKey(SESSION, NEIGHBOUR.scalar, FOUNDER.share, FOUNDER, NEIGHBOUR);
  assert.is(toHex(founders ?? new Uint8Array()), KEY);
  assert.is(toHex(neighbours ?? new Uint8Array()), KEY);
});

for (const [what, point] of [
  ["bytes that encode no point", "2b3c6b8c4f3800e7aef6864025b4ed79bd599117e427c41bd47d93d654b4a51c"],
  ["the neutral element", "0".repeat(64)],
  ["31 bytes", "0".repeat(62)],
] as const) {
  test(`${what} end the run`, () => {
    assert.is(agreedKey(SESSION, FOUNDER.scalar, fromHex(point), FOUNDER, NEIGHBOUR), null);
  });
}

test("random bytes never give a zero scalar", () => {
  assert.is(scalarOf(new Uint8Array(64)), 1n);
  assert.throws(() => scalarOf(new Uint8Array(32)), RangeError);
});

test.run();
