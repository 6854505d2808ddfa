/** What a gateway's metering takes from its stored transactions when it starts. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { encodeTransaction } from "../../../../../agent/core/ledger/state/transaction.ts";
import { wh } from "../../../../../agent/core/units.ts";
import { waitingSwaps } from "../../../../../agent/services/metering/createMetering.ts";
import {
  FIRST_INTERVAL,
  memberNamed,
  signTransaction,
  testContext,
} from "../../../../support/ledger/chainBuilder.ts";

type Outbox = NonNullable<Parameters<typeof waitingSwaps>[0]["transactionOutbox"]>;

const test = suite("services/metering/createMetering");
const context = testContext(2);

test("a waiting swap counts only for the member that signed it", () => {
  const swapped = memberNamed(context, "dep1");
  const swap = { interval: FIRST_INTERVAL, meter: 1, oldEnd: [wh(5_200n)], newStart: [wh(3n)] };
  const content = { kind: "meter-swap", swap, oldSerial: "OLD", newSerial: "NEW" } as const;
  const bytes = encodeTransaction(signTransaction(context, { signer: swapped.id, sequence: 1, content }));
  const modules = { context, transactionOutbox: { pending: () => [{ bytes }] } as unknown as Outbox };
  assert.equal(waitingSwaps(modules, swapped), [{ swap, newSerial: "NEW" }]);
  assert.equal(waitingSwaps(modules, memberNamed(context, "dep2")), []);
});

test.run();
