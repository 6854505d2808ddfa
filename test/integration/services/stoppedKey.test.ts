/** Real agents continue while a key is stopped, and lose nothing when the stop is undone. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { byAdmin } from "../../support/ledger/governedChain.ts";
import { homeId, proposing } from "../../support/ledger/votingStreet.ts";
import { MemoryStreet } from "../../support/streets/memoryStreet.ts";

const test = suite("a stopped key");
const ENERGIES = { dep1: [500, 200], dep2: [0, 400] } as const;
const constitution = { share: [1, 2], period: 6 } as const;

for (const [gateways, seats] of [
  [2, 2],
  [5, 4],
] as const)
  test(`leaves a street of ${gateways} settling with ${seats} voters, and comes back with all its readings`, async () => {
    const street = new MemoryStreet({ gateways, termMax: 2, amendGenesis: () => ({ constitution }) });
    const after = async (intervals: number) => {
      await street.pass(intervals, ENERGIES);
      const { ownVote, voters, outboxReadings, settlement } = await street.gateway("dep2").agent.status();
      assert.ok(settlement.unsettledIntervals <= 1);
      return { isStopped: ownVote?.isStopped, seats: voters.total, hasBacklog: outboxReadings > 2 };
    };
    await street.start();
    await street.pass(3, ENERGIES);
    const stop = proposing({ kind: "stop", member: homeId("dep2") });
    await street.gateway("dep1").agent.governance.take(byAdmin(street.context, 1, stop));
    assert.equal(await after(5), { isStopped: true, seats, hasBacklog: true });
    assert.equal(await after(7), { isStopped: false, seats: gateways, hasBacklog: false });
    await street.stop();
  });

test.run();
