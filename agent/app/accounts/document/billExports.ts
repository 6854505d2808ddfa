/** Makes the files that are sent, printed and booked from a run of bills. */

import type { BankDetailsByAccount } from "../../../config/stored/bankDetailsFile.ts";
import { type CsvSeparator, csvText } from "../../../core/ledger/reports/csv.ts";
import { printedNumber } from "../../../input/billNumbers.ts";
import { dateAt } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import type { Progress } from "../../ledger/source.ts";
import type { Accounting } from "../accounting.ts";
import { listedRecipient } from "../erasure/listedRecipient.ts";
import { timeInZone } from "../timeInZone.ts";
import { type BillDocument, openCents } from "./billDocument.ts";
import { billArticle, billsPage } from "./billHtml.ts";
import { bookkeepingCsv, centsCell, numberCell } from "./bookkeepingCsv.ts";

export type ExportFile = { readonly name: string; readonly content: string | Uint8Array };
export type BillExports = { readonly files: readonly ExportFile[]; readonly warnings: readonly string[] };
type People = Pick<Accounting, "tenants"> & { readonly bankDetails: BankDetailsByAccount };

/** A warning names at most this many characters. */
const MAX_NAMED_CHARACTERS = 8;

/**
 * Returns a PDF and an HTML page for each bill, one of each for all bills, and for issued bills the bookkeeping
 * export and the list of recipients. Show the warnings to the user.
 *
 * @param replaced the result of `replacedBills`, which only the bookkeeping export lists
 * @param onProgress receives the number of bills that are written, in halves, because each is drawn twice
 */
export async function billExports(
  bills: readonly BillDocument[],
  people: People,
  separator: CsvSeparator = separatorOf(bills[0]?.style),
  replaced: readonly BillDocument[] = [],
  onProgress?: Progress,
): Promise<BillExports> {
  const { billPdf } = await import("./billPdf.ts");
  const files: ExportFile[] = [];
  const warnings: string[] = [];
  const articles: string[] = [];
  for (const bill of bills) {
    const name = billFileName(bill);
    const { bytes, unprintable } = await billPdf([bill]);
    articles.push(billArticle(bill));
    files.push(
      { name: `${name}.pdf`, content: bytes },
      { name: `${name}.html`, content: billsPage([bill], articles.slice(-1)) },
    );
    onProgress?.(articles.length / 2, bills.length);
    if (unprintable.length > 0) warnings.push(unprintableWarning(name, unprintable));
    if (bill.replaces?.document === null && bill.number !== null && !bill.isInternal)
      warnings.push(
        msg`the copy of bill ${printedNumber(bill.style, bill.replaces.number)} is lost, so its reversal in bookkeeping.csv has no amounts; take them from the earlier export`,
      );
  }
  const all = await billPdf(bills, (done, total) => onProgress?.((total + done) / 2, total));
  files.push(
    { name: "all.pdf", content: all.bytes },
    { name: "all.html", content: billsPage(bills, articles) },
  );
  const issued = bills.filter(({ number }) => number !== null);
  if (issued.length > 0)
    files.push(
      {
        name: "bookkeeping.csv",
        content: bookkeepingCsv([...replaced, ...issued], people.tenants, separator),
      },
      { name: "recipients.csv", content: recipientsCsv(issued, people, separator) },
    );
  return { files, warnings };
}

/** Returns the name of a bill's files without the extension, such as `0031-bill-17`. */
export function billFileName({ account, number, fromMs, style }: BillDocument): string {
  return `${account}-${number === null ? `draft-${dateAt(timeInZone(style.timeZone), fromMs)}` : `bill-${number}`}`;
}

/** Returns the separator that spreadsheets expect in a bill's language. */
export function separatorOf(style: Pick<BillDocument["style"], "language"> | undefined): CsvSeparator {
  return style?.language === "de" ? ";" : ",";
}

function unprintableWarning(name: string, characters: readonly string[]): string {
  const named = characters.slice(0, MAX_NAMED_CHARACTERS).map((character) => {
    const code = `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
    return /\p{C}/u.test(character) ? code : `${character} (${code})`;
  });
  const more = characters.length > named.length ? msg` and ${characters.length - named.length} more` : "";
  return msg`${name}.pdf shows a box for ${named.join(", ")}${more}, which its font lacks; print ${name}.html from a browser instead`;
}

/** Lists whom to send which file, for a mail merge. */
function recipientsCsv(
  bills: readonly BillDocument[],
  { tenants, bankDetails }: People,
  separator: CsvSeparator,
): string {
  const rows = bills
    .filter(({ isInternal }) => !isInternal)
    .map((bill) => ({ ...bill, letter: { ...bill.letter, ...listedRecipient(bill, tenants) } }))
    .map((bill) => [
      ...[bill.account, bill.letter.name, bill.letter.address, bankDetails[bill.account]?.email ?? ""],
      ...[numberCell(bill.number, bill), centsCell(openCents(bill), bill.style), `${billFileName(bill)}.pdf`],
    ]);
  const headings = ["account", "name", "address", "e-mail", "number", "open", "file"];
  return `\ufeff${csvText([headings, ...rows], separator)}`;
}
