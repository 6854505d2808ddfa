/** `edso books items`: shows what is open of the bills, and how an account's items were cleared. */

import { Command } from "commander";
import type { AccountItemsView, OpenItem, OpenItemsView } from "../../api/printed/books.ts";
import { issuedNumbering } from "../../app/accounts/bills/numbering.ts";
import { accountItemsViews } from "../../app/accounts/books/readBooks.ts";
import { type Numbering, printedNumber } from "../../input/billNumbers.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { print } from "../shared/terminal/print.ts";
import { figureTable } from "../shared/terminal/text.ts";
import { withSession } from "./accountsSession.ts";
import { namedAccount } from "./optionValues.ts";
import { type AccountsFlags, centsText, partyText, printLines, type Session } from "./session.ts";

const NAMES: Readonly<Record<OpenItem["kind"], string>> = {
  bill: "bill",
  "credit-note": "credit note",
  "brought-forward": "brought forward",
  payment: "payment",
  bounced: "returned payment",
  refund: "payout",
  transfer: "transfer",
  credit: "credit",
};

export function itemsCommand(dependencies: CliDependencies): Command {
  return withGateway(new Command("items"))
    .description("show the open items of all accounts, or all recent items of one")
    .argument("[account]", "account number, or name of a street's home")
    .option("--json", "print as JSON")
    .action((named: string | undefined, flags: AccountsFlags) =>
      withSession(flags, dependencies, async (session) => {
        const { accounting } = session;
        const accounts = await accountItemsViews(
          accounting,
          named === undefined ? undefined : [namedAccount(session, named)],
        );
        const view: OpenItemsView = {
          schema: "edso.open-items/1",
          currency: accounting.settings.currency,
          accounts,
        };
        const numbering = await issuedNumbering(accounting.issued);
        const lines = accounts.flatMap((one) => accountLines(session, one, numbering, named !== undefined));
        printLines(session, lines.length === 0 ? ["nothing is open"] : lines.slice(0, -1));
        print(flags, dependencies, view, () => "");
      }),
    );
}

function accountLines(
  session: Session,
  view: AccountItemsView,
  numbering: Numbering,
  isWhole: boolean,
): readonly string[] {
  const { account, items, orders, adjustments, balanceCents } = view;
  const money = (cents: number) => centsText(session.accounting.settings, cents);
  const shown = items.filter(({ openCents }) => isWhole || openCents !== 0);
  const notes = [
    ...orders
      .filter(({ state }) => state === "waiting")
      .map(
        ({ file, kind, cents, date }) =>
          `SEPA file ${file} has a ${kind} of ${money(cents)} for ${date}, which is not imported yet`,
      ),
    ...adjustments.map(
      ({ cents, text }) => `the next bill will show an adjustment of ${money(cents)}: ${text}`,
    ),
  ];
  if (shown.length + notes.length === 0) return [];
  const rows = shown.map((item) => [
    item.date,
    itemLabel(item, numbering),
    noteOf(item, items, numbering),
    money(item.cents),
    money(item.openCents),
  ]);
  const table = figureTable(
    ["date", "item", "note", "amount", "open"],
    [...rows, ["balance", "", "", "", money(balanceCents)]],
    3,
  );
  return [partyText(session, account), ...table, ...notes.map((note) => `note: ${note}`), ""];
}

function itemLabel({ kind, bill, cents, isReversal }: OpenItem, numbering: Numbering): string {
  const printed = bill === null ? "" : printedNumber(numbering, bill);
  if (isReversal) return bill === null ? "reversal" : `cancellation, bill ${printed}`;
  return kind === "refund" && cents < 0 ? "returned payout" : `${NAMES[kind]} ${printed}`.trim();
}

function noteOf(
  { id, kind, bill, dueDate, openCents, isBilled, order, clearedBy }: OpenItem,
  all: readonly OpenItem[],
  numbering: Numbering,
): string {
  if (bill !== null) return openCents > 0 && dueDate !== null ? `due ${dueDate}` : "";
  const bills = all.flatMap((other) =>
    clearedBy.some(({ id }) => id === other.id) ? (other.bill ?? []) : [],
  );
  const notes = [
    order !== null && `order ${order.slice(order.indexOf("-") + 1)}`,
    bills.length > 0 && `for ${bills.map((one) => printedNumber(numbering, one)).join(", ")}`,
    openCents !== 0 && !isBilled && "on no bill yet",
    kind !== "brought-forward" && id,
  ];
  return notes.filter(Boolean).join(", ");
}
