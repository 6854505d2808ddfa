/** Whom the lists of homes and accounts fold away. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { isEarlierAccount, isEarlierHome } from "../../../../agent/ui/accounts/earlier.ts";

const TODAY = "2027-06-01";
const SETTLED = { account: "0002", dueCents: 0, bill: { openCents: 0 }, stays: [{ to: "2027-01-01" }] };
const IN_DEBT = { ...SETTLED, bill: { openCents: 500 } };

test("an account is folded away only once it has ended and is settled", () => {
  const ending = { ...SETTLED, stays: [{ to: "2031-01-01" }] };
  const staying = { ...SETTLED, stays: [...SETTLED.stays, { to: null }] };
  const all = [SETTLED, IN_DEBT, { ...SETTLED, dueCents: -1 }, ending, staying];
  assert.equal(
    all.filter((one) => isEarlierAccount(one, TODAY)),
    [SETTLED],
  );
});

test("a household that has left stays in the main list for 90 days, and for as long as a bill is open", () => {
  const home = { account: "0002", state: "moved-out", at: "2027-01-01" };
  assert.ok(isEarlierHome(home, Date.parse(TODAY), [SETTLED]));
  assert.not(isEarlierHome(home, Date.parse(TODAY), [IN_DEBT]));
  assert.not(isEarlierHome(home, Date.parse("2027-03-31"), [SETTLED]));
});

test.run();
