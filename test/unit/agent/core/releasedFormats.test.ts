/** Today's code writes and reads the bytes that released gateways exchange, sign, hash and store. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { decodingDifferences, encodingDifferences, VECTORS } from "../../../released/formats/allVectors.ts";
import { PLANTED_FAULTS } from "../../../released/formats/plantedFaults.ts";
import { CONTENTS } from "../../../released/formats/samples/transactions.ts";
import { readFrozen, withNewEntries } from "../../../released/formats/vectorsFile.ts";
import { withPlantedBug } from "../../../support/sources/plantedBug.ts";

type Comparison = typeof import("../../../released/formats/allVectors.ts");

const frozen = readFrozen();
const test = suite("the released formats");

test("every sample has a frozen entry, and every frozen entry has a sample", () => {
  assert.equal(Object.keys(VECTORS).sort(), Object.keys(frozen).sort());
});

test("every transaction kind has a sample", () => {
  for (const [kind, contents] of Object.entries(CONTENTS)) assert.ok(Object.keys(contents).length > 0, kind);
});

test("every sample encodes to its frozen bytes, hashes and other facts", () => {
  assert.equal(encodingDifferences(frozen), []);
});

test("the frozen bytes decode to their samples", () => {
  assert.equal(decodingDifferences(frozen), []);
});

test("the writer adds a missing entry after the existing ones", () => {
  const { "state/empty": missing, ...others } = frozen;
  assert.equal(Object.entries(withNewEntries(others)), [...Object.entries(others), ["state/empty", missing]]);
});

test("the writer refuses to change or remove an entry", () => {
  assert.throws(
    () => withNewEntries({ ...frozen, "state/empty": { bytes: "80" } }),
    /state\/empty: bytes changed/,
  );
  assert.throws(
    () => withNewEntries({ ...frozen, "state/gone": { bytes: "80" } }),
    /state\/gone: the sample is gone/,
  );
});

for (const { name, patches, reported } of PLANTED_FAULTS) {
  test(`the vectors catch a planted fault: ${name}`, async () => {
    const lines = await withPlantedBug(
      "test/released/formats/allVectors.ts",
      patches,
      (planted: Comparison) => planted.encodingDifferences(frozen),
    );
    assert.ok(
      lines.some((line) => line.startsWith(reported)),
      lines.join("\n"),
    );
  });
}

test.run();
