/** Downloads the statement lines of a period as a CSV file. */

import type { LinesView, LineView } from "../../api/household/accounts.ts";
import type { IntervalRange } from "../../api/household/endpoints.ts";
import { askHousehold } from "../gateway.ts";
import { isPosting } from "../paymentReason.ts";
import type { Fault } from "../shared/action.ts";
import { startDownload } from "../shared/downloads.ts";
import { currency, number } from "../shared/format.ts";
import { type Street, startOf } from "./calendar.ts";
import { laterTexts } from "./laterTexts.ts";
import { t } from "./messages.ts";

type OnProgress = (share: number) => void;

/** How long the file's URL stays valid, so that the browser has time to download it. */
const OFFERED_MS = 60_000;

/** @param onProgress receives the share of the period that has been fetched */
export async function downloadCsv(
  street: Street,
  range: IntervalRange,
  onProgress: OnProgress,
): Promise<Fault | null> {
  const lines = await allLines(range, onProgress);
  const writer = await import("../../core/ledger/reports/csv.ts").catch(() => null);
  if (lines === null || writer === null) return { text: t.notNow };

  const rows = lines.map((line) => [
    ...[
      line.reference,
      localText(startOf(street, line.interval)),
      isPosting(line.reason) ? "posting" : line.kind,
      line.counterparty ?? line.reason ?? "",
      line.receivedWh,
      line.givenWh,
    ],
    ...[line.price, line.amount, line.fee, line.carbon, line.change].map(cellOf),
    ...(currency.value === null ? [] : [line.direct, line.saved].map(cellOf)),
    line.cause ?? "",
  ]);
  const headings = [
    ...laterTexts.money.csvHead(currency.value),
    ...(currency.value === null ? [] : laterTexts.money.csvMore),
    laterTexts.money.csvCause,
  ];

  const text = writer.csvText([headings, ...rows], number(0.5, 1).includes(",") ? ";" : ",");
  const href = URL.createObjectURL(new Blob(["\ufeff", text], { type: "text/csv" }));
  startDownload(href, `edso-${localText(startOf(street, range.from)).slice(0, 10)}.csv`);
  setTimeout(() => URL.revokeObjectURL(href), OFFERED_MS);
  return null;
}

/**
 * Fetches all lines of a period, oldest first. Returns null if any request fails, so that no partial file is
 * saved.
 */
async function allLines(
  { from, to }: IntervalRange,
  onProgress: OnProgress,
): Promise<readonly LineView[] | null> {
  const lines: LineView[] = [];
  for (let before: number | null = to; before !== null;) {
    const endpoint: string = `lines?from=${from}&to=${before}`;
    const answer = await askHousehold<LinesView>(endpoint);
    if (answer.kind !== "done") return null;
    lines.push(...answer.value.lines);
    before = answer.value.before;
    onProgress((to - (before ?? from)) / (to - from));
  }
  return lines.reverse();
}

function cellOf(coins: string | null = null) {
  return coins === null ? "" : { coins };
}

/** Formats a local time as `2027-01-05 14:15`, which spreadsheets in every language recognise. */
function localText(ms: number): string {
  return new Date(ms - new Date(ms).getTimezoneOffset() * 60_000)
    .toISOString()
    .slice(0, 16)
    .replace("T", " ");
}
