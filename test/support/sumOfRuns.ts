/** Counts the tests of several runs together, for a command that runs the tests in parts. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { closingLine, type Totals } from "./runTests.ts";

const CLOSING_LINE = /^(\d+) passed, (\d+) failed$/;

/**
 * Adds this run's totals to the sum in a file, which may be missing or empty, and returns the new sum.
 * @throws Error if the file contains anything else.
 */
export function addToSum(path: string, own: Totals): Totals {
  const earlier = existsSync(path) ? readSum(path) : { passed: 0, failed: 0 };
  const sum = { passed: earlier.passed + own.passed, failed: earlier.failed + own.failed };
  writeFileSync(path, `${closingLine(sum)}\n`);
  return sum;
}

function readSum(path: string): Totals {
  const text = readFileSync(path, "utf8").trim();
  if (text === "") return { passed: 0, failed: 0 };
  const [, passed, failed] = CLOSING_LINE.exec(text) ?? [];
  if (passed === undefined || failed === undefined) throw new Error(`${path} holds no sum of earlier runs`);
  return { passed: Number(passed), failed: Number(failed) };
}
