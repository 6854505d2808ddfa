/** Checks the `dtoverlay=` and `dtparam=` lines against the available overlays. */
import { nearest } from "../../agent/input/nearest.ts";
import { type Fault, faultOf } from "./fault.ts";
import { BASE, KNOWN_OVERLAYS, type Overlays, takes } from "./overlays.ts";
import type { Setting } from "./settings.ts";

/**
 * Matches the older I2C parameter names, which the firmware generates for each board.
 *
 * @source configuration/device-tree.adoc, "Board-specific labels and parameters"
 */
const NUMBERED_BUS = /^i2c\d+(_baudrate)?$/;

/** @source Debian, contents of raspi-firmware 1.20240424: two overlays, none for a serial port */
const FOREIGN_FIRMWARE =
  "use an SD card with the kernel and firmware of Raspberry Pi OS, because Debian's do not include this overlay";

/** Returns the overlay and parameters of a `dtoverlay=` setting, or null for any other setting. */
export function overlayOf({ key, value }: Setting): { name: string; parameters: readonly string[] } | null {
  if (key !== "dtoverlay") return null;
  const [name = "", ...assignments] = value.split(",");
  return { name: name.trim(), parameters: namesOf(assignments) };
}

/** Returns the names of the parameters that a `dtparam=` setting sets. */
export function parametersOf({ key, value }: Setting): readonly string[] {
  return key === "dtparam" ? namesOf(value.split(",")) : [];
}

/** Reports the overlays and parameters in config.txt that do not exist. */
export function deviceTreeFaults(settings: readonly Setting[], overlays: Overlays): readonly Fault[] {
  /** A parameter belongs either to an overlay that was loaded earlier or to the board. */
  const loaded = new Set([BASE]);
  return settings.flatMap((setting) => {
    const overlay = overlayOf(setting);
    if (overlay === null) {
      const names = parametersOf(setting).filter((name) => !NUMBERED_BUS.test(name));
      return names.flatMap((name) => parameterFault(setting.line, [...loaded], name, overlays));
    }
    if (overlay.name === "") return [];
    loaded.add(overlay.name);
    if (!overlays.parameters.has(overlay.name)) return [overlayFault(setting.line, overlay.name, overlays)];
    return overlay.parameters.flatMap((name) => parameterFault(setting.line, [overlay.name], name, overlays));
  });
}

function namesOf(assignments: readonly string[]): readonly string[] {
  return assignments.map((one) => (one.split("=")[0] ?? "").trim()).filter((name) => name !== "");
}

function overlayFault(line: number, name: string, { isComplete, parameters }: Overlays): Fault {
  if (!isComplete) {
    return faultOf(
      "config.txt",
      line,
      "CONFIG_OVERLAY_UNCHECKED",
      `the overlay \`${name}\` could not be checked`,
    );
  }
  const what = `there is no overlay \`${name}\` on this partition`;
  if (KNOWN_OVERLAYS.parameters.has(name)) {
    return faultOf("config.txt", line, "CONFIG_OVERLAY_UNKNOWN", what, FOREIGN_FIRMWARE);
  }
  const meant = nearest(name, [...parameters.keys()]);
  const next = meant === undefined ? undefined : `write ${meant} if that is what you meant`;
  return faultOf("config.txt", line, "CONFIG_OVERLAY_UNKNOWN", what, next);
}

function parameterFault(
  line: number,
  owners: readonly string[],
  name: string,
  overlays: Overlays,
): readonly Fault[] {
  const listed = owners.filter((owner) => overlays.parameters.has(owner));
  if (listed.length < owners.length || listed.some((owner) => takes(overlays, owner, name))) return [];
  const meant = nearest(
    name,
    listed.flatMap((owner) => overlays.parameters.get(owner) ?? []),
  );
  const next = meant === undefined ? undefined : `write ${meant} if that is what you meant`;
  const owner = owners.length === 1 && owners[0] !== BASE ? `the overlay \`${owners[0]}\`` : "the board";
  return [
    faultOf("config.txt", line, "CONFIG_PARAMETER_UNKNOWN", `${owner} has no parameter \`${name}\``, next),
  ];
}
