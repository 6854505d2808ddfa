/** Finds what the values of a column measure, from the cells beside them and the titles above them. */

import { type Labels, unitColumn, unitInTitles, wordsOf } from "../../../input/series/labels.ts";
import { plainHeading } from "../../../input/tableFile.ts";
import { unitAfterNumber, unitInHeading, unitNamed } from "./energyValues.ts";
import type { Layout, ValueColumn } from "./layouts.ts";
import type { Flow } from "./series.ts";

const KIND_HEADING =
  /^(type?|direction|richting|(energie|liefer)?richtung|register|obis(code)?|kennzahl|flow)$/;
/** The OBIS codes 1.8 and 1.9 are import, and 2.8 and 2.9 are export. */
const DIRECTIONS: readonly (readonly [RegExp, Flow])[] = [
  [/\b(export|inject|teruglever|(netz)?einspeis|feed.?in|return|immess)|(^|:)2\.[89]\./i, "made"],
  [/\b(import|offtake|afname|levering|(netz)?bezug|consumption|verbrauch|prelev)|(^|:)1\.[89]\./i, "used"],
];
const NOT_ELECTRICITY =
  /^(natural )?(gas|water|wasser)( usage| consumption)?$|\b(therms?|m3|k?varh?)\b|(^|:)[3-8]\.[89]\./i;

/**
 * Returns the direction in a title such as `Direction: Export`, or in the last word of a file's name. Elsewhere,
 * the word export usually means the download itself.
 */
export function flowOfFile(name: string, titles: Labels["titles"]): Flow | undefined {
  const stated = titles
    .map((cells) => cells.join(":").split(":"))
    .find(([label = ""]) => KIND_HEADING.test(plainHeading(label)));
  return flowIn(stated?.slice(1).join(":") ?? "") ?? flowIn(name.split(/[\s_.-]/).at(-1) ?? "");
}

/**
 * Completes the columns of a table that no utility's layout describes. A row may state its unit, and its
 * direction if the only column was named as import. Rows for gas, water or reactive energy do not count.
 *
 * @param hasGivenUnit true if the user named a unit, which takes precedence over the titles
 */
export function withStatedQuantities(layout: Layout, labels: Labels, hasGivenUnit: boolean): Layout {
  const { headings, titles, sample } = labels;
  const kindAt = headings.flatMap((heading, at) => (KIND_HEADING.test(plainHeading(heading)) ? at : []));
  const columns = layout.columns.map((column) => ({
    ...column,
    unit: column.unit ?? unitAfterNumber(sample[column.at] ?? ""),
  }));

  const unitAt = new Map(
    columns.map(({ at, unit }) => [at, unit === undefined ? unitColumn(headings, at) : -1]),
  );

  const quantityOf = (cells: readonly string[], column: ValueColumn) => {
    const kinds = kindAt.map((at) => cells[at] ?? "");
    const unitText = cells[unitAt.get(column.at) ?? -1] ?? "";
    if ([...kinds, unitText].some((text) => NOT_ELECTRICITY.test(wordsOf(text)))) return null;

    // The most specific statement of the unit wins: the column's own, then the row's, then a title's.
    const unit =
      column.unit ??
      unitNamed(unitText) ??
      (hasGivenUnit ? undefined : unitInTitles(titles, column.at, unitInHeading));

    const isOneWay = columns.length === 1 && column.flow === "used" && column.home === undefined;
    const flow = isOneWay ? kinds.map(flowIn).find((one) => one !== undefined) : undefined;
    return { ...column, unit, flow: flow ?? column.flow };
  };

  const at = [...kindAt, ...new Set(unitAt.values())].filter((one) => one >= 0);
  return { ...layout, columns, registers: { at, quantityOf } };
}

function flowIn(label: string): Flow | undefined {
  const words = wordsOf(label);
  return DIRECTIONS.find(([pattern]) => pattern.test(words))?.[1];
}
