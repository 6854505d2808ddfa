/** Finds the meters that are not being read or that warn, and tells a sleeping inverter from a fault. */
import { CODES, codeText } from "../../codes/codes.ts";
import { connectionAdvice, connectionKind } from "../../codes/connectionAdvice.ts";
import { MAIN_NAME } from "../../core/membership/meteringPoints.ts";
import type { UnixMs } from "../../core/units.ts";
import { IDLE_W, type LastSample, type MeteredMeter, maySleep } from "../metering/meterReader.ts";
import { type FoundFault, fault, sentence, someOf } from "./fault.ts";
import { isNightLong } from "./inverterSleep.ts";

/** A meter and what is currently shown for it. */
export type ShownMeter = {
  readonly meter: MeteredMeter & { readonly point?: string };
  readonly live: LastSample;
  /** True if the meter has responded in this run, or its energy is on the ledger. */
  readonly hasWorked: boolean;
};

/** The current time, how long the agent has been running, and the street's time zone if it has one. */
export type MeterTimes = {
  readonly nowMs: UnixMs;
  readonly runningMs: number;
  readonly timeZone?: string | undefined;
};

type Missing = ShownMeter & {
  readonly live: Extract<LastSample, { kind: "missing" }>;
  readonly lastedMs: number;
  /** True for an inverter that fell silent while it generated next to nothing. */
  readonly wasIdle: boolean;
  readonly isAsleep: boolean;
};

const CHECK_CABLE = "check the meter's power and its cable";
const CHECK_CONVERTER = "check the power and the network connection of the meter or its Modbus gateway";
const STAYS_ASLEEP = "no action is needed while snow or a very dark day keeps the inverter off; otherwise";
const NO_COUNTERS = "sends its power, but its counters have failed to arrive twice in a row.";
const ASK_UTILITY = "ask the utility to check the meter's clock and its list of counters";
const TEST_LINE = "check the connection and the settings with `edso meter test`";
/** A warning that passes sooner than this needs no installer. */
const LASTING_WARNING_MS = 15 * 60_000;
const CAUSE_AND_REMEDY = /^(.+?): (.+)$/;

/** Returns one fault for each missing port, one for each other meter that is not read, and the devices' warnings. */
export function meterFaults(meters: readonly ShownMeter[], times: MeterTimes): readonly FoundFault[] {
  // A home's meter with implausible values responds, and has a notice of its own.
  const missing = meters.flatMap(({ live, ...rest }): readonly Missing[] =>
    live.kind === "missing" && (live.doubted === undefined || rest.meter.point !== undefined)
      ? [missingOf({ ...rest, live }, times)]
      : [],
  );
  const portless = missing.filter((one) => hasLostPort(one) && !one.isAsleep);
  const ports = [...new Set(portless.map(({ meter }) => meter.port))];
  return [
    ...ports.map((port) => portFault(portless.filter(({ meter }) => meter.port === port))),
    ...missing.filter((one) => !portless.includes(one)).map(meterFault),
    ...meters.flatMap((one) => deviceWarning(one) ?? []),
    ...expiringTokens(meters),
  ];
}

/**
 * Returns true if a fault concerns an inverter that has not responded since. After a restart, a dead inverter looks
 * like a sleeping one until the next midday.
 */
export function concernsSilentInverter(
  meters: readonly ShownMeter[],
  { code, subject }: Pick<FoundFault, "code" | "subject">,
): boolean {
  const silent = meters.filter(({ meter, live }) => maySleep(meter) && live.kind !== "measured");
  if (code === "METER_UNREADABLE") return silent.some(({ meter }) => subjectOf(meter) === subject);
  return (
    code === "DRIVER_PORT_GONE" && silent.some(({ meter }) => isOnNetwork(meter) && meter.port === subject)
  );
}

function deviceWarning(one: ShownMeter): FoundFault | null {
  if (one.live.kind !== "measured") return null;
  const [, what, next] = CAUSE_AND_REMEDY.exec(one.live.sample.warning ?? "") ?? [];
  if (next === undefined) return null;
  const says = sentence(`${meterText(one)} may count wrongly: ${what}`);
  return fault("METER_WARNING", "warning", {
    subject: subjectOf(one.meter),
    says,
    next,
    afterMs: LASTING_WARNING_MS,
  });
}

/** The meters of one device share its token. */
function expiringTokens(meters: readonly ShownMeter[]): readonly FoundFault[] {
  const byPort = new Map<string, FoundFault>();
  for (const { meter, live } of meters) {
    const day = live.kind === "measured" ? live.sample.tokenExpiresOn : undefined;
    if (day === undefined || meter.port === undefined) continue;
    const says = `The token for ${meter.port} expires on ${day}.`;
    byPort.set(meter.port, fault("METER_TOKEN_EXPIRING", "warning", { subject: meter.port, says }));
  }
  return [...byPort.values()];
}

function hasLostPort({ meter, live }: Missing): boolean {
  return live.reason === "port-gone" && meter.responses?.().failure != null;
}

function isOnNetwork({ port }: MeteredMeter): boolean {
  return port?.includes("://") === true;
}

/** An inverter switches its interface off at night, but that does not remove a serial adapter. */
function missingOf(
  shown: Omit<Missing, "lastedMs" | "wasIdle" | "isAsleep">,
  { nowMs, runningMs, timeZone }: MeterTimes,
): Missing {
  const { meter, live } = shown;
  const lastedMs = live.lastTakenAtMs === null ? runningMs : nowMs - live.lastTakenAtMs;
  const isSilent = live.reason === "meter-timeout" || (live.reason === "port-gone" && isOnNetwork(meter));
  const generatedW = -(meter.responses?.().sample?.activePower ?? 0);
  const wasIdle = maySleep(meter) && isSilent && generatedW <= IDLE_W;
  return { ...shown, lastedMs, wasIdle, isAsleep: wasIdle && isNightLong(lastedMs, nowMs, timeZone ?? null) };
}

function portFault(meters: readonly Missing[]): FoundFault {
  const [{ meter }] = meters as readonly [Missing];
  const unread = someOf(meters.map(meterText));
  const lost = isOnNetwork(meter)
    ? `The connection to ${meter.port} is lost`
    : `The adapter ${meter.port} is missing`;
  return fault("DRIVER_PORT_GONE", meters.some(isSettledBy) ? "error" : "warning", {
    subject: meter.port ?? null,
    says: `${lost}, so ${unread} cannot be read.`,
    next: isOnNetwork(meter) ? CHECK_CONVERTER : connectionAdvice("DRIVER_PORT_GONE", meter.port ?? ""),
    lastedMs: Math.min(...meters.map(({ lastedMs }) => lastedMs)),
  });
}

function meterFault(one: Missing): FoundFault {
  const { meter, live, lastedMs } = one;
  const name = meterText(one);
  const about = { subject: subjectOf(meter), lastedMs };
  if (live.answeredBy !== null) {
    const says = `A meter with the serial number ${live.answeredBy} responds in place of ${name}.`;
    return fault("METER_OTHER", "error", { ...about, says });
  }
  if (live.doubted !== undefined)
    return fault("METER_DOUBTED", "error", {
      ...about,
      says: sentence(CODES.METER_DOUBTED.what.replace("A meter", name)),
    });
  if (one.isAsleep)
    return fault("METER_ASLEEP", "info", {
      ...about,
      says: `No response from ${name}, as is usual at night.`,
    });
  const severity = isSettledBy(one) ? "error" : "warning";
  const { says, next } = causeOf(one);
  const mayBeCovered = one.wasIdle && one.hasWorked;
  return fault("METER_UNREADABLE", severity, {
    ...about,
    says,
    next: mayBeCovered ? `${STAYS_ASLEEP} ${next}` : next,
  });
}

/** The driver's own hint comes first, because the advice for an error code assumes a Modbus meter. */
function causeOf(one: Missing): { readonly says: string; readonly next: string } {
  const { failure = null, hint = "", sample } = one.meter.responses?.() ?? {};
  const [, what, next] = CAUSE_AND_REMEDY.exec(hint) ?? [];
  const isHttp = connectionKind(one.meter.port ?? "") === "http";
  const checkPower = isOnNetwork(one.meter) ? CHECK_CONVERTER : CHECK_CABLE;

  // A meter that has worked has the right settings, so its cable or power is the likelier cause.
  if (one.live.reason === "meter-timeout")
    return {
      says: `No response from ${meterText(one)}${isHttp && what !== undefined ? `: ${what}` : ""}.`,
      next: next ?? (one.hasWorked ? checkPower : TEST_LINE),
    };

  if (one.live.reason === "register-absent" && sample?.counterPeriodMs !== undefined)
    return { says: sentence(`${meterText(one)} ${NO_COUNTERS}`), next: ASK_UTILITY };

  const cause = codeText(failure ?? "");
  return {
    says: `The gateway cannot read ${meterText(one)}: ${what ?? cause?.what ?? one.live.reason}.`,
    next: next ?? connectionAdvice(failure ?? "", one.meter.port ?? "") ?? cause?.next ?? TEST_LINE,
  };
}

/** An interval is settled on time without a generation meter, but not without any other meter. */
function isSettledBy({ meter }: Missing): boolean {
  return meter.role !== "generation";
}

/** Returns the subject of a fault that concerns one meter. */
export function subjectOf(meter: MeteredMeter): string {
  return meter.point ?? `${meter.role}, ${placeOf(meter)}`;
}

/** Names a meter inside a sentence. */
export function meterText({ meter }: ShownMeter): string {
  if (meter.point === undefined) return `the ${meter.role} meter at ${placeOf(meter)}`;
  return meter.point === MAIN_NAME ? "the main meter" : `the meter of ${meter.point}`;
}

/** Devices on the network often share a unit id, so their address is needed to tell them apart. */
function placeOf(meter: MeteredMeter): string {
  return `unit ${meter.unitId}${isOnNetwork(meter) ? ` of ${meter.port}` : ""}`;
}
