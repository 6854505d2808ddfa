/** The `cutOff` of a policy file as the ledger has it, and as it is read back to whoever signs. */

import { firstOfDate, laterDate } from "../../config/calendar.ts";
import { type CutOffFile, WEEKDAYS } from "../../config/cutOffSchema.ts";
import { LocalTime, minutesOf } from "../../config/localTime.ts";
import type { PolicyFile } from "../../config/policySchema.ts";
import { type CutTerms, MAX_OFFSETS } from "../../core/membership/cutTerms.ts";
import { usageError } from "../failures/cliError.ts";

const DAY_MS = 86_400_000;

export function compileCutOff(written: CutOffFile, file: PolicyFile): CutTerms {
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

export function cutOffRows(terms: CutOffFile): readonly (readonly string[])[] {
  const by = terms.by === "rule" ? "BY THE RULE ALONE" : "with the manager's signature";
  return [
    ["cut-off", `${terms.noticeHours} hours after credit is used up, ${by}`],
    [
      "",
      `${terms.days.join(", ") || "no day"}: begins ${terms.from} to ${terms.beginsBefore}, ends ${terms.until}`,
    ],
    ["", `not on: ${terms.exceptOn.join(", ") || "no holiday is listed"}`],
    ["", `floor ${terms.floorW} W; low at ${terms.lowDays} days' use`],
  ];
}

/** Clocks change at night, when nobody is cut: each day has the offset of its noon. */
function offsetsOf(file: PolicyFile): CutTerms["offsets"] {
  const time = new LocalTime(file.timeZone);
  const offsets: (readonly [number, number])[] = [];
  for (let date = file.from.slice(0, "2027-01-01".length); date < file.to; date = laterDate(date, 1)) {
    const minutes = time.offsetMinutesAt(time.instantOf(`${date} 12:00`));
    if (minutes !== offsets.at(-1)?.[1])
      offsets.push([firstOfDate(time, date, file.intervalSeconds * 1_000), minutes]);
  }
  if (offsets.length > MAX_OFFSETS)
    throw usageError("a policy with cutOff spans too many changes of the clocks", "write an earlier `to`");
  return offsets;
}
