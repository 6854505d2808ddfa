/** A site's bills reach nobody before a copy outside the gateway has them. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { asDrafts } from "../../../../../../agent/app/accounts/bills/billsPlan.ts";
import {
  noteCopiedBills,
  startCountingCopiedBills,
} from "../../../../../../agent/config/stored/billNumberFiles.ts";
import { withChangingAccounts } from "../../../../../support/accounts/changingAccounts.ts";

test("a bill in a block has no document and no number on its draft until it is copied", () =>
  withChangingAccounts("site", "", async (accounts) => {
    const { dataDirectory } = await accounts.open();
    await startCountingCopiedBills(dataDirectory, 0);
    await accounts.bill(0);
    const seen = async () => {
      const accounting = await accounts.open();
      const period = accounting.periodOf({ from: accounts.day(0), to: accounts.day(4) });
      return {
        hasFirst: (await accounting.bill(1)) !== null,
        hasDownload: (await accounting.issuedBills(period)).length > 0,
        draftNumber: asDrafts(await accounting.planBills({ period }))[0]?.bill.number,
      };
    };
    assert.equal(await seen(), { hasFirst: false, hasDownload: false, draftNumber: null });

    await noteCopiedBills(dataDirectory, (await accounts.open()).waitingBills.length);
    assert.equal(await seen(), { hasFirst: true, hasDownload: true, draftNumber: 1 });
  }));

test.run();
