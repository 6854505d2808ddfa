/** The encoding of a 32-bit power that a device's register map lists as unsigned. */

/**
 * Reads such a power as signed, because firmware can store a small negative value in it, and no real power
 * reaches the highest bit. All ones mean "unknown", as in the device's unsigned registers.
 *
 * @source https://github.com/johanmeijer/grott/issues/416, and marcelblijleven/goodwe sensor.py for the marker
 */
export const LISTED_AS_UNSIGNED = { type: "i32", absent: ["all-ones", "greatest"] } as const;
