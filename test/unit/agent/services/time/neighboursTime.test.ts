import { suite } from "uvu";
import * as assert from "uvu/assert";
import { unixMs } from "../../../../../agent/core/units.ts";
import { neighboursNowMs } from "../../../../../agent/services/time/neighboursTime.ts";
import { memberNamed } from "../../../../support/ledger/chainBuilder.ts";
import { MemoryStreet } from "../../../../support/streets/memoryStreet.ts";

const test = suite("the neighbours' time");

const CASES = [
  ["a lone gateway has none", 1, [], null],
  ["of two voters, the other one supplies it", 2, [7], 7],
  ["of two clocks that differ, the earlier one counts", 3, [900, 7], 7],
  ["one clock is not enough where one voter may be faulty", 4, [7], null],
  ["one false clock of three moves it neither way", 4, [900, 7, -900], 7],
  ["two false clocks of three cannot move it ahead where two may be faulty", 7, [900, 900, 7], 7],
] as const;

for (const [title, gateways, aheadsMs, expected] of CASES)
  test(title, () => {
    const { context } = new MemoryStreet({ gateways });
    const heard = new Map(aheadsMs.map((ms, at) => [memberNamed(context, `dep${at + 2}`).peerId, ms]));
    const nowMs = neighboursNowMs({
      self: memberNamed(context, "dep1").id,
      ledger: { next: context },
      clock: { nowMs: () => unixMs(0) },
      clocks: { aheadMs: (peerId) => heard.get(peerId) ?? null },
    });
    assert.is(nowMs, expected);
  });

test.run();
