/** The checks of `edso selftest`. Each one turns a measurement into findings, and passes only what was measured. */
import type { Finding } from "../../../api/diagnostics.ts";
import type { DiskProbe, MeterProbe, PortProbe, ProbeView } from "../../../api/selftest.ts";
import type { StatusView } from "../../../api/status.ts";
import { codeText } from "../../../codes/codes.ts";
import { OBSTACLE_CODES } from "../../../codes/health.ts";
import type { Config } from "../../../config/settings/schema.ts";
import type { Supervision, Watchdog } from "../../../ports/machine.ts";
import { meterInStatus } from "./configuredMeter.ts";
import { findingsOf } from "./finding.ts";

/** A consensus vote waits for a flush, so a card that stalls for this long slows down the whole street. */
const SLOW_FLUSH_MS = 1_000;
const NUMBERED = /^\/dev\/tty(USB|ACM)\d/;
const TEST_IN_DAYLIGHT = "an inverter may switch itself off at night, so test again in daylight";
/** What each error of open(2) means for the service, and what to do. */
const PORT_ERRORS: Readonly<Record<string, readonly [says: string, next: string]>> = {
  ENOENT: ["does not exist", "plug in the adapter, or enable the HAT with `sudo edso board enable`"],
  EACCES: ["does not belong to the service's group", "give the port to the group edso with a udev rule"],
  EPERM: [
    "is blocked by the service's sandbox",
    "add DeviceAllow= for it with `sudo systemctl edit` for edso and edso-page",
  ],
};

/** Identifies the board by the `model` of its device tree. */
export function checkBoard(model: string | null, kernel: string): Finding {
  const { ok, unknown } = findingsOf("board");
  return model === null
    ? unknown(`not checked, because this computer has no device tree; kernel ${kernel}`)
    : ok(`${model}, kernel ${kernel}`);
}

/** Checks that the agent that ran the tests is the process of edso.service. */
export function checkService({ processId }: ProbeView, supervision: Supervision | null): Finding {
  const { ok, warn } = findingsOf("agent");
  return supervision?.serviceProcessId === processId
    ? ok("edso.service tested the ports, meters and disk with its own rights")
    : warn("SELFTEST_NOT_SERVICE");
}

export function checkProbedPort({ port, isSerial, errno, isConsole }: PortProbe): Finding {
  const { ok, unknown, warn, fail } = findingsOf("port");
  if (!isSerial) return unknown(`${port} is a network address, so only its meters are checked`);
  if (errno !== null) {
    const [says, next] = PORT_ERRORS[errno] ?? [`cannot be opened (${errno})`];
    return fail("DRIVER_PORT_OPEN", `${port} ${says}`, next);
  }
  if (isConsole) return fail("PORT_IS_CONSOLE", `the kernel writes its messages to ${port}`);
  return NUMBERED.test(port) ? warn("PORT_NAME_UNSTABLE") : ok(`the agent can open ${port}`);
}

export function checkProbedMeter(probe: MeterProbe, { meters, points = [], health }: StatusView): Finding {
  const { ok, unknown, warn, fail } = findingsOf("meter");
  const { reads, badResponses, slowestMs, code } = probe;
  const name = `${probe.name}, unit ${probe.unitId}`;
  const shown = meterInStatus({ meters, points }, probe);
  if (code === "DRIVER_PORT_LENT")
    return unknown(`${name}: not checked, because another command uses its bus`);
  if (code !== null) {
    const says = `${name}: read ${reads + 1} failed: ${codeText(code)?.what ?? code}`;
    // `edso doctor` finds no fault in an inverter that is asleep.
    const isAsleep =
      shown?.role === "generation" && health?.faults.some((one) => one.code === "METER_ASLEEP");
    return fail(
      "METER_UNREADABLE",
      says,
      isAsleep ? TEST_IN_DAYLIGHT : "find the cause with `sudo edso doctor`",
    );
  }
  if (reads === 0) return unknown(`${name}: not checked, because the other meters took all the time`);
  const other = shown?.answeredBy;
  if (other) return fail("METER_OTHER", `${name}: found serial number ${other}, expected ${probe.serial}`);
  if (badResponses > 0)
    return warn("METER_UNRELIABLE", `${name}: ${badResponses} bad responses in ${reads} reads`);
  return ok(`${name}: ${reads} reads without an error, the slowest in ${slowestMs} ms`);
}

export function checkProbedDisk(probe: DiskProbe): Finding {
  const { ok, unknown, warn, fail } = findingsOf("disk");
  const { outcome, errno, writtenBytes, medianFlushMs, slowestFlushMs } = probe;
  const wrote = `wrote ${writtenBytes / 1024} KiB`;
  const latency = `a flush takes ${medianFlushMs} ms, at most ${slowestFlushMs} ms`;
  switch (outcome) {
    case "in-memory":
      return fail("DISK_TEST_FAILED", "the data directory is in memory", "move the data directory to a disk");
    case "no-space":
      return unknown("not checked, because too little space is free; run `sudo edso doctor`");
    case "failed":
      return fail("DISK_TEST_FAILED", `the test file could not be written or read (${errno})`);
    case "differs":
      return fail("DISK_TEST_FAILED", "the disk returned different data from what was written");
    case "cached":
    case "verified":
      if ((slowestFlushMs ?? 0) >= SLOW_FLUSH_MS) return warn("DISK_SLOW", `${wrote}; ${latency}`);
      return outcome === "verified"
        ? ok(`${wrote} and read it back from the disk; ${latency}`)
        : unknown(`${wrote}, but this file system cannot read past its cache; ${latency}`);
    default:
      return outcome satisfies never;
  }
}

/**
 * Checks that both watchdogs are being reset. It does not let either expire.
 *
 * @param isService true if the agent is running as edso.service
 */
export function checkWatchdogs(supervision: Supervision | null, isService: boolean): readonly Finding[] {
  const { unknown } = findingsOf("watchdog");
  if (supervision === null) return [unknown("not checked, because systemd does not respond")];
  return [
    checkWatchdog("the board's watchdog", supervision.hardware),
    isService
      ? checkWatchdog("the service's watchdog", supervision.service)
      : unknown("the service's watchdog was not checked, because edso.service did not run the tests"),
  ];
}

/** Checks that the kernel enforces the memory limit of edso.service. It does not let the service reach the limit. */
export function checkMemoryLimit(supervision: Supervision | null): Finding {
  const { ok, unknown, warn } = findingsOf("memory");
  if (supervision === null) return unknown("not checked, because systemd does not respond");
  if (supervision.memoryLimit === null)
    return unknown("not checked, because edso.service has no memory limit");
  const limit = `the service's limit of ${Math.round(supervision.memoryLimit.bytes / 2 ** 20)} MiB`;
  return supervision.memoryLimit.isEnforced
    ? ok(`the kernel enforces ${limit}`)
    : warn("MEMORY_LIMIT_OFF", `the kernel ignores ${limit}`);
}

/** Checks the source of the agent's time. The agent's own faults of the clock take precedence. */
export function checkTimeSource({ clock, health }: StatusView, config: Config): readonly Finding[] {
  const { ok, unknown, fail } = findingsOf("clock");
  const faults = (health?.faults ?? []).filter(
    ({ part, severity }) => part === "clock" && severity !== "info",
  );
  if (faults.length > 0)
    return faults.map(({ severity, code, says, next }) => {
      return { check: "clock", state: severity === "error" ? "fail" : "warn", says, code, next };
    });
  if (config.clock.trust === "assume") return [unknown("not checked, because clock.trust is assume")];
  if (clock === "peers")
    return [unknown("no time server has answered yet, so the agent uses its neighbours' time")];
  return [clock === "synchronised" ? ok("the clock has been set since boot") : fail("CLOCK_NOT_SET")];
}

export function checkRtc({ rtc }: ProbeView, { clock }: StatusView, config: Config): Finding {
  const { ok, unknown, warn, fail } = findingsOf("rtc");
  const isNeeded = config.clock.trust === "rtc";
  if (rtc === null)
    return isNeeded
      ? fail(
          "RTC_WRONG",
          "clock.trust is rtc, but there is no real-time clock",
          "enable it with `sudo edso board enable`",
        )
      : unknown("not checked, because this board has no real-time clock");
  if (rtc.agrees) return ok("the real-time clock agrees with the system's clock");
  if (rtc.aheadMs !== null && clock !== "synchronised" && !isNeeded)
    return unknown("not checked, because the system's clock has not been set");
  const off =
    rtc.aheadMs === null ? "cannot be read" : `is off by ${Math.round(Math.abs(rtc.aheadMs) / 1000)} s`;
  return (isNeeded ? fail : warn)("RTC_WRONG", `the real-time clock ${off}`);
}

/** Checks the gateway's own side of automatic connections. A failure is a warning, because other routes may work. */
export function checkAutoConnect({ autoConnect }: Pick<ProbeView, "autoConnect">): Finding {
  const { ok, unknown, warn } = findingsOf("connect");
  if (autoConnect === undefined) return unknown("not checked, because automatic connections are off");

  const { dht, isFindable, isSymmetric, obstacle } = autoConnect;
  if (dht === "no-nodes")
    return warn(
      "REACH_DHT_AWAY",
      "automatic connections have no bootstrap nodes, because only the Debian package has a default",
      "set `bootstrapNodes` (see docs/reference/protocol/automatic-connections.md#bootstrap-nodes)",
    );
  if (dht === "not-started")
    return warn(
      "REACH_DHT_AWAY",
      "this system cannot load the native modules of automatic connections",
      "use a 64-bit system with glibc 2.33 or later, such as Debian 12, or use an open port or a relay",
    );
  if (obstacle) return warn(OBSTACLE_CODES[obstacle]);
  if (dht === "unreachable") return warn("REACH_DHT_AWAY", "the DHT does not respond");
  if (!isFindable) return warn("REACH_DHT_AWAY", "the DHT responds, but this gateway cannot be found in it");
  if (isSymmetric)
    return warn(
      "REACH_RELAY_NEEDED",
      "this gateway can be found in the DHT, but is behind symmetric NAT",
      "no action is needed if at least one home passes this check; otherwise set up a relay (see docs/guides/add-a-home.md#run-a-relay)",
    );
  return ok("this gateway can be found in the DHT, so automatic connections can work");
}

function checkWatchdog(name: string, watchdog: Watchdog | null): Finding {
  const { ok, fail } = findingsOf("watchdog");
  if (watchdog === null) return fail("WATCHDOG_OFF", `${name} is not enabled`);
  const { timeoutMs, resetAgoMs } = watchdog;
  if (resetAgoMs === null || resetAgoMs > timeoutMs)
    return fail("WATCHDOG_OFF", `${name} is enabled, but is not running`);
  return ok(`${name} is running, with a timeout of ${timeoutMs / 1000} s`);
}
