/**
 * Compares serial numbers. A meter's label may pad with zeros and spaces what its register holds as a plain
 * number.
 *
 * @source docs/reference/meter-faults.md, "Serial numbers"
 */

/** The longest serial number that can be enrolled. */
const MAX_CHARACTERS = 32;
/** Distinguishes the further meters of a device that has only one serial number. */
const PART = /#\d{1,3}$/;

/** Returns true if two serial numbers identify the same meter. */
export function isSameSerial(left: string, right: string): boolean {
  return left === right || plain(left) === plain(right);
}

/** Returns true if a device that reports `reported` is the enrolled meter, or contains it as one of several. */
export function isSerialOfDevice(enrolled: string, reported: string): boolean {
  const device = enrolled.replace(PART, "");
  const isCut = device !== enrolled && enrolled.length === MAX_CHARACTERS;
  return (
    isSameSerial(enrolled, reported) ||
    isSameSerial(device, isCut ? reported.slice(0, device.length) : reported)
  );
}

/** Returns true if two enrolled serial numbers belong to the same device. */
export function areOfOneDevice(left: string, right: string): boolean {
  return isSerialOfDevice(left, right.replace(PART, "")) || isSerialOfDevice(right, left.replace(PART, ""));
}

/** Returns the serial number under which the second, third or later meter of one device is enrolled. */
export function serialOfPart(serial: string, part: number): string {
  const suffix = `#${part}`;
  return `${serial.slice(0, MAX_CHARACTERS - suffix.length)}${suffix}`;
}

/** Returns true for a serial number of 0, which a meter reports if it has none. */
export function isZeroSerial(serial: string): boolean {
  return plain(serial) === "0";
}

function plain(serial: string): string {
  const text = serial.trim().toUpperCase();
  return /^\d+$/.test(text) ? text.replace(/^0+(?=\d)/, "") : text;
}
