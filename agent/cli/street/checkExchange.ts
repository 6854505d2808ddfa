/** `edso street check-exchange`: recomputes a statement of the exchange between streets with this gateway's ledger. */

import type { ExchangeCheckView } from "../../api/printed/street.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { heightReaching, readBlocks } from "../../app/ledger/reader/blocks.ts";
import type { OpenLedger } from "../../app/ledger/source.ts";
import { quarterHoursOfMonth } from "../../config/policy/months.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { ExchangeError, readStatementFile } from "../../config/stored/exchangeFiles.ts";
import {
  addInterval,
  closeFlows,
  flowIntervalOf,
  openFlows,
  type QuarterHourRange,
} from "../../core/exchange/flows.ts";
import {
  checkStatementFile,
  type OwnMonth,
  type StatementCheck,
  type StatementFile,
} from "../../core/exchange/statementFile.ts";
import { chainIdOf } from "../../core/membership/genesis.ts";
import { uploadedIntervals } from "../../core/region/blockTotals.ts";
import { QUARTER_HOUR_MS } from "../../core/region/quarterHours.ts";
import { LocalTime } from "../../input/localTime.ts";
import { minorDigits } from "../../input/writtenAmount.ts";
import { withLedger } from "../ledger/ledger.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import {
  coverageLines,
  headingLines,
  linesTable,
  paymentLines,
  termsLines,
} from "../shared/terminal/exchangeText.ts";
import { sumText } from "../shared/terminal/money.ts";
import { print } from "../shared/terminal/print.ts";
import { withProgressOver } from "../shared/terminal/progress.ts";

/** One wrong figure often repeats in every quarter hour. --json lists them all. */
const SHOWN_DIFFERENCES = 10;

type Flags = GatewayFlags & { readonly json?: boolean };

/**
 * Recomputes a statement file, and prints the result.
 *
 * @throws ExchangeError `EXCHANGE_FILE_INVALID`, `EXCHANGE_DIFFERS`
 */
export async function checkExchange(
  path: string,
  flags: Flags,
  dependencies: CliDependencies,
): Promise<void> {
  const file = await readStatementFile(path);
  const { statement } = file;
  const time = new LocalTime(statement.timeZone);
  const own: OwnMonth[] = [];
  await withLedger(flags, "agent-first", dependencies, async (source, context) => {
    if (statement.chainId !== chainIdOf(context.genesis))
      throw new ExchangeError("EXCHANGE_FILE_INVALID", {
        path,
        why: `${path} is the statement of another street, ${JSON.stringify(statement.name)}`,
      });
    for (const { month } of file.months)
      own.push(await ownMonth({ source, context }, quarterHoursOfMonth(time, month), dependencies));
  });
  const check = checkStatementFile(file, own, minorDigits(statement.currency));
  print(flags, dependencies, viewOf(file, check), (view) => checkText(file, view, time));
  if (check.differences.length > 0)
    throw new ExchangeError("EXCHANGE_DIFFERS", { why: `differences found: ${check.differences.length}` });
}

async function ownMonth(
  { source, context }: OpenLedger,
  range: QuarterHourRange,
  { terminal }: CliDependencies,
): Promise<OwnMonth> {
  const { intervalMs } = context.genesis;
  const head = await source.head();
  const flows = openFlows(range);
  const heightAt = (instantMs: number) => heightReaching(source, head, Math.floor(instantMs / intervalMs));
  const from = await heightAt(range.first * QUARTER_HOUR_MS);
  const to = Math.min(await heightAt((range.first + range.count) * QUARTER_HOUR_MS - 1), head?.height ?? 0);
  const task = { label: "Reading", total: to - from + 1, unit: "blocks" };
  for await (const { block } of withProgressOver(terminal, task, readBlocks(source, from, to))) {
    const uploaded = uploadedIntervals(block);
    for (const [place, { interval, settlement }] of block.body.intervals.entries())
      addInterval(
        flows,
        interval * intervalMs,
        intervalMs,
        flowIntervalOf(uploaded[place], settlement?.supplier ?? null),
      );
  }
  return { ...range, flows: closeFlows(flows) };
}

function viewOf({ statement }: StatementFile, check: StatementCheck): ExchangeCheckView {
  const { area, month, state, currency } = statement;
  return {
    schema: "edso.exchange-check/1",
    ok: check.differences.length === 0,
    area,
    month,
    state,
    currency,
    amountMicroCoins: check.amountMicroCoins,
    confirmedQuarterHours: check.confirmed,
    unconfirmedQuarterHours: check.unconfirmed,
    notUploadedQuarterHours: check.notUploaded,
    differences: check.differences.map(({ month, quarterHour, what }) => ({
      month,
      start: quarterHour === null ? null : new Date(quarterHour * QUARTER_HOUR_MS).toISOString(),
      what,
    })),
  };
}

function checkText({ statement, months }: StatementFile, view: ExchangeCheckView, time: LocalTime): string {
  const { currency, lines } = statement;
  const corrected = months
    .filter(({ month }) => month !== statement.month)
    .flatMap(({ month, prices, termsOfMonth, settled }) => [
      ...termsLines(statement, prices, termsOfMonth).map((line) => `${month}  ${line}`),
      `${month}  settled before: ${sumText(settled.amountMicroCoins, currency)} ${currency}`,
    ]);
  const differences = view.differences
    .slice(0, SHOWN_DIFFERENCES)
    .map(
      ({ month, start, what }) =>
        `  ${start === null ? month : time.textOf(Date.parse(start)).slice(0, 16)}: ${what}`,
    );
  const all = [
    ...headingLines(statement, statement.name),
    ...corrected,
    "",
    ...linesTable(lines, currency),
    "",
    ...coverageLines(lines),
    ...(view.ok
      ? [...matchLines(view), ...paymentLines(statement)]
      : ["The statement differs:", ...differences]),
  ];
  return `${all.map(escapeControls).join("\n")}\n`;
}

function matchLines(view: ExchangeCheckView): readonly string[] {
  const { unconfirmedQuarterHours: unconfirmed, notUploadedQuarterHours: notUploaded } = view;
  return [
    "Every share and amount follows from the quarter hours in the file.",
    `Quarter hours that match this gateway's ledger: ${view.confirmedQuarterHours}`,
    ...(unconfirmed > 0
      ? [`Quarter hours that were NOT compared, because this gateway lacks their blocks: ${unconfirmed}`]
      : []),
    ...(notUploaded > 0
      ? [`Quarter hours that this gateway has, but the region had not received: ${notUploaded}`]
      : []),
    "The terms and the sums of the other streets are taken on trust.",
    ...(view.state === "provisional" ? ["Do not book the amount before the statement is closed."] : []),
  ];
}
