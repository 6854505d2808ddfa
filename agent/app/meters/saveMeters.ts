/** Writes a home's meters to its configuration and to its own enrolment, from which the agent matches them to the ledger. */

import { dirname, join, relative } from "node:path";
import { editYaml, type YamlEdit } from "../../config/settings/editYaml.ts";
import { isNetworkAddress } from "../../config/settings/lineAddress.ts";
import type { LineConfig } from "../../config/settings/schema.ts";
import { addMeterKey, type NewMeterKey, removeUnusedLogins } from "../../config/stored/meterKeyFiles.ts";
import type { EnrolledMeter, EnrolmentBody } from "../../core/membership/enrolment.ts";
import { areMoreMeters } from "../../core/membership/moreMeters.ts";
import { isSerialOfDevice } from "../../core/metering/sameSerial.ts";
import { readBounded } from "../../input/boundedFile.ts";
import type { CharacterSettings } from "../../ports/commissioning.ts";
import { keepEnrolment } from "../founding/renewEnrolment.ts";
import { changeSettings } from "../settings/changeSettings.ts";
import { readSettings, validConfig } from "../settings/readSettings.ts";
import { SettingsError } from "../settings/settingsError.ts";
import type { Home, MeterEntry, MeterGateway } from "./homeMeters.ts";
import { MeterChangeError } from "./meterChangeError.ts";

/** A meter that a scan has found, with the installer's choices. */
export type ConnectedMeter = {
  readonly port: string;
  readonly settings: CharacterSettings;
  readonly unitId: number;
  readonly definition: string;
  readonly serial: string;
  readonly invert: boolean;
  readonly key?: NewMeterKey | undefined;
  /** The current registers before any reversal. Null if the meter has not shown that register. */
  readonly importWh: number | null;
  readonly exportWh: number | null;
};

export type MetersChange = {
  /** The revision of the configuration that the user saw. */
  readonly revision: string;
  /** All meters afterwards, in enrolment order. */
  readonly meters: readonly (EnrolledMeter & { readonly generationBehind?: boolean | undefined })[];
  /** The meter to connect at one index of `meters`. */
  readonly connected?: { readonly place: number; readonly meter: ConnectedMeter } | undefined;
};

/** The browser waits for a minute. If the agent takes longer, the page shows the result later. */
const WAIT_MS = 40_000;

/**
 * Validates a change, and returns the function that saves it and waits for the agent to start with it.
 *
 * @throws SettingsError; ConfigError; MeterChangeError `METER_CHANGE_BUS`
 */
export function planMeters(access: MeterGateway, home: Home, change: MetersChange): () => Promise<void> {
  const file = access.configFile();
  const { gateway, settings } = access;
  const { revision, meters, connected } = change;
  if (!home.stored.isWritable) throw new SettingsError("SETTINGS_READ_ONLY", { path: file });
  if (home.stored.revision !== revision) throw new SettingsError("SETTINGS_OUTDATED", { path: file });
  let text: string | null = readBounded(file, "CONFIG");
  for (const edit of editsOf(home, change, undefined)) text &&= editYaml(text, edit);
  if (text === null) throw new SettingsError("SETTINGS_UNEDITABLE", { setting: "lines" });
  validConfig(text, file, settings);
  return async () => {
    const key = connected?.meter.key;
    const keys = join(gateway.dataDirectory, "keys");
    const keyFile = key && relative(dirname(file), await addMeterKey(keys, key));
    const identity = await gateway.identity();
    const state = (list: readonly EnrolledMeter[]) => keepEnrolment(gateway, identity, bodyWith(home, list));
    // The agent may start between the two writes. It knows of a swap by itself, but of a new role only from the enrolment.
    const isAddition = areMoreMeters(meters, home.meters);
    if (isAddition) await state(meters);
    const changed = await changeSettings(
      { file, revision, edits: editsOf(home, change, keyFile), waitMs: WAIT_MS },
      settings,
    ).catch(async (error: unknown) => {
      if (isAddition) await state(home.stated.meters);
      throw error;
    });
    if (!isAddition) await state(meters);
    // While the agent still starts, it may undo the change and need the former login.
    if (changed.state === "applied")
      await removeUnusedLogins(keys, home.stored.config.lines, readSettings(file, settings).config.lines);
  };
}

/** Returns the home's enrolment with other meters. */
export function bodyWith({ stated, next }: Home, meters: readonly EnrolledMeter[]): EnrolmentBody {
  return {
    ...stated,
    microgridId: next.roster.microgridId,
    meters: meters.map(({ serial, role, fuel }) => ({ serial, role, fuel })),
  };
}

/** If a device on the network is found at another address, all of its meters move there together. */
function editsOf(home: Home, change: MetersChange, keyFile: string | undefined): readonly YamlEdit[] {
  const { connected } = change;
  const { lines } = home.stored.config;
  const line = connected && formerLine(lines, connected.meter);
  if (!connected || !line) return meterEdits(home, change, keyFile);
  const inPlace = { ...connected, meter: { ...connected.meter, port: line.port } };
  return [
    { kind: "set", path: ["lines", lines.indexOf(line), "port"], value: connected.meter.port },
    ...meterEdits(home, { ...change, connected: inPlace }, keyFile),
  ];
}

/** Returns the entry of `lines` that has only the meters of this device, under another network address. */
function formerLine(lines: readonly LineConfig[], { port, serial }: ConnectedMeter): LineConfig | undefined {
  if (!isNetworkAddress(port) || lines.some((line) => line.port === port)) return undefined;
  return lines.find(
    (line) =>
      isNetworkAddress(line.port) &&
      line.meters.length > 0 &&
      line.meters.every((meter) => isSerialOfDevice(meter.serial, serial)),
  );
}

/** Removals come last and from the end, because they change the indexes. */
function meterEdits(
  home: Home,
  { meters, connected }: MetersChange,
  keyFile: string | undefined,
): readonly YamlEdit[] {
  const edits: YamlEdit[] = [];
  const removed: MeterEntry[] = [];

  // A meter that stays on its bus is edited in place, which keeps its other settings. One that moves is removed and
  // added again.
  for (const [place, { entry }] of home.meters.entries()) {
    const wanted = meters[place];
    if (entry === null) continue;
    const isMoved = place === connected?.place && connected.meter.port !== entry.line.port;
    if (wanted === undefined || isMoved) removed.push(entry);
    else {
      const { role, serial, generationBehind } = wanted;
      edits.push(...settingEdits(pathOf(entry), { role, serial }));
      if (generationBehind !== undefined || role === "grid")
        edits.push(...settingEdits(pathOf(entry), { generationBehind }));
    }
  }

  const wanted = connected && meters[connected.place];
  if (connected && wanted) {
    const entry = home.meters[connected.place]?.entry ?? null;
    const { role, serial, fuel, generationBehind } = wanted;
    const added = { ...connected.meter, role, serial, fuel, generationBehind, keyFile };
    edits.push(...connectionEdits(home, added, entry));
  }

  // A bus goes with its last device.
  const lastFirst = removed.toSorted((one, other) => other.at[0] - one.at[0] || other.at[1] - one.at[1]);
  for (const [index, entry] of lastFirst.entries()) {
    const isLast =
      lastFirst.slice(0, index + 1).filter(({ line }) => line === entry.line).length ===
      deviceCount(entry.line);
    edits.push({ kind: "remove", path: isLast ? ["lines", entry.at[0]] : pathOf(entry) });
  }

  return edits;
}

/** Returns the edits that put a meter on its bus, in place of `entry` if that is on the same bus. */
function connectionEdits(
  { stored }: Home,
  added: ConnectedMeter & MetersChange["meters"][number] & { readonly keyFile: string | undefined },
  entry: MeterEntry | null,
): readonly YamlEdit[] {
  const { port, role, definition, unitId, serial, keyFile } = added;
  const { baudRate, parity, stopBits } = added.settings;
  const bus = { baudRate, parity, stopBits, keyFile };
  const generationBehind = added.generationBehind ?? entry?.meter.generationBehind;
  const meter = { role, definition, unitId, serial, invert: added.invert || undefined, generationBehind };
  const lineIndex = stored.config.lines.findIndex((one) => one.port === port);
  const line = stored.config.lines[lineIndex];
  if (line === undefined)
    return [{ kind: "append", path: ["lines"], value: { port, ...bus, meters: [meter] } }];
  const replaced = entry?.line === line ? entry : null;
  const isAlone = deviceCount(line) === (replaced === null ? 0 : 1);
  const isAlike = line.baudRate === baudRate && line.parity === parity;
  if (!isAlone && !isAlike && !isNetworkAddress(port))
    throw new MeterChangeError("METER_CHANGE_BUS", { baudRate: line.baudRate, parity: line.parity });
  return [
    ...(isAlone ? settingEdits(["lines", lineIndex], bus) : []),
    // All meters of a device share its login.
    ...(!isAlone && keyFile !== undefined ? settingEdits(["lines", lineIndex], { keyFile }) : []),
    ...(replaced === null
      ? [{ kind: "append", path: ["lines", lineIndex, "meters"], value: meter } as const]
      : settingEdits(pathOf(replaced), meter)),
  ];
}

/** Sets each value below `path`, and removes those that are undefined. */
function settingEdits(
  path: YamlEdit["path"],
  values: Readonly<Record<string, unknown>>,
): readonly YamlEdit[] {
  return Object.entries(values).map(([key, value]) =>
    value === undefined
      ? { kind: "remove", path: [...path, key] }
      : { kind: "set", path: [...path, key], value },
  );
}

function pathOf({ at: [line, meter] }: MeterEntry): YamlEdit["path"] {
  return ["lines", line, "meters", meter];
}

function deviceCount({
  meters,
  actuators,
  switches,
  batteries,
  generators,
  boostRelays,
}: LineConfig): number {
  return [meters, actuators, switches, batteries, generators, boostRelays].reduce(
    (sum, list) => sum + (list?.length ?? 0),
    0,
  );
}
