/** Which late readings can still be settled, and in which order. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { MAX_WH } from "../../../../../../agent/core/codec.ts";
import { newCouncil } from "../../../../../../agent/core/council/council.ts";
import {
  byMemberAndTime,
  LATE_ENTRY_BYTES,
  settleLate,
  validateLateSection,
} from "../../../../../../agent/core/ledger/settlement/lateSection.ts";
import {
  canNeverBeSettled,
  isOpenLate,
  validateAgainstState,
} from "../../../../../../agent/core/ledger/settlement/validateForSettlement.ts";
import { NEW_MEMBER } from "../../../../../../agent/core/ledger/state/memberState.ts";
import type { MemberId } from "../../../../../../agent/core/membership/address.ts";
import { MAIN_METERING_POINT } from "../../../../../../agent/core/membership/meteringPoints.ts";
import { NOTHING_CLOSED } from "../../../../../../agent/core/metering/coverage.ts";
import type { Measured, Reading } from "../../../../../../agent/core/metering/reading.ts";
import { intervalIndex } from "../../../../../../agent/core/units.ts";
import { measured, measuredFrom, testContext } from "../../../../../support/ledger/chainBuilder.ts";
import { outcomeOf } from "../../../../../support/ledger/governedChain.ts";
import {
  contextWith,
  household,
  NOW,
  readingOf,
  sitePoint,
  stateWith,
  underVersion,
  withOpenGaps,
} from "../../../../../support/ledger/paperSettlement.ts";
import { A, B, C, D, inWh } from "../../../../../support/market/plainFigures.ts";

const test = suite("the standing of a late reading");
const at = intervalIndex;
const STREET = contextWith([household(A), sitePoint(B), sitePoint(MAIN_METERING_POINT, "main")]);
const SILENT = { kind: "missing", reason: "meter-timeout" } as const;

test("late readings are ordered by member and then by time, and a block takes at most 512", () => {
  const of = (member: MemberId, interval: number) => readingOf(member, SILENT, { interval: at(interval) });
  assert.equal([of(B, 1), of(A, 9), of(A, 2), of(C, 0)].sort(byMemberAndTime), [
    of(A, 2),
    of(A, 9),
    of(B, 1),
    of(C, 0),
  ]);
  const refusal = (count: number) =>
    outcomeOf(validateLateSection(STREET, stateWith(STREET), Array(count).fill(of(A, NOW))));
  assert.equal([512, 513].map(refusal), ["reject LATE_OPEN_INTERVAL", "reject LATE_TOO_MANY"]);
  assert.is(LATE_ENTRY_BYTES, 512 + 144);
});

test("settling a late reading keeps the highest sequence number, and throws for one that was not accepted", () => {
  const members = new Map([A, C].map((id) => [id, { ...withOpenGaps([960, 961]), sequence: 5 }]));
  const settle = (
    id: MemberId,
    interval: number,
    content: Reading["content"] = measured([0, 1]),
    sequence = 1,
  ) =>
    settleLate(
      STREET,
      stateWith(STREET, { members }),
      readingOf(id, content, { interval: at(interval), sequence }),
    );
  assert.equal(
    [4, 6].map((sequence) => settle(A, 960, undefined, sequence).state.members.get(A)?.sequence),
    [5, 6],
  );
  for (const unjudged of [
    () => settle(A, 959),
    () => settle(B, 960),
    () => settle(C, 960),
    () => settle(A, 960, SILENT),
  ])
    assert.throws(unjudged, /settled without validation/);
});

const REAL = testContext(1, { mode: "grid-tied" });
const HOME = REAL.roster.members[0]!.id;
/** The home's intervals 960 and 961 are open, and 970 is the next. */
const WAITING = stateWith(REAL, { members: new Map([[HOME, withOpenGaps([960, 961])]]) });

test("a reading is open for late settlement in a gap, and over when no later block can settle it", () => {
  const standing = (
    interval: number,
    content: Reading["content"] = measured([0, 1]),
    member = HOME,
    state = WAITING,
  ) =>
    [isOpenLate, canNeverBeSettled].map((check) =>
      check(REAL, state, readingOf(member, content, { interval: at(interval) })),
    );
  const open = [true, false];
  const over = [false, true];
  const neither = [false, false];
  assert.equal(
    [standing(960), standing(969), standing(960, SILENT), standing(970)],
    [open, over, over, neither],
  );
  const departed = { ...WAITING, roster: { ...WAITING.roster, removed: [A] } };
  assert.equal(
    [standing(960, SILENT, A), standing(960, SILENT, A, departed), standing(970, SILENT, A, departed)],
    [neither, over, neither],
  );
});

test("a reading counts only for a member of both the roster and the state", () => {
  const state = stateWith(STREET, { members: new Map([A, C].map((id) => [id, NEW_MEMBER])) });
  assert.equal(
    [A, B, C].map((id) => outcomeOf(validateAgainstState(STREET, state, readingOf(id, SILENT)))),
    ["accept", "ignore NOT_IN_ROSTER", "ignore NOT_IN_ROSTER"],
  );
});

test("no version settles more energy than a block can hold, and from version 2 on no register above 2^40 Wh", () => {
  const judged = (version: number, content: Measured) =>
    outcomeOf(validateAgainstState(STREET, stateWith(STREET, underVersion(version)), readingOf(A, content)));
  const stating = (generated: bigint, consumed: bigint) =>
    judged(1, measured([0, 0], { generated: inWh(generated), consumed: inWh(consumed) }));
  assert.equal([stating(MAX_WH, MAX_WH), stating(0n, -MAX_WH)], ["accept", "accept"]);
  for (const refused of [stating(MAX_WH + 1n, 0n), stating(0n, MAX_WH + 1n), stating(0n, -MAX_WH - 1n)])
    assert.is(refused, "ignore READING_RANGE");
  assert.equal(
    [1, 2].map((version) => judged(version, measuredFrom([0n, 2n ** 40n], [0, 1]))),
    ["accept", "ignore READING_RANGE"],
  );
});

test("a reading waits while its key is stopped, and a point's while that of its gateway is", () => {
  const judged = (id: MemberId, stopped: MemberId) => {
    const council = {
      ...newCouncil({ share: [1, 2], period: 4 }),
      stops: [[stopped, "provisional"] as const],
    };
    return outcomeOf(validateAgainstState(STREET, stateWith(STREET, { council }), readingOf(id, SILENT)));
  };
  assert.equal(
    [judged(A, A), judged(B, D), judged(A, D)],
    ["ignore KEY_STOPPED", "ignore KEY_STOPPED", "accept"],
  );
});

test("from version 3 on, a reading with an old sequence number may not begin below the registers before its gap", () => {
  const before = { registers: [[inWh(500)], [inWh(500)]], carry: inWh(0) };
  const gaps = [{ from: at(950), to: at(969), before, after: null, swaps: [] }];
  const members = new Map([[A, { ...NEW_MEMBER, sequence: 5, coverage: { ...NOTHING_CLOSED, gaps } }]]);
  const reading = readingOf(A, measuredFrom([100n, 100n], [1, 1]), { interval: at(960) });
  assert.equal(
    [2, 3].map((version) =>
      outcomeOf(
        validateAgainstState(STREET, stateWith(STREET, { members, ...underVersion(version) }), reading),
      ),
    ),
    ["accept", "ignore READING_REGISTERS"],
  );
});

test.run();
