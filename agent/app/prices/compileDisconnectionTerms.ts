/**
 * Compiles the `cutOff` section of a policy file to the ledger's disconnection terms, and formats it for
 * review before signing.
 */

import { type DisconnectionTermsFile, WEEKDAYS } from "../../config/policy/disconnectionTermsSchema.ts";
import type { PolicyFile } from "../../config/policy/policySchema.ts";
import { type DisconnectionTerms, MAX_OFFSETS } from "../../core/membership/disconnectionTerms.ts";
import { DAY_MS } from "../../core/units.ts";
import { firstOfDate, laterDate } from "../../input/calendar.ts";
import { LocalTime, minutesOf } from "../../input/localTime.ts";
import { usageError } from "../failures/appError.ts";

export function compileDisconnectionTerms(
  written: DisconnectionTermsFile,
  file: PolicyFile,
): DisconnectionTerms {
  const { by, lowDays, noticeHours, floorW, days, from, beginsBefore, until, exceptOn } = written;
  return {
    by,
    lowDays,
    noticeHours,
    floorW,
    weekdays: WEEKDAYS.flatMap((name, place) => (days.includes(name) ? [place] : [])),
    hours: [minutesOf(from), minutesOf(beginsBefore), minutesOf(until)],
    dates: [...new Set(exceptOn)].sort().map((date) => Date.parse(date) / DAY_MS),
    offsets: offsetsOf(file),
  };
}

export function disconnectionTermRows(terms: DisconnectionTermsFile): readonly (readonly string[])[] {
  const by = terms.by === "rule" ? "AUTOMATICALLY" : "if the manager approves";
  return [
    ["disconnect", `${terms.noticeHours} hours after credit runs out, ${by}`],
    [
      "",
      `${terms.days.join(", ") || "no days"}: may start ${terms.from} to ${terms.beginsBefore}, ends at ${terms.until}`,
    ],
    ["", `except on: ${terms.exceptOn.join(", ") || "no holidays listed"}`],
    ["", `minimum supply ${terms.floorW} W; credit is low below ${terms.lowDays} days of use`],
  ];
}

/**
 * Lists the UTC offsets during the policy. Each day uses its offset at noon, because clocks change at night,
 * when nobody is disconnected.
 */
function offsetsOf(file: PolicyFile): DisconnectionTerms["offsets"] {
  const time = new LocalTime(file.timeZone);
  const offsets: (readonly [number, number])[] = [];
  for (let date = file.from.slice(0, "2027-01-01".length); date < file.to; date = laterDate(date, 1)) {
    const minutes = time.offsetMinutesAt(time.instantOf(`${date} 12:00`));
    if (minutes !== offsets.at(-1)?.[1])
      offsets.push([firstOfDate(time, date, file.intervalSeconds * 1_000), minutes]);
  }
  if (offsets.length > MAX_OFFSETS)
    throw usageError(
      "a policy with cutOff covers too many daylight saving time changes",
      "set an earlier `to`",
    );
  return offsets;
}
