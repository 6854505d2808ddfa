/** Describes the last reading, clock, release, protocol version and vote of a home in the user's language. */

import type { HomeReport } from "../../api/homeReport.ts";
import type { HomeFault } from "../../core/homeFaults.ts";
import { reportedCause } from "../../core/reportedCause.ts";
import { spanOf } from "../../core/spanText.ts";
import { momentText } from "../admissionText.ts";
import { number } from "../shared/format.ts";
import { texts } from "./messages.ts";

/** `isUsual` marks a fact that is the same for every healthy home. */
type Part = { readonly text: string; readonly isFault: boolean; readonly isUsual: boolean };

/** A smaller difference is within the accuracy of the comparison and of a clock that was set by hand. */
const SAME_TIME_MS = 2_000;

/** Returns the facts that are known about a home. A metering point has only a reading. */
export function reportParts(report: HomeReport): readonly Part[] {
  const { lastReadingAt, missing, protocolVersion: version, vote, release, blocker } = report;
  const cause = reportedCause(blocker);
  const releaseText = release === undefined ? null : `edso ${release}`;
  const words = texts.report;
  const has = (code: HomeFault) => report.faults.includes(code);
  const reasons: Readonly<Record<string, string>> = words.missing;
  const parts: readonly (readonly [string | false | null, boolean])[] = [
    [missing === null ? lastReadingAt && words.lastReading(momentText(lastReadingAt)) : null, false],
    [missing && (reasons[missing] ?? missing), has("NEIGHBOUR_NO_READINGS")],
    [report.isGeneratorUnread && words.noGenerator, has("NEIGHBOUR_GENERATOR_UNREAD")],
    [clockText(report), report.isClockUnset || has("NEIGHBOUR_CLOCK_WRONG")],
    [
      version !== null && words[has("NEIGHBOUR_OUTDATED") ? "outdated" : "protocol"](version),
      has("NEIGHBOUR_OUTDATED"),
    ],
    [report.name === report.gateway && vote && words.votes[vote], vote === "absent"],
    [cause ? words.causes[cause] : (blocker ?? null), true],
    [releaseText, false],
  ];
  const usual = [words.clock.same, words.votes.voting, words.protocol(version ?? 0), releaseText];
  return parts.flatMap(([text, isFault]) =>
    text ? { text, isFault, isUsual: !isFault && usual.includes(text) } : [],
  );
}

function clockText({ clockAheadMs: aheadMs, isClockUnset }: HomeReport): string | null {
  const words = texts.report;
  if (aheadMs === null) return isClockUnset ? words.clock.unset : null;
  if (Math.abs(aheadMs) < SAME_TIME_MS) return words.clock.same;
  const { count, unit } = spanOf(aheadMs);
  return words[aheadMs > 0 ? "ahead" : "behind"](
    number(count, 0, { style: "unit", unit, unitDisplay: "long" }),
  );
}
