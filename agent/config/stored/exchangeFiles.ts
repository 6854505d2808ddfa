/** Reads the statements of the exchange between streets from files, which are untrusted. */
import * as z from "zod";
import { MAX_PRICE } from "../../core/codec.ts";
import { AgentError } from "../../core/errors.ts";
import type { AreaStatement } from "../../core/exchange/statement.ts";
import { STATEMENT_FILE_SCHEMA, type StatementFile } from "../../core/exchange/statementFile.ts";
import { PROVENANCES } from "../../core/market/provenance.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { decodeText } from "../../files/textEncoding.ts";
import { isTimeZone } from "../../input/localTime.ts";
import { isCurrency } from "../../input/writtenAmount.ts";
import { MONTH } from "../policy/months.ts";

/** A month of quarter hours takes up to 1 MB, and a statement has at most 15 months. */
const MAX_FILE_BYTES = 32 * 2 ** 20;
const MAX_MONTHS = 24;
const MAX_QUARTER_HOURS = 31 * 96 + 8;
/** A terawatt-hour in a quarter hour, so that the sums of a month remain exact numbers. */
const MAX_QUARTER_HOUR_WH = 1e12;

/** The failures of a recomputation. */
export class ExchangeError extends AgentError<"EXCHANGE_DIFFERS" | "EXCHANGE_FILE_INVALID"> {}

const price = z
  .string()
  .regex(/^(0|-?[1-9]\d{0,12})$/, { error: "must be a whole number of millionths, as text", abort: true })
  .refine((text) => BigInt(text) <= MAX_PRICE && -BigInt(text) <= MAX_PRICE, "is too high for a price");

/** The schemas of the three prices. */
export const PRICE_FIELDS = {
  exchangeMicroCoinsPerKwh: price,
  supplierSellsMicroCoinsPerKwh: price,
  supplierBuysMicroCoinsPerKwh: price,
};
/** The schema of a month. */
export const monthText = z.string().regex(MONTH, "must be a month such as 2027-03");

const money = z.string().regex(/^-?\d{1,30}$/);
const byFuel = (amount: z.ZodInt) => z.partialRecord(z.enum(PROVENANCES), amount);
const figures = z.object({
  ...{ includedQuarterHours: z.int(), withheldQuarterHours: z.int(), missingQuarterHours: z.int() },
  ...{ fedInWh: z.int(), drawnWh: z.int(), givenWh: z.int(), takenWh: z.int() },
  ...{ givenByFuelWh: byFuel(z.int()), takenByFuelWh: byFuel(z.int()) },
  ...{ atExchangePriceMicroCoins: money, atSupplierPricesMicroCoins: money, amountMicroCoins: money },
});
const lines = z
  .array(figures.extend({ month: monthText, kind: z.enum(["month", "correction"]) }))
  .max(MAX_MONTHS);
const heading = z.object({
  area: z.string(),
  month: monthText,
  currency: z.string().refine(isCurrency),
  timeZone: z.string().refine(isTimeZone),
  state: z.enum(["provisional", "closed"]),
  closesAt: z.iso.datetime(),
  closedAt: z.iso.datetime().nullable(),
  terms: z.object({
    ...PRICE_FIELDS,
    ...{ fromMonth: monthText, closingDay: z.int(), statedBy: z.string(), statedAt: z.iso.datetime() },
  }),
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
  z.object({ kind: z.enum(["withheld", "missing"]) }),
  z.object({
    ...{ kind: z.literal("included"), fedInWh: byFuel(energy), drawnWh: energy, exchangedWh: byFuel(energy) },
    area: z.object({ sideWh: energy, matchedWh: energy, matchedByFuelWh: byFuel(energy) }).optional(),
  }),
]);
const fileMonth = z.object({
  month: monthText,
  prices: z.object(PRICE_FIELDS),
  settled: figures,
  quarterHours: z.array(quarterHour).max(MAX_QUARTER_HOURS),
});
const statementFile = z.object({
  schema: z.literal(STATEMENT_FILE_SCHEMA),
  statement: heading.extend(street),
  months: z.array(fileMonth).max(MAX_MONTHS),
});
const areaStatement = heading.extend({
  ...{ streetCount: z.int(), lines, streetsMicroCoins: money, supplierMicroCoins: money },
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
