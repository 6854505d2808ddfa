/** The events that a test file's process reports to the runner. Each is one JSON line, so that a kill loses nothing. */
import { appendFileSync, readFileSync } from "node:fs";

/** One thing that happened in a test file. `suite` counts from 0 in order of creation. */
export type TestEvent =
  | { readonly kind: "began"; readonly atMs: number }
  | { readonly kind: "suite"; readonly suite: number; readonly name: string }
  | { readonly kind: "registered"; readonly suite: number; readonly test: string }
  | { readonly kind: "only"; readonly suite: number; readonly test: string }
  | { readonly kind: "skipped"; readonly suite: number; readonly test: string }
  | { readonly kind: "run"; readonly suite: number }
  | { readonly kind: "started"; readonly suite: number; readonly test: string }
  | { readonly kind: "passed"; readonly suite: number; readonly test: string }
  | { readonly kind: "failed"; readonly suite: number; readonly test: string }
  | { readonly kind: "hookFailed"; readonly suite: number; readonly hook: string; readonly message: string }
  | { readonly kind: "importFailed"; readonly message: string }
  | { readonly kind: "uncaught"; readonly message: string }
  | { readonly kind: "leftOut"; readonly what: string; readonly reason: string }
  | { readonly kind: "finished"; readonly atMs: number; readonly cpuMs: number }
  | { readonly kind: "openHandle"; readonly handles: readonly string[] };

/** Takes one event. */
export type RecordEvent = (event: TestEvent) => void;

/** Names the report of the file that is running. */
export const REPORT_VARIABLE = "EDSO_TEST_REPORT";
/** Separates the output of two files in one process. It is a noncharacter of Unicode, which no text contains. */
export const NEXT_FILE = "\uFDD0";

/** Appends an event to the report synchronously. It does nothing if the file runs without the runner. */
export function record(event: TestEvent): void {
  const report = process.env[REPORT_VARIABLE];
  if (report !== undefined) appendFileSync(report, `${JSON.stringify(event)}\n`);
}

/** Returns the events of a report file. It ignores a last line that a kill has truncated. */
export function readEvents(path: string): readonly TestEvent[] {
  const lines = readFileSync(path, "utf8").split("\n");
  return lines.slice(0, -1).map((line) => JSON.parse(line) as TestEvent);
}
