/** The rules by which a fault of another home is present, absent or unknown. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { intervalIndex, unixMs } from "../../../../../agent/core/units.ts";
import { HealthMonitor } from "../../../../../agent/services/health/healthMonitor.ts";
import {
  type HomeEvidence,
  judgeHome,
  neighbourFaults,
  type StreetTerms,
} from "../../../../../agent/services/health/homeFindings.ts";

const QUARTER_MS = 900_000;
const INVERTER = { serial: "1", role: "generation", fuel: "solar" } as const;
const METER = { serial: "2", role: "consumption", fuel: null } as const;
const MEMBER = { name: "oak-2", meters: [INVERTER, METER], isVoter: true };
const SEEN = { generatorUnreadFrom: null, absences: 0, votedAt: 1 };

/** Returns the interval that begins at an hour of Berlin's winter time, counted from a midnight. */
const at = (hour: number) => intervalIndex(Date.parse("2027-01-10T00:00+01:00") / QUARTER_MS + 4 * hour);
const missed = (count: number) => ({ last: { missed: count, endsAt: at(0) } });
const seen = (changes: HomeEvidence["seen"]) => ({ seen: { ...SEEN, ...changes } });

const STREET: StreetTerms = {
  nowMs: at(12) * QUARTER_MS + 30_000,
  intervalMs: QUARTER_MS,
  nextInterval: at(12),
  timeZone: "Europe/Berlin",
  isCurrent: true,
  isBehind: false,
  mayOmitGenerator: true,
  usualAbsences: 3,
  ownAheadMs: 0,
  isMedianAgreed: true,
};
const HOME: HomeEvidence = {
  member: MEMBER,
  gateway: "oak-2",
  isOffline: false,
  isSuspended: false,
  isOutdated: false,
  reported: null,
  clock: 4,
  protocolVersion: 6,
  ...missed(0),
  seen: SEEN,
};
const TIMED_OUT = { ...missed(40), ...seen({ missing: "meter-timeout" }) };
const STOPPED = { ...missed(40), ...seen({ missing: "silent", absences: 40 }) };
const MORNING = { nextInterval: at(8) };
const FIVE_MINUTES = { intervalMs: QUARTER_MS / 3, nextInterval: 3 * at(12) };
const NO_COUNTERS = seen({ missing: "register-absent" });

/** Each row lists the findings that are not `absent`. `!` is present and `?` is unknown. */
// biome-ignore format: one case per line
const CASES: readonly (readonly [string, Partial<HomeEvidence>, Partial<StreetTerms>, string])[] = [
  ["a healthy home", {}, {}, ""],
  ["a meter that sends its counters once an hour", missed(4), {}, ""],
  ["that meter with short intervals", { ...missed(12), ...NO_COUNTERS }, FIVE_MINUTES, ""],
  ["that meter after an hour and an interval", { ...missed(13), ...NO_COUNTERS }, FIVE_MINUTES, "!NO_READINGS"],
  ["a generation meter with hourly counters", seen({ generatorUnreadFrom: intervalIndex(3 * at(11)) }), FIVE_MINUTES, "?GENERATOR_UNREAD"],
  ["a silent meter with short intervals", { ...TIMED_OUT, ...missed(5) }, FIVE_MINUTES, "!NO_READINGS"],
  ["a meter that stays silent", TIMED_OUT, MORNING, "!NO_READINGS"],
  ["a home that has just joined", { last: { missed: 2, endsAt: null }, seen: {} }, {}, "?NO_READINGS ?GENERATOR_UNREAD ?NOT_VOTING"],
  ["a witness without meters", { ...missed(40), member: { ...MEMBER, meters: [] } }, {}, ""],
  ["an inverter at night", seen({ generatorUnreadFrom: at(-8) }), MORNING, "?GENERATOR_UNREAD"],
  ["an inverter that misses one interval at midday", seen({ generatorUnreadFrom: at(11.75) }), {}, "?GENERATOR_UNREAD"],
  ["an inverter that has not woken by midday", seen({ generatorUnreadFrom: at(-8) }), {}, "!GENERATOR_UNREAD"],
  ["that inverter in the next night", seen({ generatorUnreadFrom: at(-8) }), { nextInterval: at(26) }, "!GENERATOR_UNREAD"],
  ["a home with only an inverter, at night", { ...TIMED_OUT, member: { ...MEMBER, meters: [INVERTER] } }, MORNING, "?NO_READINGS"],
  ["that home at midday", { ...TIMED_OUT, member: { ...MEMBER, meters: [INVERTER] } }, {}, "!NO_READINGS"],
  ["a night in a street whose readings need the inverter", TIMED_OUT, { ...MORNING, mayOmitGenerator: false }, "?NO_READINGS"],
  ["a voter that waits for its turn", seen({ absences: 3 }), {}, ""],
  ["a voter that has missed its turn", seen({ absences: 4 }), {}, "!NOT_VOTING"],
  ["a guest", { member: { ...MEMBER, isVoter: false }, ...seen({ votedAt: undefined }) }, {}, ""],
  ["a suspended voter", { member: { ...MEMBER, isVoter: false }, isSuspended: true }, {}, "?NOT_VOTING"],
  ["an offline home", { ...STOPPED, isOffline: true, clock: null, protocolVersion: null }, {}, "?CLOCK_WRONG ?OUTDATED ?NO_READINGS ?NOT_VOTING"],
  ["a wrong clock and its effects", { ...STOPPED, clock: -20_000 }, {}, "!CLOCK_WRONG ?NO_READINGS ?NOT_VOTING"],
  ["a wrong clock beside a silent meter", { ...TIMED_OUT, clock: "unset" }, {}, "!CLOCK_WRONG !NO_READINGS"],
  ["two clocks that are each a little wrong", { clock: -15_000 }, { ownAheadMs: 10_000 }, ""],
  ["this gateway's own wrong clock", { clock: 60_000 }, { ownAheadMs: -60_000 }, "?CLOCK_WRONG"],
  ["an outdated gateway and its effect", { isOutdated: true, ...seen({ absences: 40 }) }, {}, "!OUTDATED ?NOT_VOTING"],
  ["a ledger that lacks recent blocks", STOPPED, { isCurrent: false, isBehind: true }, "?OUTDATED ?NO_READINGS ?GENERATOR_UNREAD ?NOT_VOTING"],
  ["a voter that was left out before a standstill", STOPPED, { isCurrent: false }, "?OUTDATED ?NO_READINGS ?GENERATOR_UNREAD ?NOT_VOTING"],
  ["that voter once it reports no blocker", { ...STOPPED, reported: { release: "1", blocker: null } }, { isCurrent: false }, "?OUTDATED ?NO_READINGS ?GENERATOR_UNREAD"],
  ["a voter that reports a blocker", { reported: { release: "1", blocker: "DISK_SPACE_LOW" } }, {}, "!NOT_VOTING"],
];

for (const [title, home, street, expected] of CASES)
  test(`judges ${title}`, () => {
    const { findings } = judgeHome({ ...HOME, ...home }, { ...STREET, ...street });
    const marks = Object.entries(findings).flatMap(([code, finding]) =>
      finding === "absent" ? [] : code.replace("NEIGHBOUR_", finding === "present" ? "!" : "?"),
    );
    assert.is(marks.join(" "), expected);
  });

test("a fault names the home, and counts only after three intervals", () => {
  const judged = judgeHome({ ...HOME, isOutdated: true, protocolVersion: 5, clock: -259_199_935 }, STREET);
  assert.equal(
    neighbourFaults(judged, "Oak 2", STREET).map(({ severity, says, afterMs }) => [severity, says, afterMs]),
    [
      ["info", "The clock of Oak 2 is 3 days behind.", 3 * QUARTER_MS],
      ["info", "Oak 2 supports only protocol version 5, which is too old for the street.", 3 * QUARTER_MS],
    ],
  );
});

for (const [code, home, since] of [
  ["NEIGHBOUR_NO_READINGS", TIMED_OUT, "2027-01-10T01:00:00.000Z"],
  ["NEIGHBOUR_GENERATOR_UNREAD", seen({ generatorUnreadFrom: at(-8) }), "2027-01-09T15:00:00.000Z"],
] as const)
  test(`${code} dates from its first interval, and still waits for three intervals`, () => {
    let passedMs = 0;
    const monitor = new HealthMonitor({
      find: () => neighbourFaults(judgeHome({ ...HOME, ...home }, STREET), "oak-2", STREET),
      clock: {
        nowMs: () => unixMs(STREET.nowMs + passedMs),
        monotonicMs: () => passedMs,
        after: () => () => {},
      },
      logger: { info() {}, warn() {}, error() {} },
    });
    const shown = [0, 3 * QUARTER_MS - 1, 3 * QUARTER_MS].map((ms) => {
      passedMs = ms;
      return monitor.check().faults.map((one) => `${one.code} ${one.since}`);
    });
    assert.equal(shown, [[], [], [`${code} ${since}`]]);
  });

test.run();
