/** The endpoints that the web UI's server handles itself. It forwards the other API requests to the agent. */
import * as z from "zod";
import { formatLineRef, type LineRef, parseLineRef } from "../../core/ledger/reports/lineRef.ts";
import { jsonResponse, type RequestOf, type ResponseOf, type UrlRequestFormat } from "../endpoint.ts";
import { get } from "../endpoints.ts";
import type { BalanceView, LinesView, ProofView, StreetView, SumsView } from "./accounts.ts";
import type { ForecastView } from "./forecast.ts";
import type { DayPricesView, NowView } from "./now.ts";
import type { RatesView } from "./rates.ts";

/** A range of intervals `[from, to)`. */
export type IntervalRange = { readonly from: number; readonly to: number };
/** A page of statement lines ends with the block that reaches `limit` lines. */
export type LinesQuery = IntervalRange & { readonly limit?: number | undefined };

/** Enough for one period per day of a leap year. */
const MAX_PERIODS = 366;
const MAX_LINES = 1_000;
const interval = z
  .string()
  .regex(/^\d{1,12}$/)
  .transform(Number);

const INTERVAL_RANGE: UrlRequestFormat<IntervalRange> = {
  in: "url",
  schema: z.object({ from: interval, to: interval }).refine(({ from, to }) => from <= to),
  write: ({ from, to }) => ({ from: String(from), to: String(to) }),
  refusal: {
    code: "API_BAD_PERIOD",
    message: "from and to must be interval numbers, and to must not be less than from",
  },
};

const LINES_QUERY: UrlRequestFormat<LinesQuery> = {
  in: "url",
  schema: z
    .object({ from: interval, to: interval, limit: interval.optional() })
    .refine(({ from, to, limit = 1 }) => from <= to && limit >= 1 && limit <= MAX_LINES),
  write: ({ limit, ...range }) => ({
    ...INTERVAL_RANGE.write(range),
    ...(limit && { limit: String(limit) }),
  }),
  refusal: {
    code: "API_BAD_PERIOD",
    message: `${INTERVAL_RANGE.refusal.message}; limit must be from 1 to ${MAX_LINES}`,
  },
};

const PERIOD_BOUNDARIES: UrlRequestFormat<readonly number[]> = {
  in: "url",
  schema: z
    .object({ edges: z.string().regex(new RegExp(`^\\d{1,12}(,\\d{1,12}){1,${MAX_PERIODS}}$`)) })
    .transform(({ edges }) => edges.split(",").map(Number))
    .refine((edges) => edges.every((edge, at) => edge >= (edges[at - 1] ?? 0))),
  write: (edges) => ({ edges: edges.join(",") }),
  refusal: {
    code: "API_BAD_PERIOD",
    message: `edges must be a comma-separated list of 2 to ${MAX_PERIODS + 1} interval numbers in ascending order`,
  },
};

const REFERENCE: UrlRequestFormat<LineRef> = {
  in: "url",
  schema: z
    .object({ reference: z.string() })
    .transform(({ reference }) => parseLineRef(reference))
    .pipe(z.custom<LineRef>((ref) => ref !== null)),
  write: (ref) => ({ reference: formatLineRef(ref) }),
  refusal: {
    code: "API_BAD_REFERENCE",
    message: "reference must identify a statement line, for example 12-359083579-t0",
  },
};

export const HOUSEHOLD_ENDPOINTS = {
  now: get<void, NowView>({
    path: "/api/v1/household/now",
    says: "Returns the household's current power, prices, balance and health.",
    asked: { in: "nothing" },
    answer: jsonResponse("edso.household-now/1"),
  }),
  prices: get<void, DayPricesView>({
    path: "/api/v1/household/prices",
    says: "Returns the prices of today and tomorrow.",
    asked: { in: "nothing" },
    answer: jsonResponse("edso.household-prices/1"),
  }),
  forecast: get<void, ForecastView>({
    path: "/api/v1/household/forecast",
    says: "Returns the power that the street is expected to have to spare in each of the next 24 hours.",
    asked: { in: "nothing" },
    answer: jsonResponse("edso.household-forecast/1"),
  }),
  rates: get<void, RatesView>({
    path: "/api/v1/household/rates",
    says: "Returns the prices of the next two days by quarter hour, for an energy manager such as evcc.",
    asked: { in: "nothing" },
    answer: jsonResponse("edso.household-rates/1"),
  }),
  sums: get<readonly number[], SumsView>({
    path: "/api/v1/household/sums",
    says: "Returns energy and money totals for the periods between the given boundaries.",
    asked: PERIOD_BOUNDARIES,
    answer: jsonResponse("edso.household-sums/1"),
  }),
  balance: get<void, BalanceView>({
    path: "/api/v1/household/balance",
    says: "Returns what the household owes or is owed now.",
    asked: { in: "nothing" },
    answer: jsonResponse("edso.household-balance/1"),
  }),
  street: get<IntervalRange, StreetView>({
    path: "/api/v1/household/street",
    says: "Returns the energy traded between homes in a period, for the blocks that are still stored.",
    asked: INTERVAL_RANGE,
    answer: jsonResponse("edso.household-street/1"),
  }),
  lines: get<LinesQuery, LinesView>({
    path: "/api/v1/household/lines",
    says: "Returns the latest statement lines of a period.",
    asked: LINES_QUERY,
    answer: jsonResponse("edso.household-lines/1"),
  }),
  proof: get<LineRef, ProofView | null>({
    path: "/api/v1/household/proofs/:reference",
    says: "Returns everything needed to verify one of this household's statement lines independently.",
    asked: REFERENCE,
    answer: jsonResponse("edso.household-proof/1"),
    absent: (ref) => ({
      code: "API_NO_SUCH_REFERENCE",
      message: `this household has no statement line ${formatLineRef(ref)}`,
    }),
  }),
} as const;

export const OPEN_API_PATH = "/api/v1/openapi.json";

/** The endpoint for server-sent events. */
export const HOUSEHOLD_EVENTS = {
  path: "/api/v1/household/events",
  says: "Streams the body of /api/v1/household/now once a second. With `?changes`, an event comes after each change and at least every 3 s, and has only the top-level fields that have changed. A slow client receives fewer events.",
} as const;

type HouseholdEndpoints = typeof HOUSEHOLD_ENDPOINTS;

/** The handlers for {@link HOUSEHOLD_ENDPOINTS}. */
export type HouseholdApi = {
  readonly [Name in keyof HouseholdEndpoints]: (
    asked: RequestOf<HouseholdEndpoints[Name]>,
  ) => Promise<ResponseOf<HouseholdEndpoints[Name]>>;
};
