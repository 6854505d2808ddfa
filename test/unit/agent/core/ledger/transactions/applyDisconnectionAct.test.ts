/** Only the GridAdmin may disconnect a tenant, and only one who is warned and not protected. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { GRID_ADMIN } from "../../../../../../agent/core/ledger/state/transaction.ts";
import { applyDisconnectionAct } from "../../../../../../agent/core/ledger/transactions/site/applyDisconnectionAct.ts";
import { accept, reject } from "../../../../../../agent/core/verdict.ts";

const FLATS = ["warned", "low", "protected"];
const CONTEXT = {
  roster: { byId: new Map([["house", {}], ...FLATS.map((flat) => [flat, { point: { gateway: "house" } }])]) },
};
const stateWith = (isSigned) => ({
  height: 9,
  cuts: {
    protectedPoints: ["protected"],
    watched: [
      { point: "warned", stage: "warned", since: 3, isSigned },
      { point: "low", stage: "low", since: 3, isSigned: false },
      { point: "protected", stage: "warned", since: 3, isSigned: false },
    ],
    orders: [],
  },
});
const cut = (signer, point) =>
  applyDisconnectionAct(CONTEXT, stateWith(false), signer, { kind: "cut", point, isWanted: true });

test("the GridAdmin authorises the disconnection of a warned tenant, whose notice period continues", () => {
  assert.equal(cut(GRID_ADMIN, "warned"), accept(stateWith(true)));
});

for (const [what, signer, point, refusal] of [
  ["that the gateway signs", "house", "warned", "TRANSACTION_NOT_GRID_ADMIN"],
  ["of a member that is no metering point", GRID_ADMIN, "house", "CUT_NO_POINT"],
  ["without a warning", GRID_ADMIN, "low", "CUT_NOT_WARNED"],
  ["of a protected flat", GRID_ADMIN, "protected", "CUT_PROTECTED"],
])
  test(`a disconnection ${what} is refused`, () => assert.equal(cut(signer, point), reject(refusal)));

test.run();
