/** Formats the demo's output: a header, one table or JSON line per committed interval, and a summary. */

import { basename, relative } from "node:path";
import type { IntervalMoneyView, IntervalView, MemberView } from "../../api/interval.ts";
import { paint } from "../../cli/shared/terminal/terminal.ts";
import type { Hash } from "../../core/hash.ts";
import { coinsText } from "../../core/market/coins.ts";
import type { GridMode } from "../../core/membership/genesis.ts";
import { FIRST_HOUR } from "../../input/timeLapse.ts";
import { METERED_SECONDS_PER_INTERVAL } from "./street.ts";

/** Number of hash digits that are shown, few enough to compare at a glance. */
const SHORT_HASH_DIGITS = 12;
/** The least width of the column of names. */
const NAME_WIDTH = 8;
const COLUMNS = ["member", "generated", "consumed", "position", "sold", "bought", "curtailed"] as const;
const STOP_REASONS: Readonly<Record<IntervalView["stop"], string>> = {
  "no-deficit": "all demand met",
  "no-excess": "no surplus left",
  balanced: "balanced",
  limits: "bid prices do not match",
};

const RESULTS = {
  complied: { word: "complied", colour: "green" },
  exceeded: { word: "exceeded", colour: "red" },
  unknown: { word: "unknown", colour: "yellow" },
} as const;

/** The head of each running gateway at one height, by gateway name. */
export type Heads = Readonly<Record<string, Hash>>;

/** One interval, with the gateways' heads at its height. */
export type ReportedInterval = {
  readonly view: IntervalView;
  readonly heads: Heads;
  /** Number of gateways that are still running. */
  readonly living: number;
  /** Number of intervals since the demo's first. Interval 0 starts at 09:00 simulated time. */
  readonly sinceFirst: number;
  /** Absent if the street counts in ledger units. */
  readonly currency?: string;
};

/** The values shown in the header. */
export type HeaderFacts = {
  readonly gateways: number;
  readonly consumerOnly: number;
  readonly mode: GridMode;
  readonly currency?: string;
  readonly seed: string;
  readonly intervalSeconds: number;
  readonly timeLapse: number;
  readonly dataDir: string;
  readonly firstIntervalAt: string;
};

/** Totals of the whole run. */
export type RunTotals = {
  readonly intervals: number;
  readonly tradedWh: number;
  /** DSOs in the order they took office, with their terms. */
  readonly offices: readonly { readonly name: string; readonly term: number }[];
};

/** Formats one line of `--json`, without a line feed. */
export function intervalLine({ view, heads }: ReportedInterval): string {
  return JSON.stringify({ ...view, heads });
}

export function intervalTable(interval: ReportedInterval, hasColour: boolean): string {
  const { view } = interval;
  const { signal } = view;
  const title = `${meteredTime(interval.sinceFirst)}  interval ${view.interval}  height ${view.height}`;
  const office = `DSO ${dsoName(view)}, term ${view.term}`;
  const nameWidth = Math.max(NAME_WIDTH, ...view.members.map(({ name }) => name.length));
  const lines = [
    `${paint(title, "bold", hasColour)}  ${office}  ${agreement(interval, hasColour)}`,
    paint(row([...COLUMNS], nameWidth), "dim", hasColour),
    ...view.members.map((member) => memberRow(member, nameWidth, hasColour)),
    `  trades  ${trades(view)}`,
    ...view.members.flatMap((member) => orderLine(member, hasColour)),
    `  totals  surplus ${signal.excessWh} Wh, deficit ${signal.deficitWh} Wh, unmet ${signal.unmetWh} Wh, ` +
      `unsold ${signal.unsoldWh} Wh; ${STOP_REASONS[view.stop]}`,
    ...(view.settlement === null ? [] : [`  money   ${coins(view, view.settlement, interval.currency)}`]),
  ];
  return `${lines.join("\n")}\n`;
}

/** Formats the lines that are printed before the first interval. */
export function header(facts: HeaderFacts): string {
  const deps = facts.gateways - facts.consumerOnly;
  return [
    `A street of ${facts.gateways} gateways, ${facts.mode}: ${deps} with generation and load, ${facts.consumerOnly} with load only; seed ${facts.seed}`,
    `Time-lapse: each interval of ${facts.intervalSeconds} s simulates ${METERED_SECONDS_PER_INTERVAL / 60} minutes (${facts.timeLapse} times real time), starting at ${clock(0)}`,
    `Each gateway is a separate process with two simulated meters on an RS-485 bus at 9600 8N1; data in ${facts.dataDir}`,
    `Energy is in Wh, and the position is generated minus consumed. Money is in ${facts.currency ?? "ledger units"}, and buyers pay a fee per kWh.`,
    `The first interval begins at ${facts.firstIntervalAt}. Press Ctrl-C to stop.`,
    "",
  ].join("\n");
}

/** Formats the closing summary, with a command to try next. */
export function summary(totals: RunTotals, directory: string, calledAs: string): string {
  const offices = totals.offices.map(({ name, term }) => `${name} (term ${term})`).join(", ");
  return [
    `${totals.intervals} interval${totals.intervals === 1 ? "" : "s"} committed, ${totals.tradedWh} Wh traded, DSO: ${offices || "none"}`,
    "The keys and ledgers were kept. To verify every signature in one ledger:",
    `  ${calledAs} ledger verify --data ${shellWord(directory)}`,
    "",
  ].join("\n");
}

export function addInterval(totals: RunTotals, view: IntervalView): RunTotals {
  const traded = view.trades.reduce((sum, trade) => sum + trade.wh, 0);
  const name = dsoName(view);
  const last = totals.offices.at(-1);
  const isSameOffice = last !== undefined && last.name === name && last.term === view.term;
  return {
    intervals: totals.intervals + 1,
    tradedWh: totals.tradedWh + traded,
    offices: isSameOffice ? totals.offices : [...totals.offices, { name, term: view.term }],
  };
}

/**
 * Returns the command that runs this program from `directory`: `edso` if it is installed, otherwise the
 * script with its interpreter.
 */
export function commandLineOf(script: string, directory: string): string {
  if (basename(script) === "edso") return "edso";
  const path = shellWord(relative(directory, script));
  return script.endsWith(".ts") ? `npx tsx ${path}` : `node ${path}`;
}

/** Quotes `text` for a POSIX shell if necessary. */
export function shellWord(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
}

function agreement({ heads, living }: ReportedInterval, hasColour: boolean): string {
  const counts = new Map<Hash, number>();
  for (const head of Object.values(heads)) counts.set(head, (counts.get(head) ?? 0) + 1);
  const [best] = [...counts].sort(([, left], [, right]) => right - left);
  if (best === undefined) return paint("head unknown", "yellow", hasColour);
  const [head, agreeing] = best;
  const text = `head ${head.slice(0, SHORT_HASH_DIGITS)}, ${agreeing} of ${living} gateways agree`;
  if (counts.size > 1) return paint(`${text}, HEADS DIFFER`, "red", hasColour);
  return paint(text, agreeing === living ? "green" : "yellow", hasColour);
}

function memberRow(member: MemberView, nameWidth: number, hasColour: boolean): string {
  const cells = [member.name, ...energies(member), String(member.soldWh), String(member.boughtWh)];
  const text = row([...cells, String(member.curtailedWh)], nameWidth);
  if (member.missing) return paint(text, "yellow", hasColour);
  return text;
}

function energies(member: MemberView): readonly string[] {
  if (member.missing) return ["missing", "-", "-"];
  const position = member.positionWh;
  const signed = position !== null && position > 0 ? `+${position}` : figure(position);
  return [figure(member.generatedWh), figure(member.consumedWh), signed];
}

function figure(value: number | null): string {
  return value === null ? "n/a" : String(value);
}

function row(cells: readonly string[], nameWidth: number): string {
  const [name = "", ...figures] = cells;
  return `  ${name.padEnd(nameWidth)}${figures.map((cell) => cell.padStart(11)).join("")}`;
}

function trades(view: IntervalView): string {
  if (view.trades.length === 0) return "none";
  return view.trades.map(({ from, to, wh }) => `${from} → ${to} ${wh} Wh`).join(", ");
}

/**
 * Formats a member's curtailment order for this interval: the limit, whether the member acknowledged it, and
 * what its meters measured.
 */
function orderLine({ name, order }: MemberView, hasColour: boolean): readonly string[] {
  if (order === null) return [];
  const { kind, maxWh, measuredWh, acknowledged, result } = order;
  const verb = kind === "consumption" ? "import" : "export";
  const acknowledgement = acknowledged ? "acknowledged" : "not acknowledged";
  const measured = measuredWh === null ? "nothing measured" : `${measuredWh} Wh measured`;
  const end = paint(RESULTS[result].word, RESULTS[result].colour, hasColour);
  return [`  limit   ${name} may ${verb} at most ${maxWh} Wh: ${acknowledgement}, ${measured}, ${end}`];
}

/**
 * Formats the price and the change in each member's balance. Other accounts appear only in the JSON output.
 */
function coins(
  { members }: IntervalView,
  { price, trades, accounts, ineligible }: IntervalMoneyView,
  currency = "units",
): string {
  const names = new Set(members.map(({ name }) => name));
  const changes = accounts
    .filter(({ account }) => names.has(account))
    .map(({ account, change }) => `${account} ${change.startsWith("-") ? "" : "+"}${coinsText(change)}`);
  const barred = ineligible.length === 0 ? "" : `; over the credit limit: ${ineligible.join(", ")}`;
  const fee = trades.some((trade) => trade.fee !== "0") ? " plus fee" : "";
  const made = price === null ? "no trade" : `${coinsText(price)} ${currency} per kWh${fee}`;
  return `${made}; ${changes.join(", ") || "nothing to pay"}${barred}`;
}

/** Returns the DSO's name. The view may identify the DSO by address or by name. */
function dsoName(view: IntervalView): string {
  return view.members.find((member) => member.address === view.dso)?.name ?? view.dso;
}

function meteredTime(sinceFirst: number): string {
  return `${clock(sinceFirst)}–${clock(sinceFirst + 1)}`;
}

function clock(intervals: number): string {
  const minutes = FIRST_HOUR * 60 + (intervals * METERED_SECONDS_PER_INTERVAL) / 60;
  const hour = Math.floor(minutes / 60) % 24;
  return `${String(hour).padStart(2, "0")}:${String(minutes % 60).padStart(2, "0")}`;
}
