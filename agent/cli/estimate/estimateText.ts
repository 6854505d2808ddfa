/** Prints an estimate for a terminal: first what was read and assumed, and last the result. */
import type { EstimateView } from "../../api/printed/estimate.ts";
import {
  chargesSentence,
  fileSentence,
  gapSentences,
  headline,
  kwhText,
  moneyFormat,
  priceRows,
  sharingSentences,
} from "../../app/estimate/report/wording.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { figureTable } from "../shared/terminal/text.ts";

const LABEL_COLUMNS = 9;
/** A longer name is shortened in the middle, so that the table fits into 80 columns. */
const NAME_COLUMNS = 21;

export function estimateText(view: EstimateView): string {
  const labelled = (label: string, lines: readonly string[]) =>
    lines.map((line) => `${label.padEnd(LABEL_COLUMNS)}${line}`);
  const lines = [
    ...labelled(
      "read",
      view.files.map((file) => `${file.path}: ${fileSentence(file)}`),
    ),
    ...labelled("period", [`${view.from} to ${view.to} (${view.timeZone})`]),
    ...labelled("gaps", gapSentences(view)),
    ...labelled("assumed", view.assumptions),
    "",
    ...figureTable(
      [`${view.currency ?? "price"} per kWh`, "trade", "supplier sells", "supplier buys"],
      priceRows(view),
    ),
    chargesSentence(view),
    "",
    ...homeTable(view),
    "",
    headline(view),
    view.condition,
    ...sharingSentences(view),
    ...labelled("warning", view.warnings),
  ];
  return `${lines.map(escapeControls).join("\n")}\n`;
}

function homeTable(view: EstimateView): readonly string[] {
  const money = moneyFormat(view.currency);
  const all = { ...view, name: "all homes", boughtWh: view.sharedWh, soldWh: view.sharedWh };
  const rows = [...view.homes, all].map((home) => [
    home.name.length > NAME_COLUMNS
      ? `${home.name.slice(0, 10)}…${home.name.slice(11 - NAME_COLUMNS)}`
      : home.name,
    ...[home.costAlone, home.cost, money.saving(home)].map(money.number),
    ...[home.boughtWh, home.soldWh].map(kwhText),
  ]);
  const areDistinct = new Set(rows.map(([name]) => name)).size === rows.length;
  const named = areDistinct
    ? rows
    : rows.map((row, at) => [view.homes[at]?.name ?? all.name, ...row.slice(1)]);
  return figureTable(["home", "alone", "in street", "saving", "bought kWh", "sold kWh"], named);
}
