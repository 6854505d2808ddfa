/**
 * Reports when this gateway's meters counted wrongly, and keeps the reports of the whole street. Whichever gateway
 * issues bills can then warn of them, also while the gateway concerned is off.
 *
 * @source docs/reference/protocol/mismatch-reports.md
 */

import type { CounterMismatch } from "../../core/metering/counterMismatch.ts";
import { periodsToReport } from "../../core/metering/mismatchPeriods.ts";
import {
  areSamePeriods,
  encodeMismatchReports,
  MAX_MISMATCH_COUNTER,
  MAX_MISMATCH_REPORTS_BYTES,
  type MemberMismatches,
  mismatchSignBytes,
  readMismatchReports,
  validateMismatchReport,
  withReports,
} from "../../core/wire/mismatchReports.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { MismatchReportStore } from "../../ports/mismatchReportStore.ts";
import type { Transport } from "../../ports/transport.ts";
import { type MemberRecordModules, MemberRecordSharing, type RecordKind } from "./memberRecordSharing.ts";

/** The dependencies of {@link mismatchSharing}. */
export type MismatchSharingModules = MemberRecordModules & {
  /** Returns the current and the past mismatches of this gateway's own meters. */
  readonly mismatches: () => readonly CounterMismatch[];
  readonly intervalMs: number;
  readonly store: MismatchReportStore;
  readonly transport: Pick<Transport, "mismatchChannel">;
  readonly clock: Pick<Clock, "nowMs" | "trust">;
  readonly logger: Pick<Logger, "warn">;
};

type Periods = Pick<MemberMismatches, "periods">;

const REPEAT_MS = 6 * 3_600_000;
/** These bytes decode to no reports, so a damaged file is counted as a refusal and then replaced. */
const DAMAGED = new Uint8Array();

/** Creates the service, which is not started yet. */
export function mismatchSharing(modules: MismatchSharingModules): MemberRecordSharing<Periods> {
  const { mismatches, intervalMs, store, transport, clock, logger } = modules;
  const kind: RecordKind<Periods> = {
    origin: "mismatches",
    channel: transport.mismatchChannel,
    maxBytes: MAX_MISMATCH_REPORTS_BYTES,
    maxCounter: MAX_MISMATCH_COUNTER,
    repeatMs: REPEAT_MS,
    encode: encodeMismatchReports,
    read: readMismatchReports,
    signBytes: mismatchSignBytes,
    validate: validateMismatchReport,
    next: (last, mayBeOld) => {
      // A reported time stays, and a wrong one would hold the wrong bills.
      if (clock.trust() === "unsynchronised") return null;

      // The neighbours may have the true end of a period that is open in a restored report.
      const reported = last?.periods ?? [];
      if (mayBeOld && reported.some(({ to }) => to === null)) return null;

      const periods = periodsToReport(mismatches(), reported, { nowMs: clock.nowMs(), intervalMs });
      return areSamePeriods(periods, reported) ? null : { periods };
    },
    stored: () => {
      const kept = store.read();
      return kept === null ? DAMAGED : encodeMismatchReports(kept.reports);
    },
    keep: (_, reports) => {
      const before = store.read() ?? { reports: [], former: [] };
      return store.keep(withReports(before, reports, Math.ceil(clock.nowMs() / intervalMs)));
    },
    onFailure: (error) => logger.warn("mismatch-reports.failed", { reason: String(error) }),
  };
  return new MemberRecordSharing(kind, modules);
}
