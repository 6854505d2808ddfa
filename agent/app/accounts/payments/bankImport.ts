/** Imports a bank file. Load this module on demand, because it brings the XML parser. */

import { basename } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { withPauses } from "../../../base/pausable.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { type Conversion, conversionsOf } from "../../../config/policy/datedSettings.ts";
import { type Answers, keepBankImport, readBankImports } from "../../../config/stored/bankImportsFile.ts";
import { laterDate } from "../../../input/calendar.ts";
import { minorDigits } from "../../../input/writtenAmount.ts";
import type { Progress } from "../../ledger/source.ts";
import type { LedgerPlan } from "../../plan.ts";
import type { Accounting, NamedFile, StoredChange } from "../accounting.ts";
import { readStatement } from "../bank/readStatement.ts";
import type { Statement } from "../bank/statement.ts";
import { BillingError } from "../billingError.ts";
import { closedYearNotes } from "../books/closedYears.ts";
import { earliestDay } from "../books/movement.ts";
import { accountHolderOf } from "../document/paymentTerms.ts";
import { type BankRecordsPlan, planBankRecords, readBankRecords } from "./bankRecords.ts";
import { type ImportPlan, type ImportTerms, recordedBookings } from "./importPlan.ts";
import { readNamedBatches } from "./orderRows.ts";
import { planImport } from "./planImport.ts";

/** A statement without a dated row needs no earlier payments. */
const LAST_DAY = "9999-01-01";

export type BankImportPlan = LedgerPlan<ImportPlan> & {
  /** What the statement proves about the accounts, beyond its payments. */
  readonly warnings: readonly string[];
  /** False if the import would store nothing, so that its commit does nothing. */
  readonly isChange: boolean;
};

export type BankImport = {
  readonly statement: Statement;
  readonly terms: ImportTerms;
  /** Plans the import. Its commit also keeps the mapping of the columns and the answers for later imports. */
  plan(answers: Answers, onProgress?: Progress): Promise<BankImportPlan>;
};

/** Reads a bank file once, so that its import can be planned with different answers. */
export async function openBankImport(
  accounting: Pick<Accounting, "dataDirectory" | "settings" | "importTerms" | "planPayments">,
  { name, bytes }: NamedFile,
  options: Pick<Parameters<typeof readStatement>[1], "mapping" | "dateOrder" | "encoding" | "maxBytes">,
  onProgress?: Progress,
): Promise<BankImport> {
  const { dataDirectory } = accounting;
  const kept = await readBankImports(dataDirectory);
  const reading = readStatement(bytes, {
    ...options,
    name,
    currency: accounting.settings.currency,
    holder: accountHolderOf(accounting.settings),
    keptMappings: kept.mappings,
  });
  const statement = await withPauses(reading, onProgress);
  const current = await accounting.importTerms(earliestDay(statement.rows, LAST_DAY));
  // Without the records, an import skips collective bookings and asks about fees. `edso sepa` reports the damage.
  const batches = await readNamedBatches(dataDirectory, statement.rows).catch((error: unknown) =>
    error instanceof BillingError ? [] : Promise.reject(error),
  );
  const stored = await readBankRecords(dataDirectory, statement, current.days[1]);
  const terms: ImportTerms = {
    ...inCurrencyOf(statement, current, accounting.settings),
    bankRows: stored.rows,
    batches,
    keptAnswers: kept.answers,
  };
  const hasNewMapping =
    statement.mapping !== null &&
    !isDeepStrictEqual(statement.mapping, kept.mappings[statement.layout ?? ""]);
  const plan: BankImport["plan"] = async (answers, onPlanned) => {
    const preview = await withPauses(planImport(statement, { ...terms, answers }), onPlanned);
    const records = planBankRecords(stored, statement, preview, terms);
    const planned = accounting.planPayments(
      preview.bookings,
      terms,
      storedChange(statement, preview, answers, records),
    );
    const isChange =
      records.isChange || hasNewMapping || preview.bookings.length + Object.keys(answers).length > 0;
    return {
      ...planned,
      preview,
      warnings: [...records.warnings, ...(await closedYearNotes(dataDirectory, preview.bookings))],
      isChange,
      ...(!isChange && { commit: async () => [] }),
    };
  };
  return { statement, terms, plan };
}

function storedChange(
  statement: Statement,
  { bookings }: ImportPlan,
  answers: Answers,
  records: BankRecordsPlan,
): StoredChange {
  return {
    action: {
      kind: "bank-file",
      file: basename(statement.name),
      bookings: recordedBookings(bookings),
      rows: Object.keys(answers),
      overlaps: records.overlaps,
      ...(records.removed.length > 0 && { removed: records.removed }),
    },
    stage: async (change) => {
      await keepBankImport(change, statement, answers);
      records.stage(change);
    },
  };
}

/** A payment is in the currency of its day, so a statement that names a currency may cover only that currency's time. */
function inCurrencyOf({ currency }: Statement, terms: ImportTerms, settings: BillSettings): ImportTerms {
  if (currency === null) return terms;
  const [first, last] = terms.days;
  const changes = conversionsOf(settings);
  const isFormer = ({ formerCurrency }: Conversion) =>
    formerCurrency === currency && currency !== terms.currency;
  const end = changes.findLast(isFormer)?.from;
  const until = end !== undefined && end <= last ? laterDate(end, -1) : last;
  const from = changes.findLast((one) => one.from > first && one.from <= until)?.from ?? first;
  return { ...terms, days: [from, until], ...(end && { currency, digits: minorDigits(currency) }) };
}
