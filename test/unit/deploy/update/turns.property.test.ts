/** A street updates its operating systems in turns, while homes are switched off at random. */
import * as fc from "fast-check";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { afterLook, afterTurn, NO_ABSENCES } from "../../../../deploy/update/lostNeighbours.ts";
import { msUntilTurn } from "../../../../deploy/update/turns.ts";
import { propertySeed } from "../../../support/runner/propertySeed.ts";

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;
const WEEK_MS = 7 * DAY_MS;
const FIRST_NIGHT_MS = Date.UTC(2027, 0, 4, 22);
const NIGHTS = 84;
const LOOK_MS = 5 * MINUTE_MS;
/** A gateway goes offline for its restart this long after its turn has begun. */
const INSTALL_MS = 10 * MINUTE_MS;
const RESTART_MS = 3 * MINUTE_MS;
/** These homes are never switched off. */
const STEADY = ["ann", "dan", "gus"];
const OTHERS = ["bob", "cem", "eva", "fay", "hal"];
const NAMES = [...STEADY, ...OTHERS];

type Absence = { readonly name: string; readonly fromMs: number; readonly untilMs: number };
type Installation = { readonly name: string; readonly atMs: number };

const seed = propertySeed("turns.property");
const duration = fc.oneof(
  fc.integer({ min: MINUTE_MS, max: HOUR_MS }),
  fc.integer({ min: HOUR_MS, max: DAY_MS }),
  fc.integer({ min: DAY_MS, max: 3 * WEEK_MS }),
);
/** Absences that follow each other, so that at most one home is offline at a time. */
const series = fc
  .oneof(
    fc.array(fc.record({ name: fc.constantFrom(...OTHERS), pauseMs: duration, awayMs: duration }), {
      maxLength: 40,
      size: "max",
    }),
    fc
      .array(fc.integer({ min: 4 * DAY_MS, max: WEEK_MS }), { minLength: 25, maxLength: 25 })
      .map((all) =>
        all.map((awayMs, index) => ({ name: OTHERS[index % OTHERS.length], pauseMs: 0, awayMs })),
      ),
  )
  .map((steps): Absence[] => {
    let untilMs = FIRST_NIGHT_MS - DAY_MS;
    return steps.map(({ name, pauseMs, awayMs }) => {
      const fromMs = untilMs + pauseMs;
      untilMs = fromMs + awayMs;
      return { name, fromMs, untilMs };
    });
  });
const streets = fc.array(series, { minLength: 1, maxLength: 2 });

/** Returns the moments at which a gateway looks at its neighbours in one night, as `system-update` does. */
function looksOf(name: string, nightMs: number) {
  const neighbours = NAMES.filter((other) => other !== name).map((other) => ({ name: other }));
  const turnMs = nightMs + msUntilTurn({ name, neighbours }, nightMs);
  const times = [nightMs - 2 * HOUR_MS];
  for (let atMs = nightMs; atMs < turnMs; atMs += LOOK_MS) times.push(atMs);
  times.push(turnMs, turnMs + LOOK_MS, turnMs + 2 * LOOK_MS);
  return times.map((atMs) => ({ name, atMs, isTurn: atMs === turnMs }));
}

/** Returns who installs an update when. Each gateway is then offline for `downMs`. */
function installations(switchedOff: readonly Absence[], downMs: number): readonly Installation[] {
  const absences = [...switchedOff];
  const known = new Map(NAMES.map((name) => [name, NO_ABSENCES]));
  const installed: Installation[] = [];

  for (let night = 0; night < NIGHTS; night++) {
    const looks = [...known.keys()].flatMap((name) => looksOf(name, FIRST_NIGHT_MS + night * DAY_MS));
    for (const { name, atMs, isTurn } of looks.sort((one, other) => one.atMs - other.atMs)) {
      const away = absences.filter((one) => one.fromMs <= atMs && atMs < one.untilMs).map((one) => one.name);
      if (!known.has(name) || away.includes(name)) continue;

      const neighbours = NAMES.map((one) => ({ name: one, state: away.includes(one) ? "away" : "heard" }));
      const seen = afterLook(known.get(name), neighbours, atMs);
      const turn = isTurn ? afterTurn(seen, atMs) : null;
      known.set(name, turn?.absences ?? seen);
      if (turn?.why !== null) continue;

      known.delete(name);
      installed.push({ name, atMs });
      absences.push({ name, fromMs: atMs + INSTALL_MS, untilMs: atMs + INSTALL_MS + downMs });
    }
  }
  return installed;
}

const test = suite("the turns of a street with random absences");

test("a gateway that stays on installs within the time that the manual gives", async () => {
  const holds = (street: readonly Absence[][]) => {
    const homes = new Set(street.flat().map(({ name }) => name));
    const limitMs = FIRST_NIGHT_MS + (3 + street.length + homes.size) * WEEK_MS + DAY_MS;
    const inTime = installations(street.flat(), RESTART_MS).filter(({ atMs }) => atMs < limitMs);
    const late = STEADY.filter((name) => !inTime.some((one) => one.name === name));
    assert.equal(late, []);
  };
  await fc.assert(fc.property(streets, holds), { seed, numRuns: 60, endOnFailure: true });
});

test("after a gateway has not returned from its update, no other installs for a week", async () => {
  const holds = (street: readonly Absence[][]) => {
    const absences = street.flat();
    const wasOff = (name: string, atMs: number) =>
      absences.some((one) => one.name === name && one.fromMs < atMs && one.untilMs > atMs - 2 * DAY_MS);
    const installed = installations(absences, Number.POSITIVE_INFINITY);

    for (const first of installed) {
      // The manual names these limits: a home that has just been off, and one that is off again in a long wait.
      if (wasOff(first.name, first.atMs)) continue;
      const weekEndsMs = first.atMs + WEEK_MS;
      const wasEverOff = absences.some(({ name, fromMs }) => name === first.name && fromMs < first.atMs);
      const untilMs = wasEverOff ? Math.min(weekEndsMs, FIRST_NIGHT_MS + 4 * WEEK_MS) : weekEndsMs;

      const followers = installed.filter(
        ({ name, atMs }) => atMs > first.atMs && atMs < untilMs && !wasOff(name, first.atMs),
      );
      assert.equal(followers, [], `${first.name} went first`);
    }
  };
  await fc.assert(fc.property(streets, holds), { seed, numRuns: 60, endOnFailure: true });
});

test.run();
