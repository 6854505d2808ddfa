/** Compares edso's books with the bills and with the bank. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import type { OpenItemsView } from "../../../../agent/api/printed/books.ts";
import type { BankRowsView } from "../../../../agent/api/printed/booksRows.ts";
import { closingFaults } from "../../../support/accounts/closedRecords.ts";
import { addDays } from "./calendar.ts";
import { termsOn } from "./plan.ts";
import { decimal } from "./statements.ts";
import { attempt, command, signing, treasurerOf, type World } from "./world.ts";

/** Checks that each account's open items add up to its bills less its imported payments, and returns their sums. */
export async function checkOpenItems(world: World): Promise<ReadonlyMap<string, number>> {
  const view = (await command(world, ["books", "items", "--json"]))?.json() as OpenItemsView | undefined;
  const balances = new Map(view?.accounts.map(({ account, balanceCents }) => [account, balanceCents]));
  for (const party of world.parties) {
    const stated = balances.get(party.account) ?? 0;
    const open = world.audit.openCents(party, termsOn(world.plan, world.today).currency);
    if (stated !== open)
      world.report(
        "books",
        `the items of ${party.account} add up to ${decimal(stated)} instead of ${decimal(open)}`,
      );
  }
  if (world.kind === "community" && world.plan.has("mistakes"))
    for (const fault of await closingFaults(
      treasurerOf(world).directory,
      Date.parse(`${world.today}T12:00Z`),
    ))
      world.report("books", fault);
  return balances;
}

/** A row that names no account stays unassigned although its payment was typed. */
async function assignTyped(world: World): Promise<void> {
  const view = (await command(world, ["books", "rows", "--json"]))?.json() as BankRowsView | undefined;
  for (const { date, cents, party } of world.audit.typed) {
    const row = view?.rows.find((one) => one.date === date && one.cents === cents);
    if (row) await command(world, ["books", "assign", row.id, party.account, ...signing(world)]);
  }
}

/** Only the bank's monthly fees belong to no account. */
async function dismissFees(world: World): Promise<void> {
  const view = (await command(world, ["books", "rows", "--json"]))?.json() as BankRowsView | undefined;
  const isFee = ({ date, cents }: BankRowsView["rows"][number]) =>
    world.bank
      .entries(date, addDays(date, 1))
      .some((one) => one.cents === cents && one.payments.length === 0);
  for (const row of view?.rows.filter((one) => !isFee(one)) ?? [])
    world.report("books", `the row ${JSON.stringify(row)} is unassigned`);
  if (view?.unassigned) await command(world, ["books", "assign", "unassigned", "--none", ...signing(world)]);
}

/** Has edso review its books, and hledger check and add up their journal. */
export async function checkBooks(world: World): Promise<void> {
  const { bank, report } = world;
  await assignTyped(world);
  await dismissFees(world);
  const review = await attempt(world, ["books", "review", "--json"]);
  if (review.exit !== 0 || (review.json().findings as unknown[]).length > 0)
    report("books", `the review says ${review.out}${review.error}`);
  const items = await checkOpenItems(world);
  const path = join(world.directory, "accounts.journal");
  if ((await command(world, ["books", "journal", "--out", path])) === null) return;
  const hledger = (...args: readonly string[]) =>
    spawnSync("hledger", ["-f", path, ...args], { encoding: "utf8" });
  const { status, stderr, error } = hledger("check");
  if (status !== 0) return report("books", `hledger refuses the journal: ${error ?? stderr}`);
  const rows = hledger("balance", "--flat", "--output-format", "csv").stdout.matchAll(/^"(.*)","(.*)"$/gm);
  const stated = new Map([...rows].map(([, account, amount]) => [account, amount]));
  const expected = new Map([...items].map(([account, cents]) => [`Assets:Receivable:${account}`, cents]));
  for (const [account, cents] of expected.set("Assets:Bank", bank.balanceCents(world.importedTo))) {
    const amount = stated.get(account) ?? "0.00 EUR";
    if (amount !== `${decimal(cents)} EUR`)
      report("books", `the journal has ${amount} in ${account} instead of ${decimal(cents)}`);
  }
}
