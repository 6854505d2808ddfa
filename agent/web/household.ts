/** Creates this gateway's household from the meters that the installer selected. */
import {
  createGatewayFiles,
  DEFAULT_AREA,
  DEFAULT_LISTEN,
  DEFAULT_STREET_NAME,
  type NewGateway,
  type NewLine,
  type NewMeter,
  planGateway,
} from "../config/stored/newGateway.ts";
import type { MeterScanner } from "./meterScanner.ts";
import { PageError } from "./pageError.ts";
import type { PageModules } from "./pageModules.ts";
import type { FoundMeter } from "./pageState.ts";
import type { ChosenMeter, HouseholdRequest } from "./requestSchemas.ts";

type Scanned = Pick<MeterScanner, "watch" | "acceptedKey">;

/** A meter from the scan, with the settings chosen for it. */
type Placed = { readonly found: FoundMeter; readonly chosen: ChosenMeter };

/**
 * Returns the household that a request describes.
 *
 * @param asked the household's name and its meters, which refer to the ids of the scan
 * @throws PageError `PAGE_METERS_CHANGED`, `PAGE_METERS_UNLIKE`, `PAGE_METER_KEY`
 */
export function wantedHousehold(asked: HouseholdRequest, scanner: Scanned): NewGateway {
  const found = scanner.watch();
  const placed = asked.meters.map((chosen) => {
    const meter = found.find(({ id }) => id === chosen.id);
    if (meter === undefined) throw new PageError("PAGE_METERS_CHANGED", { id: chosen.id });
    if ((meter.key ?? "accepted") !== "accepted") throw new PageError("PAGE_METER_KEY", { id: chosen.id });
    return { found: meter, chosen };
  });
  return {
    name: asked.name,
    microgridId: DEFAULT_STREET_NAME,
    lines: linesOf(placed).map((line) => ({ ...line, key: scanner.acceptedKey(line.port) })),
    listen: [DEFAULT_LISTEN],
    connectionRatingW: asked.connectionW,
    openPort: asked.openPort,
    area: DEFAULT_AREA,
  };
}

/**
 * Writes the household's configuration and keys. Existing keys are kept.
 *
 * @param leftovers `replace` to overwrite a household that already exists
 * @throws ConfigError, FileError, SignerError
 */
export async function makeHousehold(
  wanted: NewGateway,
  { dataDirectory, definitions, gateway }: Pick<PageModules, "dataDirectory" | "definitions" | "gateway">,
  leftovers: "finish" | "replace",
): Promise<void> {
  await createGatewayFiles(planGateway(dataDirectory, wanted, definitions), gateway, leftovers);
}

function linesOf(placed: readonly Placed[]): readonly NewLine[] {
  const ports = [...new Set(placed.map(({ found }) => found.port))];
  return ports.map((port) => {
    const here = placed.filter(({ found }) => found.port === port);
    const [settings, ...others] = new Set(here.map(({ found }) => JSON.stringify(found.settings)));
    if (settings === undefined || others.length > 0) throw new PageError("PAGE_METERS_UNLIKE", { port });
    return { port, ...(JSON.parse(settings) as Omit<NewLine, "port" | "meters">), meters: here.map(meterOf) };
  });
}

function meterOf({ found, chosen }: Placed): NewMeter {
  const { kind: definition, serial, role, fuel, invert, generationBehind } = chosen;
  const countsExport = found.importWh === null ? undefined : found.exportWh !== null;
  return { definition, unitId: found.unitId, serial, role, fuel, invert, generationBehind, countsExport };
}
