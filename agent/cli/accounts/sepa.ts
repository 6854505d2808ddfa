/** `edso sepa`: creates the files with which a bank collects the amounts of bills and pays out credits. */

import { join } from "node:path";
import { Command } from "commander";
import type { SepaBatch, SepaFilesView, SepaPlanView } from "../../api/printed/sepa.ts";
import { type Accounting, todayOf } from "../../app/accounts/accounting.ts";
import { centsIn } from "../../app/accounts/document/billDocument.ts";
import { recipientAccount } from "../../app/accounts/recipients.ts";
import { readBatches, readNamedBatch } from "../../app/accounts/sepa/batchFiles.ts";
import {
  assertKnowsCancellations,
  cancelSepaFile,
  planSepaFile,
  type SepaFilePlan,
  sepaFile,
} from "../../app/accounts/sepa/sepaFile.ts";
import { usageError } from "../../app/failures/appError.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { hasKnownRevisions } from "../../config/stored/accountsFiles.ts";
import { readSiteAccount } from "../../core/market/siteAccount.ts";
import { LocalTime } from "../../input/localTime.ts";
import { timeIn } from "../../input/typedTime.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { print } from "../shared/terminal/print.ts";
import { figureTable, wrapped } from "../shared/terminal/text.ts";
import { accountsDirectory, withSession } from "./accountsSession.ts";
import { bankDetailsCommand } from "./bankDetails.ts";
import { confirm, payeeLines, warn } from "./session.ts";
import { writePrivateFiles } from "./writeBills.ts";

type Flags = GatewayFlags & {
  readonly out?: string;
  readonly on?: string;
  readonly retry?: boolean;
  readonly yes?: boolean;
  readonly json?: boolean;
};

const KINDS = { debit: "direct debits", payout: "payouts" } as const;

export function sepaCommand(dependencies: CliDependencies): Command {
  return new Command()
    .addCommand(bankDetailsCommand(dependencies))
    .addCommand(createCommand("debit", "collect what the bills leave open, as pain.008", dependencies))
    .addCommand(createCommand("payout", "pay out the credits that the bills show, as pain.001", dependencies))
    .addCommand(filesCommand(dependencies))
    .addCommand(cancelCommand(dependencies));
}

function createCommand(kind: SepaBatch["kind"], description: string, dependencies: CliDependencies): Command {
  return withGateway(new Command(`${kind}s`))
    .description(description)
    .argument("[accounts...]", "account numbers (default: all)")
    .option("--out <dir>", "directory to write the file to; without it, the orders are only shown")
    .option("--on <day>", "earliest day of execution, as 2027-01-31")
    .option("--retry", "also repeat orders that the bank has returned")
    .option("--json", "print the result as JSON")
    .action((named: readonly string[], flags: Flags) =>
      withSession(flags, dependencies, async ({ accounting }) => {
        const accounts = named.map((text) => recipientAccount(accounting, text));
        const order = { kind, date: executionDay(accounting, flags), retry: flags.retry };
        const { preview: plan, commit } = await planSepaFile(accounting, order, accounts);
        const { batch, skipped, warnings } = plan;
        let file: string | null = null;
        if (batch !== null && flags.out !== undefined) {
          await writePrivateFiles(flags.out, []);
          await commit();
          file = await writeBatch(flags.out, batch).catch((error: unknown) => {
            warn({ flags: {}, dependencies }, [
              `the orders are recorded as SEPA file ${batch.number}; write it again with \`edso sepa files ${batch.number} --out DIR\``,
            ]);
            throw error;
          });
        }
        const view: SepaPlanView = {
          schema: "edso.sepa-plan/1",
          batch,
          skipped: [...skipped],
          warnings: [...warnings],
          changedIbans: plan.changedIbans,
          file,
        };
        print(flags, dependencies, view, () => textOf(planLines(kind, plan, file), dependencies));
      }),
    );
}

function executionDay(accounting: Accounting, { on }: Flags): string | undefined {
  if (on === undefined) return undefined;
  const day = timeIn(["day"], on, {
    time: new LocalTime(accounting.settings.timeZone),
    nowMs: accounting.nowMs(),
  })?.date;
  if (day !== undefined && day >= todayOf(accounting)) return day;
  throw usageError("--on is not a day from today on", "use a date such as 2027-01-31, or leave --on out");
}

function filesCommand(dependencies: CliDependencies): Command {
  return withGateway(new Command("files"))
    .description("list the SEPA files, or show one and write it again")
    .argument("[file]", "number of the file")
    .option("--out <dir>", "directory to write that file to again, with the same message id")
    .option("--json", "print as JSON")
    .action(async (name: string | undefined, flags: Flags) => {
      const dataDirectory = accountsDirectory(flags, dependencies);
      const one = name === undefined ? null : await readNamedBatch(dataDirectory, name);
      const all = one ? [one] : await readBatches(dataDirectory);
      const lines = one ? [...orderLines(one)] : fileLines(all);
      if (flags.out !== undefined) {
        // Only a street has revisions, and the other accounts need no ledger for this.
        if (hasKnownRevisions(dataDirectory))
          await withSession(flags, dependencies, ({ accounting }) => assertKnowsCancellations(accounting));
        lines.push(
          `wrote ${await writeBatch(flags.out, one)}; upload it only if the bank does not have it yet`,
        );
      }
      const view: SepaFilesView = { schema: "edso.sepa-files/1", batches: [...all] };
      print(flags, dependencies, view, () => textOf(lines, dependencies));
    });
}

function cancelCommand(dependencies: CliDependencies): Command {
  return withGateway(new Command("cancel"))
    .description("record that the bank will not execute orders, so that they can be created again")
    .argument("<file>", "number of the file")
    .argument("[accounts...]", "account numbers (default: all in the file)")
    .option("--yes", "do not ask for confirmation")
    .action(async (name: string, named: readonly string[], flags: Flags) => {
      const { terminal } = dependencies;
      const dataDirectory = accountsDirectory(flags, dependencies);
      const batch = await readNamedBatch(dataDirectory, name);
      const accounts = named.map((text) => readSiteAccount(text) ?? text);
      const orders = batch.orders.filter(
        ({ account }) => accounts.length === 0 || accounts.includes(account),
      );
      terminal.out(
        textOf(
          [...orderLines({ ...batch, orders }), "This does not stop orders that the bank already has."],
          dependencies,
        ),
      );
      await confirm({ flags, dependencies }, "Is it certain that the bank will not execute these?");
      await withSession(flags, dependencies, async (session) =>
        warn(session, await cancelSepaFile(session.accounting, name, accounts)),
      );
      terminal.out(
        `cancelled; \`edso sepa ${batch.kind}s\` creates these orders again if the amounts are still open\n`,
      );
    });
}

async function writeBatch(directory: string, batch: SepaBatch | null): Promise<string> {
  const file = batch && sepaFile(batch);
  if (file === null)
    throw usageError(
      "--out needs the number of a file that is not cancelled",
      "list the files with `edso sepa files`",
    );
  await writePrivateFiles(directory, [{ name: file.name, content: file.bytes }]);
  return join(directory, file.name);
}

function planLines(
  kind: SepaBatch["kind"],
  { batch, skipped, warnings, changedIbans, payee }: SepaFilePlan,
  file: string | null,
): readonly string[] {
  const result =
    file === null
      ? "nothing was written; add --out DIR to create the file"
      : `wrote SEPA file ${batch?.number} to ${file}; upload it to your bank once`;
  return [
    ...(batch === null ? [] : orderLines(batch)),
    ...payeeLines(payee),
    ...skipped.map(
      ({ account, name, cents, reason, why }) =>
        `skipped: ${`${account} ${name}`.trim()}, ${euros(cents)}: ${why}${reason === "returned" ? "; use --retry to repeat it" : ""}`,
    ),
    ...changedIbans.map(
      ({ account, day }) =>
        `note: the IBAN of account ${account} is new since ${day}; check it with its holder`,
    ),
    ...warnings.map((warning) => `warning: ${warning}`),
    batch === null ? `there are no ${KINDS[kind]} to create from the issued bills` : result,
  ];
}

function orderLines({ orders }: SepaBatch): readonly string[] {
  const rows = orders.map(({ account, party, bill, date, cents, isCancelled }) => [
    ...[account, party.name, party.iban, bill, isCancelled ? "cancelled" : date, euros(cents)],
  ]);
  const total = ["total", "", "", "", "", euros(centsIn(orders.filter(({ isCancelled }) => !isCancelled)))];
  return figureTable(["account", "holder", "IBAN", "bill", "date", "EUR"], [...rows, total], 5);
}

function fileLines(batches: readonly SepaBatch[]): string[] {
  const rows = batches.map(({ number, kind, createdOn, orders }) => {
    const live = orders.filter(({ isCancelled }) => !isCancelled);
    return [
      `${number}`,
      KINDS[kind],
      createdOn,
      `${live.length}`,
      `${orders.length - live.length}`,
      euros(centsIn(live)),
    ];
  });
  return rows.length === 0
    ? ["no SEPA file has been created yet"]
    : [...figureTable(["file", "kind", "created", "orders", "cancelled", "EUR"], rows, 3)];
}

function textOf(lines: readonly string[], { terminal }: CliDependencies): string {
  return wrapped(lines.map((line) => `${escapeControls(line)}\n`).join(""), terminal.columns);
}

function euros(cents: number): string {
  return (cents / 100).toFixed(2);
}
