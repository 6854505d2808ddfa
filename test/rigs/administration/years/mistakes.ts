/** The treasurer's mistakes. Each is corrected through the history, at once or after further bills and statements. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { OpenItemsView } from "../../../../agent/api/printed/books.ts";
import type { Payment } from "./bank.ts";
import { addDays } from "./calendar.ts";
import { keepCopy, SALARY_CENTS } from "./continuity.ts";
import { HOME_NAMES } from "./founding.ts";
import { newestEntry } from "./kills.ts";
import type { Party } from "./oracle.ts";
import { HOMES, OFFICERS, termsOn } from "./plan.ts";
import { decimal } from "./statements.ts";
import { attempt, command, signing, type World } from "./world.ts";

/** A mistake that the treasurer will notice on a later day. */
export type Pending = { readonly on: string; correct(): Promise<unknown> };

const OTHER_IBAN = "AT611904300234573201";

/** Corrects the mistakes that are due, and sometimes makes a new one. */
export async function liveWithMistakes(world: World): Promise<void> {
  const { pending, today, mistakeDraw: draw } = world;
  for (const one of pending.filter(({ on }) => on <= today)) {
    pending.splice(pending.indexOf(one), 1);
    await one.correct();
  }
  const party = draw.one(
    world.parties.filter((one) => one.to === null && world.audit.billsOf(one.account).length > 0),
  );
  if (party === undefined || !today.endsWith("-08") || !mayErr(world)) return;
  const mistake = draw.one([
    typeFalsePayment,
    typeTruePayment,
    importOtherFile,
    adjustWrongly,
    typeWrongIban,
    adjustInTwoTabs,
    keepCopy,
    ...(world.kind === "site" ? [moveWrongly, moveWrongly] : []),
  ]);
  world.onEvent(`mistake ${mistake?.name}`, party.account);
  await mistake?.(world, party);
}

/** The oracle cannot follow a mistake into another currency, and the last months only settle. */
export function mayErr({ plan, today }: World): boolean {
  return (
    plan.has("mistakes") && today < addDays(plan.calmFrom, -45) && termsOn(plan, today).currency === "EUR"
  );
}

/** Chooses a wrong party for a transfer, and has the payment moved some days later. */
export function misassign(world: World, payment: Payment): Party | undefined {
  const { audit, parties, mistakeDraw: draw } = world;
  const wrong = draw.one(
    parties.filter(
      (one) => one !== payment.party && one.to === null && audit.billsOf(one.account).length > 0,
    ),
  );
  if (wrong === undefined) return undefined;
  audit.misassigned.set(payment, wrong);
  world.onEvent("mistake misassign", wrong.account);
  later(world, async () => {
    await undoPayment(world, wrong, payment, "--to", payment.party.account);
    audit.misassigned.delete(payment);
  });
  return wrong;
}

/** Undoes the newest entry of the history. */
export async function undoNewest(world: World): Promise<void> {
  await undo(world, `${(await newestEntry(world))?.number}`);
}

async function typeFalsePayment(world: World, party: Party): Promise<void> {
  const payment = { party, date: world.today, cents: world.mistakeDraw.whole(100, 9_000) };
  await typePayment(world, payment);
  world.audit.invented.add(payment);
  later(world, async () => {
    await undoPayment(world, party, payment);
    world.audit.invented.delete(payment);
  });
}

/** The treasurer sees a transfer in the online banking and types it in, although the next statement has it too. */
async function typeTruePayment(world: World): Promise<void> {
  const { bank, audit, today } = world;
  const isUnique = (one: Payment) =>
    bank.payments.every((other) => other === one || other.party !== one.party || other.cents !== one.cents);
  const payment = bank.payments.find(
    (one) =>
      one.kind === "transfer" &&
      one.date <= today &&
      one.date > addDays(today, -40) &&
      !audit.imported.has(one) &&
      isUnique(one),
  );
  if (payment === undefined) return;
  await typePayment(world, payment);
  audit.imported.add(payment);
  audit.typed.add(payment);
  world.onEvent("typed transfer", payment.date);
}

export async function typePayment(
  world: World,
  { party, cents }: Pick<Payment, "party" | "cents">,
  date = world.today,
): Promise<void> {
  const { kind } = world;
  const amount = decimal(cents);
  const words = {
    community: ["community", "payment", party.account, "--paid-in", amount, "--on", date],
    street: ["admin", "payment", "--account", party.account, "--paid-in", amount, "--reason", date],
    site: ["site", "book", amount, "--from", "cash", "--to", party.account, "--on", date],
  };
  // A street refuses a payment while an equal one waits for a block.
  const { exit, error } = await attempt(world, [...words[kind], "--again", ...signing(world)]);
  if (exit !== 0 && !error.includes("SIGNING_REPEATED")) world.report("command", error);
}

async function importOtherFile(world: World): Promise<void> {
  const path = join(world.directory, "private.csv");
  await writeFile(
    path,
    `Booking date;Name;Description;Amount\n${addDays(world.today, -1)};Employer;Salary;${decimal(SALARY_CENTS)}\n`,
  );
  await command(world, ["pay", path, ...signing(world)]);
  const entry = await newestEntry(world);
  later(world, () => undo(world, `${entry?.number}`));
}

async function adjustWrongly(world: World, { account }: Party): Promise<void> {
  await command(world, ["books", "adjust", account, "--charge", "500", "--text", "Typing error", "--yes"]);
  await undoNewest(world);
}

async function typeWrongIban(world: World, { account }: Party): Promise<void> {
  await command(world, ["sepa", "details", account, "--iban", OTHER_IBAN]);
  await undoNewest(world);
}

/** A true move of that flat may still be recorded for an earlier day. */
async function moveWrongly(world: World): Promise<void> {
  const flat = `${world.mistakeDraw.one(HOME_NAMES.slice(OFFICERS, HOMES))}`;
  const day = addDays(world.today, -world.mistakeDraw.whole(1, 20));
  await command(world, [
    "site",
    "move",
    flat,
    "--to",
    "999",
    "--on",
    day,
    "--name",
    "Typing error",
    ...signing(world),
  ]);
  await undoNewest(world);
}

/** Either credit may be refused, but the next bill must have each one that was acknowledged. */
async function adjustInTwoTabs(world: World, party: Party): Promise<void> {
  const credit = async (cents: number) => {
    const { exit } = await attempt(world, [
      "books",
      "adjust",
      party.account,
      "--credit",
      decimal(cents),
      "--text",
      "As agreed",
      "--yes",
      "--again",
    ]);
    if (exit === 0) world.oracle.adjust(party, world.periods.at(-1)?.to ?? "", -cents, world.today);
    return exit;
  };
  const exits = await Promise.all([credit(100), credit(200)]);
  if (!exits.includes(0)) world.report("command", "both of two simultaneous changes were refused");
}

function later(world: World, correct: Pending["correct"]): void {
  world.pending.push({ on: addDays(world.today, world.mistakeDraw.whole(1, 40)), correct });
}

async function undoPayment(
  world: World,
  { account }: Party,
  { date, cents }: Pick<Payment, "date" | "cents">,
  ...options: readonly string[]
): Promise<void> {
  const view = (await command(world, ["books", "items", account, "--json"]))?.json() as
    | OpenItemsView
    | undefined;
  const item = view?.accounts[0]?.items.findLast(
    (one) => one.kind === "payment" && one.date === date && one.cents === -cents,
  );
  await undo(world, item?.id ?? "none", ...options);
}

function undo(world: World, ...words: readonly string[]): Promise<unknown> {
  return command(world, ["books", "undo", ...words, ...signing(world)]);
}
