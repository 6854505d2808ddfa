/** Writes bills, and other files with personal data, to a directory that the user has chosen. */

import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Bill } from "../../../api/printed/bills.ts";
import { billsCsv } from "../../../app/billing/bills/billCsv.ts";
import { billJson } from "../../../app/billing/bills/billFiles.ts";
import { documentOf } from "../../../app/billing/bills/documentOf.ts";
import type { BillDocument } from "../../../app/billing/document/billDocument.ts";
import { billExports, billFileName, type ExportFile } from "../../../app/billing/document/billExports.ts";
import { AppError } from "../../../app/failures/appError.ts";
import type { BankDetailsByAccount } from "../../../config/stored/bankDetailsFile.ts";
import type { CsvSeparator } from "../../../core/ledger/reports/csv.ts";

/** Only the owner may read the files, because they contain personal data. */
const PRIVATE = { file: 0o600, directory: 0o700 } as const;

/**
 * Writes each bill as PDF, HTML and JSON, and the files that cover all of them. Returns warnings for the user.
 *
 * @param replaced the earlier bills that the bookkeeping export also lists
 * @throws AppError `CLI_FILE_UNWRITABLE`
 */
export async function writeBills(
  directory: string,
  bills: readonly Bill[],
  bankDetails: BankDetailsByAccount,
  separator: CsvSeparator,
  replaced: readonly BillDocument[],
  documents: readonly BillDocument[] = bills.map((bill) => documentOf(bill)),
): Promise<readonly string[]> {
  const { files, warnings } = await billExports(documents, bankDetails, separator, replaced);
  const asIssued = bills.flatMap((bill, index) => {
    const document = documents[index];
    return document && bill.number !== null
      ? { name: `${billFileName(document)}.json`, content: billJson(bill) }
      : [];
  });
  await writePrivateFiles(directory, [
    ...asIssued,
    ...files,
    { name: "all.csv", content: billsCsv(bills, separator) },
  ]);
  return warnings;
}

/**
 * Creates the directory if it is missing, and writes the files into it.
 *
 * @throws AppError `CLI_FILE_UNWRITABLE`
 */
export async function writePrivateFiles(directory: string, files: readonly ExportFile[]): Promise<void> {
  await writing(directory, (path) => mkdir(path, { recursive: true, mode: PRIVATE.directory }));
  for (const { name, content } of files)
    await writing(join(directory, name), (path) => writeFile(path, content, { mode: PRIVATE.file }));
}

async function writing(path: string, act: (path: string) => Promise<unknown>): Promise<void> {
  await act(path).catch((cause: NodeJS.ErrnoException) => {
    throw new AppError("CLI_FILE_UNWRITABLE", { path, errno: cause.code ?? "" }, cause);
  });
}
