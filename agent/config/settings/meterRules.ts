/**
 * Checks that the settings of buses and meters are consistent with each other. The checks run on the value
 * before schema validation, so that one invalid setting does not hide another. Malformed values are left for
 * the schema to report.
 */

import { isRoleSet, METER_ROLES, type MeterRole, ROLE_SETS } from "../../core/membership/enrolment.ts";
import { MAX_METERS } from "../../core/membership/meterRoles.ts";
import { type ConfigFault, type ConfigFaultCode, keyOf } from "../../input/configError.ts";
import type { ConfigSource } from "../../input/yamlSource.ts";
import { isHttpAddress, isNetworkAddress } from "./lineAddress.ts";
import {
  isHttpMeter,
  isMbus,
  isUnitOn,
  MAX_ADDRESS,
  MAX_UNIT,
  MBUS_SETTINGS,
  TELEGRAM_KINDS,
  unitForm,
} from "./lineSettings.ts";
import { entries, field, type Path, type Placed, repeated } from "./placedValues.ts";
import { isDefinitionFile } from "./schema.ts";
import { canShareUnit } from "./sharedUnit.ts";

/** What the checks need to know about meter definitions. */
export type DefinitionRules = {
  /** Identifiers of the built-in definitions, or undefined to skip that check. */
  readonly known: readonly string[] | undefined;
  /**
   * Returns why a file, named as in the configuration, is not a valid definition, or undefined if it is
   * valid.
   */
  readonly faultOfFile?: (name: string) => string | undefined;
};

type Finding = {
  readonly path: Path;
  readonly code: ConfigFaultCode;
  readonly message: string;
  readonly fix: string;
};

/**
 * Returns a fault for every contradiction between bus and meter settings.
 *
 * @param value the file's content with environment variables applied, before schema validation
 */
export function faultsOfMeters(
  value: unknown,
  source: ConfigSource,
  definitions: DefinitionRules,
): readonly ConfigFault[] {
  const lines = entries(field(value, "lines"), ["lines"]);
  const metersByLine = lines.map((line) => entries(field(line.value, "meters"), [...line.path, "meters"]));
  const meters = metersByLine.flat();
  const findings = [
    ...sharedPorts(lines),
    ...lines.flatMap(emptyLine),
    ...lines.flatMap(impossibleUnits),
    ...lines.flatMap(sharedTelegramLine),
    ...lines.flatMap(mbusLine),
    ...lines.flatMap(httpLine),
    ...metersByLine.flatMap(sharedUnitIds),
    ...lines.flatMap(sharedActuators),
    ...sharedFuels(lines),
    ...furtherBoostRelays(lines),
    ...sharedSerials(meters),
    ...(definitions.known === undefined ? [] : unknownDefinitions(meters, definitions.known)),
    ...definitionFiles(meters, definitions),
    ...contradictoryRoles(meters.filter(({ value }) => field(value, "point") === undefined)),
  ];
  return findings.map(({ path, code, message, fix }) => ({
    ...source.positionOf(path),
    key: keyOf(path),
    code,
    message,
    fix,
  }));
}

function sharedPorts(lines: readonly Placed[]): readonly Finding[] {
  return repeated(lines, "port").map(({ path, value }) => ({
    path,
    code: "CONFIG_DUPLICATE_PORT",
    message: `is ${value}, which another entry in lines already uses`,
    fix: "list all meters on the same port under one entry",
  }));
}

/**
 * Reports a bus without meters. A named bus may be empty, because it belongs to a site whose meters are
 * imported later. So may the bus of a boost relay, because a utility meter cannot share its port.
 */
function emptyLine({ path, value }: Placed): readonly Finding[] {
  const meters = field(value, "meters");
  if (!Array.isArray(meters) || meters.length > 0 || field(value, "name") !== undefined) return [];
  if (listedIn({ path, value }, ["boostRelays"]).length > 0) return [];
  return [
    {
      path: [...path, "meters"],
      code: "CONFIG_RANGE",
      message: "is empty",
      fix: "list the meters on this bus; for a site, give the bus a name instead",
    },
  ];
}

function impossibleUnits(line: Placed): readonly Finding[] {
  const port = String(field(line.value, "port"));
  return devicesOf(line).flatMap(({ path, value }) => {
    const unitId = field(value, "unitId");
    const definition = String(field(value, "definition"));
    const most = path.includes("meters") ? MAX_ADDRESS : MAX_UNIT;
    if (typeof unitId !== "number" || unitId < 0 || unitId > most || isUnitOn(port, unitId, definition))
      return [];
    return [
      {
        path: [...path, "unitId"],
        code: "CONFIG_RANGE",
        message: `is ${unitId}, which is not a valid unit id on this type of bus`,
        fix: `use ${unitForm(definition)}`,
      },
    ];
  });
}

function sharedTelegramLine(line: Placed): readonly Finding[] {
  const devices = devicesOf(line);
  return devices
    .filter(({ value }) => devices.length > 1 && TELEGRAM_KINDS.includes(String(field(value, "definition"))))
    .map(({ path }) => ({
      path: [...path, "definition"],
      code: "CONFIG_LINE_SHARED",
      message: "is a meter that sends telegrams, so it cannot share a port with other devices",
      fix: "connect it to its own serial port; with `edso init`, give it its own --line",
    }));
}

/** Reports what does not belong on a bus with M-Bus meters: other devices, and other formats than 8E1. */
function mbusLine(line: Placed): readonly Finding[] {
  const devices = devicesOf(line);
  const others = devices.filter(({ value }) => !isMbus(String(field(value, "definition"))));
  if (others.length === devices.length) return [];
  if (others.length > 0)
    return others.map(({ path }) => ({
      path,
      code: "CONFIG_LINE_SHARED",
      message: "is not an M-Bus meter, so it cannot share a port with M-Bus meters",
      fix: "list it under the port of its own bus",
    }));
  const [port, parity, stopBits = 1] = ["port", "parity", "stopBits"].map((key) => field(line.value, key));
  if (isNetworkAddress(String(port)) || (parity === MBUS_SETTINGS.parity && stopBits === 1)) return [];
  return [
    {
      path: [...line.path, stopBits === 1 ? "parity" : "stopBits"],
      code: "CONFIG_RANGE",
      message: "does not match M-Bus, which always uses even parity and one stop bit",
      fix: `set parity to even, stopBits to 1, and baudRate as on the meters, usually ${MBUS_SETTINGS.baudRate}`,
    },
  ];
}

/** Reports HTTP meters on any other port, and anything else at the address of an HTTP device. */
function httpLine(line: Placed): readonly Finding[] {
  const isHttp = isHttpAddress(String(field(line.value, "port")));
  return devicesOf(line)
    .filter(({ value }) => isHttpMeter(String(field(value, "definition"))) !== isHttp)
    .map(({ path }) => ({
      path,
      code: "CONFIG_LINE_SHARED",
      message: isHttp
        ? "is not read over HTTP, but its port is the address of an HTTP device"
        : "is read over HTTP, but its port is not the address of an HTTP device",
      fix: isHttp
        ? "use a definition that begins with http-, or list it under the port of its own bus"
        : "list it under a port of the form http://host or https://host",
    }));
}

function devicesOf(line: Placed): readonly Placed[] {
  return listedIn(line, ["meters", "actuators", "switches", "batteries", "generators", "boostRelays"]);
}

function listedIn(line: Placed, keys: readonly string[]): readonly Placed[] {
  return keys.flatMap((key) => entries(field(line.value, key), [...line.path, key]));
}

function sharedUnitIds(metersOfLine: readonly Placed[]): readonly Finding[] {
  const meters = metersOfLine.map(({ path, value }) => ({
    path: [...path, "unitId"],
    value: field(value, "unitId"),
    id: String(field(value, "definition")),
  }));
  const clashing = meters.filter(
    ({ value, id }, index) =>
      typeof value === "number" &&
      meters.slice(0, index).some((other) => other.value === value && !canShareUnit(other.id, id)),
  );
  return clashing.map(({ path, value }) => ({
    path,
    code: "CONFIG_DUPLICATE_UNIT",
    message: `is ${value}, which another meter on this bus already uses`,
    fix: "give each meter on a bus its own unit id, both here and on the meter; only an inverter and a meter connected to it can share one",
  }));
}

/**
 * Reports actuators that are listed twice. An actuator may share a unit id with a meter, as an inverter does.
 * It may share one with another actuator only if they are relays on the same board.
 */
function sharedActuators(line: Placed): readonly Finding[] {
  const placed = listedIn(line, ["actuators", "switches", "generators", "boostRelays"]);
  const named = placed.map(({ path, value }) => {
    const [definition = "relay-coil", unitId, coil = 0] = ["definition", "unitId", "coil"].map((key) =>
      field(value, key),
    );
    return { path, value: { unitId: `${definition}/${unitId}/${coil}` } };
  });
  return repeated(named, "unitId").map(({ path }) => ({
    path,
    code: "CONFIG_DUPLICATE_UNIT",
    message: "refers to the same device as another actuator on this bus",
    fix: "list each device once, and give each relay on a board its own coil",
  }));
}

/**
 * Reports devices with the same fuel. The street dispatches a household by fuel, not by device, so each fuel
 * must be unique.
 */
function sharedFuels(lines: readonly Placed[]): readonly Finding[] {
  const fuels = lines
    .flatMap((line) => listedIn(line, ["batteries", "generators"]))
    .map(({ path, value }) => ({
      path,
      value: { unitId: path.includes("batteries") ? "battery" : field(value, "fuel") },
    }));
  return repeated(fuels, "unitId").map(({ path, value }) => ({
    path,
    code: "CONFIG_DUPLICATE_UNIT",
    message: `belongs to a second device with the fuel ${value}`,
    fix: "list at most one battery, and one generator for each fuel",
  }));
}

/** The home's meters show whether the device draws power, and they cannot tell two devices apart. */
function furtherBoostRelays(lines: readonly Placed[]): readonly Finding[] {
  const firsts = lines.flatMap((line) => listedIn(line, ["boostRelays"]).slice(0, 1));
  return firsts.slice(1).map(({ path }) => ({
    path,
    code: "CONFIG_DUPLICATE_UNIT",
    message: "is a second boost relay",
    fix: "list one boost relay, and switch further devices through Home Assistant or evcc",
  }));
}

function sharedSerials(meters: readonly Placed[]): readonly Finding[] {
  return repeated(meters, "serial").map(({ path, value }) => ({
    path,
    code: "CONFIG_DUPLICATE_SERIAL",
    message: `is ${value}, which is already the serial number of another meter`,
    fix: `use the serial number on this meter's label; if one device contains both meters, write ${value}#2`,
  }));
}

function unknownDefinitions(meters: readonly Placed[], known: readonly string[]): readonly Finding[] {
  return meters
    .map((meter) => ({
      path: [...meter.path, "definition"],
      id: String(field(meter.value, "definition") ?? known[0]),
    }))
    .filter(({ id }) => !known.includes(id) && !isDefinitionFile(id))
    .map(({ path, id }) => ({
      path,
      code: "CONFIG_UNKNOWN_DEFINITION",
      message: `is ${id}, which is not a known meter definition`,
      fix: /[./]/.test(id)
        ? "rename the file: a custom definition must end in .yaml"
        : "use the definition that `edso meter list` shows for the model on the meter's label",
    }));
}

function definitionFiles(meters: readonly Placed[], { faultOfFile }: DefinitionRules): readonly Finding[] {
  if (faultOfFile === undefined) return [];
  return meters.flatMap((meter) => {
    const name = field(meter.value, "definition");
    if (typeof name !== "string" || !isDefinitionFile(name)) return [];
    const why = faultOfFile(name);
    if (why === undefined) return [];
    return [
      {
        path: [...meter.path, "definition"],
        code: "CONFIG_DEFINITION_FILE",
        message: `refers to ${name}, which cannot be used: ${why}`,
        fix: `run \`edso meter validate ${name}\` and fix the faults that it reports`,
      },
    ];
  });
}

/**
 * Checks the combination of roles. The check is skipped if any role is invalid, because that is reported as a
 * separate fault.
 */
function contradictoryRoles(meters: readonly Placed[]): readonly Finding[] {
  const roles = meters.map((meter) => field(meter.value, "role"));
  if (roles.length === 0 || !roles.every(isRole) || isRoleSet(roles)) return [];
  return [
    {
      path: ["lines"],
      code: "CONFIG_ROLES",
      message:
        roles.length > MAX_METERS
          ? `lists ${roles.length} meters, but a gateway supports at most ${MAX_METERS}`
          : `lists meters with the roles ${roles.join(" + ")}, from which generation and consumption cannot be calculated`,
      fix:
        roles.length > MAX_METERS
          ? "measure several inverters or circuits with one meter"
          : `use one of these combinations: ${ROLE_SETS.map((set) => set.join(" + ")).join("; ")}`,
    },
  ];
}

function isRole(value: unknown): value is MeterRole {
  return METER_ROLES.some((role) => role === value);
}
