/** Tests when automatic connections may use the street's secret, on a ledger from which the founders leave. */

import { test } from "uvu";
import * as assert from "uvu/assert";
import { meetingPolicy } from "../../../../../agent/services/network/meetingPolicy.ts";
import { emptyStoreDisk, memoryStore } from "../../../../support/fakes/memoryStore.ts";
import { commitPaper, paperLedger } from "../../../../support/ledger/paperLedger.ts";
import { agedStreet } from "../../../../support/streets/agedStreet.ts";

test("the street's secret ends with the first removal, except for a founder that has no other founder left", async () => {
  const ledger = await paperLedger(agedStreet({ gateways: 4 }).context, memoryStore(emptyStoreDisk()));
  const [stays, ...leavers] = ledger.next.roster.members;
  const { follow, streetSecret, restoredSecret } = meetingPolicy();
  assert.is(streetSecret(), null);
  follow(ledger);
  const uses = () => [streetSecret() !== null, restoredSecret(stays.peerId) !== null];

  const seen = [uses()];
  for (const { id: member } of leavers) {
    const wish = { content: { kind: "roster", change: { kind: "revoke", member } } };
    for (const one of [wish, undefined, undefined, undefined])
      await commitPaper(ledger, { intervals: [[]], wish: one });
    seen.push(uses());
  }

  assert.equal(seen, [
    [true, false],
    [false, false],
    [false, false],
    [false, true],
  ]);
});

test.run();
