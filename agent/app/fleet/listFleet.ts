/** Lists an installer's gateways from the health reports in Prometheus, with the worst first. */

import type { FleetView } from "../../api/printed/fleet.ts";
import { LISTED_FOR_MS, REPORT_SERIES, SILENT_AFTER_MS } from "../../core/healthReport.ts";
import { type QueriedSample, queryPrometheus } from "./queryPrometheus.ts";

type Gateway = FleetView["gateways"][number];

export const WORST_FIRST: readonly Gateway["state"][] = ["silent", "error", "warning", "ok"];

/** One query reads all series at the same moment, so a report that arrives meanwhile cannot hide a fault. */
const QUERY = [
  `last_over_time(${REPORT_SERIES.gateway}[${LISTED_FOR_MS}ms])`,
  `last_over_time(${REPORT_SERIES.fault}[${LISTED_FOR_MS}ms])`,
  `last_over_time(${REPORT_SERIES.unsettled}[${SILENT_AFTER_MS}ms])`,
].join(" or ");
const BY_NAME = new Intl.Collator("en", { numeric: true });

/**
 * @param nowMs the time of a list without gateways, for which Prometheus names none
 * @throws AppError `FLEET_UNREACHABLE`, `FLEET_REFUSED`
 */
export async function listFleet(server: URL, nowMs: number): Promise<FleetView> {
  const samples = await queryPrometheus(server, QUERY);

  const byGateway = Map.groupBy(samples, ({ labels }) => JSON.stringify([labels.instance, labels.street]));
  const gateways = [...byGateway.values()].flatMap((own) => gatewayOf(own) ?? []).sort(worstFirst);
  return { schema: "edso.fleet/1", now: new Date(samples[0]?.atMs ?? nowMs).toISOString(), gateways };
}

function gatewayOf(samples: readonly QueriedSample[]): Gateway | null {
  const named = (name: string) => samples.filter(({ labels }) => labels.__name__ === name);

  // Each release and each result of an update has a series of its own. Any card can write, so a value may be no time.
  const dated = named(REPORT_SERIES.gateway).filter(
    ({ value }) => !Number.isNaN(new Date(value * 1_000).getTime()),
  );
  const [newest] = dated.sort((one, other) => other.value - one.value);
  if (newest === undefined) return null;

  const { instance = "", street = "", version = "", update, update_to = null } = newest.labels;
  const reportedMs = Math.round(newest.value * 1_000);
  const faults = named(REPORT_SERIES.fault)
    .filter(({ value }) => value >= newest.value)
    .map(({ labels: { code = "", severity = "" } }) => ({ code, severity }))
    .sort((one, other) => BY_NAME.compare(`${one.severity} ${one.code}`, `${other.severity} ${other.code}`));
  const isSilent = newest.atMs - reportedMs > SILENT_AFTER_MS;
  return {
    name: instance,
    street,
    state: isSilent ? "silent" : verdictOf(faults),
    reportedAt: new Date(reportedMs).toISOString(),
    version,
    update: update === undefined ? null : { state: update, to: update_to },
    unsettledIntervals: named(REPORT_SERIES.unsettled)[0]?.value ?? null,
    faults,
  };
}

function verdictOf(faults: Gateway["faults"]): Gateway["state"] {
  if (faults.length === 0) return "ok";
  return faults.some(({ severity }) => severity === "error") ? "error" : "warning";
}

function worstFirst(one: Gateway, other: Gateway): number {
  return (
    WORST_FIRST.indexOf(one.state) - WORST_FIRST.indexOf(other.state) ||
    BY_NAME.compare(one.street, other.street) ||
    BY_NAME.compare(one.name, other.name)
  );
}
