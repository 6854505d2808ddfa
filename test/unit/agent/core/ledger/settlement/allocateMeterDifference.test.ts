/** Metering points and the metering difference, with figures worked out from docs/reference/protocol/sites.md. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { encodeBlock, readBlock } from "../../../../../../agent/core/ledger/blocks/block.ts";
import { planRecovery } from "../../../../../../agent/core/ledger/chain/recover.ts";
import {
  inclusionProofOf,
  isInclusionProofValid,
} from "../../../../../../agent/core/ledger/reports/inclusionProof.ts";
import { statementLines } from "../../../../../../agent/core/ledger/reports/statementLine.ts";
import {
  isShareOf,
  meterDifferenceShareOf,
} from "../../../../../../agent/core/ledger/settlement/meterDifference.ts";
import {
  beginBlock,
  contextOfNext,
  ledgerContext,
} from "../../../../../../agent/core/ledger/state/context.ts";
import { GRID_ADMIN } from "../../../../../../agent/core/ledger/state/transaction.ts";
import { lastSequence } from "../../../../../../agent/core/ledger/transactions/validateTransaction.ts";
import { enrolledMember } from "../../../../../../agent/core/membership/enrolment.ts";
import {
  type ListedMeteringPoint,
  MAIN_METERING_POINT,
  meteringPointIdOf,
} from "../../../../../../agent/core/membership/meteringPoints.ts";
import {
  METER_DIFFERENCE_RULES,
  type MeterDifferenceRule,
} from "../../../../../../agent/core/membership/policy.ts";
import { meteringPointsOf, type RosterMember } from "../../../../../../agent/core/membership/roster.ts";
import type { RosterChange } from "../../../../../../agent/core/membership/rosterDelta.ts";
import type { SignedReading } from "../../../../../../agent/core/metering/reading.ts";
import { expectedRegisters } from "../../../../../../agent/core/metering/validate.ts";
import { type Wh, wh } from "../../../../../../agent/core/units.ts";
import { accept } from "../../../../../../agent/core/verdict.ts";
import type { MeteringPointMeter } from "../../../../../../agent/services/metering/meteringPoints.ts";
import { areMetersOf } from "../../../../../../agent/services/metering/meteringPoints.ts";
import { meteringPointNotices } from "../../../../../../agent/services/views/meteringPointViews.ts";
import { drawFor } from "../../../../../rigs/sim/draw.ts";
import {
  ChainBuilder,
  FIRST_INTERVAL,
  measured,
  testEnrolment,
  testGenesis,
} from "../../../../../support/ledger/chainBuilder.ts";
import { appendValidated, byAdmin, outcomeOf } from "../../../../../support/ledger/governedChain.ts";
import { energyWh, signPolicy, testPolicy } from "../../../../../support/ledger/testPolicy.ts";

const test = suite("a site's rules");
const GATEWAY = testEnrolment("dep1", []);
const gateway = enrolledMember(GATEWAY.body);

/** The main meter's rating passes 100 Wh in 18 s. */
function point(name: string, changes: Partial<ListedMeteringPoint> = {}): ListedMeteringPoint {
  const kind = name === "main" || name === "plant" ? name : "flat";
  const meters = [
    { serial: name, role: kind === "flat" ? "consumption" : "grid", fuel: kind === "plant" ? "solar" : null },
  ] as const;
  return { name, kind, meters, ratingW: 20_000, ...changes };
}

const listing = (listed: readonly ListedMeteringPoint[], retired: readonly string[] = []): RosterChange => ({
  kind: "points",
  gateway,
  listed,
  retired: retired.map(meteringPointIdOf),
});

/** Returns a site that skips signature checks. Every block is validated, and decoded again with its state. */
function site(gap?: MeterDifferenceRule, ratingW = 20_000) {
  const policies = [signPolicy(testPolicy(FIRST_INTERVAL, gap && { gap }))];
  const chain = new ChainBuilder(
    ledgerContext(testGenesis([GATEWAY], { mode: "grid-tied", policies }), () => true),
  );
  const shown = new Map<string, readonly Wh[]>();
  const roster = () => contextOfNext(chain.context, chain.state).roster;
  const reading = (member: RosterMember, netWh: number) => {
    const consumed = energyWh(Math.max(0, netWh));
    const generated = energyWh(Math.max(0, -netWh));
    const start = shown.get(member.name) ?? Array(expectedRegisters(member)[0]).fill(0n);
    const end = start.map((value, place) => wh(value + (place === 0 ? consumed : generated)));
    shown.set(member.name, end);
    const content = measured([Number(generated), Number(consumed)], {
      meters: [{ meter: 0, start, end, resolutionMilliWh: 1 }],
    });
    const place = { member: member.id, interval: chain.state.nextInterval, sequence: chain.state.height };
    return {
      reading: { ...place, boot: 1, time: "synchronised", content },
      signature: new Uint8Array(64),
    } as const;
  };
  const held: SignedReading[] = [];
  /** Settles one interval. `drawn` is in Wh by name, and the readings of `withheld` arrive with the next block. */
  const settle = (drawn: Readonly<Record<string, number>>, withheld: readonly string[] = []) => {
    const late = held.splice(0);
    const timely: SignedReading[] = [];
    for (const member of meteringPointsOf(roster()))
      (withheld.includes(member.name) ? held : timely).push(reading(member, drawn[member.name] ?? 0));
    const { block, state } = chain.assembleOf([timely], 0, [], late);
    appendValidated(chain, { block, state });
    assert.equal(readBlock(encodeBlock(block)), accept(block));
    const { main } = block.body.intervals[0]!;
    return {
      block,
      main,
      shares: ["a", "b", "main"].map((name) => Number(meterDifferenceShareOf(main, meteringPointIdOf(name)))),
    };
  };
  const change = (asked: RosterChange) => {
    const signed = byAdmin(chain.context, lastSequence(chain.state, GRID_ADMIN) + 1, {
      kind: "roster",
      change: asked,
    });
    const [refusal] = appendValidated(chain, chain.assembleOf([[]], 0, [signed]));
    if (refusal === null) appendValidated(chain, chain.assembleOf([[]]));
    return refusal;
  };
  change(listing(["main", "plant", "a", "b"].map((name) => point(name, { ratingW }))));
  return { chain, roster, settle, change };
}

test("name the house by the id of the point main", () =>
  assert.is(MAIN_METERING_POINT, meteringPointIdOf("main")));

for (const [rule, main, shares, carry] of [
  ["consumption", 420, [15, 5, 0], 0],
  ["consumption", 1_000, [300, 100, 200], 0],
  ["equal", 420, [10, 10, 0], 0],
  ["house", 420, [0, 0, 20], 0],
  ["consumption", 330, [0, 0, 0], -70],
  ["equal", 260, [-30, -10, 0], -100],
  ["consumption", -150, [-300, -100, -50], -100],
] as const)
  test(`divide ${main} Wh against flats of 300 and 100 by ${rule}`, () => {
    const found = site(rule).settle({ main, a: 300, b: 100 });
    assert.equal([found.shares, Number(found.main?.carry)], [shares, carry]);
    assert.equal(
      [0, 1].map((more) => isShareOf(found.main!, 300n, BigInt(shares[0] + more))),
      [true, false],
    );
  });

test("deduct the carry from the next difference, and give a plant's energy its fuel and no share", () => {
  const { settle } = site();
  settle({ main: 330, a: 300, b: 100 });
  assert.equal(settle({ main: 990, a: 300, b: 100, plant: 500 }).shares, [15, 5, 0]);
  assert.equal(settle({ a: 300, plant: -300 }).block.body.intervals[0]?.totals?.fuels, [["solar", 300n]]);
});

test("let the house bear a silent flat, and sell to it later at the price that it paid", () => {
  const { settle } = site();
  assert.equal(settle({ main: 420, a: 300, b: 100 }, ["a"]).shares, [0, 0, 320]);
  const { block } = settle({});
  const amountOf = (name: string) => statementLines(block, new Set([meteringPointIdOf(name)]))[0]?.amount;
  assert.equal([amountOf("a"), amountOf("main")], [-96_000n, 96_000n]);
});

test("give the house only the metering difference of a main meter that is read late", () => {
  const { settle, chain } = site();
  assert.is(settle({ main: 420, a: 300, b: 100 }, ["main"]).main, undefined);
  assert.is(settle({}).block.body.late[0]?.correction.consumed, 20n);
  assert.equal(chain.state.main?.advances, []);
});

test("prove a share without revealing a neighbour's", () => {
  const excerpt = inclusionProofOf(
    site().settle({ main: 420, a: 300, b: 100 }).block,
    new Set([meteringPointIdOf("a")]),
  );
  assert.equal(excerpt.block.body.intervals[0]?.main?.shares, [{ member: meteringPointIdOf("a"), wh: 15n }]);
  assert.ok(isInclusionProofValid(excerpt));
});

test("write blocks that can be decoded, for any registers and ratings", () => {
  const draw = drawFor(1, "extremes");
  const any = () => draw.one([0, 1, 5_000, 2 ** 29, 2 ** 35]);
  const either = () => any() * draw.one([1, -1]);
  for (const [place, ratingW] of [0, 20_000, 1_000_000_000].entries()) {
    const { settle } = site(METER_DIFFERENCE_RULES[place], ratingW);
    for (let count = 0; count < 12; count += 1)
      settle(
        { main: either(), plant: either(), a: any(), b: any() },
        draw.some(["main", "plant", "a"], draw.integer(0, 1)),
      );
  }
});

test("refuse an invalid list of points, and changes that apply only to a gateway", () => {
  const { change } = site();
  for (const [asked, code] of [
    [listing([point("c", { meters: [] })]), "POINT_METERS"],
    [listing([point("main", { name: "second" })]), "POINT_METERS"],
    [listing([point("a", { name: "c" })]), "ROSTER_DUPLICATE"],
    [listing([point("dep1")]), "ROSTER_DUPLICATE"],
    [listing([point("a")], ["a"]), "ROSTER_DUPLICATE"],
    [listing([], ["c"]), "ROSTER_UNKNOWN_MEMBER"],
    [listing(Array.from({ length: 61 }, (_, at) => point(`${at}`))), "POINTS_TOO_MANY"],
    [{ kind: "reinstate", member: MAIN_METERING_POINT }, "ROSTER_IS_POINT"],
    [{ kind: "admit", enrolment: testEnrolment("dep2"), isVoter: true }, null],
    [{ kind: "reinstate", member: enrolledMember(testEnrolment("dep2").body) }, null],
    [{ kind: "revoke", member: gateway }, "ROSTER_HAS_POINTS"],
  ] as const)
    assert.is(change(asked), code);
});

test("let a point end, return, start again with another meter, and follow a rekey", () => {
  const { change, roster, settle, chain } = site();
  settle({});
  change(listing([point("other", { name: "b" })], ["a", "main"]));
  const { members } = beginBlock(chain.context, chain.state).state;
  assert.equal(
    ["b", "plant"].map((name) => members.get(meteringPointIdOf(name))?.coverage.gaps.length),
    [0, 1],
  );
  change(listing([point("a")]));
  assert.is.not(chain.state.main?.until, undefined);
  const enrolment = testEnrolment("dep2", []);
  change({ kind: "rekey", member: gateway, enrolment });
  assert.equal(
    meteringPointsOf(roster(), enrolledMember(enrolment.body))
      .map(({ name }) => name)
      .sort(),
    ["a", "b", "plant"],
  );
});

test("recover a gateway with points only with a successor that could be a member", () => {
  const { context, state } = site().chain;
  const outcomes = [undefined, GATEWAY, testEnrolment("a", []), testEnrolment("dep2", [])].map((successor) =>
    outcomeOf(planRecovery({ context, state, hashAt: () => null }, [], [gateway], successor)),
  );
  assert.equal(outcomes, [...Array(3).fill("reject RECOVERY_SUCCESSOR"), "accept"]);
});

test("report when the ledger and the configuration list different points", () => {
  const { chain, roster } = site();
  const ledger = { state: chain.state, next: contextOfNext(chain.context, chain.state) };
  const pointMeters = [{ point: "c", role: "consumption" } as MeteringPointMeter];
  const fits = (serial: string) =>
    areMetersOf(roster().byId.get(meteringPointIdOf("a"))!, [{ ...pointMeters[0]!, serial }], ledger);
  assert.equal(["a", "other"].map(fits), [true, false]);
  const told = meteringPointNotices({ enrolled: roster().byId.get(gateway)!, ledger, pointMeters });
  assert.equal(
    told.map(({ code }) => code),
    ["POINTS_WAITING", "POINTS_UNREAD"],
  );
});

test.run();
