/** `edso community`: keeps the members of a registered community, and imports its grid operator's files. */

import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { Command, Option } from "commander";
import type { MembersView, OperatorImportPreview, OperatorImportView } from "../../api/printed/community.ts";
import { type NamedFile, todayOf } from "../../app/accounts/accounting.ts";
import { issuedNumbering } from "../../app/accounts/bills/numbering.ts";
import { EntryError } from "../../app/accounts/entryError.ts";
import { planPayment } from "../../app/accounts/payments/planPayment.ts";
import { operatorReport } from "../../app/community/checkOperator.ts";
import { MAX_MEMBER_LIST_BYTES } from "../../app/community/memberTable.ts";
import { planMembers, storedMembers } from "../../app/community/planMembers.ts";
import { planOperatorImport } from "../../app/community/planOperatorImport.ts";
import { REPORT_START } from "../../app/estimate/report/reportStyle.ts";
import { usageError } from "../../app/failures/appError.ts";
import type { Progress } from "../../app/ledger/source.ts";
import { loadOperatorFile } from "../../app/operator/read/readOperatorFile.ts";
import { CONFIG_FILE_NAME } from "../../config/settings/configPath.ts";
import { gatewayOf } from "../../config/stored/communityFile.ts";
import { readInputFile } from "../../files/inputFile.ts";
import type { DateOrder } from "../../input/valueParsers.ts";
import { eraseCommand } from "../accounts/booksErase.ts";
import { type CommunitySession, communitySession } from "../accounts/communitySession.ts";
import { amountOption, datesOption, dayOption, namedAccount } from "../accounts/optionValues.ts";
import { centsText, confirm, partyText, printLines, warn } from "../accounts/session.ts";
import { warnOfDifferences } from "../accounts/warnOfDifferences.ts";
import { writeExport } from "../accounts/writeBills.ts";
import { withLedger } from "../ledger/ledger.ts";
import { withReadingProgress } from "../ledger/readingProgress.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { type EncodingFlag, encodingOption } from "../shared/options/encodingOption.ts";
import { AGAIN_OPTION, refuseRepeatedEntry } from "../shared/options/repeatedEntry.ts";
import { print } from "../shared/terminal/print.ts";
import { printColumns } from "../shared/terminal/printColumns.ts";
import { importLines, memberLines } from "./communityText.ts";
import { handOverCommand, takeOverCommand } from "./handOver.ts";
import { initCommand, serveCommand, withDirectory } from "./start.ts";

type Flags = Partial<Readonly<Record<"paidIn" | "paidOut" | "on" | "gateway" | "report", string>>> &
  EncodingFlag & {
    readonly data: string;
    readonly yes?: boolean;
    readonly json?: boolean;
    readonly preview?: boolean;
    readonly force?: boolean;
    readonly again?: boolean;
    readonly dates?: DateOrder;
  };

export function communityCommand(dependencies: CliDependencies): Command {
  const open = (flags: Flags) => communitySession(resolve(flags.data), flags, dependencies);
  return new Command()
    .addCommand(serveCommand(dependencies))
    .addCommand(initCommand(dependencies))
    .addCommand(
      changing("members", "list the members, or import a list of them")
        .argument("[file]", "CSV or xlsx list with the columns name and point, and others")
        .addOption(datesOption())
        .addOption(encodingOption())
        .option("--json", "print the result as JSON")
        .action(async (path: string | undefined, flags: Flags) => members(await open(flags), path, flags)),
    )
    .addCommand(
      changing("import", "import the grid operator's files; later ones correct earlier ones")
        .argument("<files...>", "EDA workbooks, EDC exports, SDAT messages or plain CSV files")
        .option("--preview", "only show what the files would change")
        .option(
          "--gateway <dir>",
          "data directory of a gateway whose ledger has the members' signed readings (default: the one that keeps the community)",
        )
        .option("--report <file>", "write the check of the operator's figures as an HTML report")
        .option("--force", "let the files replace newer and final values too")
        .option("--json", "print the result as JSON")
        .action(async (paths: readonly string[], flags: Flags) =>
          importFiles(await open(flags), paths, flags),
        ),
    )
    .addCommand(
      changing("payment", "record one payment that is on no bank statement")
        .argument("<account>", "account number")
        .addOption(new Option("--paid-in <amount>", "amount that the member has paid").conflicts("paidOut"))
        .option("--paid-out <amount>", "amount that the member has received")
        .option("--on <day>", "day of the payment (default: today)")
        .option(...AGAIN_OPTION)
        .action(async (account: string, flags: Flags) => payment(await open(flags), account, flags)),
    )
    .addCommand(withDirectory(eraseCommand<Flags>(async (flags, work) => work(await open(flags)))))
    .addCommand(handOverCommand(dependencies))
    .addCommand(takeOverCommand(dependencies));
}

function changing(name: string, description: string): Command {
  return withDirectory(new Command(name).description(description)).option(
    "--yes",
    "do not ask for confirmation",
  );
}

async function members(session: CommunitySession, path: string | undefined, flags: Flags): Promise<void> {
  const { accounting, dependencies } = session;
  const plan =
    path === undefined
      ? null
      : await planMembers(
          accounting,
          { name: path, bytes: await readInputFile(path, MAX_MEMBER_LIST_BYTES), encoding: flags.encoding },
          flags.dates,
        );
  const { members, unlisted } = plan?.preview ?? (await storedMembers(accounting.community));
  if (plan) printColumns(dependencies.terminal, plan.preview.report);
  printLines(session, memberLines({ members, unlisted }, plan !== null));
  warn(session, plan?.preview.notes ?? []);
  if (plan && members.some(({ standing }) => standing !== "same")) {
    await confirm(session, "Store these members?");
    await plan.commit();
    printLines(session, ["stored"]);
    await warnOfDifferences(session, flags);
  }
  const view: MembersView = { schema: "edso.community-members/1", members, unlisted };
  print(flags, dependencies, view, () => "");
}

async function importFiles(session: CommunitySession, paths: readonly string[], flags: Flags): Promise<void> {
  const files: NamedFile[] = [];
  for (const path of paths) files.push(await loadOperatorFile(path));
  const { preview, commit } = await withReadingProgress(session.dependencies.terminal, "%", (progress) =>
    planImport(session, files, flags, progress),
  );
  const { settings, issued } = session.accounting;
  printLines(session, importLines(preview, settings, await issuedNumbering(issued)));
  if (flags.report !== undefined) await writeReport(session, preview, flags.report);
  if (preview.changes && flags.preview !== true) {
    await confirm(session, "Import these values?");
    await commit();
    printLines(session, ["imported; next: `edso bill` previews and issues the bills"]);
    await warnOfDifferences(session, flags);
  }
  const view: OperatorImportView = { schema: "edso.community-import/1", ...preview };
  print(flags, session.dependencies, view, () => "");
}

async function planImport(
  { accounting, dependencies }: CommunitySession,
  files: readonly NamedFile[],
  { force, gateway }: Flags,
  onProgress?: Progress,
) {
  const isForced = force === true;
  const { dataDirectory, members } = accounting.community;
  const hasReadings = Object.values(members).some((member) => member.gateway !== null);
  const data = gateway ?? (hasReadings ? gatewayOf(dataDirectory) : null);
  if (data === null) return planOperatorImport(accounting, files, { isForced, onProgress });
  const hasConfig = gateway !== undefined || existsSync(join(data, CONFIG_FILE_NAME));
  return withLedger(hasConfig ? { data } : {}, "agent-first", dependencies, (source, context) =>
    planOperatorImport({ ...accounting, ledger: { source, context } }, files, { isForced, onProgress }),
  );
}

async function writeReport(
  session: CommunitySession,
  { check }: OperatorImportPreview,
  path: string,
): Promise<void> {
  if (check === null) return warn(session, [`${path} is not written, because the files are not checked`]);
  const content = operatorReport(session.accounting.community, check);
  await writeExport(path, content, REPORT_START);
  printLines(session, [`wrote the report to ${path}`]);
}

async function payment(
  session: CommunitySession,
  named: string,
  { paidIn, paidOut, on, ...flags }: Flags,
): Promise<void> {
  const { accounting } = session;
  const account = namedAccount(session, named);
  const [option, typed] = paidIn === undefined ? ["--paid-out", paidOut] : ["--paid-in", paidIn];
  const size = typed === undefined ? 0n : amountOption(session, option, typed);
  if (size <= 0n)
    throw usageError("an amount above 0 is required", "add --paid-in AMOUNT or --paid-out AMOUNT");
  const date = on === undefined ? todayOf(accounting) : dayOption(session, "--on", on);
  const amount = paidIn === undefined ? -size : size;
  const { preview, commit } = await planPayment(accounting, { account, date, amount }).catch(
    (error: unknown) => {
      if (!(error instanceof EntryError)) throw error;
      throw usageError(
        `${error.detail.why ?? "the amount has too many decimal places"}`,
        "correct the value",
      );
    },
  );
  refuseRepeatedEntry(
    preview.repeats > 0 && `the account already has a payment of this amount on ${date}`,
    flags,
  );

  printLines(session, [
    `${partyText(session, account)} ${amount > 0n ? "paid" : "received"} ${centsText(accounting.settings, Math.abs(preview.cents))} on ${date}`,
  ]);
  await confirm(session, "Record this payment?");
  await commit(session.signer);
  printLines(session, ["recorded"]);
}
