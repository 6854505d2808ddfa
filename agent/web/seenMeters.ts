/** What the wizard knows about each meter that a scan has found, and how it is shown to the browser. */

import type { Observation } from "../core/installation/observation.ts";
import { isHttpMeter } from "../core/membership/meterArrangement.ts";
import { KINDS_THAT_OMIT_LOADS } from "../core/metering/counterEvidence.ts";
import { lackedCounter, type TestSample, testCounters } from "../core/metering/counterTest.ts";
import { checkSign, type SignSample } from "../core/metering/signCheck.ts";
import type { MeterDefinitionInfo } from "../ports/commissioning.ts";
import { lineKey, type ScanHit } from "./distinctMeters.ts";
import { modelNames } from "./modelNames.ts";
import type { FoundMeter, KeyState } from "./pageState.ts";

const MS_PER_SECOND = 1_000;

/** A device from the scan, with the results of polling it. */
export type Seen = ScanHit & {
  samples: readonly TestSample[];
  observations: readonly Observation[];
  notes: readonly string[];
  readAtMs: number | null;
  problem: string | null;
  /** The serial number from a read-out. An encrypted meter shows it only then. */
  serial: string | null;
  key: KeyState | undefined;
};

/** Describes one of all the meters that were seen. */
export function foundMeterOf(
  seen: Seen,
  all: readonly Seen[],
  known: readonly MeterDefinitionInfo[],
): FoundMeter {
  const { port, device, samples, observations, notes, readAtMs, problem, key, serial: read } = seen;
  const { settings, unitId, definitions, meterSerial: serial } = device;
  // Some meters send their registers less often than their power.
  const last = (name: keyof SignSample) => samples.findLast((one) => one[name] !== null)?.[name] ?? null;
  // An inverter and its attached meter share a unit id, and may have the same serial number or none.
  const first = all.find((other) => other.port === port && other.device.unitId === unitId);
  const part = first?.device === device ? "" : ` ${definitions[0]}`;
  const isChannel =
    isHttpMeter(definitions[0]) &&
    all.some((one) => one !== seen && one.port === port && one.device.definitions[0] === definitions[0]);
  return {
    id: `${port} ${unitId} ${serial ?? ""}${part}`,
    port,
    settings,
    unitId,
    ...(isChannel && { isChannel }),
    kinds: definitions.map((id) => {
      const name = (isHttpMeter(id) && device.model) || makerAndModel(id, known);
      const cautions = known.find((one) => one.id === id)?.cautions ?? [];
      return { id, name, names: modelNames(name), ...(cautions.length > 0 && { cautions }) };
    }),
    ...(device.mbus === undefined ? {} : { mbusMedium: device.mbus.medium }),
    serial: serial ?? read,
    powerW: last("activePowerW"),
    importWh: last("importWh"),
    exportWh: last("exportWh"),
    ageSeconds: readAtMs === null ? null : Math.floor((performance.now() - readAtMs) / MS_PER_SECOND),
    finding: checkSign(samples, null).kind,
    ...(samples.length > 0 && { counters: countersOf(seen) }),
    ...(observations.length > 0 && { observations }),
    ...(notes.length > 0 && { notes }),
    problem,
    ...(key === undefined ? {} : { key }),
    ...(device.hint && device.mbus === undefined && definitions.length === 0 && { hint: device.hint }),
  };
}

/** Groups the meters that can be read without reopening the port. Unsupported devices are left out. */
export function groupsOf(seen: readonly Seen[]): readonly (readonly Seen[])[] {
  const groups = new Map<string, Seen[]>();
  for (const each of seen) {
    if (each.device.definitions.length === 0) continue;
    groups.set(lineKey(each), [...(groups.get(lineKey(each)) ?? []), each]);
  }
  return [...groups.values()];
}

/** Tests the counters that the first of a meter's possible definitions reads. */
function countersOf({ samples, device }: Seen): NonNullable<FoundMeter["counters"]> {
  const newest = samples.at(-1);
  if (newest !== undefined && lackedCounter(newest, null) !== null) return "unusable";
  return testCounters(samples, KINDS_THAT_OMIT_LOADS.includes(device.definitions[0] ?? "")).kind;
}

/** Returns the maker and model of a definition. */
export function makerAndModel(id: string, known: readonly MeterDefinitionInfo[]): string {
  const found = known.find((definition) => definition.id === id);
  if (found === undefined) return id;
  // One definition for HTTP covers a family of devices, which its model describes in English.
  if (isHttpMeter(id)) return found.maker;
  return found.maker === "any" ? found.model : `${found.maker} ${found.model}`;
}
