/** The schemas in which a gateway remembers the energy sensors that it has published over MQTT. */
import * as z from "zod";

/** A meter's current energy sensors with their last values, as the broker retains them. */
export const sensorRecord = z.object({
  /** It follows the serial number in the sensors' ids, unless it is 0. */
  number: z.int().min(0),
  importWh: z.int().nullable(),
  exportWh: z.int().nullable(),
  /** When a register last moved. */
  atMs: z.int(),
});

/** The meter's `series` is known only to the data directory that counted it. */
const storedRecord = sensorRecord.extend({
  series: z.int().optional(),
  /** When these sensors took the place of earlier ones. */
  replacedAtMs: z.int().optional(),
});

/** The part of a retained discovery message that names the sensors. */
export const announcedSensors = z.object({ components: z.record(z.string(), z.unknown()) });

/** The contents of `mqtt-sensors.json`. */
export const sensorsFile = z.object({
  isLost: z.boolean(),
  meters: z.record(z.string(), storedRecord).default({}),
});
export type SensorRecord = z.infer<typeof storedRecord>;
