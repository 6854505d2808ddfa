/** The record in which a member announces its public address. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { validatePublicPeerRecord } from "../../../../../agent/core/membership/publicPeerRecord.ts";
import { memberNamed, testContext, verify } from "../../../../support/ledger/chainBuilder.ts";

const test = suite("public peer record");

test("from a non-member is refused without blame", () => {
  const record = { member: memberNamed(testContext(2), "dep2").id, counter: 1, addresses: [] };
  const verdict = validatePublicPeerRecord(
    { record, signature: new Uint8Array(64) },
    testContext(1).roster,
    verify,
  );
  assert.equal(verdict, { kind: "ignore", code: "DOOR_UNKNOWN_MEMBER" });
});

test.run();
