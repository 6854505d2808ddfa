/** Reads the statements of the exchange between streets from files, which are untrusted. */
import * as z from "zod";
import { MAX_PRICE } from "../../core/codec.ts";
import { AgentError } from "../../core/errors.ts";
import type { AreaStatement } from "../../core/exchange/statement.ts";
import { STATEMENT_FILE_SCHEMAS, type StatementFile } from "../../core/exchange/statementFile.ts";
import { PROVENANCES } from "../../core/market/provenance.ts";
import { SUPPLIER_PAYERS } from "../../core/membership/tariff.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { decodeText } from "../../files/textEncoding.ts";
import { isTimeZone } from "../../input/localTime.ts";
import { isCurrency } from "../../input/writtenAmount.ts";
import { MONTH } from "../policy/months.ts";

/** A month of quarter hours takes up to 1 MB, and a statement has at most 15 months. */
const MAX_FILE_BYTES = 32 * 2 ** 20;
const MAX_MONTHS = 24;
const MAX_QUARTER_HOURS = 31 * 96 + 8;
/** It lies in the year 2255, so every quarter hour has a valid time. */
const MAX_QUARTER_HOUR = 10_000_000;
/** A terawatt-hour in a quarter hour, so that the sums of a month remain exact numbers. */
const MAX_QUARTER_HOUR_WH = 1e12;

/** The failures of a recomputation. */
export class ExchangeError extends AgentError<"EXCHANGE_DIFFERS" | "EXCHANGE_FILE_INVALID"> {}

const price = z
  .string()
  .regex(/^(0|-?[1-9]\d{0,12})$/, { error: "must be a whole number of millionths, as text", abort: true })
  .refine((text) => BigInt(text) <= MAX_PRICE && -BigInt(text) <= MAX_PRICE, "is too high for a price");

const supplierPrices = {
  supplierSellsMicroCoinsPerKwh: price.nullable().default(null),
  supplierBuysMicroCoinsPerKwh: price.nullable().default(null),
};

/** The schemas of the prices of some terms. */
export const PRICE_FIELDS = {
  exchangeMicroCoinsPerKwh: price,
  networkChargeMicroCoinsPerKwh: price
    .refine((text) => BigInt(text) >= 0n, "must not be negative")
    .default("0"),
  ...supplierPrices,
};
/** The schema of a month. */
export const monthText = z.string().regex(MONTH, "must be a month such as 2027-03");

const money = z.string().regex(/^-?\d{1,30}$/);
const byFuel = (amount: z.ZodInt) => z.partialRecord(z.enum(PROVENANCES), amount);
const figures = z.object({
  includedQuarterHours: z.int(),
  withheldQuarterHours: z.int(),
  missingQuarterHours: z.int(),
  fedInWh: z.int(),
  drawnWh: z.int(),
  givenWh: z.int(),
  takenWh: z.int(),
  givenByFuelWh: byFuel(z.int()),
  takenByFuelWh: byFuel(z.int()),
  atExchangePriceMicroCoins: money,
  atSupplierPricesMicroCoins: money,
  amountMicroCoins: money,
  unsignedQuarterHours: z.int().default(0),
  networkChargeMicroCoins: money.default("0"),
  rewardedWh: z.int().default(0),
  outsidePricesWh: z.int().default(0),
});
const index = z.int().min(0);
const line = figures.extend({
  month: monthText,
  kind: z.enum(["month", "correction"]),
  supplierPaidBy: z.enum(SUPPLIER_PAYERS).optional(),
  deficits: z.array(z.object({ height: index, from: index, to: index, ...supplierPrices })).optional(),
});
const lines = z.array(line).max(MAX_MONTHS);
const terms = z.object({
  ...PRICE_FIELDS,
  fromMonth: monthText,
  fromQuarterHour: z.int().min(0).max(MAX_QUARTER_HOUR).optional(),
  closingDay: z.int(),
  statedBy: z.string(),
  statedAt: z.iso.datetime(),
});
const termsOfMonth = z.array(terms).max(MAX_QUARTER_HOURS).optional();
const heading = z.object({
  area: z.string(),
  month: monthText,
  currency: z.string().refine(isCurrency),
  timeZone: z.string().refine(isTimeZone),
  state: z.enum(["provisional", "closed"]),
  closesAt: z.iso.datetime(),
  closedAt: z.iso.datetime().nullable(),
  terms,
  termsOfMonth,
});
const street = {
  streetId: z.string(),
  chainId: z.string(),
  name: z.string(),
  lines,
  amountMicroCoins: money,
};
const energy = z.int().min(0).max(MAX_QUARTER_HOUR_WH);
const quarterHour = z.discriminatedUnion("kind", [
  z.object({ kind: z.enum(["withheld", "missing", "before-start"]) }),
  z.object({
    kind: z.literal("included"),
    fedInWh: byFuel(energy),
    drawnWh: energy,
    exchangedWh: byFuel(energy),
    rewardedWh: energy.optional(),
    signedPrices: z
      .object({
        supplierSellsMicroCoinsPerKwh: price,
        supplierBuysMicroCoinsPerKwh: price,
        paidBy: z.enum(SUPPLIER_PAYERS),
      })
      .optional(),
    area: z.object({ sideWh: energy, matchedWh: energy, matchedByFuelWh: byFuel(energy) }).optional(),
  }),
]);
const fileMonth = z.object({
  month: monthText,
  prices: z.object(PRICE_FIELDS),
  termsOfMonth,
  settled: figures,
  quarterHours: z.array(quarterHour).max(MAX_QUARTER_HOURS),
});
const statementFile = z.object({
  schema: z.enum(STATEMENT_FILE_SCHEMAS),
  statement: heading.extend(street),
  months: z.array(fileMonth).max(MAX_MONTHS),
});
const areaStatement = heading.extend({
  streetCount: z.int(),
  lines,
  streetsMicroCoins: money,
  supplierMicroCoins: money,
  gridOperatorMicroCoins: money.default("0"),
  streets: z.array(z.object(street)),
});

/**
 * Reads the file with which one street recomputes its statement.
 *
 * @throws ExchangeError `EXCHANGE_FILE_INVALID`; FileError
 */
export function readStatementFile(path: string): Promise<StatementFile> {
  return readJson(path, statementFile, "edso region exchange file");
}

/**
 * Reads the statement of an area.
 *
 * @throws ExchangeError `EXCHANGE_FILE_INVALID`; FileError
 */
export function readAreaStatement(path: string): Promise<AreaStatement> {
  return readJson(path, areaStatement, "edso region exchange statement --json");
}

async function readJson<Value>(path: string, schema: z.ZodType<Value>, command: string): Promise<Value> {
  const text = decodeText(await readInputFile(path, MAX_FILE_BYTES));
  const invalid = (why: string) =>
    new ExchangeError("EXCHANGE_FILE_INVALID", {
      path,
      why,
      fix: `use the unchanged result of \`${command}\``,
    });
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw invalid(`${path} is not JSON, or is incomplete`);
  }
  const parsed = schema.safeParse(value);
  if (parsed.success) return parsed.data;
  throw invalid(`${path} has no valid ${parsed.error.issues[0]?.path.join(".") || "content"}`);
}
