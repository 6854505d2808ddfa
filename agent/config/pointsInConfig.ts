/** Puts the meters of points into a configuration; its comments and all other settings stay. */

import { isMap, isSeq, parseDocument } from "yaml";
import type { Config, MeterConfig } from "./schema.ts";

/** A meter, and the place of its line in the configuration. */
export type MeterOnLine = { readonly line: number; readonly meter: MeterConfig };

/** @param config of a gateway @returns the meters of its points */
export function configuredPoints({ lines }: Config): readonly MeterOnLine[] {
  return lines.flatMap(({ meters }, line) =>
    meters.flatMap((meter) => (meter.point === undefined ? [] : { line, meter })),
  );
}

/**
 * @param text of a configuration without a fault
 * @param placed all meters of some points: they take the place of those that these had
 * @param retired names of points that have none any more
 * @returns the text with them, one meter a line
 */
export function withPointMeters(
  text: string,
  placed: readonly MeterOnLine[],
  retired: readonly string[],
): string {
  const document = parseDocument(text);
  const named = new Set<unknown>([...placed.map(({ meter }) => meter.point), ...retired]);
  const lines = document.get("lines");
  for (const [place, line] of (isSeq(lines) ? lines.items : []).entries()) {
    const meters = isMap(line) ? line.get("meters") : null;
    if (!isSeq(meters)) continue;
    const added = placed
      .filter((one) => one.line === place)
      .map(({ meter: { point, invert, ...rest } }) =>
        document.createNode({ point, ...rest, ...(invert && { invert }) }, { flow: true }),
      );
    meters.items = [
      ...meters.items.filter((meter) => !isMap(meter) || !named.has(meter.get("point"))),
      ...added,
    ];
    meters.flow = meters.items.length === 0;
  }
  return document.toString({ lineWidth: 0 });
}
