/** The generation that the final settlement leaves to the doubt `own-use`. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { unreadGenerationOf } from "../../../../../../agent/app/accounts/doubts/ownUse.ts";
import { lateEntriesIn } from "../../../../../../agent/app/accounts/lateEntries.ts";
import { FIRST_INTERVAL } from "../../../../../support/ledger/chainBuilder.ts";
import { LateChain } from "../../../../../support/ledger/lateChain.ts";
import { testPolicy } from "../../../../../support/ledger/testPolicy.ts";

const test = suite("own use");
const HOMES = { ann: ["generation", "consumption"], cal: ["generation", "consumption"] };
const FLOWS = { ann: [1_000, 500], cal: [2_000, 0] };
const FROM = FIRST_INTERVAL + 2;

/** Returns what remains to be corrected after Ann's generator was unread in `count` quarter hours. */
async function remainingAfter(count, changes = {}) {
  const street = new LateChain(HOMES, [testPolicy(FIRST_INTERVAL, changes)]);
  street.pass([FLOWS, FLOWS]);
  street.pass(Array(count - 1).fill(FLOWS), { ann: "unread" });
  street.pass([FLOWS]);
  return (await street.finalBlocks()).flatMap((block) =>
    lateEntriesIn(block).flatMap((entry) => unreadGenerationOf(entry, block, 900_000)),
  );
}

test("arrears of an hour are not corrected again, but those of a longer time are corrected", async () => {
  assert.equal(await remainingAfter(4), []);
  assert.equal(await remainingAfter(5), [{ from: FROM, to: FROM + 5, wh: 5_000n, price: 80_000n }]);
});

test("the shares that a curtailment order has kept from trading are corrected", async () => {
  assert.equal(await remainingAfter(2, { feedInLimit: 100n }), [
    { from: FROM, to: FROM + 1, wh: 1_000n, price: 80_000n },
    { from: FROM + 1, to: FROM + 2, wh: 1_000n, price: 80_000n },
  ]);
});

test.run();
