/** How often a gateway that is up to date sends sync requests. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { genesisState } from "../../../../../agent/core/ledger/state/context.ts";
import { unixMs } from "../../../../../agent/core/units.ts";
import { cutOffMs } from "../../../../../agent/services/consensus/buildProposal.ts";
import { type PauseModules, pauseMs } from "../../../../../agent/services/network/syncPause.ts";
import { testContext } from "../../../../support/ledger/chainBuilder.ts";

const test = suite("sync pause");

const context = testContext(4);
const state = genesisState(context);
const DUE_MS = cutOffMs(context, state);

function pauseAt(
  beforeDueMs: number,
  { trust = "synchronised", unheard = null }: { trust?: string; unheard?: string | null } = {},
): number {
  const modules = {
    context,
    ledger: { state },
    clock: { nowMs: () => unixMs(DUE_MS - beforeDueMs), trust: () => trust },
    transport: { peers: () => [] },
    peers: { unheard: () => unheard },
    random: () => 0.5,
  };
  return pauseMs(modules as unknown as PauseModules);
}

test("is a minute between two intervals", () => {
  assert.is(pauseAt(600_000), 60_000);
});

test("ends with the wait for an interval, and is short until that is settled", () => {
  assert.is(pauseAt(20_000), 21_500);
  assert.is(pauseAt(0), 3_000);
  assert.is(pauseAt(-600_000), 3_000);
});

test("stays short for a gateway that does not know the time, or that a peer has not answered", () => {
  assert.is(pauseAt(600_000, { trust: "unsynchronised" }), 3_000);
  assert.is(pauseAt(600_000, { unheard: "12D3" }), 3_000);
});

test.run();
