/** Tests switching the load profile off and on, on a real disk. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { allowedProfile } from "../../../../agent/adapters/rings/allowedProfile.ts";
import { profileRing } from "../../../../agent/adapters/rings/profileRing.ts";
import { unixMs } from "../../../../agent/core/units.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const test = suite("a profile that its household may forbid");

test("is deleted and stores nothing while it is off", () =>
  withTemporaryDirectory(async (directory) => {
    const ring = profileRing(directory, { keepDays: 35, maxMebibytes: 16 });
    const kept: number[][] = [];
    for (const [at, isAllowed] of [true, false, true].entries()) {
      const point = { atMs: unixMs(at), meter: 0, activePowerW: 1, importWh: 1, exportWh: 1 };
      await allowedProfile(ring, async () => isAllowed).add([point]);
      kept.push((await ring.find({ fromMs: unixMs(0), toMs: unixMs(9), limit: 9 })).map(({ atMs }) => atMs));
    }
    assert.equal(kept, [[0], [], [2]]);
  }));

test.run();
