/** The agent's measurements for `edso selftest`, on a real file system and a simulated bus. */
import { open, readdir, realpath, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { probeDisk } from "../../../agent/adapters/machine/diskProbe.ts";
import { probeSerialPort } from "../../../agent/adapters/machine/portProbe.ts";
import { supervisionIn } from "../../../agent/adapters/machine/supervision.ts";
import { type ProbedMeter, probeMeters } from "../../../agent/services/metering/meterProbe.ts";
import { openLine } from "../../../drivers/line.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import {
  QUICK_SDM630,
  QUICK_TUNING,
  SETTINGS,
  startThreeMeters,
  systemNowMs,
} from "../../support/devices/simulatedLine.ts";
import { simulateTimers } from "../../support/fakes/simulatedTimers.ts";
import { leaveOut } from "../../support/runner/leaveOut.ts";

const test = suite("probes of the hardware");
simulateTimers(test);

/** Opens files whose writes are changed by `damage`, as a failing card would. */
function opening(damage: (piece: Buffer) => Buffer): typeof open {
  return async (...given) => {
    const file = await open(...given);
    const write = file.writeFile.bind(file);
    return Object.assign(file, {
      writeFile: async (piece: Buffer) => write(damage(piece)),
      datasync: async () => {},
    });
  };
}

test("a disk returns what was written, a failing one is found, and no file stays", () =>
  withTemporaryDirectory(async (directory) => {
    const sound = await probeDisk(directory);
    if (sound.outcome === "in-memory" || sound.outcome === "cached")
      return leaveOut(
        "reading a disk past its cache",
        "the temporary directory does not support direct reads",
      );
    assert.is(sound.outcome, "verified");
    assert.ok(sound.writtenBytes > 0 && sound.writtenBytes <= 4 * 1024 * 1024);
    let written = 0;
    const lastBitFlipped = (piece: Buffer) =>
      ++written === 64 ? Buffer.concat([piece.subarray(0, -1), Buffer.of((piece.at(-1) ?? 0) ^ 1)]) : piece;
    assert.is((await probeDisk(directory, opening(lastBitFlipped))).outcome, "differs");
    const readOnly = () => {
      throw Object.assign(new Error("read-only"), { code: "EROFS" });
    };
    const failed = await probeDisk(directory, opening(readOnly));
    assert.equal([failed.outcome, failed.errno, await readdir(directory)], ["failed", "EROFS", []]);
  }));

test("a directory in memory is not taken for a disk", async () => {
  assert.is((await probeDisk("/dev/shm")).outcome, "in-memory");
});

test("ports and meters are tested on a bus that is in use", () =>
  withTemporaryDirectory(async (directory) => {
    const bus = await startThreeMeters();
    const line = await openLine({
      ...SETTINGS,
      path: bus.path,
      nowMs: systemNowMs,
      onEvent: () => {},
      tuning: QUICK_TUNING,
    });
    try {
      const consoles = join(directory, "active");
      await writeFile(consoles, `tty1 ${basename(await realpath(bus.path))}\n`);
      assert.equal(await probeSerialPort(bus.path, consoles), {
        port: bus.path,
        isSerial: true,
        errno: null,
        isConsole: true,
      });
      const missing = await probeSerialPort(join(directory, "ttyUSB0"), consoles);
      assert.equal([missing.errno, missing.isConsole], ["ENOENT", false]);
      const meters = [1, 9].map((unitId): ProbedMeter => {
        const meter = line.meter({ definition: QUICK_SDM630, unitId });
        return { serial: "", name: "", definition: "", unitId, isUtility: false, meter };
      });
      const [present, absent] = await probeMeters(meters, { monotonicMs: () => performance.now() });
      assert.equal(
        [present?.reads, present?.code, absent?.reads, absent?.code],
        [10, null, 0, "DRIVER_TIMEOUT"],
      );
      assert.ok((absent?.badResponses ?? 0) > 0);
      // Each look at this clock takes a minute, so the time is over after the first meter's first read.
      let minutes = 0;
      const hurried = await probeMeters(meters, { monotonicMs: () => 60_000 * minutes++ });
      assert.equal(
        hurried.map(({ reads, code }) => [reads, code]),
        [
          [1, null],
          [0, null],
        ],
      );
    } finally {
      await line.close();
      await bus.stop();
    }
  }));

test("reads systemd's time spans, and its two ways to say never", () => {
  const shown = (lastPing: string) =>
    `RuntimeWatchdogUSec=1min 30s\nWatchdogLastPingTimestampMonotonic=${lastPing}\nMainPID=0\nWatchdogUSec=infinity\nWatchdogTimestampMonotonic=0\n`;
  assert.equal(supervisionIn(shown("95000000"), 100_000, true), {
    serviceProcessId: null,
    hardware: { timeoutMs: 90_000, resetAgoMs: 5_000 },
    service: null,
    memoryLimit: null,
  });
  for (const never of ["0", "18446744073709551615"])
    assert.is(supervisionIn(shown(never), 100_000, true).hardware?.resetAgoMs, null);
});

test("reads the service's memory limit, and its absence", () => {
  assert.equal(supervisionIn("MemoryMax=4096\n", 0, false).memoryLimit, { bytes: 4_096, isEnforced: false });
  assert.is(supervisionIn("MemoryMax=infinity\n", 0, true).memoryLimit, null);
});

test.run();
