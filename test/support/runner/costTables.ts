/** The tables at the end of a long run, which show where its time went. */
import { relative } from "node:path";
import type { FileResult } from "./runTestProcess.ts";
import { GROUPS, groupOf } from "./tiers.ts";

const FILES_SHOWN = 10;

/** Returns the most expensive files and the cost of each group. A run with few files needs no tables. */
export function costLines(testDir: string, results: readonly FileResult[]): readonly string[] {
  if (results.length <= FILES_SHOWN) return [];
  const expensive = results.toSorted((left, right) => right.cpuMs - left.cpuMs).slice(0, FILES_SHOWN);
  const groups = GROUPS.flatMap((group) => {
    const own = results.filter(({ file }) => groupOf(relative(testDir, file)) === group);
    return own.length === 0 ? [] : row(own, `${group.name}, ${own.length} files`);
  });
  return [
    " wall s  CPU s",
    ...expensive.map((result) => row([result], result.file)),
    ...groups,
    row(results, `all ${results.length} files`),
  ];
}

function row(results: readonly FileResult[], name: string): string {
  const seconds = (key: "durationMs" | "cpuMs") =>
    (results.reduce((sum, result) => sum + result[key], 0) / 1000).toFixed(0).padStart(7);
  return `${seconds("durationMs")}${seconds("cpuMs")}  ${name}`;
}
