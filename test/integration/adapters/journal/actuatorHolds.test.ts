/** Tests the record of actuator holds on a real disk. It survives a restart, and damage is detected. */
import { readFile, rm, stat, truncate, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openActuatorHolds } from "../../../../agent/adapters/journal/actuatorHolds.ts";
import { unixMs } from "../../../../agent/core/units.ts";
import { failsWith } from "../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const test = suite("actuator holds");
/** This is more than a single read of a file can return. */
const HUGE_BYTES = 3 * 2 ** 30;
const HOLD = { before: [0, 65_535], endsAtMs: unixMs(60_000), liftsItself: false };

test("are restored after a restart as they were last stored, each under its name", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "actuators.json");
    const holds = await openActuatorHolds(path);
    assert.equal([holds.isDamaged, holds.of("one").held()], [false, null]);
    await Promise.all([
      holds.of("one").keep({ ...HOLD, before: [1] }),
      holds.of("two").keep({ ...HOLD, liftsItself: true }),
      holds.of("one").keep(HOLD),
      holds.of("three").keep(HOLD),
      holds.of("three").keep(null),
    ]);
    const next = await openActuatorHolds(path);
    assert.equal(
      ["one", "two", "three"].map((name) => next.of(name).held()),
      [HOLD, { ...HOLD, liftsItself: true }, null],
    );
  }));

test("change in place, each in its own sector, and are not written when they stay as they are", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "actuators.json");
    const holds = await openActuatorHolds(path);
    const names = ["/dev/ttyUSB0 1", "/dev/Zähler 2", "/dev/ttyUSB0 3"];
    for (const name of names) await holds.of(name).keep(HOLD);
    const { ino } = await stat(path);
    const before = await readFile(path);
    const limited = { ...HOLD, liftsItself: true, shownPermille: 405 };
    await holds.of(names[1]!).keep(limited);
    const after = await readFile(path);
    const isSame = (at: number) => before.subarray(at, at + 512).equals(after.subarray(at, at + 512));
    assert.equal(
      [(await stat(path)).ino, after.length, [0, 512, 1024].map(isSame)],
      [ino, 1536, [true, false, true]],
    );
    assert.equal(JSON.parse(`${after}`)[1], [names[1], limited]);
    await utimes(path, 0, 0);
    await holds.of(names[1]!).keep({ ...limited });
    assert.is((await stat(path)).mtimeMs, 0);
  }));

test("are rewritten completely if more than a sector changes, or if the file is missing or truncated", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "actuators.json");
    const holds = await openActuatorHolds(path);
    const long = "x".repeat(470);
    for (const name of [long, "two"]) await holds.of(name).keep(HOLD);
    const { ino } = await stat(path);
    await holds.of(long).keep({ ...HOLD, before: [] });
    assert.is.not((await stat(path)).ino, ino);
    for (const [endsAtMs, harm] of [rm, truncate].entries()) {
      await harm(path);
      await holds.of("two").keep({ ...HOLD, endsAtMs: unixMs(endsAtMs) });
      const next = await openActuatorHolds(path);
      assert.equal([next.of(long).held()?.before, next.of("two").held()?.endsAtMs], [[], endsAtMs]);
    }
  }));

test("that cannot be parsed are discarded and reported", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "actuators.json");
    await (await openActuatorHolds(path)).of("one").keep(HOLD);
    const sound = await readFile(path, "utf8");
    const damaged = [
      sound.slice(1),
      sound.replace("60000", "-1"),
      sound.replace("65535", "65536"),
      sound.replace("false", "0"),
      "{}",
      " ".repeat(65_537),
    ];
    for (const text of damaged) {
      await writeFile(path, text);
      const holds = await openActuatorHolds(path);
      assert.equal([holds.isDamaged, holds.of("one").held()], [true, null], text);
    }
  }));

test("are discarded without reading the file if its size is wrong", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "actuators.json");
    await (await openActuatorHolds(path)).of("one").keep(HOLD);
    await truncate(path, HUGE_BYTES);
    assert.is((await openActuatorHolds(path)).isDamaged, true);
  }));

test("fail to be stored when the disk refuses the write", () =>
  withTemporaryDirectory(async (directory) => {
    const holds = await openActuatorHolds(join(directory, "gone", "actuators.json"));
    await failsWith(() => holds.of("one").keep(HOLD), "JOURNAL_WRITE");
    await failsWith(() => openActuatorHolds(directory), "JOURNAL_READ");
  }));

test("reports a hold of an actuator that is no longer configured", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "actuators.json");
    const before = await openActuatorHolds(path);
    const hold = { before: [0], endsAtMs: unixMs(1), liftsItself: true, shownPermille: 300 };
    for (const name of ["kept", "moved"]) await before.of(name).keep(hold);
    const holds = await openActuatorHolds(path);
    assert.equal([holds.of("kept").held(), holds.unclaimed()], [hold, ["moved"]]);
  }));

test.run();
