/** Downloads the statement lines of a period as a CSV file. */

import type { LinesView, LineView } from "../../api/household/accounts.ts";
import type { IntervalRange } from "../../api/household/endpoints.ts";
import { askHousehold } from "../gateway.ts";
import { germanReason, isPosting } from "../paymentReason.ts";
import type { Fault } from "../shared/action.ts";
import { startDownload } from "../shared/downloads.ts";
import { currency, number } from "../shared/format.ts";
import { translated } from "../shared/translated.ts";
import { type Street, startOf } from "./calendar.ts";
import { laterTexts } from "./laterTexts.ts";
import { t } from "./messages.ts";

export type CsvPeriod = IntervalRange & { readonly unit: keyof typeof DATE_LENGTHS };
type OnProgress = (share: number) => void;
type Words = Readonly<{ kind: string; reason: string | null; cause: string | undefined }>;

/** How long the file's URL stays valid, so that the browser has time to download it. */
const OFFERED_MS = 60_000;
const DATE_LENGTHS = { day: "2027-01-31".length, month: "2027-01".length, year: "2027".length };
/** The largest page that the API allows. */
const PAGE_LINES = 1_000;

/** @param onProgress receives the share of the period that has been fetched */
export async function downloadCsv(
  street: Street,
  range: CsvPeriod,
  onProgress: OnProgress,
): Promise<Fault | null> {
  const lines = await allLines(range, onProgress);
  const writer = await import("../../core/ledger/reports/csv.ts").catch(() => null);
  if (lines === null || writer === null) return { text: t.notNow };

  const rows = lines.map((line) => {
    const { kind, reason, cause } = translated({ en: englishWords, de: germanWords })(line);
    return [
      line.reference,
      localText(startOf(street, line.interval)),
      kind,
      line.counterparty ?? reason ?? "",
      line.receivedWh,
      line.givenWh,
      ...[line.price, line.amount, line.fee, line.carbon, line.change].map(cellOf),
      ...(currency.value === null ? [] : [line.direct, line.saved].map(cellOf)),
      cause ?? "",
    ];
  });
  const headings = [
    ...laterTexts.money.csvHead(currency.value),
    ...(currency.value === null ? [] : laterTexts.money.csvMore),
    laterTexts.money.csvCause,
  ];

  const text = writer.csvText([headings, ...rows], number(0.5, 1).includes(",") ? ";" : ",");
  const href = URL.createObjectURL(new Blob(["\ufeff", text], { type: "text/csv" }));
  const date = localText(startOf(street, range.from)).slice(0, DATE_LENGTHS[range.unit]);
  startDownload(href, `edso-${date}.csv`);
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
    const endpoint: string = `lines?from=${from}&to=${before}&limit=${PAGE_LINES}`;
    const answer = await askHousehold<LinesView>(endpoint);
    if (answer.kind !== "done") return null;
    lines.push(...answer.value.lines);
    before = answer.value.before;
    onProgress((to - (before ?? from)) / (to - from));
  }
  return lines.reverse();
}

/** The English file has the same words as the API. */
function englishWords({ kind, reason, cause }: LineView): Words {
  return { kind: isPosting(reason) ? "posting" : kind, reason, cause };
}

/** The German file has the same words as the screen. */
function germanWords({ kind, reason, cause }: LineView): Words {
  return {
    kind: isPosting(reason) ? "Umbuchung" : (laterTexts.money.kinds[kind] ?? kind),
    reason: reason && germanReason(reason),
    cause: cause && laterTexts.late.differences[cause],
  };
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
