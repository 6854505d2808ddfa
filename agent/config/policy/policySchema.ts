/**
 * The schema of the policy file that the Regulator writes, with prices by local time of day and amounts in
 * ledger units. The CLI compiles it to intervals and millionths of a unit, because the ledger has no time
 * zone.
 *
 * @source docs/reference/policy-file.md
 */

import * as z from "zod";
import { isMicrogridId } from "../../core/membership/address.ts";
import { SINCE } from "../../core/membership/contracts.ts";
import { FUELS } from "../../core/membership/enrolment.ts";
import { KEEP_DAYS } from "../../core/membership/keepDays.ts";
import { AFTER_ENDS, METER_DIFFERENCE_RULES, NETTING_HOURS, PRICINGS } from "../../core/membership/policy.ts";
import { SHARING_CHOICES } from "../../core/membership/sharing.ts";
import { MAX_DAILY_MIXES, MAX_FORMULA_PERMILLE, SUPPLIER_PAYERS } from "../../core/membership/tariff.ts";
import { FOSSIL_FUELS } from "../../core/membership/validatePolicy.ts";
import { isDate } from "../../input/calendar.ts";
import type { FaultAdvice } from "../../input/configError.ts";
import { isTimeZone, timeZoneFix } from "../../input/localTime.ts";
import { TIME_OF_DAY } from "../../input/typedTime.ts";
import { isCurrency } from "../../input/writtenAmount.ts";
import type { SettingSchema } from "../settings/schema.ts";
import { disconnectionTermsSchema } from "./disconnectionTermsSchema.ts";
import { money, PRICE } from "./moneySchema.ts";

const DAY = /^(19[7-9]\d|[2-9]\d{3})-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])( ([01]\d|2[0-3]):[0-5]\d)?$/;
const DAY_FORM = "a local date such as 2027-01-01, or a date and time such as 2027-01-01 06:00";
const NO_SUCH_DAY: FaultAdvice = {
  message: "is a day that does not exist in that month",
  fix: "use a valid date; to cover a whole month, end on the first day of the next month",
};
const NO_SUCH_CURRENCY: FaultAdvice = {
  message: "is not a currency code",
  fix: "use the three capital letters of ISO 4217, such as EUR",
};
const MEMBER_FORM = "a member's address (meter1…) as shown by `edso street-info`";
const MAX_NAMED = 200;
const MAX_ENTRIES = 96;

const timeOfDay = (description: string) =>
  z
    .string()
    .regex(TIME_OF_DAY)
    .transform((time) => time.padStart("06:00".length, "0"))
    .meta({ description, form: "a time from 00:00 to 23:59, such as 06:00", examples: ["06:00"] });

const tariffSchema = z
  .strictObject({
    from: timeOfDay("Local time of day from which these prices apply."),
    trade: money("Price per kWh for trades between members.", "0.18", PRICE),
    supplierSells: money(
      "Price per kWh that members pay for energy from the base-load supplier.",
      "0.30",
      PRICE,
    ),
    supplierBuys: money(
      "Price per kWh that the base-load supplier pays for energy fed into the grid.",
      "0.08",
      PRICE,
    ),
  })
  .meta({ description: "Prices that apply from a time of day until the next entry." });

const tariff = (description: string) => z.array(tariffSchema).min(1).max(MAX_ENTRIES).meta({ description });

const local = (description: string) =>
  z
    .string()
    .regex(DAY)
    .refine((text) => isDate(text.split(" ")[0] ?? ""), { params: NO_SUCH_DAY })
    .meta({ description, form: DAY_FORM, examples: ["2027-01-01"] });

const byFuel = <Value extends z.ZodType>(fuels: readonly [string, ...string[]], value: Value) =>
  z.partialRecord(z.enum(fuels as [string, ...string[]]), value);

const mixSchema = byFuel(
  FUELS as unknown as [string, ...string[]],
  z.int().min(0).max(1_000).meta({ unit: "thousandths (400 for 40 %)" }),
);

const memberSchema = z
  .string()
  .regex(/^meter1[0-9a-z]+(\.[0-9a-z.-]*)?$/)
  .meta({ form: MEMBER_FORM });

const formulaSchema = z
  .strictObject({
    factor: z
      .number()
      .min(0)
      .max(MAX_FORMULA_PERMILLE / 1_000)
      .multipleOf(0.001)
      .default(1)
      .meta({ description: "Factor by which the market price is multiplied." }),
    markup: money("Amount per kWh that is added after the factor.", "0.15", PRICE),
  })
  .optional();

const datedPricesSchema = z.strictObject({
  publisher: memberSchema,
  zone: z
    .string()
    .regex(/^[A-Za-z0-9-]{1,24}$/)
    .optional()
    .meta({ form: "a bidding zone such as DE-LU" }),
  trade: formulaSchema,
  supplierSells: formulaSchema,
  supplierBuys: formulaSchema,
});

const byMember = <Value extends z.ZodType>(value: Value) =>
  z.record(memberSchema, value).refine((map) => Object.keys(map).length <= MAX_NAMED, {
    params: {
      message: `lists more than ${MAX_NAMED} members`,
      fix: "remove some entries; a street cannot have more members",
    },
  });

/** The schema of a whole policy file. */
export const policyFileSchema = z.strictObject({
  microgrid: z
    .string()
    .min(1)
    .max(63)
    .refine(isMicrogridId)
    .meta({
      description: "Name of the street that the policy applies to.",
      form: "the street's name as in the genesis: lower-case letters, digits and hyphens, not starting or ending with a hyphen",
      examples: ["our-street"],
    }),
  version: z
    .int()
    .min(1)
    .max(1_000_000_000)
    .meta({
      description:
        "Version number of the policy. It must be one higher than that of the last deployed policy.",
      examples: [1],
    }),
  intervalSeconds: z.int().min(1).max(86_400).default(900).meta({
    description: "Length of the street's settlement interval. It must match the genesis.",
    unit: "s",
  }),
  timeZone: z
    .string()
    .superRefine((name, context) => {
      const params: FaultAdvice | null = isTimeZone(name)
        ? null
        : { message: "is not a known time zone", fix: timeZoneFix(name) };
      if (params !== null) context.addIssue({ code: "custom", input: name, params });
    })
    .meta({
      description: "Time zone of all dates and times in the policy.",
      form: "an IANA time zone name",
      examples: ["Europe/Vienna"],
    }),
  from: local("Local date or time at which the policy starts."),
  to: local("Local date or time at which the policy ends. The end itself is not included."),
  currency: z
    .string()
    .refine(isCurrency, { params: NO_SUCH_CURRENCY })
    .optional()
    .meta({
      description: `Currency of all amounts, as an ISO 4217 code. If omitted, amounts are in ledger units. Requires protocol version ${SINCE.tariffs}.`,
      examples: ["EUR"],
    }),
  supplierPaidBy: z.enum(SUPPLIER_PAYERS).optional().meta({
    description:
      "Who pays the supplier: each home under its own contract (homes, the default), or the street jointly (street). A street that pays jointly must state it in each new policy. A site always pays jointly. Requires currency.",
  }),
  sharing: z
    .enum(SHARING_CHOICES)
    .optional()
    .meta({
      description: `How shared energy leaves the supplier's bill: behind one joint connection (joint), in a registered community (registered), or not yet (unregistered). It implies supplierPaidBy. Requires currency. The last two require protocol version ${SINCE.communities}, and remove all credit limits.`,
    }),
  networkCharge: money(
    "Network charges and taxes that a buyer pays per shared kWh outside the ledger. Requires sharing: registered or unregistered.",
    "0.04",
  ).optional(),
  pricing: z.enum(PRICINGS).default("schedule").meta({
    description:
      "How trades are priced: by the tariff (schedule), or by bids between floor and cap (auction).",
  }),
  tariff: tariff("Prices by time of day. The first entry must start at 00:00."),
  weekendTariff: tariff(
    "Prices by time of day for Saturdays and Sundays. If omitted, tariff applies on those days too.",
  ).optional(),
  datedPrices: datedPricesSchema.optional().meta({
    description:
      "The member that may publish market prices, and the formulas that derive prices from them. Requires currency.",
  }),
  floor: money("Lowest allowed price per kWh for a trade.", "0.05", PRICE),
  cap: money("Highest allowed price per kWh for a trade.", "0.40", PRICE),
  feedInLimitWh: z.int().min(0).max(1_000_000_000).optional().meta({
    description:
      "Maximum energy that the whole street may feed into the grid in one interval. If omitted, there is no limit.",
    unit: "Wh",
  }),
  creditLimit: money(
    "How far a member's balance may fall below 0 before the member can no longer buy from other members.",
    "1000",
  ),
  creditLimits: byMember(money("Credit limit of one member.", "0")).default({}).meta({
    description: "Credit limits of individual members, by address. They override creditLimit.",
    form: MEMBER_FORM,
  }),
  fee: money("Fee per kWh that a buyer pays in addition to the trade price.", "0.003"),
  supplierFuel: z
    .enum(FUELS)
    .default("grid-mix")
    .meta({ description: "Energy source of the base-load supplier's electricity." }),
  mixTarget: mixSchema
    .default({})
    .meta({ description: "Target energy mix of the street, in thousandths for each fuel." }),
  mixByTime: z
    .array(
      z.strictObject({
        from: timeOfDay("Local time of day from which this target applies."),
        target: mixSchema,
      }),
    )
    .min(1)
    .max(MAX_DAILY_MIXES)
    .optional()
    .meta({
      description:
        "Target energy mix by time of day, in place of mixTarget. The first entry must start at 00:00. Requires currency.",
    }),
  reachMix: z
    .boolean()
    .optional()
    .meta({
      description: `If true, the market steers towards mixTarget. Otherwise the target is used only in reports. Requires protocol version ${SINCE.grid}.`,
    }),
  carbonGrams: byFuel(
    FOSSIL_FUELS as unknown as [string, ...string[]],
    z.int().min(0).max(100_000).meta({ unit: "g/kWh" }),
  )
    .default({})
    .meta({ description: "CO₂ emissions of each fossil fuel, in grams per kWh.", unit: "g/kWh" }),
  carbonRate: money("Price per kilogram of CO₂ emitted.", "0.05"),
  connectionRatingsW: byMember(z.int().min(0).max(1_000_000_000).meta({ unit: "W" }))
    .default({})
    .meta({
      description:
        "Grid connection ratings of individual members, by address. They override the enrolled ratings.",
      unit: "W",
    }),
  keepDays: z
    .int()
    .min(KEEP_DAYS.least)
    .max(KEEP_DAYS.most)
    .optional()
    .meta({
      description: `How long gateways keep complete blocks. A policy that is signed at a gateway keeps the street's value. Otherwise, the street's default applies, which is ${KEEP_DAYS.least} days for a new street. Requires protocol version ${SINCE.keepDays}.`,
      unit: "days",
    }),
  afterEnd: z
    .enum(AFTER_ENDS)
    .optional()
    .meta({
      description: `Prices between the end of this policy and the start of the next: repeat (the default) repeats its last week, or less if it is shorter, last-price keeps the last interval's prices, and free charges nothing. Requires protocol version ${SINCE.policiesRunOn}.`,
    }),
  gap: z
    .enum(METER_DIFFERENCE_RULES)
    .optional()
    .meta({
      description: `Who pays for the difference between a site's main meter and its sub-meters: consumption (the default) splits it by consumption, equal splits it equally among the flats, and house charges the building's account. Requires protocol version ${SINCE.points}.`,
    }),
  standingCharge: money(
    `Daily fixed charge that each flat in a site pays to the building's account. Requires protocol version ${SINCE.accounts}.`,
    "0.25",
  ).optional(),
  cutOff: disconnectionTermsSchema.optional(),
  nettingHours: z
    .int()
    .min(0)
    .max(NETTING_HOURS.most)
    .optional()
    .meta({
      description: `Longest gap in a household's readings for which its usual self-consumption is still credited. The default is ${NETTING_HOURS.usual} hours. Requires protocol version ${SINCE.countedEnergy}.`,
      unit: "hours",
    }),
});

/** A policy file that has passed the schema. */
export type PolicyFile = z.output<typeof policyFileSchema>;

/** One entry of a tariff. Amounts are decimal text in ledger units. */
export type TariffEntry = z.output<typeof tariffSchema>;

/** Returns the JSON Schema (2020-12) of a policy file, for editors and for docs/reference/policy-file.md. */
export function policyJsonSchema(): SettingSchema {
  const schema = z.toJSONSchema(policyFileSchema, { io: "input", unrepresentable: "any" });
  return { ...schema, title: "Policy of an edso street" } as SettingSchema;
}
