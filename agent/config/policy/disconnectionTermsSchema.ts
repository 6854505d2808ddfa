/**
 * The `cutOff` section of a policy file, which sets the terms for disconnecting tenants.
 *
 * @source docs/reference/policy-file.md, "Disconnection terms"
 */

import * as z from "zod";
import { SINCE } from "../../core/membership/contracts.ts";
import {
  DISCONNECTION_BOUNDS,
  DISCONNECTION_TRIGGERS,
  MAX_SPARED_DATES,
} from "../../core/membership/disconnectionTerms.ts";
import { isDate } from "../../input/calendar.ts";
import type { FaultAdvice } from "../../input/configError.ts";

export const WEEKDAYS = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"] as const;

const DAYTIME = /^((0?[6-9]|1\d|2[01]):[0-5]\d|22:00)$/;

const HOURS_ORDER: FaultAdvice = {
  message: "has its times in the wrong order",
  fix: "make from earlier than beginsBefore, and beginsBefore no later than until; the defaults are 09:00, 14:00 and 18:00",
};

const bounded = (term: keyof typeof DISCONNECTION_BOUNDS, usual: number, unit: string, description: string) =>
  z
    .int()
    .min(DISCONNECTION_BOUNDS[term].least)
    .max(DISCONNECTION_BOUNDS[term].most)
    .default(usual)
    .meta({ description, unit });

const daytime = (usual: string, description: string) =>
  z
    .string()
    .regex(DAYTIME)
    .transform((time) => time.padStart(usual.length, "0"))
    .prefault(usual)
    .meta({
      description,
      form: "a local time from 06:00 to 22:00 (tenants are never disconnected at night)",
    });

const date = z
  .string()
  .refine((text) => /^[2-9]\d{3}-\d\d-\d\d$/.test(text) && isDate(text))
  .meta({ form: "a valid date, such as 2027-12-24" });

export const disconnectionTermsSchema = z
  .strictObject({
    by: z.enum(DISCONNECTION_TRIGGERS).default("manager").meta({
      description:
        "Whether a disconnection needs the manager's signature (manager) or happens automatically (rule).",
    }),
    lowDays: bounded(
      "lowDays",
      7,
      "days",
      "An account is marked as low when its credit would last fewer days than this at its recent consumption.",
    ),
    noticeHours: bounded(
      "noticeHours",
      72,
      "hours",
      "Minimum time between the warning and the disconnection.",
    ),
    floorW: bounded(
      "floorW",
      500,
      "W",
      "Power that a disconnected metering point may still draw if its switch can limit power. A relay leaves none.",
    ),
    days: z
      .array(z.enum(WEEKDAYS))
      .max(WEEKDAYS.length)
      .default(WEEKDAYS.slice(0, 5))
      .meta({ description: "Days of the week on which tenants may be disconnected." }),
    from: daytime("09:00", "Earliest local time at which a disconnection may start."),
    beginsBefore: daytime("14:00", "Local time from which no new disconnection starts."),
    until: daytime("18:00", "Local time at which all disconnections end for the night."),
    exceptOn: z
      .array(date)
      .max(MAX_SPARED_DATES)
      .default([])
      .meta({ description: "Dates on which no tenant is disconnected." }),
  })
  .refine(({ from, beginsBefore, until }) => from < beginsBefore && beginsBefore <= until, {
    params: HOURS_ORDER,
  })
  .meta({
    description: `Terms for warning and disconnecting a site's tenants who have no credit left. If omitted, no tenant is disconnected. Requires protocol version ${SINCE.accounts}.`,
  });

export type DisconnectionTermsFile = z.output<typeof disconnectionTermsSchema>;
