/** Delivers a gateway's health reports to its installer. */
import type { HealthReport } from "../core/healthReport.ts";

/** `why` never contains the address, because that holds a password. */
export type ReportFailure = {
  readonly code: "REPORTS_REFUSED" | "REPORTS_UNREACHABLE";
  readonly why: string;
};

/** Sends one report within a time limit, and returns null if the server has taken it. It never throws. */
export type ReportChannel = (report: HealthReport) => Promise<ReportFailure | null>;
