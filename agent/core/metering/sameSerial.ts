/** A label pads with zeros and spaces what a register holds as a number. */

/** @param left a serial number @param right another @returns true when they name one meter */
export function isSameSerial(left: string, right: string): boolean {
  return plain(left) === plain(right);
}

function plain(serial: string): string {
  const text = serial.trim().toUpperCase();
  return /^\d+$/.test(text) ? text.replace(/^0+(?=\d)/, "") : text;
}
