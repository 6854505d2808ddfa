/** The finding of a single fault, which the health check requests for every fault that it no longer finds. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { genesisState } from "../../../../../agent/core/ledger/state/context.ts";
import { neighbourClocks } from "../../../../../agent/services/network/neighbourClocks.ts";
import { findingOf, type HomeFacts } from "../../../../../agent/services/views/homeViews.ts";
import { MemoryStreet } from "../../../../support/streets/memoryStreet.ts";

test("the finding of one home judges no other home", () => {
  const { context, clock } = new MemoryStreet({ gateways: 3 });
  const judged: unknown[] = [];
  const of: HomeFacts["blockWatch"]["of"] = (member) => {
    judged.push(context.roster.byId.get(member)?.name);
    return { votedAt: 1 };
  };
  const facts = {
    ledger: { state: genesisState(context), next: context },
    clock,
    clocks: neighbourClocks(clock),
    peerPresence: { peers: () => [] },
    releases: { newest: 6, hinted: 0, stated: () => new Map() },
    blockWatch: { of },
    gatewayReports: { of: () => null },
    isBehind: () => false,
  } as unknown as HomeFacts;
  assert.equal([findingOf(facts, "NEIGHBOUR_NOT_VOTING", "dep2"), judged], ["absent", ["dep2"]]);
});

test.run();
