/** Tests that the dashboard and the commands round a balance alike, and that paying it settles it. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { payableCoins } from "../../../../agent/core/market/coins.ts";
import { dueAmounts } from "../../../../agent/ui/home/dueAmounts.ts";

const test = suite("the amount due");
const CENT = 10_000;
const since = (coins: Record<string, string>) => [{ intervals: 1, missing: 0, energyWh: {}, coins }];

test("paying the rounded balance leaves nothing to pay, even from exactly half a cent", () => {
  for (const balance of [-15_001n, -15_000n, -5_000n, -4_999n, 0n, 4_999n, 5_000n, 15_000n, 15_001n]) {
    const payable = payableCoins(balance, 2);
    assert.is(payableCoins(balance - payable, 2), 0n, `${balance}`);
    assert.is(dueAmounts(`${balance}`, [], CENT).owed, Number(-payable), `${balance}`);
  }
});

test("this month's energy is not due yet, and this month's payments reduce what is open", () => {
  const partly = dueAmounts("-16204000", since({ bought: "-5000000", payment: "20000000" }), CENT);
  assert.equal(partly, { owed: 31_200_000, paid: 20_000_000, open: 11_200_000 });
  assert.is(dueAmounts("8800000", since({ payment: "40000000" }), CENT).open, 0);
  assert.is(dueAmounts("6000000", since({ payment: "-4000000" }), CENT).open, -6_000_000);
});

test.run();
