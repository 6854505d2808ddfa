/** Fake meters that a scan finds at once, and that report the power that a test gives them. */

import { unixMs } from "../../../agent/core/units.ts";
import type { FoundDevice } from "../../../agent/ports/commissioning.ts";
import type { MeterReadOut } from "../../../agent/ports/meter.ts";
import type { ScannerTools } from "../../../agent/web/meterScanner.ts";
import { kindInfo } from "../../../drivers/commissioning/definitionSummary.ts";
import { KNOWN_METERS } from "../../../drivers/registry.ts";

const SETTINGS = { baudRate: 9600, parity: "none", stopBits: 1 } as const;

/** A solar meter at unit 1 and a household meter at unit 2, on one bus. */
export const TWO_METERS: readonly FoundDevice[] = [
  {
    settings: SETTINGS,
    unitId: 1,
    definitions: ["eastron-sdm120"],
    model: "SDM120",
    meterSerial: "20239784",
    by: "model-register",
  },
  {
    settings: SETTINGS,
    unitId: 2,
    definitions: ["eastron-sdm630"],
    model: "SDM630",
    meterSerial: "20239881",
    by: "model-register",
  },
];

/** A network on which no device announces itself or responds. */
export const EMPTY_NETWORK: ScannerTools["network"] = {
  search: async () => ({ rules: [], announcements: { browse: async () => [], addressesOf: async () => [] } }),
  identify: async (port) => ({ kind: "unreachable", port, certificate: null, hint: "" }),
};

export type FakeBench = ScannerTools & {
  /** The power in W by unit id. Import is positive. */
  readonly powerW: Map<number, number>;
};

/** Returns meter tools that find the devices on the named port. */
export function fakeBench(devices: readonly FoundDevice[] = TWO_METERS, port = "/dev/ttyUSB0"): FakeBench {
  const powerW = new Map([
    [1, -1_300],
    [2, 430],
  ]);
  return {
    powerW,
    ports: async () => [port],
    scan: async ({ unitIds, onFound, onProgress }) => {
      const found = devices.filter(({ unitId }) => unitIds.includes(unitId));
      for (const device of found) onFound(device);
      const asked = unitIds.length;
      onProgress({ settings: SETTINGS, unitId: 1, asked, toAsk: asked, elapsedMs: 1 });
      return { devices: found, garbled: [], asked, toAsk: asked, hasEcho: false, elapsedMs: 1 };
    },
    read: async (meters) => meters.map(({ unitId }) => readOutOf(powerW.get(unitId) ?? 0)),
    definitions: KNOWN_METERS.map(kindInfo),
    network: EMPTY_NETWORK,
  };
}

/** Returns a read-out whose counters agree with the power, so that an exporting meter has exported energy. */
function readOutOf(watts: number): MeterReadOut {
  const value = (quantity: string, of: number, unit: string) => ({ quantity, value: of, unit, obis: null });
  return {
    takenAtMs: unixMs(Date.now()),
    meterSerial: null,
    frames: [],
    values: [
      value("activePower", watts, "W"),
      value("activeEnergyImport", watts > 0 ? 5_000 : 0, "Wh"),
      value("activeEnergyExport", watts > 0 ? 0 : 7_000, "Wh"),
    ],
  };
}
