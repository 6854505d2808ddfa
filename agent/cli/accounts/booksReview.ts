/** `edso books review`: lists what was collected, paid out or taxed wrongly, and how to correct it. */

import { Command } from "commander";
import type { BooksReviewView, Finding } from "../../api/printed/booksReview.ts";
import { reviewBooks } from "../../app/accounts/books/reviewBooks.ts";
import { BILL_FILE_NAME } from "../../config/policy/billFileName.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { print } from "../shared/terminal/print.ts";
import { withSession } from "./accountsSession.ts";
import { type AccountsFlags, partyText, printLines, type Session } from "./session.ts";

export function reviewCommand(dependencies: CliDependencies): Command {
  return withGateway(new Command("review"))
    .description("find amounts that were collected, paid out or taxed wrongly")
    .option("--json", "print as JSON")
    .action((flags: AccountsFlags) =>
      withSession(flags, dependencies, async (session) => {
        const findings = await reviewBooks(session.accounting);
        const view: BooksReviewView = { schema: "edso.books-review/1", findings };
        const count = `${findings.length} finding${findings.length === 1 ? "" : "s"}`;
        printLines(session, [
          ...findings.flatMap((finding) => findingLines(session, finding)),
          findings.length === 0 ? "no findings" : `${count}; review again after each correction`,
        ]);
        print(flags, dependencies, view, () => "");
      }),
    );
}

function findingLines(
  session: Session,
  { kind, account, what, changes, commands }: Finding,
): readonly string[] {
  return [
    `${account === "" ? "bank" : partyText(session, account)}: ${kind}`,
    `  ${what}`,
    ...changes.map((entry) => `  add to \`changes\` in ${BILL_FILE_NAME}: ${entry}`),
    ...commands.map((command) => `  run: \`${command}\``),
    "",
  ];
}
