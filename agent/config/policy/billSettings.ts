/**
 * Reads `bill.yaml` in a site's data directory, which holds everything on a bill that does not come from the
 * ledger. Legal requirements belong in this file; the code implements none.
 */

import { existsSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import type { PolicyTariff } from "../../core/membership/tariff.ts";
import { similarNameFix } from "../../files/inputFile.ts";
import type { Environment } from "../settings/environment.ts";
import type { SettingSchema } from "../settings/schema.ts";
import { parseFile } from "../settings/yamlFile.ts";
import { readBounded } from "../text/boundedFile.ts";
import { isTimeZone, machineTimeZone, timeZoneFix } from "./localTime.ts";
import { money } from "./policySchema.ts";
import { minorDigits } from "./writtenAmount.ts";

export const BILL_FILE_NAME = "bill.yaml";

/** Text lengths that fit on the first of a bill's two pages. */
const MAX_CHARACTERS = { issuer: 300, notes: 800 } as const;
const COIN_DIGITS = 2;

const percent = z
  .number()
  .min(0)
  .max(100)
  .multipleOf(0.01)
  .meta({ unit: "percent", examples: [19] });
const own = percent.optional();

const schema = z.strictObject({
  issuer: z.string().trim().max(MAX_CHARACTERS.issuer).default(""),
  notes: z.string().trim().max(MAX_CHARACTERS.notes).default(""),
  language: z.enum(["en", "de"]).default("en"),
  currency: z
    .string()
    .regex(/^[A-Z]{3}$/)
    .optional()
    .meta({ form: "a three-letter ISO 4217 code in capitals", examples: ["EUR"] }),
  timeZone: z.string().optional(),
  taxPercent: z
    .strictObject({
      usual: percent.default(0),
      local: own,
      supplier: own,
      late: own,
      standing: own,
      difference: own,
      sold: own,
      "fed-in": own,
    })
    .prefault({}),
  basis: z.enum(["intervals", "registers"]).default("intervals"),
  price: money("Price per kWh including tax. Used only with `basis: registers`.", "0.30").optional(),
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
  const jsonSchema = z.toJSONSchema(schema, { io: "input", unrepresentable: "any" }) as SettingSchema;
  const isMeant = existsSync(path) || similarNameFix(path).fix !== undefined;
  const file = parseFile(
    isMeant ? readBounded(path, "CONFIG") : "{}",
    path,
    { schema, jsonSchema, rules: (read) => rules(read, tariff) },
    "CONFIG",
  );
  const usualZone = tariff !== null && isTimeZone(tariff.timeZone) ? tariff.timeZone : machineTimeZone(env);
  const { currency = tariff?.currency ?? null, timeZone = usualZone } = file;
  return {
    ...file,
    currency,
    timeZone,
    digits: currency === null ? COIN_DIGITS : minorDigits(currency),
  };
}

function rules({ currency, timeZone, basis, price }: BillFile, tariff: SiteTariff) {
  const fault = (key: string, message: string, fix: string) => [
    { path: [key], code: "CONFIG_FORM" as const, message, fix },
  ];
  return [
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
