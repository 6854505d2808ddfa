import { suite } from "uvu";
import * as assert from "uvu/assert";
import { bufferedProfile } from "../../../../../agent/adapters/rings/bufferedProfile.ts";
import { unixMs } from "../../../../../agent/core/units.ts";
import { failsWith } from "../../../../support/failure.ts";
import { memoryProfile } from "../../services/metering/memoryProfile.ts";

const POINT = { atMs: unixMs(1), meter: 0, activePowerW: 1, importWh: 1, exportWh: null };
const ALL = { fromMs: unixMs(0), toMs: unixMs(2), limit: 100 };

async function after(additions: number) {
  const disk = memoryProfile();
  const profile = bufferedProfile(disk);
  for (let added = 0; added < additions; added += 1) await profile.add([POINT]);
  return { disk, profile };
}

const test = suite("bufferedProfile");

test("writes the first addition, then fifteen at a time, and shows all", async () => {
  const { disk, profile } = await after(20);
  assert.is(disk.points.length, 16);
  assert.is((await profile.find(ALL)).length, 20);
});

test("what is cleared is not written later", async () => {
  const { profile } = await after(5);
  await profile.clear();
  assert.equal(await profile.find(ALL), []);
});

test("after a failure, each addition reports the state of the disk", async () => {
  const { disk, profile } = await after(15);
  disk.isFailing = true;
  await failsWith(() => profile.add([POINT]), "PROFILE_WRITE");
  await failsWith(() => profile.add([POINT]), "PROFILE_WRITE");
});

test.run();
