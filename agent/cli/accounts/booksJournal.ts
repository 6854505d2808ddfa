/** `edso books journal`: exports the double-entry journal for an accountant. */

import { basename, dirname } from "node:path";
import { Command } from "commander";
import { journalOf } from "../../app/accounts/books/journalOf.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { withSession } from "./accountsSession.ts";
import { type AccountsFlags, printLines } from "./session.ts";
import { writePrivateFiles } from "./writeBills.ts";

export function journalCommand(dependencies: CliDependencies): Command {
  return withGateway(new Command("journal"))
    .description("export the double-entry journal of all years in hledger's format")
    .option("--out <file>", "file to write (default: standard output)")
    .action(({ out, ...flags }: AccountsFlags & { readonly out?: string }) =>
      withSession(flags, dependencies, async (session) => {
        const content = await journalOf(session.accounting);
        if (out === undefined) return dependencies.terminal.out(content);
        await writePrivateFiles(dirname(out), [{ name: basename(out), content }]);
        printLines(session, [`wrote ${out}`]);
      }),
    );
}
