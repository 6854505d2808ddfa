/** Proofs that are forged from genuine parts, and what the hashes of an honest proof reveal. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { toHex } from "../../../../../../agent/core/bytes.ts";
import { encode } from "../../../../../../agent/core/codec.ts";
import { hashFromBytes } from "../../../../../../agent/core/hash.ts";
import { bodyPaths } from "../../../../../../agent/core/ledger/blocks/bodyTree.ts";
import { leafKind } from "../../../../../../agent/core/ledger/blocks/saltedLeaves.ts";
import { checkProofIn } from "../../../../../../agent/core/ledger/proofs/checkProof.ts";
import { buildProof } from "../../../../../../agent/core/ledger/proofs/proofFile.ts";
import {
  filteredBlockLeaves,
  filteredBlockOf,
} from "../../../../../../agent/core/ledger/reports/filteredBlock.ts";
import { cborSignal } from "../../../../../../agent/core/ledger/settlement/outcomeCodec.ts";
import { intervalLeaves } from "../../../../../../agent/core/ledger/settlement/settledInterval.ts";
import { leafNode } from "../../../../../../agent/core/ledger/state/merkle.ts";
import { contractsOf } from "../../../../../../agent/core/membership/contracts.ts";
import { laterInterval } from "../../../../../../agent/core/metering/interval.ts";
import type { SignedReading } from "../../../../../../agent/core/metering/reading.ts";
import {
  ChainBuilder,
  FIRST_INTERVAL,
  memberNamed,
  testContext,
} from "../../../../../support/ledger/chainBuilder.ts";
import { signPolicy, testPolicy } from "../../../../../support/ledger/testPolicy.ts";

const test = suite("checkProof");
const PERIOD = { from: FIRST_INTERVAL, to: laterInterval(FIRST_INTERVAL, 1) };

/**
 * Returns a block in which four members buy from the supplier, and the proof of dep1 after `edit` has changed its
 * inclusion proof.
 */
function blockOf(rules: number, spoil = (signed: SignedReading) => signed) {
  const policies = [signPolicy(testPolicy(FIRST_INTERVAL))];
  const context = testContext(4, { contracts: contractsOf(rules), mode: "grid-tied", policies });
  const chain = new ChainBuilder(context);
  const readings = chain.readings(FIRST_INTERVAL, {
    dep1: [0, 111],
    dep2: [0, 222],
    dep3: [0, 333],
    dep4: [0, 444],
  });
  const { certificate } = chain.append(chain.assembleOf([readings.map(spoil)]));
  const { block } = chain.blocks[0]!;
  const keysOf = (name: string) => new Set([memberNamed(context, name).id]);
  const partOf = (name: string) => {
    const own = filteredBlockOf(block, keysOf(name));
    return { settled: own.block.body.intervals[0]!, places: own.places.intervals[0]! };
  };
  const proofOf = ({ settled, places }: ReturnType<typeof partOf>, name = "dep1") => {
    const excerpt = {
      block: { ...block, body: { ...block.body, intervals: [settled] } },
      places: { late: [], transactions: [], intervals: [places] },
    };
    const excerpts = [{ ...excerpt, paths: filteredBlockLeaves(excerpt).map(bodyPaths(block)) }];
    return buildProof(
      context,
      { kind: "statement", period: PERIOD },
      { keys: keysOf(name), inclusionProofs: excerpts, certificate, rosterHistory: [] },
    );
  };
  const outcomeOf = (part: ReturnType<typeof partOf>) => {
    const checked = checkProofIn(context, proofOf(part));
    return checked.isProven ? checked.untradedWh : checked.code;
  };
  return { partOf, proofOf, outcomeOf };
}

for (const rules of [3, 4]) {
  const { partOf, outcomeOf } = blockOf(rules);
  const { settled, places } = partOf("dep1");
  const withResiduals = (residuals: typeof settled.outcome.residuals) => ({
    settled: { ...settled, settlement: null, outcome: { ...settled.outcome, residuals } },
    places,
  });

  test(`under version ${rules} a household's energy with a neighbour's money is refused`, () => {
    assert.is(outcomeOf({ settled, places }), 0);
    const other = partOf("dep2");
    assert.is(
      outcomeOf({ ...other, settled: { ...settled, settlement: other.settled.settlement } }),
      "PROOF_FACT",
    );
  });

  test(`under version ${rules} a duplicated line is refused, and an omitted line is detected`, () => {
    assert.is(
      outcomeOf(withResiduals([...settled.outcome.residuals, ...settled.outcome.residuals])),
      "PROOF_FACT",
    );
    assert.is(outcomeOf(withResiduals([])), 111);
  });
}

test("a reading that its gateway did not sign is refused, though the voters decided it", () => {
  const { partOf, outcomeOf } = blockOf(4, (signed) => ({
    ...signed,
    reading: { ...signed.reading, boot: 9 },
  }));
  assert.is(outcomeOf(partOf("dep1")), "PROOF_SIGNATURE");
});

test("a correct guess of a neighbour's purchase matches a hash in a version 3 proof, but not in version 4", () => {
  const names = ["dep1", "dep2", "dep3", "dep4"];
  const isGuessed = (rules: number) => {
    const { partOf, proofOf } = blockOf(rules);
    return names.some((name) => {
      const proof = toHex(proofOf(partOf(name), name));
      assert.not.match(
        proof,
        toHex(encode(cborSignal(partOf(name).settled.outcome.signal))),
        "the street's sums",
      );
      const guesses = names
        .filter((other) => other !== name)
        .flatMap((other) => intervalLeaves(partOf(other).settled));
      return guesses.some(
        (leaf) => leafKind(leaf) === "residual" && proof.includes(hashFromBytes(leafNode(leaf).hash)),
      );
    });
  };
  assert.equal([3, 4].map(isGuessed), [true, false]);
});

test.run();
