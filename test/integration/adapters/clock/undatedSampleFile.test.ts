/** The file of undated samples, between real processes. */
import { execFile } from "node:child_process";
import { readdir, writeFile } from "node:fs/promises";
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
  series: [{ numbers: Float64Array.of(1.5, Number.NaN, 2 ** 40), periodMs: 900_000 }],
};

const test = suite("the file of undated samples");

test("places the time 0 of another process between the start and the end of that process", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "samples");
    const program = `
      const { undatedSampleFile } = await import(${JSON.stringify(ADAPTER)});
      await undatedSampleFile(process.argv[1]).keep({ series: [{ numbers: Float64Array.of(0) }] });`;
    const startMs = monotonicMs();
    await promisify(execFile)(process.execPath, ["--input-type=module", "-e", program, path]);
    const endMs = monotonicMs();

    const loaded = await undatedSampleFile(path).load();
    const atMs = loaded!.series[0]!.numbers[0]! + loaded!.shiftMs;
    assert.ok(startMs < atMs && atMs < endMs, `${atMs} is not between ${startMs} and ${endMs}`);
  }));

test("gives nothing after a reboot, without a boot id, or if it is damaged, and can be deleted", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "samples");
    const bootIdFile = join(directory, "boot_id");
    const store = undatedSampleFile(path, bootIdFile);
    await store.keep(SAMPLES);
    assert.is(await store.load(), null);

    await writeFile(bootIdFile, "11111111-2222-3333-4444-555555555555\n");
    await store.keep(SAMPLES);
    const { shiftMs: _shiftMs, ...loaded } = (await store.load())!;
    assert.equal(
      { ...loaded, series: loaded.series.map(({ numbers, periodMs }) => [numbers.join(), periodMs]) },
      { ...SAMPLES, series: [["1.5,NaN,1099511627776", 900_000]] },
    );

    await writeFile(bootIdFile, "99999999-2222-3333-4444-555555555555\n");
    assert.is(await store.load(), null);
    await writeFile(path, "damaged");
    assert.is(await store.load(), null);
    await store.keep(null);
    assert.equal(await readdir(directory), ["boot_id"]);
  }));

test.run();
