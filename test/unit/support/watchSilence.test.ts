import { test } from "uvu";
import * as assert from "uvu/assert";
import { watchSilence } from "../../support/runner/watchSilence.ts";

/** Returns the number of looks, of 1 ms each, after which a limit of 60 ms ends a file that computes so much in each. */
function looksUntilHang(cpuMsEach: number, printsAt = 0): Promise<number> {
  return new Promise((resolve) => {
    let looks = 0;
    const activity = () => {
      if (looks++ === printsAt) watch.restart();
      return { isBusy: cpuMsEach > 0, cpuMs: looks * cpuMsEach };
    };
    const watch = watchSilence(60, activity, () => resolve(looks));
  });
}

test("a file that idles or has whole cores is ended at the limit, which output restarts", async () => {
  assert.equal(
    await Promise.all([looksUntilHang(0), looksUntilHang(2), looksUntilHang(0, 30)]),
    [60, 60, 90],
  );
});

test("a file that gets a quarter of a core can compute as much as on an idle machine", async () => {
  assert.is(await looksUntilHang(0.25), 240);
});

test.run();
