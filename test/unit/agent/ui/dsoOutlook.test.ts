import { test } from "uvu";
import * as assert from "uvu/assert";
import { dsoOutlook } from "../../../../agent/ui/home/dsoOutlook.ts";

const DSO_OFFLINE = [{ causes: [{ code: "PEER_OFFLINE", subject: "dep2" }] }];

for (const [connected, total, health, expected] of [
  [1, 1, [], "alone"],
  [2, 2, [], "needed"],
  [1, 2, DSO_OFFLINE, "stopped"],
  [3, 3, [], "replaceable"],
  [4, 4, [], "replaceable"],
  [3, 4, [], "needed"],
  [3, 4, DSO_OFFLINE, "offline"],
  [2, 4, [], "stopped"],
])
  test(`with ${connected} of ${total} voters online, the DSO can be ${expected}`, () => {
    assert.is(dsoOutlook({ dso: "dep2", voters: { connected, total } }, health), expected);
  });

test("no election is announced without a quorum", () => {
  const outlook = (connected) => dsoOutlook({ dso: null, voters: { connected, total: 2 } }, []);
  assert.equal([outlook(2), outlook(1)], ["electing", "stopped"]);
});

test.run();
