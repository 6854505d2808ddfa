/** The history before the first stored block. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { readArchive } from "../../../../../agent/app/ledger/reader/history.ts";
import { certifiedBase } from "../../../../../agent/app/ledger/reader/states.ts";
import type { LedgerSource } from "../../../../../agent/app/ledger/source.ts";
import { encode } from "../../../../../agent/core/codec.ts";
import { height } from "../../../../../agent/core/units.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { testContext } from "../../../../support/ledger/chainBuilder.ts";

const test = suite("history");

const none = async () => null;
const SPAN = { first: 1, last: 2, from: 1, to: 3 } as Parameters<typeof readArchive>[2];
const agentWith = (volume: Uint8Array | null) =>
  ({
    kind: "agent",
    block: none,
    history: { stateAfter: none, volume: async () => volume },
  }) as unknown as LedgerSource;

test("a first block that the running agent has since pruned is not damage", async () => {
  await failsWith(() => certifiedBase(agentWith(null), height(256)), "LEDGER_BEGINS_LATER");
});

test("a missing statement archive is damage, but one of a later format is not", async () => {
  const gone = await failsWith(
    () => readArchive(agentWith(null), testContext(1), SPAN),
    "STATEMENTS_DAMAGED",
  );
  assert.is(gone.detail.reason, "VOLUME_UNREADABLE");
  await failsWith(() => readArchive(agentWith(encode([4])), testContext(1), SPAN), "STATEMENTS_NEWER");
});

test.run();
