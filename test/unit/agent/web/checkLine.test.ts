import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { ProofView } from "../../../../agent/api/household/accounts.ts";
import { lateFigures } from "../../../../agent/app/statements/lateFacts.ts";
import { lineFacts, lineFigures, metersOf } from "../../../../agent/app/statements/lineFacts.ts";
import { toHex } from "../../../../agent/core/bytes.ts";
import {
  encodeInclusionProof,
  inclusionProofOf,
} from "../../../../agent/core/ledger/reports/inclusionProof.ts";
import { statementLines } from "../../../../agent/core/ledger/reports/statementLine.ts";
import { checkLine } from "../../../../agent/ui/home/check.ts";
import { FIRST_INTERVAL } from "../../../support/ledger/chainBuilder.ts";
import { signPolicy, testPolicy } from "../../../support/ledger/testPolicy.ts";
import { euroPolicy } from "../../../support/ledger/testTariff.ts";
import { MeteredStreet } from "../../../support/streets/meteredStreet.ts";

const test = suite("the browser's check");

const where = { microgridId: testPolicy(FIRST_INTERVAL).microgridId, earliest: FIRST_INTERVAL };
const POLICIES = { street: testPolicy(FIRST_INTERVAL), home: euroPolicy({ supplierPaidBy: "homes" }, where) };

for (const [payer, policy] of Object.entries(POLICIES))
  test(`holds while an inverter wakes, for the arrears and for an overload, if the ${payer} pays the supplier`, async () => {
    const street = await new MeteredStreet(
      { a: ["generation", "consumption"] },
      { policies: [signPolicy(policy)] },
    ).start();
    street.meter("a").isSilent = true;
    await street.pass(1, { a: [6, 3_000] });
    street.meter("a").isSilent = false;
    await street.pass(1, { a: [4, 100] });
    const { id, publicKey, meters } = street.home("a").member;
    const keys = new Set([id]);
    const found = street.blocks.flatMap((block) =>
      statementLines(block, keys).map((line) => {
        const excerpt = inclusionProofOf(block, keys);
        const { sum, meter, entry } = checkLine({
          line: { ...lineFigures(line), counterparty: null },
          excerpt: toHex(encodeInclusionProof(excerpt)),
          publicKeys: [toHex(publicKey)],
          meters: metersOf(lineFacts(excerpt, keys, line.ref)!.signed!.reading, meters),
          frames: null,
          votes: null,
        } as unknown as ProofView);
        return [line.kind, sum, meter, entry];
      }),
    );
    assert.equal(found, [
      ["supplier-bought", true, true, true],
      ["beyond-rating", null, null, true],
      ["supplier-bought", true, true, true],
      ["correction", true, null, true],
    ]);
  });

test("late energy of both directions has its amount checked, and a period or price that is shown wrongly fails", async () => {
  const street = await new MeteredStreet({ a: ["generation", "consumption"] }).start();
  await street.pass(1, { a: [0, 0] });
  street.meter("a", 1).isSilent = true;
  await street.pass(2, { a: [500, 100] });
  street.meter("a", 1).isSilent = false;
  await street.pass(3, { a: [0, 0] });

  const { id, publicKey, meters } = street.home("a").member;
  const keys = new Set([id]);
  const block = street.blocks.find(({ body }) => body.late.length > 0);
  const excerpt = inclusionProofOf(block, keys);
  const facts = lineFacts(excerpt, keys, statementLines(block, keys)[0].ref);
  const late = lateFigures(facts.late);
  const checked = (changes) => {
    const { sum, entry } = checkLine({
      line: { ...lineFigures(facts.line), late: { ...late, ...changes } },
      excerpt: toHex(encodeInclusionProof(excerpt)),
      publicKeys: [toHex(publicKey)],
      meters: metersOf(facts.signed.reading, meters),
      frames: null,
      votes: null,
    });
    return { sum, entry };
  };

  assert.equal([late.parts.length, checked({})], [2, { sum: true, entry: true }]);
  assert.is(checked({ from: late.from + 1 }).entry, false);
  assert.is(checked({ parts: late.parts.map((part) => ({ ...part, price: "1" })) }).entry, false);
});

test.run();
