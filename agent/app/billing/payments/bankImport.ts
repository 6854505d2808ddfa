/** Imports a bank file. Load this module on demand, because it brings the XML parser. */

import { type Answers, keepBankImport, readBankImports } from "../../../config/stored/bankImportsFile.ts";
import type { LedgerPlan } from "../../plan.ts";
import type { Accounting, NamedFile } from "../accounting.ts";
import { readStatement } from "../bank/readStatement.ts";
import type { Statement } from "../bank/statement.ts";
import { BillingError } from "../billingError.ts";
import { readBatches } from "../sepa/batchFiles.ts";
import type { ImportPlan, ImportTerms } from "./importPlan.ts";
import { planImport } from "./planImport.ts";

export type BankImport = {
  readonly statement: Statement;
  readonly terms: ImportTerms;
  /** Plans the import. Its commit also keeps the mapping of the columns and the answers for later imports. */
  plan(answers: Answers): LedgerPlan<ImportPlan>;
};

/** Reads a bank file once, so that its import can be planned with different answers. */
export async function openBankImport(
  accounting: Pick<Accounting, "dataDirectory" | "importTerms" | "planPayments">,
  { name, bytes }: NamedFile,
  options: Pick<Parameters<typeof readStatement>[1], "mapping" | "dateOrder" | "maxBytes">,
): Promise<BankImport> {
  const { dataDirectory } = accounting;
  const [terms, kept] = [await accounting.importTerms(), await readBankImports(dataDirectory)];
  const statement = readStatement(bytes, {
    ...options,
    name,
    currency: terms.currency,
    keptMappings: kept.mappings,
  });
  // Without the records, an import skips collective bookings and asks about fees. `edso sepa` reports the damage.
  const batches = await readBatches(dataDirectory).catch((error: unknown) =>
    error instanceof BillingError ? [] : Promise.reject(error),
  );
  const plan = (answers: Answers) => {
    const preview = planImport(statement, { ...terms, batches, answers, keptAnswers: kept.answers });
    const keep = () => keepBankImport(dataDirectory, statement, answers);
    return { ...accounting.planPayments(preview.bookings, keep), preview };
  };
  return { statement, terms, plan };
}
