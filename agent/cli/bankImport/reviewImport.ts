/** Reads a bank file, asks about its doubtful rows, and shows what would be recorded. The caller signs it. */

import type { BankImportView } from "../../api/printed/bankImport.ts";
import type { Accounting } from "../../app/accounts/accounting.ts";
import { MAX_STATEMENT_BYTES } from "../../app/accounts/bank/statement.ts";
import type { BankImportPlan } from "../../app/accounts/payments/bankImport.ts";
import type { ImportPlan, ImportTerms, PlannedRow } from "../../app/accounts/payments/importPlan.ts";
import { checkDigest } from "../../app/accounts/payments/planImport.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { type Answers, SKIP } from "../../config/stored/bankImportsFile.ts";
import { readSiteAccount } from "../../core/market/siteAccount.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { isYes } from "../shared/terminal/confirm.ts";
import { withProgress } from "../shared/terminal/progress.ts";
import type { Terminal } from "../shared/terminal/terminal.ts";
import { wrapped } from "../shared/terminal/text.ts";
import { answersOf, type ImportFlags, mappingOf } from "./importOptions.ts";
import {
  bookingTable,
  type ImportStyle,
  importView,
  questionText,
  remainderLines,
  statementLines,
  summaryLine,
} from "./importText.ts";

/** A row stays a question after this many invalid answers. */
const MAX_ATTEMPTS = 3;

export type ImportRequest = {
  readonly path: string;
  readonly accounting: Pick<Accounting, "dataDirectory" | "settings" | "importTerms" | "planPayments">;
  readonly flags: ImportFlags;
  readonly terminal: Terminal;
  readonly accountText: ImportStyle["accountText"];
};

export type ReviewedImport = { readonly plan: BankImportPlan; readonly view: BankImportView };

type Asking = { readonly terminal: Terminal; readonly terms: ImportTerms };

/**
 * Plans an import and prints it. With `--json`, only what is not recorded is printed, on standard error.
 * Questions are asked only at a terminal, and never with `--yes`.
 *
 * @throws FileError as `readInputFile`; whatever `readStatement`, `planImport` and `checkDigest` throw
 */
export async function reviewImport(request: ImportRequest): Promise<ReviewedImport> {
  const { path, accounting, flags, terminal, accountText } = request;
  const mapping = mappingOf(flags);
  const given = answersOf(flags);
  const file = { name: path, bytes: await readInputFile(path, MAX_STATEMENT_BYTES) };
  const { openBankImport } = await import("../../app/accounts/payments/bankImport.ts");
  const options = { dateOrder: flags.dates, encoding: flags.encoding, mapping };
  const reading = { label: "Reading", total: 100, unit: "%" };
  const { statement, terms, ...opened } = await withProgress(terminal, reading, (report) =>
    openBankImport(accounting, file, options, (done, total) => report((100 * done) / total)),
  );
  const matching = { label: "Matching", total: statement.rows.length, unit: "rows" };
  const planWith = (answers: Answers) =>
    withProgress(terminal, matching, (report) => opened.plan(answers, report));
  const style = { currency: terms.currency, digits: terms.digits, accountText };
  const show = (lines: readonly string[]) => {
    if (flags.json === true) terminal.error(lines.map((line) => `edso: ${escapeControls(line)}\n`).join(""));
    else terminal.out(wrapped(lines.map((line) => `${escapeControls(line)}\n`).join(""), terminal.columns));
  };
  const first = await planWith(given);
  show(statementLines(statement, terms.ownIban));
  const mayAsk = terminal.isAttended === true && !(flags.yes || flags.json || flags.preview || flags.expect);
  const typed = mayAsk ? await askQuestions(first.preview, { terminal, terms }, style) : {};
  const answers = { ...given, ...typed };
  const planned = Object.keys(typed).length === 0 ? first : await planWith(answers);
  const plan = planned.preview;
  if (flags.expect !== undefined) checkDigest(plan, flags.expect);
  if (flags.json === true) show(remainderLines(plan, style));
  else show([...bookingTable(plan, style), ...remainderLines(plan, style), summaryLine(plan, style)]);
  for (const warning of planned.warnings) terminal.error(`edso: warning: ${escapeControls(warning)}\n`);
  if (flags.preview === true && flags.json !== true)
    show([
      `this was a preview; to record exactly these payments, replace --preview with --expect ${plan.digest}`,
    ]);
  return { plan: planned, view: importView(statement, plan) };
}

async function askQuestions({ rows }: ImportPlan, request: Asking, style: ImportStyle): Promise<Answers> {
  const answers: Record<string, string> = {};
  for (const row of rows) {
    if (row.kind !== "question") continue;
    request.terminal.error(`${escapeControls(questionText(row, style))}\n`);
    const answer = await askAbout(row, request);
    if (answer === "stop") break;
    if (answer !== null) answers[row.id] = answer;
  }
  return answers;
}

async function askAbout(
  { candidates }: PlannedRow & { readonly kind: "question" },
  { terminal, terms }: Asking,
): Promise<string | null> {
  const only = candidates.length === 1 ? candidates[0] : undefined;
  const choices = `${only === undefined ? "" : `y for ${only}, `}an account, n to leave it out, Enter to decide later, q for no more questions`;
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt += 1) {
    const typed = (await terminal.ask(`Record it? [${choices}] `, "shown")).text.trim();
    const account = isYes(typed) ? only : (readSiteAccount(typed) ?? typed);
    if (typed === "") return null;
    if (/^q$/i.test(typed)) return "stop";
    if (/^(n|no|nein|skip)$/i.test(typed)) return SKIP;
    if (account !== undefined && terms.accounts.some(({ id }) => id === account)) return account;
    terminal.error(`${escapeControls(JSON.stringify(typed))} is not an account\n`);
  }
  return null;
}
