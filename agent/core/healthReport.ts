/**
 * The series of the health report that a gateway pushes to its installer's Prometheus, and that `edso fleet` reads.
 *
 * A pushed series does not end when its fault does. Its value is therefore the time of its report, and a fault is
 * current while that time is the gateway's newest. A lost report or a restart then leaves nothing stale behind.
 *
 * @source docs/reference/metrics.md, "Health reports"
 */

import { DAY_MS, MINUTE_MS } from "./units.ts";

export const REPORT_SERIES = {
  gateway: "edso_report_timestamp_seconds",
  fault: "edso_report_fault_timestamp_seconds",
  unsettled: "edso_report_unsettled_intervals",
} as const;

export const REPORT_EVERY_MS = 5 * MINUTE_MS;
/** One lost report or a restart must not count as silence. `deploy/monitoring/alerts.yml` has the same limit. */
export const SILENT_AFTER_MS = 12 * MINUTE_MS;
/** A silent gateway is listed for this long. Prometheus keeps samples for 15 days by default. */
export const LISTED_FOR_MS = 14 * DAY_MS;

/** Everything that a report says. It has no energy, power, money or name of a home. */
export type HealthReport = {
  /** The host name, which the installer has chosen. */
  readonly gateway: string;
  readonly street: string;
  readonly version: string;
  readonly faults: readonly { readonly code: string; readonly severity: string; readonly part: string }[];
  readonly unsettledIntervals: number;
  readonly update: { readonly state: string; readonly to: string | null } | null;
};

/** One value of one series. The label `__name__` names the metric. */
export type ReportSample = { readonly labels: Readonly<Record<string, string>>; readonly value: number };

/** Returns the samples of a report. Equal faults, such as two silent meters, give one sample. */
export function reportSamples(report: HealthReport, atMs: number): readonly ReportSample[] {
  const { gateway, street, version, faults, unsettledIntervals, update } = report;
  const sample = (name: string, labels: ReportSample["labels"], value = atMs / 1_000): ReportSample => ({
    labels: { __name__: name, instance: gateway, street, ...labels },
    value,
  });

  const updated = { ...(update && { update: update.state }), ...(update?.to && { update_to: update.to }) };
  const distinct = new Map(faults.map((fault) => [`${fault.code} ${fault.severity}`, fault]));
  return [
    sample(REPORT_SERIES.gateway, { version, ...updated }),
    sample(REPORT_SERIES.unsettled, {}, unsettledIntervals),
    ...Array.from(distinct.values(), ({ code, severity, part }) =>
      sample(REPORT_SERIES.fault, { code, severity, part }),
    ),
  ];
}
