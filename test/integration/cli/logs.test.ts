/** Tests `edso logs` on a journal that systemd's own programs write and read, and the other queries to Linux. */
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { chmod, mkdir, writeFile } from "node:fs/promises";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { linuxMachine } from "../../../agent/adapters/machine/linuxMachine.ts";
import { logView } from "../../../agent/api/diagnostics.ts";
import type { Machine } from "../../../agent/ports/machine.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { unprivileged } from "../../support/base/unprivileged.ts";
import { type CliOverrides, edso, SOUND_MACHINE } from "../../support/commands/cliWorld.ts";
import { hasPrograms } from "../../support/runner/hasPrograms.ts";

type Line = readonly [minute: number, priority: number, message: string, unit?: string];

const WRITER = "/lib/systemd/systemd-journal-remote";
const machine: Machine = { ...SOUND_MACHINE, ...linuxMachine() };
const LINES: readonly Line[] = [
  [1, 6, '{"event":"metering.began"}'],
  [2, 3, '{"event":"meter.silent","code":"DRIVER_TIMEOUT","unitId":1}'],
  [3, 3, "of another", "ssh.service"],
  [4, 4, '{"event":"page.door.closed"}', "edso-page.service"],
  [5, 6, '{"event":"meter.back"}'],
  [6, 3, "{\u001b[2J"],
];
const SELECTED = {
  "-n 9": "metering.began meter.silent page.door.closed meter.back service",
  meter: "meter.silent meter.back",
  "meter page -n 2": "page.door.closed meter.back",
  "--code driver": "meter.silent",
  "--level error --since 9000d": "meter.silent service",
  "--since 2025-01-01T00:03Z --until 2025-01-01T00:04:30Z": "page.door.closed",
};

const logs = suite("edso logs");

if (hasPrograms("the journal", WRITER, "journalctl")) {
  logs("selects by subsystem, code, level, time and count", () =>
    withJournal(async (directory) => {
      for (const [words, events] of Object.entries(SELECTED))
        assert.is(eventsIn((await read(directory, `${words} --json`)).out), events);
    }),
  );

  logs("explains a code, keeps text inert, and names the subsystems when nothing is found", () =>
    withJournal(async (directory) => {
      const { out, error } = await read(directory, "--level error");
      assert.match(out, /error meter.silent DRIVER_TIMEOUT unitId=1\n.* service \{\\u\{1b\}\[2J\n$/);
      assert.match(error, "check that the device has power");
      assert.match((await read(directory, "metre")).error, "meter, metering, page, service");
    }),
  );

  logs("gives no advice about RS-485 wires for an event that has its own hint", () =>
    withJournal(async (directory) => {
      write(directory, [
        [7, 3, '{"event":"meter.silent","code":"DRIVER_TIMEOUT","hint":"check the P1 cable"}'],
      ]);
      const { out, error } = await read(directory, "-n 1");
      assert.match(out, "check the P1 cable");
      assert.not.match(error, "wires");
    }),
  );

  logs("follows without losing or repeating a line that comes in between", () =>
    withJournal(async (directory) => {
      let interrupt = (_: "SIGINT") => {};
      const followJournal: Machine["followJournal"] = async function* (...args) {
        write(directory, [[7, 6, '{"event":"agent.stopped"}']]);
        for await (const entry of machine.followJournal(...args)) {
          yield entry;
          interrupt("SIGINT");
        }
      };
      const onListen = (listener: typeof interrupt) => {
        interrupt = listener;
      };
      const { out, exit } = await read(directory, "-f -n 1 --since 9000d --json", {
        machine: { ...machine, followJournal },
        onListen,
      });
      assert.equal([eventsIn(out), exit], ["service agent.stopped", 0]);
    }),
  );

  logs("an invalid time and a missing or unreadable journal are errors, not an empty log", () =>
    withJournal(async (directory) => {
      assert.match((await read(directory, "--since soon")).error, "LOGS_TIME");
      assert.match((await read(directory, "--code DRIVER_TIMEOT")).error, "did you mean DRIVER_TIMEOUT?");
      await mkdir(join(directory, "none"));
      assert.match((await read(join(directory, "none"), "meter")).error, "LOGS_NO_JOURNAL");
      await chmod(directory, 0o755);
      await chmod(join(directory, "one.journal"), 0);
      const { error } = await unprivileged(() => read(directory, "meter"));
      assert.match(error, "LOGS_FORBIDDEN", error);
    }),
  );
}

logs("a port is listed and answers while somebody listens, and refuses afterwards", async () => {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const seen = [
    (await machine.listening()).find((one) => one.port === port),
    await machine.dial("127.0.0.1", port),
  ];
  await once(server.close(), "close");
  assert.equal(
    [...seen, await machine.dial("127.0.0.1", port)],
    [{ port, isLoopback: true }, "answers", "refuses"],
  );
});

logs("under-voltage is read from the board's sensor, and unknown without one", () =>
  withTemporaryDirectory(async (sensors) => {
    await mkdir(join(sensors, "hwmon1"));
    assert.is(await linuxMachine(sensors).power(), null);
    await writeFile(join(sensors, "hwmon1/name"), "rpi_volt\n");
    for (const alarm of [0, 1]) {
      await writeFile(join(sensors, "hwmon1/in0_lcrit_alarm"), `${alarm}\n`);
      assert.is((await linuxMachine(sensors).power())?.isLow, alarm === 1);
    }
  }),
);

logs.run();

function withJournal(use: (directory: string) => Promise<void>): Promise<void> {
  return withTemporaryDirectory((directory) => {
    write(directory, LINES);
    return use(directory);
  });
}

function write(directory: string, lines: readonly Line[]): void {
  const entries = lines.map(([minute, priority, message, unit = "edso.service"]) => {
    const times = `__REALTIME_TIMESTAMP=${Date.UTC(2025, 0, 1, 0, minute)}000\n__MONOTONIC_TIMESTAMP=${minute}`;
    return `${times}\n_BOOT_ID=${"1".repeat(32)}\n_SYSTEMD_UNIT=${unit}\nPRIORITY=${priority}\nMESSAGE=${message}\n\n`;
  });
  execFileSync(WRITER, ["-o", join(directory, "one.journal"), "-"], {
    input: entries.join(""),
    stdio: "pipe",
  });
}

function read(directory: string, words: string, more: CliOverrides = {}) {
  return edso(["logs", "--journal", directory, ...words.split(" ")], { machine, ...more });
}

function eventsIn(out: string): string {
  return (out.match(/.+/g) ?? []).map((line) => logView.parse(JSON.parse(line)).event).join(" ");
}
