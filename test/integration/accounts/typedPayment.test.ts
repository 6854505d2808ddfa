/** `edso admin payment` follows the rules of every other way to record a payment. */

import { test } from "uvu";
import * as assert from "uvu/assert";
import { entryOf, transactionOf } from "../../support/accounts/bankFiles.ts";
import { dated, euros, withTreasurer } from "../../support/accounts/billedTreasurer.ts";
import { keys } from "../../support/commands/office.ts";

test("a payment is recorded once, however it arrived first, and takes the bills' own charges to the ledger", () =>
  withTreasurer(
    async ({ ok, edso, bills, pay, owed, billed }) => {
      const type = (amount: string, reason: string, ...more: string[]) => {
        const words = ["admin", "payment", "--account", "dep2", "--paid-in", amount, "--reason", reason];
        return edso([...words, ...more, "--yes", "--json", "--admin-keys", keys("grid-admin")]);
      };
      await ok("books adjust 2 --charge 25 --text Cable --yes");
      const [bill] = await bills("2 --from 2026-03-01 --to 2026-03-02");
      const due = euros(bill!.figures.dueCents);

      assert.type((await type(due, "March")).json().sequence, "number", "a script gets one result");
      await billed.nextBlock();
      assert.is(owed()[0], 0, "the ledger has the adjustment too");
      assert.match((await type(due, "March, again")).error, /SIGNING_REPEATED.*--again/s);

      await pay(dated("2026-03-01", entryOf("7.00", transactionOf(bill?.terms?.reference ?? ""))));
      for (const reason of ["2026-03-01, cash", "cash"])
        assert.match((await type("7", reason)).error, "SIGNING_REPEATED");
      assert.is((await type("7", "2026-03-02, cash")).exit, 0, "another day's payment is another payment");
      assert.is((await type("7", "cash", "--again")).exit, 0);
      assert.is((await type("7", "cash", "--again")).exit, 0, "also while an equal one waits for its block");
      await billed.nextBlock();
      assert.is(owed()[0], -2_800);

      assert.match((await type("1", "2062-03-01, cash")).error, "2062-03-01, is not from");
    },
    { from: "2026-03-01", until: "2026-03-02" },
  ));

test.run();
