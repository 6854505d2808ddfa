/** Tests the proofs of a site's metering point and of its tenant. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { LedgerSource } from "../../../agent/app/ledger/source.ts";
import { gatherProof } from "../../../agent/app/proofs/gatherProof.ts";
import { checkProofIn } from "../../../agent/core/ledger/proofs/checkProof.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import { laterInterval } from "../../../agent/core/metering/interval.ts";
import { FIRST_INTERVAL } from "../../support/ledger/chainBuilder.ts";
import { FLAT, paidBy, prepaidSite, steps } from "../../support/streets/prepaidSite.ts";

const test = suite("proofs of a site");

test("a tenant's proof has the flat's readings and the tenant's payment, but none that was booked with a neighbour's", async () => {
  const { site, sign, pass } = await prepaidSite();
  for (const payments of [steps(paidBy(1, 111n)), steps(paidBy(1, 222n), paidBy(2, 333n))]) {
    await sign(payments);
    await pass(1);
  }
  const { ledger, view } = site.agent!;
  const source = {
    ...view,
    head: async () => ({ height: ledger.state.height, base: 0 }),
  } as unknown as LedgerSource;
  const period = { from: laterInterval(FIRST_INTERVAL, 8), to: ledger.state.nextInterval };
  const keys = new Set([FLAT, "0001" as MemberId]);
  const proof = await gatherProof(
    { source, context: ledger.next },
    keys,
    { kind: "statement", period },
    period.from,
  );
  const checked = checkProofIn(ledger.next, proof!);
  assert.ok(checked.isProven);
  assert.equal(
    checked.readings.map(({ member, consumedWh }) => [member, consumedWh]),
    [
      [FLAT, 100],
      [FLAT, 100],
    ],
  );
  assert.equal(
    checked.lines.flatMap(({ kind, changeMicroCoins }) => (kind === "payment" ? changeMicroCoins : [])),
    ["111"],
  );
});

test.run();
