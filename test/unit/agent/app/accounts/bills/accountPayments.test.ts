/** The payments of a site's account, with the texts that were entered for them. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { accountPayments, bookingKeys } from "../../../../../../agent/app/accounts/bills/accountPayments.ts";
import { LocalTime } from "../../../../../../agent/input/localTime.ts";

const booking = (reason, from, to, at) => ({ kind: "book", reason, from, to, at, amount: 10_000n });
const siteOf = (...events) => ({ events, time: new LocalTime("UTC"), genesis: { intervalMs: 1_000 } });

test("an account's own payments are listed by time, and each before its return", () => {
  const site = siteOf(
    booking("bounced", "0001", "cash", 5),
    booking("payment", "cash", "0001", 5),
    booking("refund", "0001", "cash", 2),
    booking("move", "0001", "house", 1),
    booking("payment", "cash", "0002", 1),
  );
  assert.equal(accountPayments(site, "0001", { digits: 2 }), [
    { kind: "refund", atMs: 2_000, cents: 1 },
    { kind: "payment", atMs: 5_000, cents: -1 },
    { kind: "bounced", atMs: 5_000, cents: 1 },
  ]);
});

test("equal payments keep their own texts", () => {
  const paid = booking("payment", "cash", "0001", 5);
  const [second, third] = bookingKeys(siteOf(paid), [paid, paid]);
  const listed = accountPayments(
    siteOf(paid, paid, paid),
    "0001",
    { digits: 2 },
    { bookings: { [second]: "B", [third]: "C" } },
  );
  assert.equal(
    listed.map(({ text }) => text),
    [undefined, "B", "C"],
  );
});

test.run();
