/** The rows of `commands.ts` for statements, bills and payments. */
import type { Rows } from "./commandEntry.ts";
import { withVerify } from "./shared/dependencies.ts";

export const MONEY: Rows = {
  tariff: {
    summary: "show or set the currency and prices",
    isMain: true,
    load: async (base) => (await import("./tariff/tariff.ts")).tariffCommand(await withVerify(base)),
  },
  estimate: {
    summary: "estimate each home's savings from past meter data",
    isMain: true,
    load: async (base) => (await import("./estimate/estimate.ts")).estimateCommand(base),
  },
  statement: {
    summary: "show a household's energy and money for a period",
    load: async (base) => (await import("./statement/statement.ts")).statementCommand(await withVerify(base)),
  },
  explain: {
    summary: "trace a statement line to its signed meter readings",
    load: async (base) => (await import("./statement/explain.ts")).explainCommand(await withVerify(base)),
  },
  trades: {
    summary: "list the trades of recent intervals",
    load: async (base) => (await import("./ledger/trades.ts")).tradesCommand(await withVerify(base)),
  },
  accounts: {
    summary: "show the balance and credit of every account",
    load: async (base) => (await import("./market/policy.ts")).accountsCommand(base),
  },
  dues: {
    summary: "show what each home owes or is owed for a month",
    load: async (base) => (await import("./market/dues.ts")).duesCommand(await withVerify(base)),
  },
  bill: {
    summary: "issue bills as PDF, HTML and CSV",
    isMain: true,
    load: async (base) => (await import("./accounts/bill.ts")).billCommand(await withVerify(base)),
  },
  mail: {
    summary: "send bills and reminders by e-mail",
    load: async (base) => (await import("./accounts/mail.ts")).mailCommand(await withVerify(base)),
  },
  pay: {
    summary: "import payments from a bank file",
    load: async (base) => (await import("./accounts/pay.ts")).importPaymentsCommand(await withVerify(base)),
  },
  sepa: {
    summary: "create SEPA files for direct debits and payouts",
    load: async (base) => (await import("./accounts/sepa.ts")).sepaCommand(await withVerify(base)),
  },
  books: {
    summary: "show open items, enter adjustments and export the journal",
    load: async (base) => (await import("./accounts/books.ts")).booksCommand(await withVerify(base)),
  },
  community: {
    summary: "bill a registered community from its grid operator's files",
    isMain: true,
    load: async (base) => (await import("./community/community.ts")).communityCommand(await withVerify(base)),
  },
};
