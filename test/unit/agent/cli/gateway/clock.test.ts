import { suite } from "uvu";
import * as assert from "uvu/assert";
import { clockNoteFiles } from "../../../../../agent/adapters/clock/clockNoteFiles.ts";
import { rememberClockSet } from "../../../../../agent/adapters/clock/openClock.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { edso, NOW_MS, writeConfig } from "../../../../support/commands/cliWorld.ts";

const test = suite("edso clock confirm");

const NOW = new Date(NOW_MS).toISOString();
const TIMES = [
  ["the time that the clock shows", NOW, 0, /^$/],
  ["another time", "2020-03-14T09:30:00+01:00", 65, /s ahead of your watch.*date --set.*CLOCK_DIFFERS/s],
  ["a time without its offset", NOW.slice(0, 19), 64, /offset/],
] as const;

for (const [what, time, exit, error] of TIMES)
  test(`${exit === 0 ? "takes" : "refuses"} ${what}`, () =>
    withTemporaryDirectory(async (directory) => {
      const set: string[] = [];
      const args = ["clock", "confirm", "--config", await writeConfig(directory), "--time", time];
      const run = await edso(args, { rememberClockSet: async (data) => void set.push(data) });
      assert.equal([run.exit, set.length], [exit, exit === 0 ? 1 : 0]);
      assert.match(run.error, error);
    }));

test("stores the time for the agent, beside the agent's own note of a step", () =>
  withTemporaryDirectory(async (directory) => {
    const notes = clockNoteFiles(directory);
    assert.equal([await notes.confirmedAtMs(), await notes.steppedToMs()], [null, null]);
    const beforeMs = Date.now();
    await rememberClockSet(directory);
    await notes.noteStep(1_234);
    assert.ok(((await notes.confirmedAtMs()) ?? 0) >= beforeMs);
    assert.is(await clockNoteFiles(directory).steppedToMs(), 1_234);
    await notes.noteStep(null);
    assert.is(await notes.steppedToMs(), null);
  }));

test("prints the result as JSON", () =>
  withTemporaryDirectory(async (directory) => {
    const args = ["--config", await writeConfig(directory), "--time", NOW, "--json"];
    const run = await edso(["clock", "confirm", ...args], { rememberClockSet: async () => {} });
    assert.is(run.json().schema, "edso.clock-vouch/1");
  }));

test.run();
