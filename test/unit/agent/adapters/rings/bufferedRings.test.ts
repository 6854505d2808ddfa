import { mock } from "node:test";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { bufferedRings } from "../../../../../agent/adapters/rings/bufferedRings.ts";
import { findFrameRecord } from "../../../../../agent/adapters/rings/frameRecord.ts";
import { hashOf } from "../../../../../agent/core/hash.ts";
import { intervalIndex, unixMs } from "../../../../../agent/core/units.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { memoryProfile } from "../../services/metering/memoryProfile.ts";

const POINT = { atMs: unixMs(1), meter: 0, activePowerW: 1, importWh: 1, exportWh: null };
const ALL = { fromMs: unixMs(0), toMs: unixMs(2), limit: 100 };

const setOf = (interval: number) => ({
  framesHash: hashOf(Uint8Array.of(interval)),
  interval: intervalIndex(interval),
  frames: [],
});

/** Adds one sample and then one reading in each of the intervals. */
async function after(intervals: number) {
  const disk = memoryProfile();
  const writes: (readonly Uint8Array[])[] = [];
  const rings = bufferedRings(
    {
      keep: () => Promise.reject(new Error("not used")),
      keepRecords: async (records) => void writes.push(records),
      find: async (framesHash) => findFrameRecord(Buffer.concat(writes.flat()), framesHash),
    },
    disk,
  );
  for (let interval = 0; interval < intervals; interval += 1) {
    await rings.profile.add([POINT]);
    await rings.frames.keep(setOf(interval));
  }
  const written = () => ({ frames: writes.map(({ length }) => length), samples: disk.points.length });
  return { disk, written, ...rings };
}

const test = suite("bufferedRings");

test("writes the first additions, then both stores with every fourth reading, and the rest at the end", async () => {
  const { written, write } = await after(11);
  assert.equal(written(), { frames: [1, 4, 4], samples: 9 });
  await write();
  assert.equal(written(), { frames: [1, 4, 4, 2], samples: 11 });
});

test("shows what is still in memory", async () => {
  const { frames, profile } = await after(3);
  assert.equal(await frames.find(setOf(2).framesHash), setOf(2));
  assert.is((await profile.find(ALL)).length, 3);
});

test("writes after 65 minutes without a reading", async () => {
  mock.timers.enable({ apis: ["setTimeout"] });
  try {
    const { written } = await after(3);
    mock.timers.tick(65 * 60_000 - 1);
    assert.equal(written(), { frames: [1], samples: 1 });
    mock.timers.tick(1);
    assert.equal(written(), { frames: [1, 2], samples: 3 });
  } finally {
    mock.timers.reset();
  }
});

test("what is cleared is not written later", async () => {
  const { profile } = await after(3);
  await profile.clear();
  assert.equal(await profile.find(ALL), []);
});

test("after a failure, each addition reports the state of the disk", async () => {
  const { disk, frames, profile } = await after(4);
  disk.isFailing = true;
  await frames.keep(setOf(4));
  await failsWith(() => profile.add([POINT]), "PROFILE_WRITE");
  await failsWith(() => profile.add([POINT]), "PROFILE_WRITE");
});

test.run();
