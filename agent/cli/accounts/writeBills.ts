/** Writes bills, and other files with personal data, to a directory that the user has chosen. */

import { createReadStream } from "node:fs";
import { mkdir, stat, writeFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import type { Accounting } from "../../app/accounts/accounting.ts";
import { billsCsv } from "../../app/accounts/bills/billCsv.ts";
import { billJson } from "../../app/accounts/bills/billFiles.ts";
import type { BillsPlan } from "../../app/accounts/bills/billsPlan.ts";
import type { BillDocument } from "../../app/accounts/document/billDocument.ts";
import {
  billExports,
  billFileName,
  type ExportFile,
  separatorOf,
} from "../../app/accounts/document/billExports.ts";
import { replacedBills } from "../../app/accounts/document/bookkeepingCsv.ts";
import { AppError } from "../../app/failures/appError.ts";
import { readBankDetails } from "../../config/stored/bankDetailsFile.ts";
import { type Display, withProgress } from "../shared/terminal/progress.ts";

/** Only the owner may read the files, because they contain personal data. */
const PRIVATE = { file: 0o600, directory: 0o700 } as const;
/** Enough to recognise an export, including a report by its stylesheet. */
const HEAD_BYTES = 32_768;

/**
 * Writes each bill as PDF, HTML and JSON, and the files that cover all of them. Returns warnings for the user.
 *
 * @param isAll true if these are all bills of a period, whose bookkeeping export also lists the replaced ones
 * @throws AppError `CLI_FILE_UNWRITABLE`
 */
export async function writeBills(
  directory: string,
  accounting: Accounting,
  { bills, onLedger }: Pick<BillsPlan, "bills" | "onLedger">,
  isAll: boolean,
  terminal: Display,
): Promise<readonly string[]> {
  const documents: BillDocument[] = [];
  const ownFiles: ExportFile[] = [];
  for (const [index, { standing, bill }] of bills.entries()) {
    const document = await accounting.document(bill);
    const name = billFileName(document);
    documents.push(document);
    if (onLedger && standing !== "outdated")
      ownFiles.push({ name: `${name}.csv`, content: onLedger.itemsOf(index) });
    if (bill.number !== null) ownFiles.push({ name: `${name}.json`, content: billJson(bill) });
  }
  const { dataDirectory, tenants } = accounting;
  const people = { tenants, bankDetails: await readBankDetails(dataDirectory) };
  const separator = separatorOf(accounting.settings);
  const replaced = isAll ? await replacedBills(documents, accounting) : [];
  const task = { label: "Writing", total: documents.length, unit: "bills" };
  const { files, warnings } = await withProgress(terminal, task, (report) =>
    billExports(documents, people, separator, replaced, report),
  );
  const all = bills.map(({ bill }) => bill);
  await writePrivateFiles(directory, [
    ...ownFiles,
    ...files,
    { name: "all.csv", content: billsCsv(all, tenants, separator) },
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

/**
 * Writes a file under a name that the user has chosen. It replaces only an empty file or an earlier export.
 *
 * @param start matches the beginning of every export of this kind
 * @throws AppError `CLI_FILE_EXISTS`, `CLI_FILE_UNWRITABLE`
 */
export async function writeExport(path: string, content: string, start: RegExp): Promise<void> {
  const existing = await stat(path).catch(() => null);
  if (existing?.isFile() && existing.size > 0) {
    const head = await text(createReadStream(path, { end: HEAD_BYTES })).catch(() => "");
    if (!start.test(head)) throw new AppError("CLI_FILE_EXISTS", { path });
  }
  await writePrivateFiles(dirname(path), [{ name: basename(path), content }]);
}

async function writing(path: string, act: (path: string) => Promise<unknown>): Promise<void> {
  await act(path).catch((cause: NodeJS.ErrnoException) => {
    throw new AppError("CLI_FILE_UNWRITABLE", { path, errno: cause.code ?? "" }, cause);
  });
}
