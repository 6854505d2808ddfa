/** Converts the prices of a file to a street's intervals, and describes the prices that households would get. */

import { AppError } from "../../app/failures/appError.ts";
import { type PriceFile, unitText } from "../../app/prices/priceFile/readPriceFile.ts";
import type { TariffStreet } from "../../config/policy/tariffRequest.ts";
import { floorDivided, greatest, least } from "../../core/integers.ts";
import { coinsText, shortCoins } from "../../core/market/coins.ts";
import { stepAt } from "../../core/market/policy.ts";
import { datedPrices } from "../../core/market/priceSeries.ts";
import {
  hourlyMeans,
  MAX_QUEUED_DAYS,
  type PriceSpan,
  type Span,
  spansOfTimes,
  spansOutside,
  spansWithin,
} from "../../core/market/priceSpans.ts";
import { policiesOver } from "../../core/market/runOn.ts";
import type { Policy } from "../../core/membership/policy.ts";
import { type DatedTerms, PRICE_NAMES, type Prices } from "../../core/membership/tariff.ts";
import { DAY_MS, intervalIndex, pricePerKwh } from "../../core/units.ts";
import { periodsBy } from "../../input/calendar.ts";
import { LocalTime } from "../../input/localTime.ts";
import { PRICE_LABELS } from "../shared/prices/tariffLines.ts";
import { figureTable, textTable } from "../shared/terminal/text.ts";

/** A street, and the address of the gateway that is to publish the prices. */
export type ImportStreet = Pick<TariffStreet, "intervalMs" | "earliest" | "deployed" | "mode"> & {
  readonly publisher: string;
  readonly currency: string;
  readonly timeZone: string;
  /** True if that gateway publishes the mean of each hour. */
  readonly hourlyPrices?: boolean;
};

/** The prices to queue, and what the user must see before they are signed. */
export type ImportPlan = { readonly spans: readonly PriceSpan[]; readonly shown: readonly string[] };

/** A market price with the prices that the policy derives from it. */
type Derived = PriceSpan & { readonly policy: Policy; readonly terms: DatedTerms; readonly prices: Prices };

/** Each gap costs one of the 256 series that the ledger holds for 35 days. */
const MAX_GAPS = 64;
const MAX_LISTED_GAPS = 5;
const UNLIMITED = { floor: pricePerKwh(-(10n ** 12n)), cap: pricePerKwh(10n ** 12n) };

/**
 * Plans the import of a file.
 *
 * @param listsAll whether to show every price, or the lowest and highest of each day
 * @throws AppError `PRICES_PAST`, `PRICES_QUEUE_FULL`, `PRICES_NOT_PUBLISHER`, `PRICES_TOO_MANY`
 */
export function planImport(file: PriceFile, street: ImportStreet, listsAll: boolean): ImportPlan {
  const { intervalMs, earliest, currency } = street;
  const time = new LocalTime(street.timeZone);
  const at = (interval: number) => time.textOf(interval * intervalMs).replace(/:00$/, "");
  const all = spansOfTimes(street.hourlyPrices ? hourlyMeans(file.prices) : file.prices, intervalMs);
  const coming = spansWithin(all, { from: earliest, to: Number.POSITIVE_INFINITY });
  const { to } = rangeOf(all);
  if (coming.length === 0)
    throw new AppError("PRICES_PAST", {
      why: `the file's last whole interval ends at ${at(to)}, but the earliest that can get a price starts at ${at(earliest)}`,
      fix: "import prices for a later time; prices never change backwards",
    });
  if ((to - earliest) * intervalMs > (MAX_QUEUED_DAYS - 1) * DAY_MS)
    throw new AppError("PRICES_QUEUE_FULL", { why: `the file's prices end at ${at(to)}` });
  const days = derivedByDay(coming, street, time);
  const derived = days.flatMap((day) => day.derived);
  if (derived.length === 0)
    throw new AppError("PRICES_NOT_PUBLISHER", {
      why: `it is not the publisher at any time before ${at(to)}`,
    });
  const gaps = spansOutside([rangeOf(coming)], coming);
  if (gaps.length > MAX_GAPS)
    throw new AppError("PRICES_TOO_MANY", {
      why: `the file has ${gaps.length} gaps, the first at ${at(gaps[0]?.from ?? 0)}, and each gap starts a new series`,
      fix: "fill the gaps, or import a shorter period",
    });
  const rows = listsAll ? derived.map((one) => ({ date: at(one.from), derived: [one] })) : days;
  const shown = [
    ...fileLines(file, street, time),
    `Prices in ${currency}/kWh${listsAll ? "" : ", lowest and highest of each day"}:`,
    ...priceLines(rows, derived),
    ...skippedLines({ all, coming, derived, gaps }, at),
    ...warningLines(derived, street, at),
  ];
  return { spans: derived.map(({ from, to: end, price }) => ({ from, to: end, price })), shown };
}

function derivedByDay(spans: readonly PriceSpan[], street: ImportStreet, time: LocalTime) {
  const { intervalMs, publisher } = street;
  const deployed = street.deployed.map((policy) => ({ policy }));
  const { from, to } = rangeOf(spans);
  const days = periodsBy("day", time, { from: intervalIndex(from), to: intervalIndex(to) }, intervalMs);
  return days.map((day) => ({
    date: day.date,
    derived: policiesOver(deployed, day.from, intervalIndex(day.to - 1), intervalMs).flatMap((policy) => {
      const terms = policy.tariff?.dated;
      if (terms?.publisher !== publisher) return [];
      return spansWithin(spans, policy).map((span): Derived => {
        const usual = stepAt(policy, intervalIndex(span.from));
        return { ...span, policy, terms, prices: datedPrices(policy, terms, span.price, usual) };
      });
    }),
  }));
}

function fileLines(file: PriceFile, street: ImportStreet, time: LocalTime) {
  const { prices, column, timeColumns, ignored, otherRows, unit, marks, zone } = file;
  const lengths = [...new Set(prices.map(({ startMs, endMs }) => endMs - startMs))];
  const [from, to] = [prices[0]?.startMs, prices.at(-1)?.endMs].map((ms) =>
    time.textOf(ms ?? 0).slice(0, 16),
  );
  const isAveraged = lengths.some((lengthMs) => lengthMs < street.intervalMs);
  const quoted = (headings: readonly string[]) => headings.map((heading) => `"${heading}"`).join(", ");
  const rows = [
    ["  column", column],
    ["  unit", unitText(unit, street.currency)],
    [
      "  times",
      `${zone === null ? "with their own UTC offsets" : `in ${zone}`}, from ${quoted(timeColumns)}${marks === "end" ? ", at the end of each price" : ""}`,
    ],
    ...(ignored.length > 0 ? [["  ignored", quoted(ignored)]] : []),
    ["  period", `${from} to ${to} (${street.timeZone})`],
  ];
  return [
    `Read ${prices.length} market prices of ${lengths.map((ms) => ms / 60_000).join(" or ")} minutes each:`,
    ...textTable(["", ""], rows).slice(1),
    ...(otherRows > 0 ? [`${otherRows} rows of another auction or zone were left out.`] : []),
    ...(street.hourlyPrices ? ["Each hour gets the mean of its prices, because hourlyPrices is set."] : []),
    ...(isAveraged && !street.hourlyPrices
      ? ["Each of the street's intervals gets the mean of the prices within it."]
      : []),
  ];
}

function priceLines(rows: readonly { date: string; derived: readonly Derived[] }[], all: readonly Derived[]) {
  const names = PRICE_NAMES.filter((name) => all.some(({ terms }) => terms[name] !== null));
  const cells = rows.map(({ date, derived }) => [
    date,
    rangeText(derived.map(({ price }) => price)),
    ...names.map((name) => rangeText(derived.map(({ prices }) => prices[name]))),
  ]);
  return figureTable(["", "market", ...names.map((name) => PRICE_LABELS[name])], cells);
}

/** Formats a single price exactly, and a range of prices with four decimals. */
function rangeText(prices: readonly bigint[]): string {
  if (prices.length <= 1) return prices[0] === undefined ? "none" : coinsText(prices[0]);
  const rounded = (price: bigint) => coinsText(floorDivided(price + 50n, 100n) * 100n).slice(0, -2);
  return `${rounded(least(...prices))}..${rounded(greatest(...prices))}`;
}

function skippedLines(
  { all, coming, derived, gaps }: Readonly<Record<"all" | "coming" | "derived" | "gaps", readonly Span[]>>,
  at: (interval: number) => string,
): readonly string[] {
  const { from } = rangeOf(coming);
  const [foreign] = spansOutside(coming, derived);
  const more = gaps.length - MAX_LISTED_GAPS;
  return [
    rangeOf(all).from < from && `note: It is too late to publish the prices before ${at(from)}.`,
    foreign !== undefined &&
      `note: Prices are left out where the policy does not name this gateway, first at ${at(foreign.from)}.`,
    ...gaps
      .slice(0, MAX_LISTED_GAPS)
      .map((gap) => `warning: The file has no price from ${at(gap.from)} to ${at(gap.to)}.`),
    more > 0 && `warning: The file has ${gaps.length} gaps in total.`,
    gaps.length > 0 &&
      "note: In a gap, an earlier dated price stays. Without one, the weekly tariff applies.",
  ].filter((line) => line !== false);
}

function warningLines(derived: readonly Derived[], { mode }: ImportStreet, at: (interval: number) => string) {
  const warning = (what: (one: Derived) => string, test: (one: Derived) => boolean) => {
    const found = derived.filter(test);
    const count = `${found.length} of ${derived.length} prices`;
    return found[0] === undefined
      ? []
      : `warning: ${what(found[0])} for ${count}, first at ${at(found[0].from)}.`;
  };
  const isLimited = ({ terms, price, prices }: Derived) => {
    const free = datedPrices(UNLIMITED, terms, price, prices);
    return PRICE_NAMES.some((name) => free[name] !== prices[name]);
  };
  const isCompared = ({ policy }: Derived) => mode === "grid-tied" && policy.pricing === "schedule";
  return [
    warning(
      ({ policy }) => `The floor ${shortCoins(policy.floor)} or the cap ${shortCoins(policy.cap)} applies`,
      isLimited,
    ),
    warning(
      () => "Buying from neighbours costs more than buying from the supplier",
      (one) => isCompared(one) && one.prices.trade + one.policy.fee > one.prices.supplierSells,
    ),
    warning(
      () => "Selling to neighbours earns less than exporting",
      (one) => isCompared(one) && one.prices.trade < one.prices.supplierBuys,
    ),
  ].flat();
}

function rangeOf(spans: readonly Span[]): Span {
  return { from: spans[0]?.from ?? 0, to: spans.at(-1)?.to ?? 0 };
}
