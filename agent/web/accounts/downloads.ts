/** Writes the files that the accounts screens offer. The PDF library is loaded on first use. */

import { type Accounting, type NamedFile, todayOf } from "../../app/accounts/accounting.ts";
import { BillingError } from "../../app/accounts/billingError.ts";
import { asDrafts } from "../../app/accounts/bills/billsPlan.ts";
import { journalOf } from "../../app/accounts/books/journalOf.ts";
import type { BillDocument } from "../../app/accounts/document/billDocument.ts";
import { billExports, billFileName, separatorOf } from "../../app/accounts/document/billExports.ts";
import { bookkeepingCsv, replacedBills } from "../../app/accounts/document/bookkeepingCsv.ts";
import { zipFile } from "../../app/accounts/document/zipFile.ts";
import { readNamedBatch } from "../../app/accounts/sepa/batchFiles.ts";
import { assertKnowsCancellations, sepaFile } from "../../app/accounts/sepa/sepaFile.ts";
import type { Progress } from "../../app/ledger/source.ts";
import { readBankDetails } from "../../config/stored/bankDetailsFile.ts";
import { laterDate } from "../../input/calendar.ts";
import { msg } from "../../input/message.ts";
import { AccountsError } from "./accountsError.ts";
import type { DownloadRequest } from "./accountsRequests.ts";
import { inPercent, type Report } from "./jobs.ts";
import type { Uploads } from "./plannedChange.ts";

export type WrittenFile = NamedFile & { readonly warnings: readonly string[] };

/**
 * Reads what a file needs, and returns the function that writes it. Writing takes longer than reading, and does
 * not need the accounts.
 *
 * @throws AccountsError `PAGE_NO_BILLS`; BillingError
 */
export async function prepareDownload(
  accounting: Accounting,
  asked: DownloadRequest,
  sources: Uploads,
  report: Report,
): Promise<(onProgress: Progress) => Promise<WrittenFile>> {
  const { dataDirectory, tenants } = accounting;
  if (asked.kind === "sepa") {
    await assertKnowsCancellations(accounting);
    const file = sepaFile(await readNamedBatch(dataDirectory, asked.id));
    if (file === null)
      throw new BillingError("SEPA_FILE_UNKNOWN", { why: msg`SEPA file ${asked.id} is cancelled` });
    return async () => ({ ...file, warnings: [] });
  }
  if (asked.kind === "journal") {
    const bytes = Buffer.from(await journalOf(accounting));
    return async () => ({ name: `edso-${todayOf(accounting)}.journal`, bytes, warnings: [] });
  }
  if (asked.kind === "operator-report")
    return reportOf(accounting, sources.upload(asked.upload), inPercent(report, "reading"));
  const bills = await billsOf(accounting, asked);
  const [first] = bills;
  if (first === undefined) throw new AccountsError("PAGE_NO_BILLS");
  if (asked.kind === "bill" || asked.kind === "drafts") return () => pdfOf(billFileName(first), bills);
  const span = `${asked.days.from}-to-${laterDate(asked.days.to, -1)}`;
  if (asked.kind === "pdf") return (onProgress) => pdfOf(`bills-${span}`, bills, onProgress);
  const replaced = await replacedBills(bills, accounting);
  const separator = separatorOf(first.style);
  if (asked.kind === "bookkeeping") {
    const bytes = Buffer.from(bookkeepingCsv([...replaced, ...bills], tenants, separator));
    return async () => ({ name: `bookkeeping-${span}.csv`, bytes, warnings: [] });
  }
  return async (onProgress) => {
    const { files, warnings } = await billExports(
      bills,
      { tenants, bankDetails: await readBankDetails(dataDirectory) },
      separator,
      replaced,
      onProgress,
    );
    return { name: `bills-${span}.zip`, bytes: zipFile(files, todayOf(accounting)), warnings };
  };
}

async function reportOf(
  accounting: Accounting,
  files: readonly NamedFile[],
  onProgress: Progress,
): Promise<() => Promise<WrittenFile>> {
  if (accounting.kind !== "community") throw new AccountsError("PAGE_NOT_NOW");
  const { planOperatorImport } = await import("../../app/community/planOperatorImport.ts");
  const { operatorReport } = await import("../../app/community/checkOperator.ts");
  const { check } = (await planOperatorImport(accounting, files, { isForced: false, onProgress })).preview;
  if (check === null) throw new AccountsError("PAGE_NOT_NOW");
  const name = `operator-check-${check.days[0]?.date}.html`;
  return async () => ({
    name,
    bytes: Buffer.from(operatorReport(accounting.community, check)),
    warnings: [],
  });
}

async function billsOf(
  accounting: Accounting,
  asked: Exclude<DownloadRequest, { kind: "sepa" | "journal" | "operator-report" }>,
): Promise<readonly BillDocument[]> {
  if (asked.kind === "bill") return [(await accounting.bill(asked.number)) ?? []].flat();
  const period = accounting.periodOf(asked.days);
  if (asked.kind !== "drafts") return accounting.issuedBills(period);
  const drafts = asDrafts(await accounting.planBills({ ...asked, period }));
  const own = drafts.filter(({ standing, bill }) => standing === "new" && bill.account === asked.account);
  return Promise.all(own.map(({ bill }) => accounting.document(bill)));
}

async function pdfOf(
  name: string,
  bills: readonly BillDocument[],
  onProgress?: Progress,
): Promise<WrittenFile> {
  const { bytes, unprintable } = await (await import("../../app/accounts/document/billPdf.ts")).billPdf(
    bills,
    onProgress,
  );
  const warning = msg`The PDF shows a box for ${unprintable.length} characters that its font lacks. The ZIP file has each bill as a web page, which shows them.`;
  return { name: `${name}.pdf`, bytes, warnings: unprintable.length === 0 ? [] : [warning] };
}
