/** The command tree. */

import type { Command } from "commander";
import { adminCommand } from "./admin/admin.ts";
import { renounceCommand } from "./admin/renounce.ts";
import { backupCommand } from "./backup/backup.ts";
import { resetCommand } from "./backup/reset.ts";
import { restoreCommand } from "./backup/restore.ts";
import { programOf, runProgram } from "./commandLine.ts";
import { demoCommand } from "./demo/demo.ts";
import type { CliDependencies } from "./dependencies.ts";
import { doctorCommand } from "./field/doctor.ts";
import { logsCommand } from "./field/logs.ts";
import { peersCommand } from "./field/peers.ts";
import { reportCommand } from "./field/report.ts";
import { topCommand } from "./field/top.ts";
import { charterCommand } from "./gateway/charter.ts";
import { clockCommand } from "./gateway/clock.ts";
import { configCommand } from "./gateway/config.ts";
import { dsoCommand, evidenceCommand } from "./gateway/dso.ts";
import { initCommand } from "./gateway/init.ts";
import { ownerCommand } from "./gateway/owner.ts";
import { pageCommand } from "./gateway/page.ts";
import { relayCommand } from "./gateway/relay.ts";
import { startCommand } from "./gateway/start.ts";
import { statusCommand } from "./gateway/status.ts";
import { submitCommand } from "./gateway/submit.ts";
import { ledgerCommand } from "./ledger/ledger.ts";
import { tradesCommand } from "./ledger/trades.ts";
import { codesCommand } from "./manual/codes.ts";
import { completionCommand } from "./manual/completion.ts";
import { manualCommand } from "./manual/manPages.ts";
import { schemaCommand } from "./manual/schema.ts";
import { bidCommand } from "./market/bid.ts";
import { duesCommand } from "./market/dues.ts";
import { conditionCommand } from "./market/grid/condition.ts";
import { gridCommand } from "./market/grid/grid.ts";
import { offerCommand } from "./market/grid/offer.ts";
import { supplierCommand } from "./market/grid/words.ts";
import { accountsCommand, policyCommand } from "./market/policy.ts";
import { regulatorCommand } from "./market/regulator.ts";
import { meterCommand } from "./meter/meter.ts";
import { lightCommand } from "./proof/light.ts";
import { proofCommand } from "./proof/proof.ts";
import { verifyCommand } from "./proof/verify.ts";
import { accessCommand } from "./records/access.ts";
import { recordsCommand } from "./records/records.ts";
import { billCommand } from "./site/accounts/bill.ts";
import { siteCommand } from "./site/site.ts";
import { explainCommand } from "./statement/explain.ts";
import { statementCommand } from "./statement/statement.ts";
import { streetCommand } from "./street/street.ts";
import { updateCommand } from "./update/update.ts";
import { voteCommand } from "./vote/vote.ts";

/** In the order of `edso --help`. */
const COMMANDS: readonly ((dependencies: CliDependencies) => Command)[] = [
  initCommand,
  startCommand,
  relayCommand,
  pageCommand,
  ownerCommand,
  streetCommand,
  siteCommand,
  demoCommand,
  statusCommand,
  doctorCommand,
  logsCommand,
  topCommand,
  peersCommand,
  reportCommand,
  dsoCommand,
  charterCommand,
  evidenceCommand,
  voteCommand,
  bidCommand,
  conditionCommand,
  offerCommand,
  gridCommand,
  tradesCommand,
  statementCommand,
  explainCommand,
  proofCommand,
  verifyCommand,
  lightCommand,
  policyCommand,
  accountsCommand,
  duesCommand,
  billCommand,
  ledgerCommand,
  meterCommand,
  recordsCommand,
  accessCommand,
  configCommand,
  clockCommand,
  backupCommand,
  restoreCommand,
  resetCommand,
  adminCommand,
  renounceCommand,
  submitCommand,
  updateCommand,
  regulatorCommand,
  supplierCommand,
  codesCommand,
  schemaCommand,
  completionCommand,
  manualCommand,
];

export function createProgram(dependencies: CliDependencies): Command {
  return programOf(
    COMMANDS.map((command) => command(dependencies)),
    dependencies,
  );
}

/** Runs one command line, as {@link runProgram} does. */
export function run(argv: readonly string[], dependencies: CliDependencies): Promise<number> {
  return runProgram(createProgram(dependencies), argv, dependencies.terminal);
}
