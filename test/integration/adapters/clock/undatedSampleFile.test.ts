/** The file of undated samples, between real processes. */
import { execFile } from "node:child_process";
import { readdir, stat, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { undatedSampleFile } from "../../../../agent/adapters/clock/undatedSampleFile.ts";
import { monotonicMs } from "../../../../agent/base/timers.ts";
import { intervalIndex } from "../../../../agent/core/units.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const ADAPTER = join(import.meta.dirname, "../../../../agent/adapters/clock/undatedSampleFile.ts");
const SAMPLES = {
  key: "key",
  firstSignable: intervalIndex(7),
  fromMs: 1,
  toMs: 2,
  series: [{ numbers: Float64Array.of(1.5, Number.NaN, 2 ** 40), periodMs: 900_000 }],
};

const test = suite("the file of undated samples");

test("places the time 0 of another process between the start and the end of that process", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "samples");
    const program = `
      const { undatedSampleFile } = await import(${JSON.stringify(ADAPTER)});
      await undatedSampleFile(process.argv[1]).add({ series: [{ numbers: Float64Array.of(0) }] });`;
    const startMs = monotonicMs();
    await promisify(execFile)(process.execPath, ["--input-type=module", "-e", program, path]);
    const endMs = monotonicMs();

    const [loaded] = await undatedSampleFile(path).load();
    const atMs = loaded!.series[0]!.numbers[0]! + loaded!.shiftMs;
    assert.ok(startMs < atMs && atMs < endMs, `${atMs} is not between ${startMs} and ${endMs}`);
  }));

test("gives nothing without a boot id, skips a damaged batch, marks earlier boots, and can be deleted", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "samples");
    const bootIdFile = join(directory, "boot_id");
    const store = undatedSampleFile(path, bootIdFile);
    assert.equal(await store.load(), []);
    await store.add(SAMPLES);
    assert.equal(await store.load(), []);

    await writeFile(bootIdFile, "11111111-2222-3333-4444-555555555555\n");
    await store.add(SAMPLES);
    const { shiftMs: _shiftMs, ...loaded } = (await store.load())[0]!;
    assert.equal(
      { ...loaded, series: loaded.series.map(({ numbers, periodMs }) => [numbers.join(), periodMs]) },
      { ...SAMPLES, series: [["1.5,NaN,1099511627776", 900_000]] },
    );

    await store.add({ ...SAMPLES, key: "cut short" });
    await truncate(path, (await stat(path)).size - 21);
    await store.add({ ...SAMPLES, key: "last" });
    assert.equal(
      (await store.load()).map(({ key }) => key),
      ["key", "last"],
    );
    assert.is((await stat(path)).mode & 0o777, 0o600);

    await writeFile(bootIdFile, "99999999-2222-3333-4444-555555555555\n");
    await store.add(SAMPLES);
    assert.equal(
      (await store.load()).map(({ earlierBoot }) => earlierBoot?.slice(0, 8)),
      ["11111111", "11111111", undefined],
    );
    await store.clear();
    assert.equal(await readdir(directory), ["boot_id"]);
  }));

test.run();
