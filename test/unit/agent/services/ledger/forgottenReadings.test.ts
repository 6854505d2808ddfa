/** An outbox that lost its last records must not reuse a sequence number. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { NEW_MEMBER } from "../../../../../agent/core/ledger/state/memberState.ts";
import type { LedgerState } from "../../../../../agent/core/ledger/state/state.ts";
import { skipForgotten } from "../../../../../agent/services/ledger/forgottenReadings.ts";
import { eventLog } from "../../../../support/fakes/eventLog.ts";
import { emptyOutboxDisk, memoryOutbox } from "../../../../support/fakes/memoryOutbox.ts";
import { memberNamed, testContext } from "../../../../support/ledger/chainBuilder.ts";

const forgotten = suite("forgotten readings");

const { id } = memberNamed(testContext(2), "dep1");

function stateWith(sequence: number): Pick<LedgerState, "members"> {
  return { members: new Map([[id, { ...NEW_MEMBER, sequence }]]) };
}

async function numberAfter(nextSequence: number, settled: number) {
  const outbox = memoryOutbox({ ...emptyOutboxDisk(), nextSequence });
  const log = eventLog();
  await skipForgotten(id, outbox, stateWith(settled), log);
  return { next: outbox.nextSequence(), events: log.events.map(({ event }) => event) };
}

forgotten("an outbox that is ahead of the blocks continues unchanged", async () => {
  assert.equal(await numberAfter(8, 7), { next: 8, events: [] });
});

forgotten(
  "an outbox that lost a settled reading skips every number that it may have used, and logs that",
  async () => {
    assert.equal(await numberAfter(7, 7), { next: 7 + 4_096 + 1, events: ["outbox.forgot-readings"] });
    assert.equal(await numberAfter(1, 40), { next: 40 + 4_096 + 1, events: ["outbox.forgot-readings"] });
  },
);

forgotten(
  "a new key does not continue from the maximum sequence number that a thief of the former key signed",
  async () => {
    assert.equal(await numberAfter(1, Number.MAX_SAFE_INTEGER), { next: 1, events: [] });
  },
);

forgotten.run();
