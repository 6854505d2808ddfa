/**
 * Removes duplicates from a scan. With some adapters and Modbus gateways, a meter responds under every
 * parity.
 */
import type { FoundDevice } from "../ports/commissioning.ts";

/** A device and the port on which it responded. */
export type ScanHit = { readonly port: string; readonly device: FoundDevice };

/**
 * Returns each meter once, sorted by port and unit id, with the serial settings under which most meters on
 * its bus responded.
 *
 * @param answered the responses in scan order
 */
export function distinctMeters(answered: readonly ScanHit[]): readonly ScanHit[] {
  const votes = new Map<string, number>();
  for (const each of answered) votes.set(lineKey(each), (votes.get(lineKey(each)) ?? 0) + 1);
  const votesOf = (each: ScanHit) => votes.get(lineKey(each)) ?? 0;
  const worstFirst = answered.toReversed().sort((one, other) => votesOf(one) - votesOf(other));
  const meters = new Map(worstFirst.map((each) => [meterKey(each), each]));
  // Within one unit id the inverter is found first, and that order is kept.
  const foundAt = (each: ScanHit) => answered.indexOf(each);
  return [...meters.values()].sort(
    (one, other) =>
      one.port.localeCompare(other.port) ||
      one.device.unitId - other.device.unitId ||
      foundAt(one) - foundAt(other),
  );
}

/** Returns a key that is equal for devices that can be read without reopening the port. */
export function lineKey({ port, device }: ScanHit): string {
  const { baudRate, parity, stopBits } = device.settings;
  return `${port} ${baudRate} ${parity} ${stopBits}`;
}

function meterKey({ port, device }: ScanHit): string {
  return `${port} ${device.unitId} ${device.meterSerial} ${device.definitions[0]}`;
}
