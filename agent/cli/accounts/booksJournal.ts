/** `edso books journal`: exports the double-entry journal for an accountant. */

import { Command } from "commander";
import { journalOf } from "../../app/accounts/books/journalOf.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { withSession } from "./accountsSession.ts";
import { type AccountsFlags, printLines } from "./session.ts";
import { writeExport } from "./writeBills.ts";

/** A journal begins with its currency, or with the balances if it has no entries. */
const JOURNAL_START = /^\s*(commodity 1000\.|[\d-]+ Balances)/;

export function journalCommand(dependencies: CliDependencies): Command {
  return withGateway(new Command("journal"))
    .description("export the double-entry journal of all years in hledger's format")
    .option("--out <file>", "file to write (default: standard output)")
    .action(({ out, ...flags }: AccountsFlags & { readonly out?: string }) =>
      withSession(flags, dependencies, async (session) => {
        const content = await journalOf(session.accounting);
        if (out === undefined) return dependencies.terminal.out(content);
        await writeExport(out, content, JOURNAL_START);
        printLines(session, [`wrote ${out}`]);
      }),
    );
}
