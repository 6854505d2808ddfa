/** `edso site`: the commands for a site, which has many meters behind one grid connection. */

import { Command } from "commander";
import { bookCommand, cashierCommand, invoiceCommand } from "../accounts/money.ts";
import { moveCommand } from "../accounts/move.ts";
import { payCommand } from "../accounts/pay.ts";
import { siteAccountsCommand, tenantCommand } from "../accounts/tenants.ts";
import type { MeterDependencies } from "../shared/dependencies.ts";
import { siteCheckCommand } from "./check.ts";
import { siteDemoCommand } from "./demo.ts";
import { disconnectCommand, disconnectionsCommand, protectCommand } from "./disconnections.ts";
import { siteImportCommand } from "./import.ts";
import { siteInitCommand } from "./init.ts";
import { siteRestoreCommand } from "./restore.ts";

export function siteCommand(dependencies: MeterDependencies): Command {
  const site = new Command();
  const commands = [
    siteInitCommand,
    siteImportCommand,
    siteCheckCommand,
    moveCommand,
    tenantCommand,
    siteAccountsCommand,
    payCommand,
    bookCommand,
    invoiceCommand,
    cashierCommand,
    disconnectionsCommand,
    disconnectCommand,
    protectCommand,
    siteRestoreCommand,
    siteDemoCommand,
  ];
  for (const command of commands) site.addCommand(command(dependencies));
  return site;
}
