/** For which neighbours the operating system's update waits, and for how long. */
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { AgentStatus } from "../../../../deploy/update/health.ts";
import {
  afterLook,
  afterTurn,
  NO_ABSENCES,
  noteNeighbours,
  systemPostponement,
} from "../../../../deploy/update/lostNeighbours.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const MINUTE_MS = 60_000;
const DAY_MS = 1_440 * MINUTE_MS;
const FIRST_NIGHT_MS = Date.UTC(2027, 0, 4, 22);
const NAMES = ["ann", "bob", "cem", "dan", "eva"];
const TURN_MINUTE = 60;

/** Tells whether a neighbour is offline in a night, at some minutes after its beginning. */
type IsOffline = (name: string, night: number, minute: number) => boolean;

/** Returns the nights in which the gateway may update. It looks every five minutes, and three times after a refusal. */
function freeNights(nights: number, isOffline: IsOffline): Promise<readonly number[]> {
  return withTemporaryDirectory(async (folder) => {
    const path = join(folder, "absences.json");
    const look = (night: number, minute: number) => {
      const neighbours = NAMES.map((name) => ({
        name,
        state: isOffline(name, night, minute) ? "away" : "heard",
      }));
      const status = { neighbours } as unknown as AgentStatus;
      return [status, path, FIRST_NIGHT_MS + night * DAY_MS + minute * MINUTE_MS] as const;
    };

    const free = [];
    for (let night = 0; night < nights; night++) {
      for (let minute = 0; minute < TURN_MINUTE; minute += 5) await noteNeighbours(...look(night, minute));
      // The gateway asks before the installation, and again before the restart.
      const isFree = async () => (await systemPostponement(...look(night, TURN_MINUTE))) === null;
      if ((await isFree()) && (await isFree())) free.push(night);
      else for (const later of [0, 5, 10]) await noteNeighbours(...look(night, TURN_MINUTE + later));
    }
    return free;
  });
}

const test = suite("neighbours that an update may have cut off");

const CASES: readonly (readonly [string, IsOffline, readonly number[]])[] = [
  [
    "a restart before the turn delays nothing",
    (_, night, minute) => night === 0 && minute === 20,
    [0, 1, 2, 3, 4, 5, 6, 7, 8, 9],
  ],
  [
    "a restart during the turn costs one night",
    (_, night, minute) => night === 0 && minute === 60,
    [1, 2, 3, 4, 5, 6, 7, 8, 9],
  ],
  [
    "a failed trial before the turn costs a week",
    (_, night, minute) => night === 0 && minute < 15,
    [7, 8, 9],
  ],
  [
    "a failed trial that begins in the turn costs a week",
    (_, night, minute) => night === 0 && minute >= 60,
    [7, 8, 9],
  ],
  ["a home that stays offline costs one week", (name) => name === "ann", [7, 8, 9]],
  [
    "a home that is offline every night costs one week",
    (name, _, minute) => name === "ann" && minute > 30,
    [7, 8, 9],
  ],
  [
    "a second gateway that does not return begins a new week",
    (name, night) => name === "ann" || (name === "bob" && night >= 8),
    [7],
  ],
  [
    "a gateway that does not return begins a week although it was offline some days before",
    (name, night) => name === "ann" && (night === 0 || night >= 8),
    [7],
  ],
];
for (const [name, isOffline, free] of CASES)
  test(name, async () => assert.equal(await freeNights(10, isOffline), free));

test("neighbours that fail their trials in turn delay an update by at most three weeks", async () => {
  const failsWeekly: IsOffline = (name, night, minute) => night === 6 * NAMES.indexOf(name) && minute < 20;
  assert.equal(await freeNights(22, failsWeekly), [21]);
});

const inRotation: IsOffline = (name, night) => name === NAMES[Math.floor(night / 6) % 4];

test("homes that are offline in rotation delay an update by four weeks", async () => {
  assert.equal(await freeNights(29, inRotation), [28]);
});

test("a gateway that goes first after those four weeks and does not return still costs a week", async () => {
  const isOffline: IsOffline = (name, night, minute) =>
    inRotation(name, night, minute) || (name === "eva" && night >= 28);
  assert.equal(await freeNights(36, isOffline), [35]);
});

test("a wait that was ended by hand does not count for an update two months later", () => {
  const neighbours = [{ name: "ann", isVoter: true, state: "away" }];
  const { absences } = afterTurn(afterLook(NO_ABSENCES, neighbours, FIRST_NIGHT_MS), FIRST_NIGHT_MS);
  const laterMs = FIRST_NIGHT_MS + 60 * DAY_MS;
  const seen = afterLook(afterLook(absences, [], laterMs), neighbours, laterMs);
  assert.is(afterTurn(seen, laterMs).why, "ann has not returned");
});

test.run();
