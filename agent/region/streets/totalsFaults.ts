/**
 * Follows whether a street's newest intervals have complete totals. The result is part of the street's row, so it
 * costs an upload no statement, and the list of streets reads no intervals.
 *
 * @source docs/reference/region/streets.md, "Faults of the totals"
 */
import { SINCE } from "../../core/membership/contracts.ts";
import { unlessWithheld } from "../../core/region/blockTotals.ts";
import { DAY_MS } from "../../core/units.ts";
import { MAX_INTEGER } from "../database/database.ts";
import type { IntervalRow } from "../ingest/intervalRows.ts";
import type { FaultRecord } from "./storedStreet.ts";
import type { TotalsFault } from "./streetsApi.ts";

/** A fault lasts if it affects half of so many intervals. */
const RECENT_INTERVALS = 16;
/** Fewer intervals neither begin nor end a fault. */
const LEAST_INTERVALS = 4;
const FAULTY = "x";
const SOUND = ".";

export const NO_FAULTS: FaultRecord = {
  recentFaults: "",
  totalsFault: null,
  faultAt: null,
  faultMeasured: null,
  faultMissing: null,
};

/** Returns a street's record after some further intervals, which must be in order. */
export function faultsAfter(
  street: FaultRecord & { readonly intervalMs: number },
  rows: readonly IntervalRow[],
): FaultRecord {
  return rows.reduce<FaultRecord>((record, row) => afterInterval(record, row, street.intervalMs), street);
}

function afterInterval(before: FaultRecord, row: IntervalRow, intervalMs: number): FaultRecord {
  const { header, proof } = row.block;
  const isOld = header.rules < SINCE.publicTotals;
  const record = before.totalsFault === "old-protocol" && !isOld ? NO_FAULTS : before;
  const interval = proof?.intervals[row.atMs / intervalMs - header.from];
  const totals = unlessWithheld(interval);
  const withheld = interval === undefined && isOld ? "old-protocol" : "few-households";
  const fault = row.isTooLarge ? "too-large" : totals === null ? withheld : measuringFault(totals);
  const recentFaults = `${record.recentFaults}${fault === null ? SOUND : FAULTY}`.slice(-RECENT_INTERVALS);
  const faulty = recentFaults.replaceAll(SOUND, "").length;
  if (fault !== null && faulty >= Math.max(LEAST_INTERVALS, recentFaults.length / 2)) {
    const counted = (name: "measured" | "missing") =>
      interval === undefined ? null : Math.min(interval.totals[name], MAX_INTEGER);
    const counts = { faultMeasured: counted("measured"), faultMissing: counted("missing") };
    return { recentFaults, totalsFault: fault, faultAt: new Date(row.atMs), ...counts };
  }
  // An older version may withhold only while the sun shines, so a night does not end that fault.
  const isOver =
    recentFaults.endsWith(SOUND.repeat(LEAST_INTERVALS)) &&
    (record.totalsFault !== "old-protocol" || row.atMs - (record.faultAt?.getTime() ?? 0) >= DAY_MS);
  return { ...(isOver ? NO_FAULTS : record), recentFaults };
}

function measuringFault({
  measured,
  missing,
}: Readonly<Record<"measured" | "missing", number>>): TotalsFault | null {
  if (measured === 0) return "unmeasured";
  return missing > 0 ? "partly-measured" : null;
}
