/**
 * `edso trades`: lists the trades and the results of curtailment orders for the newest blocks, one block, or
 * one interval.
 */

import { Command } from "commander";
import type { OrderRow, TradeRow } from "../../api/printed/ledger.ts";
import { AppError, usageError } from "../../app/failures/appError.ts";
import { namedBlocks } from "../../app/ledger/namedBlocks.ts";
import { heightOfInterval } from "../../app/ledger/reader/blocks.ts";
import type { LedgerSource } from "../../app/ledger/source.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { type Currency, coinsText } from "../../core/market/coins.ts";
import { MINUTE_MS } from "../../core/units.ts";
import { LocalTime, machineTimeZone } from "../../input/localTime.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { wholeNumber } from "../shared/options/values.ts";
import { spentOn, textTable } from "../shared/terminal/text.ts";
import { newestHeight, withLedger } from "./ledger.ts";
import { streetTerms } from "./streetTerms.ts";

const DEFAULT_BLOCKS = "10";
const MAX_BLOCKS = 100_000;

type Flags = GatewayFlags & {
  readonly last: string;
  readonly height?: string;
  readonly interval?: string;
  readonly json?: boolean;
};

/**
 * The selection: a number of newest blocks, the block at one height, or the block that settled an interval.
 */
type Wanted = { readonly last: number } | { readonly height: number } | { readonly interval: number };

/** The column that says when each interval began. */
type StartColumn = { readonly heading: string; cell(interval: number): string };

export function tradesCommand(dependencies: CliDependencies): Command {
  return withGateway(new Command())
    .option("--last <blocks>", "number of most recent blocks to show", DEFAULT_BLOCKS)
    .option("--height <height>", "show only the block at this height")
    .option("--interval <interval>", "show only this interval, as from, to and Wh")
    .option("--json", "print as JSON")
    .action((flags: Flags) => printTrades(flags, dependencies));
}

async function printTrades(flags: Flags, dependencies: CliDependencies): Promise<void> {
  const { terminal } = dependencies;
  const wanted = wantedOf(flags);
  await withLedger(flags, "agent-first", dependencies, async (source, context) => {
    const [from, to] = await rangeOf(wanted, source);
    const { currency, timeZone } = await streetTerms({ source, context }, dependencies.terminal);
    const trades: TradeRow[] = [];
    const orders: OrderRow[] = [];
    for await (const { view } of namedBlocks(source, context, from, to)) {
      const { height } = view;
      for (const { interval, trades: settled, compliance } of view.intervals) {
        if ("interval" in wanted && interval !== wanted.interval) continue;
        trades.push(...settled.map((trade) => ({ height, interval, ...trade })));
        orders.push(...compliance.map((entry) => ({ height, interval, ...entry })));
      }
    }
    if (flags.json === true) {
      const view = { schema: "edso.trades/2", fromHeight: from, toHeight: to, trades, orders };
      terminal.out(`${JSON.stringify({ ...view, ...(currency !== null && { currency }) })}\n`);
    } else if ("interval" in wanted) {
      terminal.out(intervalText(trades, wanted.interval));
    } else {
      const starts = startColumn(timeZone ?? machineTimeZone(dependencies.env), context.genesis.intervalMs);
      terminal.out(tradesText(trades, { from, to }, currency, starts) + ordersText(orders, starts));
    }
  });
}

function wantedOf({ last, height, interval }: Flags): Wanted {
  if (height !== undefined && interval !== undefined)
    throw usageError("--height and --interval cannot be used together", "use only one of them");
  if (interval !== undefined)
    return { interval: wholeNumber("--interval", interval, 0, Number.MAX_SAFE_INTEGER) };
  if (height === undefined) return { last: wholeNumber("--last", last, 1, MAX_BLOCKS) };
  return { height: wholeNumber("--height", height, 1, Number.MAX_SAFE_INTEGER) };
}

async function rangeOf(wanted: Wanted, source: LedgerSource): Promise<readonly [from: number, to: number]> {
  if ("interval" in wanted) {
    const at = await heightOfInterval(source, wanted.interval);
    return [at, at];
  }
  const newest = await newestHeight(source);
  if ("last" in wanted)
    return [Math.max(1, (await source.head())?.base ?? 0, newest - wanted.last + 1), newest];
  if (wanted.height > newest) {
    throw new AppError("LEDGER_NO_BLOCK", { height: wanted.height, newestHeight: newest });
  }
  return [wanted.height, wanted.height];
}

/** Seconds are shown only in a street whose intervals need them. */
function startColumn(timeZone: string, intervalMs: number): StartColumn {
  const time = new LocalTime(timeZone);
  const end = intervalMs % MINUTE_MS === 0 ? -":00".length : undefined;
  return {
    heading: `time (${timeZone})`,
    cell: (interval) => time.textOf(interval * intervalMs).slice(0, end),
  };
}

function intervalText(trades: readonly TradeRow[], interval: number): string {
  if (trades.length === 0) return `no trades in interval ${interval}\n`;
  const rows = trades.map(({ from, to, wh }) => [from, to, String(wh)]);
  return `${textTable(["from", "to", "Wh"], rows, ["left", "left", "right"]).join("\n")}\n`;
}

function tradesText(
  trades: readonly TradeRow[],
  { from, to }: Readonly<Record<"from" | "to", number>>,
  currency: Currency,
  starts: StartColumn,
): string {
  if (to < from) return "no block has been committed yet\n";
  if (trades.length === 0) return `no trades in blocks ${from} to ${to}\n`;
  const rows = trades.map(({ height, interval, from: seller, to: buyer, wh, money }) => [
    String(height),
    starts.cell(interval),
    seller,
    buyer,
    String(wh),
    ...(money === null
      ? ["-", "-", "-"]
      : [coinsText(money.price), coinsText(spentOn(money)), coinsText(money.received)]),
  ]);
  const money =
    currency === null
      ? ["price/kWh", "paid", "received"]
      : [`${currency}/kWh`, `paid ${currency}`, `received ${currency}`];
  const columns = ["height", starts.heading, "from", "to", "Wh", ...money];
  const lines = textTable(columns, rows, [
    "right",
    "left",
    "left",
    "left",
    "right",
    "right",
    "right",
    "right",
  ]);
  return `${lines.join("\n")}\n`;
}

/** Formats the table of curtailment orders. It returns an empty string if there are none. */
function ordersText(orders: readonly OrderRow[], starts: StartColumn): string {
  if (orders.length === 0) return "";
  const rows = orders.map(({ height, interval, member, kind, maxWh, measuredWh, acknowledged, result }) => [
    String(height),
    starts.cell(interval),
    member,
    kind,
    String(maxWh),
    measuredWh === null ? "n/a" : String(measuredWh),
    acknowledged ? "yes" : "no",
    result,
  ]);
  const header = [
    "height",
    starts.heading,
    "member",
    "kind",
    "limit Wh",
    "measured",
    "acknowledged",
    "result",
  ];
  const lines = textTable(header, rows, ["right", "left", "left", "left", "right", "right", "left", "left"]);
  return `\n${lines.join("\n")}\n`;
}
