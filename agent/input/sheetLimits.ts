/** Bounds the work and the memory that a small workbook can claim with many rows, far-off cells or a repeated text. */

import { msg } from "./message.ts";
import type { XmlElement, XmlHandlers } from "./xmlElements.ts";
import type { Refusal } from "./zipArchive.ts";

/** Except for `columns`, these apply to all sheets together. Empty cells count too. */
export type SheetLimits = Readonly<Record<"columns" | "rows" | "cells" | "characters", number>>;

/** Counts what has been read of a workbook's sheets, and throws at a limit. */
export type RowCounter = (values: readonly string[], writtenCells?: number) => void;

export function rowCounter(limits: SheetLimits, refuse: Refusal): RowCounter {
  let rows = 0;
  let cells = 0;
  let characters = 0;
  return (values, writtenCells = 0) => {
    const width = Math.max(values.length, writtenCells);
    rows += 1;
    cells += width;
    for (const value of values) characters += value.length;
    if (width > limits.columns) throw refuse(msg`has more than ${limits.columns} columns`, "size");
    if (rows > limits.rows) throw refuse(msg`has more than ${limits.rows} rows`, "size");
    if (cells > limits.cells || characters > limits.characters) throw refuse(msg`has too many cells`, "size");
  };
}

/** Returns handlers that each refuse more than `max` elements. */
export function withElementLimit(handlers: XmlHandlers, max: number, refuse: Refusal): XmlHandlers {
  const entries = Object.entries(handlers).map(([name, handle]) => {
    let count = 0;
    const counted = (element: XmlElement) => {
      count += 1;
      if (count > max) throw refuse(msg`has more than ${max} elements "${element.name}"`, "size");
      handle(element);
    };
    return [name, counted];
  });
  return Object.fromEntries(entries);
}
