/** `edso books`: the open items of the accounts, adjustments, bank rows, the history, erasure, the journal, and a review of earlier bills. */

import { Command } from "commander";
import type { CliDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { withSession } from "./accountsSession.ts";
import { adjustCommand } from "./booksAdjust.ts";
import { closeCommand } from "./booksClose.ts";
import { decideCommand } from "./booksDecide.ts";
import { eraseCommand } from "./booksErase.ts";
import { historyCommand, undoCommand } from "./booksHistory.ts";
import { itemsCommand } from "./booksItems.ts";
import { journalCommand } from "./booksJournal.ts";
import { reviewCommand } from "./booksReview.ts";
import { assignCommand, rowsCommand } from "./booksRows.ts";

export function booksCommand(dependencies: CliDependencies): Command {
  return new Command()
    .addCommand(itemsCommand(dependencies))
    .addCommand(decideCommand(dependencies))
    .addCommand(adjustCommand(dependencies))
    .addCommand(rowsCommand(dependencies))
    .addCommand(assignCommand(dependencies))
    .addCommand(historyCommand(dependencies))
    .addCommand(undoCommand(dependencies))
    .addCommand(withGateway(eraseCommand((flags, work) => withSession(flags, dependencies, work))))
    .addCommand(journalCommand(dependencies))
    .addCommand(closeCommand(dependencies))
    .addCommand(reviewCommand(dependencies));
}
