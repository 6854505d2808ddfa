/** The names under which devices claim the street's surplus. */

export const DEVICE_NAME = /^[a-z0-9][a-z0-9_-]{0,31}$/;
export const DEVICE_NAME_FORM =
  "1 to 32 lower-case letters, digits, - and _, starting with a letter or digit";
/** The gateway claims under this name for the loadpoints of the evcc that it polls. */
export const EVCC_DEVICE = "evcc";

/** Returns the name of the flat that a device of a site would belong to. A flat's name cannot contain an underscore. */
export function flatNameOf(device: string): string {
  return device.replace(/_.*/, "");
}

/** Converts a name as Home Assistant does for an entity id. */
export function entitySlug(name: string): string {
  return name.replace(/[-_]+/g, "_").replace(/_$/, "");
}

/** Returns the entity id that a gateway asks Home Assistant to give one of its sensors. */
export function sensorEntityId(gateway: string, sensor: string): string {
  return `sensor.${entitySlug(`edso_${gateway}_${sensor}`)}`;
}
