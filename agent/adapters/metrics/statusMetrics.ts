/**
 * The metrics that are derived from the status. An unknown value has no sample, and no label identifies a
 * household.
 */

import type { MeterView, StatusView } from "../../api/status.ts";
import { HOME_FAULTS } from "../../core/homeFaults.ts";

/** A value, followed by its label values in order. The last labels may be left out. */
export type Sample = readonly [value: number | null | undefined, ...labels: string[]];

/** One metric. It is a counter if its name ends in `_total`. */
export type StatusMetric = {
  readonly help: string;
  readonly labels: readonly string[];
  readonly samples: (status: StatusView) => readonly Sample[];
};

/** The metrics by name. */
export const STATUS_METRICS: Readonly<Record<string, StatusMetric>> = {
  edso_build_info: { help: "Always 1.", labels: ["version"], samples: ({ version }) => [[1, version]] },
  edso_meter_energy_import_watthours_total: ofRegisters(
    "The meter's imported energy register.",
    (meter) => meter.importWh,
  ),
  edso_meter_energy_export_watthours_total: ofRegisters(
    "The meter's exported energy register.",
    (meter) => meter.exportWh,
  ),
  edso_meter_info: {
    help: "Always 1. The label kind is a generator's fuel, and otherwise the role.",
    labels: ["meter", "role", "kind"],
    samples: ({ meters }) => meters.map(({ role, fuel }, at): Sample => [1, `${at + 1}`, role, fuel ?? role]),
  },
  edso_meter_power_watts: ofMeters(
    "Active power. Positive values are import.",
    (meter) => meter.activePowerW,
  ),
  edso_meter_sample_age_seconds: ofMeters(
    "Time since the meter was last read.",
    (meter) => meter.sampleAgeSeconds,
  ),
  edso_meter_up: ofMeters("1 if the meter is delivering measurements.", ({ state }) =>
    Number(state === "measured"),
  ),
  edso_metering_points: {
    help: "Meters of a site's metering points, by state.",
    labels: ["state"],
    samples: ({ points }) =>
      ["measured", "missing", "never-read"].map((state) => [
        points?.filter((one) => one.state === state).length,
        state,
      ]),
  },
  edso_healthy: single(
    "1 while the verdict of `edso status` is that the gateway is working.",
    ({ health }) => health && Number(health.verdict === "ok"),
  ),
  edso_faults: {
    help: "Current faults, by code and severity.",
    labels: ["code", "severity"],
    // Samples with the same labels are added up.
    samples: ({ health }) => (health?.faults ?? []).map(({ code, severity }) => [1, code, severity]),
  },
  edso_notice: {
    help: "1 for each code among the notices of `edso status`.",
    labels: ["code"],
    samples: ({ notices }) => [...new Set(notices.map(({ code }) => code))].map((code) => [1, code]),
  },
  edso_peers: {
    help: "Neighbours by state: connected directly, heard through other gateways, or away (offline).",
    labels: ["state"],
    samples: ({ neighbours }) =>
      ["connected", "heard", "away"].map((state) => [
        neighbours.filter((one) => one.state === state).length,
        state,
      ]),
  },
  edso_neighbour_faults: {
    help: "Other homes with a lasting fault, by code.",
    labels: ["code"],
    samples: ({ health }) =>
      HOME_FAULTS.map((code) => [health?.faults.filter((one) => one.code === code).length, code]),
  },
  edso_voters_in_reach: single(
    "Voters that are online, including this gateway.",
    ({ voters }) => voters.connected,
  ),
  edso_voters_quorum: single("Number of voters needed for a quorum.", ({ voters }) => voters.quorum),
  edso_gossip_messages_total: {
    help: "Validated gossip messages, by topic and verdict.",
    labels: ["topic", "verdict"],
    samples: ({ gossip }) => gossip.map(({ messages, channel, verdict }) => [messages, channel, verdict]),
  },
  edso_refusals_total: {
    help: "Refused inputs, by code.",
    labels: ["code"],
    samples: ({ refusals }) => refusals.map(({ count, code }) => [count, code]),
  },
  edso_hindrance: {
    help: "1 for each condition that blocks this gateway from voting.",
    labels: ["code"],
    samples: ({ hindrances }) => hindrances.map(({ code }) => [1, code]),
  },
  edso_ledger_height: single("Height of the newest block.", ({ ledger }) => ledger.height),
  edso_unsettled_intervals: single(
    "Intervals that have ended but are not yet in a block.",
    ({ settlement }) => settlement.unsettledIntervals,
  ),
  edso_consensus_round: single(
    "Consensus round of the current height, starting at 0.",
    ({ agreement }) => agreement.round,
  ),
  edso_clock_trusted: single("1 if the clock is trusted for signing readings.", ({ clock }) =>
    Number(clock !== "unsynchronised"),
  ),
  edso_clock_offset_seconds: single(
    "How far the clock is ahead of the median of the neighbours' clocks.",
    ({ clockAheadMs }) => clockAheadMs && clockAheadMs / 1000,
  ),
  edso_outbox_readings: single(
    "Readings of this gateway that are waiting for a block.",
    ({ outboxReadings }) => outboxReadings,
  ),
  edso_surplus_consent: {
    help: "1 for each choice of the surplus signal that the household has turned on.",
    labels: ["choice"],
    samples: ({ surplus }) => [
      [Number(surplus.consent.claims), "claims"],
      [Number(surplus.consent.sharesPower), "shares_power"],
    ],
  },
  edso_surplus_no_grant: {
    help: "1 for the reason why the surplus signal gives this home no grant.",
    labels: ["reason"],
    samples: ({ surplus }) => (surplus.reason ? [[1, surplus.reason]] : []),
  },
  edso_surplus_street_watts: single(
    "The street's surplus before any claiming device draws. Negative for a deficit.",
    ({ surplus }) => surplus.streetSpareW,
  ),
  edso_surplus_grant_watts: single(
    "The power that this home's devices may draw.",
    ({ surplus }) => surplus.grantW,
  ),
  edso_surplus_notes_sent_total: single(
    "Notes sent since the surplus signal started.",
    ({ surplus }) => surplus.notesSent,
  ),
  edso_region_up: single("1 if the last contact with the regional service succeeded.", ({ region }) =>
    region?.failure ? 0 : region?.lastContact ? 1 : null,
  ),
  edso_region_height: single(
    "Height of the newest block that the regional service held at the last contact.",
    ({ region }) => region?.height,
  ),
  edso_region_requests_total: single("Requests to the regional service.", ({ region }) => region?.requests),
  edso_region_failures_total: single(
    "Failed contacts with the regional service.",
    ({ region }) => region?.failures,
  ),
  edso_region_sent_bytes_total: single(
    "Size of the requests that the regional service has answered.",
    ({ region }) => region?.sentBytes,
  ),
  edso_disk_free_bytes: single(
    "Free space on the file system of the data directory.",
    ({ room: disk }) => disk?.freeBytes,
  ),
};

function single(help: string, value: (status: StatusView) => Sample[0]): StatusMetric {
  return { help, labels: [], samples: (status) => [[value(status)]] };
}

/**
 * Builds a metric with one sample per meter. A meter is identified by its position in the enrolment, starting
 * at 1, because roles and unit ids may repeat.
 */
function ofMeters(help: string, value: (meter: MeterView) => Sample[0]): StatusMetric {
  const samples = ({ meters }: StatusView) =>
    meters.map((meter, at): Sample => [value(meter), `${at + 1}`, meter.role]);
  return { help, labels: ["meter", "role"], samples };
}

/**
 * Builds a metric of a meter's register. After a swap or a reset, the label `series` makes it a new time
 * series, so that Prometheus does not count the step as energy.
 */
function ofRegisters(help: string, value: (meter: MeterView) => Sample[0]): StatusMetric {
  const samples = ({ meters }: StatusView) =>
    meters.map(
      (meter, at): Sample => [
        value(meter),
        `${at + 1}`,
        meter.role,
        ...(meter.series ? [`${meter.series}`] : []),
      ],
    );
  return { help, labels: ["meter", "role", "series"], samples };
}
