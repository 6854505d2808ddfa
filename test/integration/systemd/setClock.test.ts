/** The web UI's clock client, together with the script behind edso-clock.socket. The system clock is never set. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { connect } from "node:net";
import { dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { CLOCK_MARKERS, CLOCK_QUERIES } from "../../../agent/adapters/clock/clockEvidence.ts";
import { settableClock } from "../../../agent/adapters/clock/settableClock.ts";
import type { ClockStep } from "../../../agent/ports/settableClock.ts";
import { systemFiles, unitsOf } from "../../../deploy/deb/systemFiles.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { until } from "../../support/base/until.ts";

const REPOSITORY = fileURLToPath(new URL("../../../", import.meta.url));
const SCRIPT = "systemd/bin/set-clock";
const PHONE_MS = Date.UTC(2026, 2, 2, 13, 0, 0, 250);

type Service = {
  readonly root: string;
  readonly socketPath: string;
  step(toMs: number): Promise<ClockStep>;
  /** Installs a stand-in for a program. It records its arguments and exits with the given status. */
  install(program: string, status: number): Promise<void>;
  calls(): Promise<readonly string[]>;
};

/** Starts the script for each connection, as systemd does. Its PATH holds nothing but the stand-ins. */
function withService(use: (service: Service) => Promise<void>): Promise<void> {
  return withTemporaryDirectory(async (root) => {
    const socketPath = join(root, "clock.sock");
    const log = join(root, "calls");
    const install = (program: string, status: number) =>
      writeFile(
        join(root, program),
        `#!/bin/sh\necho ${program} "$@" | /usr/bin/tee -a ${log}\nexit ${status}\n`,
        {
          mode: 0o755,
        },
      );
    const calls = async () => (await readFile(log, "utf8").catch(() => "")).split("\n").filter(Boolean);
    const script = ["/usr/bin/env", `PATH=${root}`, join(REPOSITORY, SCRIPT), root];
    const socket = spawn("systemd-socket-activate", ["--inetd", "--accept", "-l", socketPath, ...script], {
      env: { ...process.env, SYSTEMD_LOG_LEVEL: "info", SYSTEMD_LOG_TARGET: "console" },
      stdio: ["ignore", "ignore", "pipe"],
    });
    const closed = once(socket, "close");
    let logged = "";
    socket.stderr.on("data", (chunk) => {
      logged += chunk;
    });
    try {
      await until("the socket listens", () => logged.includes("Listening on"));
      await use({ root, socketPath, install, calls, step: clientOf(root, socketPath).step });
    } finally {
      socket.kill();
      await closed;
    }
  });
}

function clientOf(dataDirectory: string, socketPath: string) {
  return settableClock({ dataDirectory, socketPath, trust: () => "assume" });
}

/** Creates the device's file, and a `perl` that starts the real one after `prefix`. */
async function addRtc(root: string, prefix: string): Promise<void> {
  await mkdir(join(root, "dev"));
  await writeFile(join(root, "dev/rtc0"), "");
  await writeFile(join(root, "perl"), `#!/bin/sh\n${prefix} /usr/bin/perl "$@"\n`, { mode: 0o755 });
}

const test = suite("the service that sets the clock");

test("sets the system clock", () =>
  withService(async ({ step, install, calls }) => {
    await install("date", 0);
    assert.is(await step(PHONE_MS), "set");
    assert.equal(await calls(), ["date --utc --set @1772456400.250"]);
  }));

test("stores a confirmed time in the real-time clock as UTC, without hwclock", () =>
  withService(async ({ root, socketPath }) => {
    // A plain file stands for the device. strace decodes the request, and answers it in the kernel's place.
    const trace = join(root, "trace");
    const strace = `/usr/bin/strace -o ${trace} -P ${root}/dev/rtc0 -e inject=ioctl:retval=0`;
    await addRtc(root, `TZ=XXX-5 exec ${strace}`);

    const beforeMs = Date.now();
    await clientOf(root, socketPath).confirm();
    const afterMs = Date.now();

    const [request = ""] = /RTC_SET_TIME, .*/.exec(await readFile(trace, "utf8")) ?? [];
    const field = (name: string) => Number(new RegExp(`tm_${name}=(\\d+)`).exec(request)?.[1]);
    const storedMs = Date.UTC(1900 + field("year"), ...["mon", "mday", "hour", "min", "sec"].map(field));
    assert.ok(storedMs > beforeMs - 2_000 && storedMs <= afterMs, request);
  }));

test("says whether the real-time clock is missing or refuses, and confirms the time all the same", () =>
  withService(async ({ root, socketPath }) => {
    const store = () => text(connect({ path: socketPath }).end("store\n"));
    assert.is(await store(), "absent\n");
    await addRtc(root, "exec");
    assert.is(await store(), "refused\n");
    await clientOf(root, socketPath).confirm();
  }));

test("leaves a clock alone on all evidence that the agent accepts", async () => {
  for (const marker of CLOCK_MARKERS)
    await withService(async ({ root, step, install, calls }) => {
      await install("date", 0);
      await mkdir(dirname(join(root, marker)), { recursive: true });
      await writeFile(join(root, marker), "");
      assert.equal([await step(PHONE_MS), await calls()], ["synchronised", []]);
    });
  for (const { program, args } of CLOCK_QUERIES)
    await withService(async ({ step, install, calls }) => {
      await Promise.all([install("date", 0), install(program, 0)]);
      assert.equal([await step(PHONE_MS), await calls()], ["synchronised", [[program, ...args].join(" ")]]);
      await install(program, 1);
      assert.is(await step(PHONE_MS), "set");
    });
});

test("refuses anything but a plausible time", () =>
  withService(async ({ socketPath, step, install, calls }) => {
    await install("date", 0);
    for (const toMs of [0, Date.UTC(2020, 0), Date.UTC(2100, 0)]) assert.is(await step(toMs), "unavailable");
    for (const line of ["", "\n", "tomorrow\n", "1772456400\n", "1772456400.250 +1 day\n", "1772456400.250"])
      assert.is(await text(connect({ path: socketPath }).end(line)), "refused\n", line);
    assert.equal(await calls(), []);
  }));

test("reports a clock that cannot be set, and a missing service", () =>
  withService(async ({ root, step, install }) => {
    await install("date", 1);
    assert.is(await step(PHONE_MS), "unavailable");
    assert.is(await clientOf(root, join(root, "missing.sock")).step(PHONE_MS), "unavailable");
  }));

test("the package installs the units and the script, and does not try to stop the template", async () => {
  const installed = new Map(systemFiles(REPOSITORY).map((file) => [file.from, file]));
  const unit = "systemd/edso-clock@.service";
  assert.ok(installed.has(unit));
  assert.match(await readFile(join(REPOSITORY, unit), "utf8"), `ExecStart=/${installed.get(SCRIPT)?.to}\n`);
  assert.is(installed.get(SCRIPT)?.mode, 0o755);
  assert.equal(
    unitsOf(REPOSITORY).all.filter((name) => name.startsWith("edso-clock")),
    ["edso-clock.socket"],
  );
});

test.run();
