/** A replay remembers up to 77 days of intervals, so what it keeps of each decides whether it fits into a gateway. */

import { test } from "uvu";
import * as assert from "uvu/assert";
import {
  addClosedIntervals,
  openClosedIntervals,
} from "../../../../../../agent/core/ledger/final/closedIntervals.ts";
import { genesisState } from "../../../../../../agent/core/ledger/state/context.ts";
import { FIRST_INTERVAL } from "../../../../../support/ledger/chainBuilder.ts";
import { LateChain } from "../../../../../support/ledger/lateChain.ts";
import { testPolicy } from "../../../../../support/ledger/testPolicy.ts";

test("intervals share one context until the roster changes", () => {
  const { context } = new LateChain({ ann: ["consumption"] }, [testPolicy(FIRST_INTERVAL)]).chain;
  const state = genesisState(context);
  const changed = { ...state, roster: { ...state.roster } };
  const block = { body: { intervals: [{ compliance: [] }] } };

  const closed = openClosedIntervals(state);
  for (const begun of [state, state, changed, changed])
    addClosedIntervals(closed, { context: { ...context }, state: begun }, block);

  const contexts = closed.intervals.map((one) => one.context);
  assert.equal(
    contexts.map((one) => contexts.indexOf(one)),
    [0, 0, 2, 2],
  );
});

test.run();
