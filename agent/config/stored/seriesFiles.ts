/** The files that say under which names other programs know the meters' registers. */

export const METER_SERIES_FILE = "meter-series.json";
export const MQTT_SENSORS_FILE = "mqtt-sensors.json";

/** A restore writes this to both files. The gateway may have used any name since its backup, and must not repeat one. */
export const LOST_SERIES = '{"isLost":true}\n';
