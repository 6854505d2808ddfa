import type { Logger } from "../ports/logger.ts";
import type { MeteringPointMeter } from "../services/metering/meteringPoints.ts";
import { meteredMeter, type OpenedLine } from "./lines.ts";

export function pointMetersOf(lines: readonly OpenedLine[], logger: Logger): readonly MeteringPointMeter[] {
  return lines.flatMap(({ config: { meters, port }, line }) =>
    meters.flatMap((meter) =>
      meter.point === undefined ? [] : { ...meteredMeter({ line, meter }, logger), point: meter.point, port },
    ),
  );
}
