/** The `cutOff` of a policy file. @source docs/cuts.md, "Terms" */

import * as z from "zod";
import { SINCE } from "../core/membership/contracts.ts";
import { CUT_BOUNDS, CUT_ORDERERS, MAX_SPARED_DATES } from "../core/membership/cutTerms.ts";
import { isDate } from "./calendar.ts";
import type { Slip } from "./configError.ts";

export const WEEKDAYS = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"] as const;

const DAYTIME = /^((0?[6-9]|1\d|2[01]):[0-5]\d|22:00)$/;

const HOURS_ORDER: Slip = {
  message: "has its times out of order",
  fix: "write from earlier than beginsBefore, and that no later than until; without them they are 09:00, 14:00, 18:00",
};

const bounded = (term: keyof typeof CUT_BOUNDS, usual: number, unit: string, description: string) =>
  z.int().min(CUT_BOUNDS[term].least).max(CUT_BOUNDS[term].most).default(usual).meta({ description, unit });

const daytime = (usual: string, description: string) =>
  z
    .string()
    .regex(DAYTIME)
    .transform((time) => time.padStart(usual.length, "0"))
    .prefault(usual)
    .meta({ description, form: "a local time from 06:00 to 22:00: nobody is cut at night" });

const date = z
  .string()
  .refine((text) => /^[2-9]\d{3}-\d\d-\d\d$/.test(text) && isDate(text))
  .meta({ form: "a day of the calendar, such as 2027-12-24" });

export const cutOffSchema = z
  .strictObject({
    by: z
      .enum(CUT_ORDERERS)
      .default("manager")
      .meta({ description: "Who orders a cut: the manager, or the rule alone." }),
    lowDays: bounded("lowDays", 7, "days", "An account is called low when it lasts for less."),
    noticeHours: bounded("noticeHours", 72, "hours", "From the warning to the earliest cut."),
    floorW: bounded("floorW", 500, "W", "What a point keeps where its switch can limit."),
    days: z
      .array(z.enum(WEEKDAYS))
      .max(WEEKDAYS.length)
      .default(WEEKDAYS.slice(0, 5))
      .meta({ description: "Days of the week with cuts." }),
    from: daytime("09:00", "Earliest beginning of a cut."),
    beginsBefore: daytime("14:00", "From then on no cut begins."),
    until: daytime("18:00", "Every cut ends then."),
    exceptOn: z.array(date).max(MAX_SPARED_DATES).default([]).meta({ description: "Dates without cuts." }),
  })
  .refine(({ from, beginsBefore, until }) => from < beginsBefore && beginsBefore <= until, {
    params: HOURS_ORDER,
  })
  .meta({
    description: `How a site warns and cuts off tenants without credit; nobody is without it. Needs rules ${SINCE.accounts}.`,
  });

export type CutOffFile = z.output<typeof cutOffSchema>;
