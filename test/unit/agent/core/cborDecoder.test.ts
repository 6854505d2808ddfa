/** The one-pass decoder against the dag-cbor library: whatever it decodes, the library accepts with the same value. */
import { deepStrictEqual } from "node:assert";
import * as dagCbor from "@ipld/dag-cbor";
import fc from "fast-check";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { decodeCbor } from "../../../../agent/core/cborDecoder.ts";
import { decode } from "../../../../agent/core/codec.ts";
import { propertySeed } from "../../../support/runner/propertySeed.ts";

const seed = propertySeed("cborDecoder");
const DEPTH = 16;
const decoder = suite("one-pass decoder");

const { value: plainValue } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom(null, true, false, 23, 24, 255, 256, 65_535, 65_536, 2 ** 32 - 1, 2 ** 32, -24, -25),
    fc.integer({ min: 1 - Number.MAX_SAFE_INTEGER, max: Number.MAX_SAFE_INTEGER - 1 }),
    fc.uint8Array({ maxLength: 70, size: "max" }),
    fc.string({ maxLength: 26, size: "max" }),
    fc.array(tie("value"), { maxLength: 5 }),
  ),
}));

/** The rule of the released versions: the library must decode the bytes and encode the value to the same bytes. */
function libraryVerdict(bytes: Uint8Array): { value: unknown } | { code: string } {
  try {
    const value: unknown = dagCbor.decode(bytes);
    return Buffer.compare(dagCbor.encode(value), bytes) === 0 ? { value } : { code: "NOT_CANONICAL" };
  } catch {
    return { code: "NOT_CBOR" };
  }
}

function assertSameVerdict(bytes: Uint8Array): void {
  const verdict = decode(bytes, (value) => value, bytes.length);
  // Deep nesting is refused before the library is asked; codec.test.ts covers that.
  if (verdict.kind !== "accept" && verdict.code === "BAD_SHAPE") return;
  const ours = verdict.kind === "accept" ? { value: verdict.value } : { code: verdict.code };
  deepStrictEqual(ours, libraryVerdict(bytes), Buffer.from(bytes).toString("hex"));
}

decoder("decodes every plain value without the library", () => {
  const holds = (value: unknown) => deepStrictEqual(decodeCbor(dagCbor.encode(value), DEPTH), value);
  fc.assert(fc.property(plainValue, holds), { seed, numRuns: 500 });
});

decoder("gives the library's verdict after a byte is changed, inserted or removed, or the end is cut", () => {
  const mutation = fc.tuple(fc.nat(), fc.nat(255));
  const holds = (value: unknown, mutations: readonly (readonly [number, number])[]) => {
    const encoded = [...dagCbor.encode(value)];
    for (const [place, byte] of mutations) {
      const at = place % encoded.length;
      const mutants = [encoded.with(at, byte), encoded.toSpliced(at, 0, byte), encoded.toSpliced(at, 1)];
      for (const mutant of [...mutants, encoded.slice(0, at)]) assertSameVerdict(Uint8Array.from(mutant));
    }
  };
  const mutations = fc.array(mutation, { minLength: 8, maxLength: 8 });
  fc.assert(fc.property(plainValue, mutations, holds), { seed, numRuns: 400 });
});

decoder("gives the library's verdict for every head with an argument at a boundary", () => {
  const boundaries = [0n, 24n, 2n ** 8n, 2n ** 16n, 2n ** 32n, 2n ** 53n - 1n, 2n ** 53n + 1n, 2n ** 64n];
  const tails = boundaries.flatMap((boundary) =>
    [boundary - 1n, boundary].map((argument) => BigInt.asUintN(64, argument).toString(16).padStart(16, "0")),
  );
  for (let head = 0; head < 256; head += 1) {
    const digits = (head & 31) < 24 ? 0 : 2 * 2 ** ((head & 31) - 24);
    for (const tail of new Set(tails.map((whole) => whole.slice(Math.max(0, 16 - digits)))))
      assertSameVerdict(Uint8Array.of(head, ...Buffer.from(tail, "hex")));
  }
});

decoder("stops at the depth that it is given", () => {
  const nested = (levels: number) => Uint8Array.of(...new Array(levels).fill(0x81), 0);
  assert.equal(decodeCbor(nested(2), 2), [[0]]);
  assert.is(decodeCbor(nested(3), 2), undefined);
});

decoder("copies byte strings out of a Buffer", () => {
  for (const length of [3, 100]) {
    const input = Buffer.from(dagCbor.encode(new Uint8Array(length).fill(7)));
    const value = decodeCbor(input, DEPTH);
    input.fill(0);
    deepStrictEqual(value, new Uint8Array(length).fill(7));
  }
});

decoder.run();
