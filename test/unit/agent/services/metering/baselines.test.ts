/** What `baselines.cbor` keeps when counters wait for a long time. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { addressFile } from "../../../../../agent/adapters/transport/addressFile.ts";
import { MAX_METERS } from "../../../../../agent/core/membership/meterRoles.ts";
import { type CountedBoundary, isWorthKeeping } from "../../../../../agent/core/metering/periodicCounters.ts";
import { HOUR_MS, intervalIndex, wh } from "../../../../../agent/core/units.ts";
import { openBaselines } from "../../../../../agent/services/metering/baselines.ts";
import { eventLog } from "../../../../support/fakes/eventLog.ts";
import { memberNamed, testContext } from "../../../../support/ledger/chainBuilder.ts";

const context = testContext(2);
const home = memberNamed(context, "dep1");
const other = memberNamed(context, "dep2");
const HOURS = 35 * 24;

/** Returns the largest row that a member can have. */
const countersAt = (boundary: number): CountedBoundary => ({
  boundary: intervalIndex(boundary),
  registers: Array.from({ length: MAX_METERS }, () => [wh(10n ** 10n), wh(10n ** 10n)]),
});
const series = (length: number, step: number) =>
  Array.from({ length }, (_, at) => countersAt(1_200_000 + at * step));

const test = suite<{ directory: string }>("the stored counters of a long outage");
/** The gateway reads the file through this adapter, which limits its size. */
const open = (directory: string) => openBaselines(addressFile(join(directory, "baselines.cbor")), eventLog());

test.before.each(async (state) => {
  state.directory = await mkdtemp(join(tmpdir(), "edso-baselines-"));
});
test.after.each(({ directory }) => rm(directory, { recursive: true }));

test("cover 35 days of hours", async ({ directory }) => {
  await (await open(directory))(home).setCounted(series(HOURS, 4));
  assert.is((await open(directory))(home).counted().length, HOURS);
});

test("cover 35 days of quarter hours, with one row an hour before the last day", async ({ directory }) => {
  // With intervals of five minutes, such counters come at every third boundary.
  const counted = series(4 * HOURS, 3);
  const running = intervalIndex(1_200_000 + 12 * HOURS);
  const waiting = counted.filter(({ boundary }) => isWorthKeeping(boundary, running, HOUR_MS / 12));
  await (await open(directory))(home).setCounted(waiting);

  const kept = (await open(directory))(home)
    .counted()
    .map(({ boundary }) => boundary);
  const steps = kept.slice(1).map((boundary, at) => boundary - kept[at]!);
  assert.equal(steps, [...Array(HOURS - 25).fill(12), ...Array(95).fill(3)]);
});

test("lose their oldest rows first, and never displace a baseline or a reset", async ({ directory }) => {
  const baselineOf = await open(directory);
  const first = countersAt(1_000);
  const newest = countersAt(2_000_000);
  await baselineOf(other).set(first);
  await baselineOf(other).setResets([first]);
  await baselineOf(other).setCounted([first, newest]);
  const counted = series(4 * HOURS, 4);
  await baselineOf(home).setCounted(counted);

  const reopened = await open(directory);
  assert.equal([reopened(other).get(), reopened(other).resets()], [first, [first]]);
  assert.equal(reopened(other).counted(), [newest]);
  assert.equal(reopened(home).counted().at(-1), counted.at(-1));
});

test.run();
