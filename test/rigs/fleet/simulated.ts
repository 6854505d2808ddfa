/** The gateways that the rig simulates, in streets of four, and their past. */
import { execFileSync } from "node:child_process";
import { appendFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { LISTED_FOR_MS, REPORT_EVERY_MS, reportSamples } from "../../../agent/core/healthReport.ts";

/** Every tenth gateway has a lasting fault. */
export function simulatedReports(count: number) {
  return Array.from({ length: count }, (_, index) => ({
    gateway: `simulated-${index}`,
    street: `simulated-${Math.floor(index / 4)}`,
    version: "0.5.0",
    faults: index % 10 === 0 ? [{ code: "PEER_OFFLINE", severity: "warning", part: "neighbours" }] : [],
    unsettledIntervals: 0,
    update: null,
  }));
}

/** Gives a Prometheus that has not started yet all reports that `edso fleet` reads, up to the present. */
export function writeHistory(directory: string, count: number): void {
  const file = join(directory, "history.txt");
  const nowSeconds = Math.floor(Date.now() / 1_000);
  const times = Array.from(
    { length: LISTED_FOR_MS / REPORT_EVERY_MS },
    (_, at) => nowSeconds - (at * REPORT_EVERY_MS) / 1_000,
  ).reverse();

  const dated = simulatedReports(count).flatMap((report) =>
    reportSamples(report, 1_000).filter(({ value }) => value === 1),
  );
  for (const {
    labels: { __name__, ...labels },
  } of dated) {
    const series = `${__name__}{${Object.entries(labels).map(([name, text]) => `${name}="${text}"`)}}`;
    appendFileSync(file, times.map((seconds) => `${series} ${seconds} ${seconds}\n`).join(""));
  }
  appendFileSync(file, "# EOF\n");

  const words = ["tsdb", "create-blocks-from", "--quiet", "--max-block-duration=162h", "openmetrics", file];
  execFileSync("promtool", [...words, join(directory, "data")]);
  rmSync(file);
}
