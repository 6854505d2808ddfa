/** Formats one block as text for `edso ledger show`. */

import type {
  BlockView,
  ComplianceView,
  LateView,
  ReadingView,
  SettledView,
} from "../../api/printed/ledger.ts";
import { adjustmentLines, overRatingLines } from "../../app/ledger/correctionView.ts";
import { disconnectionEventLine } from "../../app/ledger/disconnectionEventView.ts";
import { gridRecordLines } from "../../app/ledger/gridRecordView.ts";
import { totalsLine } from "../../app/ledger/totalsView.ts";
import { decisionLine, transactionLine } from "../../app/ledger/transactionView.ts";
import { type Currency, coinsText } from "../../core/market/coins.ts";
import { paint } from "../shared/terminal/terminal.ts";
import { spentOn, textTable } from "../shared/terminal/text.ts";

const RIGHT = ["left", "right", "right", "right", "left"] as const;

export function blockText(view: BlockView, hasColour: boolean, currency: Currency = null): string {
  const range = view.from === view.to ? `interval ${view.from}` : `intervals ${view.from} to ${view.to}`;
  return [
    paint(`block ${view.height}, ${range}`, "bold", hasColour),
    `  hash     ${view.blockHash}`,
    `  parent   ${view.parentHash}`,
    `  DSO      ${view.dso} (${view.dsoAddress}), term ${view.term}, mandate ${view.mandate}`,
    `  protocol version ${view.rules}`,
    `  body     ${view.bodyRoot}`,
    `  state    ${view.stateRoot}`,
    ...(currency === null ? [] : [`  amounts  in ${currency}`]),
    ...view.late.flatMap((late) => [
      lateLine(late),
      ...overRatingLines(late).map((text) => `           ${text}`),
    ]),
    ...view.intervals.flatMap((settled) => ["", ...intervalLines(settled, hasColour)]),
    ...(view.transactions.length === 0 ? [] : ["", ...view.transactions.map(transactionLine)]),
    ...(view.decisions ?? []).map(decisionLine),
    "",
  ].join("\n");
}

function lateLine(late: LateView): string {
  const { member, from, to, against, generatedWh, consumedWh, amount } = late;
  const intervals = from === to ? `interval ${from}` : `intervals ${from} to ${to}`;
  return `  late     ${member}, ${intervals}: generated ${generatedWh} Wh, consumed ${consumedWh} Wh, counterparty ${against}${late.policyVersion === null ? "" : `, balance change ${coinsText(amount)}`}`;
}

function intervalLines(settled: SettledView, hasColour: boolean): readonly string[] {
  const { signal } = settled;
  const totals = `excess ${signal.excessWh}, deficit ${signal.deficitWh}, unmet ${signal.unmetWh}, unsold ${signal.unsoldWh} Wh`;
  return [
    `${paint(`interval ${settled.interval}`, "bold", hasColour)}  ${totals}; stop reason: ${settled.stop}`,
    ...textTable(["member", "generated Wh", "consumed Wh", "net Wh", "note"], readingRows(settled), RIGHT),
    ...meterDifferenceLines(settled),
    ...settled.trades.map(
      ({ from, to, wh, money }) =>
        `trade    ${from} -> ${to} ${wh} Wh${money === null ? "" : `, ${coinsText(spentOn(money))} paid, ${coinsText(money.received)} received`}`,
    ),
    ...settled.orders.map(
      (order) =>
        `curtail  ${order.member} by ${order.curtailedWh} Wh of ${order.kind} in interval ${order.interval}, at most ${order.maxWh} Wh`,
    ),
    ...settled.compliance.map(complianceLine),
    ...settled.residuals.map(
      ({ member, kind, wh, money }) =>
        `supplier ${member} ${kind} ${wh} Wh${money === null ? "" : `, ${coinsText(`${BigInt(money.amount) + BigInt(money.carbon)}`)}`}`,
    ),
    ...(settled.grid === undefined ? [] : gridRecordLines(settled.grid)),
    ...settled.adjustments.flatMap(adjustmentLines),
    ...(settled.cuts ?? []).map(disconnectionEventLine),
    ...(settled.charges ?? []).map(
      ({ point, account, amount, standing }) =>
        `charge   ${point} -> ${account} ${coinsText(amount)}, standing charge ${coinsText(standing)}`,
    ),
    ...(settled.settlement?.ineligible ?? []).map((member) => `credit   ${member} is over its credit limit`),
    ...(settled.totals === null ? [] : [totalsLine(settled.totals)]),
  ];
}

function meterDifferenceLines({ main }: SettledView): readonly string[] {
  if (main === undefined) return [];
  return [
    `main     metering difference ${main.gapWh} Wh, rule ${main.rule}: house ${main.houseWh} Wh, carried forward ${main.carryWh} Wh`,
    ...main.shares.map(({ member, wh }) => `main     share of ${member}: ${wh} Wh`),
  ];
}

function complianceLine(entry: ComplianceView): string {
  const { member, kind, maxWh, measuredWh, acknowledged, result } = entry;
  const measured = measuredWh === null ? "not measured" : `${measuredWh} Wh measured`;
  const acknowledgement = acknowledged ? "acknowledged" : "not acknowledged";
  return `order    ${member}: ${kind} at most ${maxWh} Wh, ${acknowledgement}, ${measured}: ${result}`;
}

/** Returns one table row for each member. Members that sent no reading come last. */
function readingRows({ readings, missing }: SettledView): readonly (readonly string[])[] {
  const reported = new Set(readings.map(({ member }) => member));
  const reasonOf = (name: string) => missing.find(({ member }) => member === name)?.reason;
  const rows = readings.map((reading) => readingRow(reading, reasonOf(reading.member)));
  const silent = missing.filter(({ member }) => !reported.has(member));
  return [
    ...rows,
    ...silent.map(({ member, reason }) => [member, "n/a", "n/a", "n/a", `missing: ${reason}`]),
  ];
}

function readingRow(reading: ReadingView, missingReason: string | undefined): readonly string[] {
  const reason = missingReason ?? reading.reason;
  const energies = [reading.generatedWh, reading.consumedWh, reading.positionWh].map((energy) =>
    String(energy ?? "n/a"),
  );
  return [reading.member, ...energies, reason === null ? "" : `missing: ${reason}`];
}
