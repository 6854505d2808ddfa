/**
 * Reads `bill.yaml` in the data directory, which holds everything on a bill that does not come from the
 * ledger.
 */

import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import * as z from "zod";
import type { PolicyTariff } from "../../core/membership/tariff.ts";
import { similarNameFix } from "../../files/inputFile.ts";
import { compactIdentifier, isBic, isCreditorId } from "../../input/bankIdentifiers.ts";
import { YEARLY_NUMBERS } from "../../input/billNumbers.ts";
import { readBounded } from "../../input/boundedFile.ts";
import { isIban } from "../../input/iban.ts";
import { isTimeZone, machineTimeZone, timeZoneFix } from "../../input/localTime.ts";
import { minorDigits } from "../../input/writtenAmount.ts";
import type { Environment } from "../settings/environment.ts";
import type { SettingSchema } from "../settings/schema.ts";
import { parseFile } from "../settings/yamlFile.ts";
import { isCommunity } from "../stored/communityFile.ts";
import { TAX_NUMBER } from "../stored/taxStatus.ts";
import { BILL_FILE_NAME } from "./billFileName.ts";
import { communityPrices, communityStart, kindRules } from "./communitySettings.ts";
import { money } from "./moneySchema.ts";

/** Text lengths that fit on the first of a bill's two pages. */
const MAX_CHARACTERS = { issuer: 300, notes: 800, exemption: 200 } as const;
/** The length of a name in a SEPA payment. */
const MAX_HOLDER_CHARACTERS = 70;
const DUE_DAYS = { usual: 14, most: 365 } as const;
const COIN_DIGITS = 2;
/** Enough for a change in every month of ten years. */
const MAX_CHANGES = 120;

const percent = z
  .number()
  .min(0)
  .max(100)
  .multipleOf(0.01)
  .meta({ unit: "percent", examples: [19] });
const own = percent.optional();

const ownRates = {
  local: own,
  supplier: own,
  late: own,
  standing: own,
  difference: own,
  sold: own,
  "fed-in": own,
  "flat-rate": own,
  "member-fee": own,
};
const price = money("Price per kWh including tax. Used only with `basis: registers`.", "0.30").optional();
const memberFee = money("Fee for each account and calendar month, including tax.", "2.50").optional();
const currencyCode = z
  .string()
  .regex(/^[A-Z]{3}$/)
  .meta({ form: "a three-letter ISO 4217 code in capitals", examples: ["EUR"] });
const change = z.strictObject({
  from: z.iso.date().meta({ form: "a day", examples: ["2027-01-01"] }),
  taxPercent: z.strictObject({ usual: own, ...ownRates }).optional(),
  basis: z.enum(["intervals", "registers"]).optional(),
  price,
  memberFee,
  ...communityPrices,
  formerCurrency: currencyCode.optional(),
  exchangeRate: money("Units of the former currency for one unit of the new one.", "1.95583").optional(),
});
const schema = z.strictObject({
  issuer: z.string().trim().max(MAX_CHARACTERS.issuer).default(""),
  notes: z.string().trim().max(MAX_CHARACTERS.notes).default(""),
  footer: z.string().trim().max(MAX_CHARACTERS.notes).default(""),
  taxNumber: z
    .string()
    .trim()
    .regex(TAX_NUMBER)
    .meta({ form: "up to 30 letters, digits, spaces and the characters / . -", examples: ["DE123456789"] })
    .optional(),
  taxExemption: z.string().trim().max(MAX_CHARACTERS.exemption).default(""),
  iban: z.string().overwrite(compactIdentifier).optional(),
  bic: z.string().overwrite(compactIdentifier).optional(),
  accountHolder: z.string().trim().min(1).max(MAX_HOLDER_CHARACTERS).optional(),
  address: z
    .strictObject({
      street: z.string().trim().min(1).max(70),
      postcode: z.string().trim().min(1).max(16),
      town: z.string().trim().min(1).max(35),
      country: z
        .string()
        .regex(/^[A-Z]{2}$/)
        .meta({ form: "a two-letter ISO 3166 code in capitals", examples: ["DE"] }),
    })
    .optional(),
  creditorId: z.string().overwrite(compactIdentifier).optional(),
  dueDays: z.int().min(0).max(DUE_DAYS.most).default(DUE_DAYS.usual).meta({ unit: "days" }),
  yearlyNumbers: z
    .string()
    .regex(YEARLY_NUMBERS)
    .meta({ form: "a prefix with YYYY that ends in / . or -, and a number above 0", examples: ["YYYY-001"] })
    .optional(),
  language: z.enum(["en", "de"]).default("en"),
  currency: currencyCode.optional(),
  timeZone: z.string().optional(),
  taxPercent: z.strictObject({ usual: percent.default(0), ...ownRates }).prefault({}),
  basis: z.enum(["intervals", "registers"]).default("intervals"),
  price,
  memberFee,
  ...communityPrices,
  ...communityStart,
  changes: z.array(change).max(MAX_CHANGES).default([]),
});
type BillFile = z.infer<typeof schema>;
type SiteTariff = Pick<PolicyTariff, "currency" | "timeZone"> | null;

/**
 * The contents of `bill.yaml` with defaults applied. One ledger unit equals one unit of the currency, which
 * has `digits` decimal places.
 */
export type BillSettings = Readonly<
  Omit<BillFile, "currency" | "timeZone"> & { currency: string | null; digits: number; timeZone: string }
>;

/**
 * Reads the bill settings, or returns the defaults if the file does not exist.
 *
 * @param tariff the site's newest tariff, whose currency and time zone are the defaults
 * @throws ConfigError if the file cannot be read, is invalid, or names another currency than the tariff
 */
export function readBillSettings(
  dataDirectory: string,
  env: Environment,
  tariff: SiteTariff = null,
): BillSettings {
  const path = join(dataDirectory, BILL_FILE_NAME);
  const isMeant = existsSync(path) || similarNameFix(path).fix !== undefined;
  const file = parseBillSettings(isMeant ? readBounded(path, "CONFIG") : "{}", path, tariff);
  const usualZone = tariff !== null && isTimeZone(tariff.timeZone) ? tariff.timeZone : machineTimeZone(env);
  const { currency = tariff?.currency ?? null, timeZone = usualZone } = file;
  return {
    ...file,
    currency,
    timeZone,
    digits: currency === null ? COIN_DIGITS : minorDigits(currency),
  };
}

/** Returns the settings that are not set although every numbered bill should state them. */
export function missingSettings({ issuer, currency }: BillSettings): readonly ("issuer" | "currency")[] {
  return [...(issuer === "" ? ["issuer" as const] : []), ...(currency === null ? ["currency" as const] : [])];
}

/**
 * Validates the text of a settings file.
 *
 * @throws ConfigError `CONFIG_SYNTAX`, `CONFIG_INVALID`
 */
export function parseBillSettings(text: string, path: string, tariff: SiteTariff): BillFile {
  const jsonSchema = z.toJSONSchema(schema, { io: "input", unrepresentable: "any" }) as SettingSchema;
  return parseFile(
    text,
    path,
    {
      schema,
      jsonSchema,
      rules: (read) => [...rules(read, tariff), ...kindRules(read, isCommunity(dirname(path)))],
    },
    "CONFIG",
  );
}

function fault(key: string, message: string, fix: string) {
  return [{ path: [key], code: "CONFIG_FORM" as const, message, fix }];
}

function bankRules({ issuer, iban, bic, accountHolder, creditorId }: BillFile) {
  const copy = "copy it again from a document of your bank";
  const holder = accountHolder ?? issuer.split("\n")[0] ?? "";
  const isHolder = holder !== "" && holder.length <= MAX_HOLDER_CHARACTERS && !holder.includes("\n");
  return [
    ...(iban === undefined || isIban(iban)
      ? []
      : fault("iban", "has the wrong length or wrong check digits", copy)),
    ...(bic === undefined || isBic(bic) ? [] : fault("bic", "must have 8 or 11 letters and digits", copy)),
    ...(creditorId === undefined || isCreditorId(creditorId)
      ? []
      : fault("creditorId", "has the wrong form or wrong check digits", copy)),
    ...Object.entries({ bic, accountHolder, creditorId }).flatMap(([key, value]) =>
      value === undefined || iban !== undefined ? [] : fault(key, "needs `iban`", "add your IBAN as `iban`"),
    ),
    ...(iban === undefined || isHolder
      ? []
      : fault(
          "iban",
          `needs the account holder's name, in one line of at most ${MAX_HOLDER_CHARACTERS} characters`,
          "put the name in the first line of `issuer`, or in `accountHolder`",
        )),
  ];
}

function changeRules({ basis: firstBasis, changes }: BillFile) {
  return changes.flatMap(({ from, basis, price, formerCurrency, exchangeRate }, at) => {
    const basisThen = changes.slice(0, at + 1).findLast((one) => one.basis)?.basis ?? firstBasis;
    const checks = [
      [
        from > (changes[at - 1]?.from ?? ""),
        "from",
        "is not after the previous change",
        "list the changes by day",
      ],
      [
        price === undefined ? basis !== "registers" : basisThen === "registers",
        "price",
        "must be used together with `basis: registers`",
        "set both or remove both",
      ],
      [
        formerCurrency === undefined ? exchangeRate === undefined : Number(exchangeRate) > 0,
        "exchangeRate",
        "must be above 0, and be used together with `formerCurrency`",
        "set both or remove both",
      ],
    ] as const;
    return checks.flatMap(([holds, key, message, fix]) =>
      holds ? [] : { path: ["changes", at, key], code: "CONFIG_FORM" as const, message, fix },
    );
  });
}

function rules(file: BillFile, tariff: SiteTariff) {
  const { currency, timeZone, basis, price } = file;
  return [
    ...bankRules(file),
    ...changeRules(file),
    ...(currency === undefined || tariff === null || currency === tariff.currency
      ? []
      : fault(
          "currency",
          `is ${currency}, but the site's prices are in ${tariff.currency}`,
          "remove the line, because amounts are never converted",
        )),
    ...(timeZone === undefined || isTimeZone(timeZone)
      ? []
      : fault("timeZone", "is not a known time zone", timeZoneFix(timeZone))),
    ...((basis === "registers") === (price !== undefined)
      ? []
      : fault("price", "must be used together with `basis: registers`", "set both or remove both")),
  ];
}
