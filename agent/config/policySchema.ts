/**
 * A policy as the Regulator writes it: prices by the hour of the local day, money in coins. The tool compiles it to
 * intervals and micro-coins; the ledger knows no time zone.
 *
 * @source docs/policy.md
 */

import * as z from "zod";
import { isMicrogridId } from "../core/membership/address.ts";
import { SINCE } from "../core/membership/contracts.ts";
import { FUELS } from "../core/membership/enrolment.ts";
import { FOSSIL_FUELS } from "../core/membership/judgePolicy.ts";
import { AFTER_ENDS, GAP_RULES, KEEP_DAYS, NETTING_HOURS, PRICINGS } from "../core/membership/policy.ts";
import { isDate } from "./calendar.ts";
import type { Slip } from "./configError.ts";
import { cutOffSchema } from "./cutOffSchema.ts";
import { isTimeZone, timeZoneFix } from "./localTime.ts";
import type { SettingSchema } from "./schema.ts";

const MONEY = /^\d{1,12}(\.\d{1,6})?$/;
const PRICE = /^[-\u2212]?\d{1,12}(\.\d{1,6})?$/;
const MONEY_FORM = "coins with at most six digits behind the point, such as 0.25";
const TIME = /^([01]?\d|2[0-3]):[0-5]\d$/;
const DAY = /^(19[7-9]\d|[2-9]\d{3})-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])( ([01]\d|2[0-3]):[0-5]\d)?$/;
const DAY_FORM = "a local day, 2027-01-01, or with a time, 2027-01-01 06:00";
const NO_SUCH_DAY: Slip = {
  message: "names a day that its month does not have",
  fix: "write a day of the calendar; a whole month ends on the first of the next",
};
const MEMBER_FORM = "a member's address, meter1…, as `edso charter` shows it";
const MAX_NAMED = 200;
const MAX_ENTRIES = 96;

/** A number as written: a float would not hold it exactly. */
/** A sum of coins in a file of YAML. */
export const money = (description: string, example: string, pattern = MONEY) =>
  z
    .union([z.number(), z.string()])
    .transform((value) => String(value))
    .pipe(z.string().regex(pattern))
    .meta({
      description,
      form: pattern === MONEY ? `${MONEY_FORM}, and not below 0` : MONEY_FORM,
      unit: "coins",
      examples: [example],
    });

const tariffSchema = z
  .strictObject({
    from: z
      .string()
      .regex(TIME)
      .transform((time) => time.padStart("06:00".length, "0"))
      .meta({
        description: "Local time from which it holds.",
        form: "hours and minutes from 00:00 to 23:59, such as 06:00",
        examples: ["06:00"],
      }),
    trade: money("Price of a kWh between members.", "0.18", PRICE),
    supplierSells: money("What the base-load supplier takes for a kWh.", "0.30", PRICE),
    supplierBuys: money("What the base-load supplier gives for a kWh.", "0.08", PRICE),
  })
  .meta({ description: "Prices from a time of the day on." });

const tariff = (description: string) => z.array(tariffSchema).min(1).max(MAX_ENTRIES).meta({ description });

const local = (description: string) =>
  z
    .string()
    .regex(DAY)
    .refine((text) => isDate(text.split(" ")[0] ?? ""), { params: NO_SUCH_DAY })
    .meta({ description, form: DAY_FORM, examples: ["2027-01-01"] });

const byFuel = <Value extends z.ZodType>(fuels: readonly [string, ...string[]], value: Value) =>
  z.partialRecord(z.enum(fuels as [string, ...string[]]), value);

const byMember = <Value extends z.ZodType>(value: Value) =>
  z
    .record(
      z
        .string()
        .regex(/^meter1[0-9a-z]+(\.[0-9a-z.-]*)?$/)
        .meta({ form: MEMBER_FORM }),
      value,
    )
    .refine((map) => Object.keys(map).length <= MAX_NAMED, {
      params: { message: `names more than ${MAX_NAMED} members`, fix: "a street has no more" },
    });

/** Everything that a policy file may say. */
export const policyFileSchema = z.strictObject({
  microgrid: z
    .string()
    .min(1)
    .max(63)
    .refine(isMicrogridId)
    .meta({
      description: "Street that it is for.",
      form: "its name as in the genesis: lower-case letters, digits and inner hyphens",
      examples: ["our-street"],
    }),
  version: z
    .int()
    .min(1)
    .max(1_000_000_000)
    .meta({ description: "One more than that of the policy deployed before.", examples: [1] }),
  intervalSeconds: z
    .int()
    .min(1)
    .max(86_400)
    .default(900)
    .meta({ description: "Length of the street's intervals, as in its genesis.", unit: "s" }),
  timeZone: z
    .string()
    .superRefine((name, context) => {
      const params: Slip | null = isTimeZone(name)
        ? null
        : { message: "is no time zone", fix: timeZoneFix(name) };
      if (params !== null) context.addIssue({ code: "custom", input: name, params });
    })
    .meta({
      description: "Zone of every local time.",
      form: "a name of the IANA list",
      examples: ["Europe/Vienna"],
    }),
  from: local("Beginning, in local time."),
  to: local("End, in local time; it does not hold at this instant any more."),
  pricing: z
    .enum(PRICINGS)
    .default("schedule")
    .meta({ description: "How trades are priced: by the tariff, or by bids between floor and cap." }),
  tariff: tariff("Prices of every day, from 00:00 on."),
  weekendTariff: tariff("Prices of Saturdays and Sundays, where they differ.").optional(),
  floor: money("Lowest price of a trade, per kWh.", "0.05", PRICE),
  cap: money("Highest price of a trade, per kWh.", "0.40", PRICE),
  feedInLimitWh: z.int().min(0).max(1_000_000_000).optional().meta({
    description: "Most that the whole street feeds in during one interval; no limit without it.",
    unit: "Wh",
  }),
  creditLimit: money("How far below 0 an account may be while its member still buys from others.", "10"),
  creditLimits: byMember(money("The same for one member.", "0"))
    .default({})
    .meta({ description: "The same for single members, by address.", form: MEMBER_FORM }),
  fee: money("What a buyer pays beside the price, per kWh.", "0.003"),
  supplierFuel: z
    .enum(FUELS)
    .default("grid-mix")
    .meta({ description: "What the base-load supplier's energy is made from." }),
  mixTarget: byFuel(
    FUELS as unknown as [string, ...string[]],
    z.int().min(0).max(1_000).meta({ unit: "thousandths (400 for 40 %)" }),
  )
    .default({})
    .meta({ description: "What the street's energy is to be made from, in thousandths by fuel." }),
  reachMix: z
    .boolean()
    .optional()
    .meta({
      description: `With true the mix target steers the market; else it is only reported on. Needs rules ${SINCE.grid}.`,
    }),
  carbonGrams: byFuel(
    FOSSIL_FUELS as unknown as [string, ...string[]],
    z.int().min(0).max(100_000).meta({ unit: "g/kWh" }),
  )
    .default({})
    .meta({ description: "Grams of CO₂ per kWh by fossil fuel.", unit: "g/kWh" }),
  carbonRate: money("Price of a kilogram of CO₂.", "0.05"),
  connectionRatingsW: byMember(z.int().min(0).max(1_000_000_000).meta({ unit: "W" }))
    .default({})
    .meta({
      description: "Rating of single connections in place of the enrolled one, by address.",
      unit: "W",
    }),
  keepDays: z
    .int()
    .min(KEEP_DAYS.least)
    .max(KEEP_DAYS.most)
    .optional()
    .meta({
      description: `For how long gateways keep whole blocks; ${KEEP_DAYS.usual} without it. Needs rules ${SINCE.keepDays}.`,
      unit: "days",
    }),
  afterEnd: z
    .enum(AFTER_ENDS)
    .optional()
    .meta({
      description: `What holds until the next policy begins: repeat, last-price or free; repeat without it. Needs rules ${SINCE.policiesRunOn}.`,
    }),
  gap: z
    .enum(GAP_RULES)
    .optional()
    .meta({
      description: `Who bears what a site's main meter counts beyond the sub-meters: consumption, equal or house; consumption without it. Needs rules ${SINCE.points}.`,
    }),
  standingCharge: money(
    `What each flat of a site pays the house in a day. Needs rules ${SINCE.accounts}.`,
    "0.25",
  ).optional(),
  cutOff: cutOffSchema.optional(),
  nettingHours: z
    .int()
    .min(0)
    .max(NETTING_HOURS.most)
    .optional()
    .meta({
      description: `Longest outage in which a home is credited its usual own use; ${NETTING_HOURS.usual} without it. Needs rules ${SINCE.countedEnergy}.`,
      unit: "hours",
    }),
});

/** A policy file, in its form. */
export type PolicyFile = z.output<typeof policyFileSchema>;

/** One entry of a tariff; money in coins as decimal text. */
export type TariffEntry = z.output<typeof tariffSchema>;

/** @returns JSON Schema (2020-12) of a policy file, for editors and for docs/policy.md */
export function policyJsonSchema(): SettingSchema {
  const schema = z.toJSONSchema(policyFileSchema, { io: "input", unrepresentable: "any" });
  return { ...schema, title: "Policy of an edso street" } as SettingSchema;
}
