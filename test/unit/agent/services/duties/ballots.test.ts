import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { MemberId } from "../../../../../agent/core/membership/address.ts";
import { preferredCandidate } from "../../../../../agent/services/duties/ballots.ts";

const test = suite("preferred candidate");

const [a, b, c, d] = ["a", "b", "c", "d"] as unknown as [MemberId, MemberId, MemberId, MemberId];
const nobody: ReadonlySet<MemberId> = new Set();

test("is the voter that took part most often", () => {
  assert.is(
    preferredCandidate(
      [a, b, c],
      new Map([
        [a, 3],
        [b, 9],
        [c, 8],
      ]),
      nobody,
    ),
    b,
  );
});

test("is the earlier in the order among equals, also when nothing was observed", () => {
  assert.is(
    preferredCandidate(
      [c, a, b],
      new Map([
        [a, 2],
        [b, 2],
        [c, 2],
      ]),
      nobody,
    ),
    c,
  );
  assert.is(preferredCandidate([d, b], new Map(), nobody), d);
});

test("is neither the voter itself nor the current DSO, and is nobody when there is no other", () => {
  assert.is(
    preferredCandidate(
      [a, b, c],
      new Map([
        [a, 9],
        [b, 8],
        [c, 1],
      ]),
      new Set([a, b]),
    ),
    c,
  );
  assert.is(preferredCandidate([a, b], new Map(), new Set([a, b])), null);
});

test.run();
