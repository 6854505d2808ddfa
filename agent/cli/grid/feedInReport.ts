/**
 * The feed-in requests in the Regulator's report: the energy requested, promised, delivered and rewarded, and
 * the rewards paid.
 */
import type { FeedInResponseView } from "../../api/printed/grid.ts";
import { type Currency, coinsText } from "../../core/market/coins.ts";
import { figureTable } from "../shared/terminal/text.ts";

type Row = { readonly interval: number; readonly call?: FeedInResponseView | undefined };

const HEADINGS = ["requested Wh", "promised Wh", "delivered Wh", "rewards", "rewarded Wh"];
/** Spreadsheets find columns by their headings, so the CSV keeps the released ones. */
const CSV_HEADINGS = ["asked (Wh)", "promised (Wh)", "given (Wh)", "rewards (coins)", "rewarded (Wh)"];

/** Formats the table of feed-in requests. It has no lines if there was no request. */
export function feedInTable(intervals: readonly Row[], currency: Currency): readonly string[] {
  const requests = intervals.flatMap(({ interval, call }) =>
    call === undefined ? [] : [{ interval, ...call }],
  );
  if (requests.length === 0) return [];
  const sum = (key: keyof FeedInResponseView) =>
    `${requests.reduce((all, row) => all + BigInt(row[key] ?? 0), 0n)}`;
  const rows = requests.map(({ interval, askedWh, promisedWh, givenWh, rewardedWh, paid }) => [
    `  ${interval}`,
    `${askedWh}`,
    `${promisedWh ?? "n/a"}`,
    `${givenWh}`,
    coinsText(paid),
    `${rewardedWh}`,
    givenWh < askedWh ? "not met" : "",
  ]);
  const totalRow = [
    "  total",
    sum("askedWh"),
    sum("promisedWh"),
    sum("givenWh"),
    coinsText(sum("paid")),
    sum("rewardedWh"),
  ];
  const title = `  Feed-in requests${currency === null ? "" : `, with rewards in ${currency}`}`;
  return [title, ...figureTable(["  interval", ...HEADINGS, ""], [...rows, totalRow]), ""];
}

/** Returns the additional CSV columns for feed-in requests. There are none if there was no request. */
export function feedInColumns(intervals: readonly Row[]) {
  const headings = intervals.some(({ call }) => call !== undefined) ? CSV_HEADINGS : [];
  const cellsOf = ({ call }: Row) =>
    call === undefined
      ? headings.map(() => "")
      : [call.askedWh, call.promisedWh ?? "", call.givenWh, { coins: call.paid }, call.rewardedWh];
  return { headings, cellsOf };
}
