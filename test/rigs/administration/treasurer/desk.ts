/** The table of what a treasurer writes. Any home may try it, because none of it needs the admin key. */
import type { BillsView } from "../../../../agent/api/printed/bills.ts";
import type { SepaBatch, SepaPlanView } from "../../../../agent/api/printed/sepa.ts";
import { DAY_MS } from "../../../../agent/core/units.ts";
import type { CliRun } from "../../../support/commands/cliWorld.ts";
import type { Draw } from "../draw.ts";
import { dayAt } from "../labels.ts";
import { type Told, toldBy } from "../model.ts";
import type { User } from "../operations.ts";
import type { AccountsModel, Entry } from "./accountsModel.ts";

/** A user, with the model of the accounts. */
export type Desk = User & { readonly accounts: AccountsModel };

/** These accounts get only credits and the others only charges, so that the amount of every order is known. */
export const CREDITED = ["0001", "0003"];
/** This account has a mandate. The remaining one pays by transfer. */
export const DEBITED = "0002";
export const ACCOUNTS = [...CREDITED, DEBITED, "0004"];
/** Stands for the stored adjustments, because no command lists those that are billed. */
export const ADJUSTMENTS = "adjustments";
const CUT_OFF = /cannot\s+see\s+a\s+recent\s+handover/;

export async function enterBillingDetails({ gateway, ui, draw, accounts }: Desk): Promise<Told | null> {
  if (ui === null) return null;
  const iban = newIban(draw);
  const { details, code } = await ui.manager.job("state", {});
  const typed = { ...details, issuer: "Test Street", iban, creditorId: "DE98ZZZ09999999999" };
  const error = code ?? (await ui.changeAccounts({ kind: "details", details: typed }));
  if (error === null) accounts.noteIban(gateway.name, iban);
  return { labels: [], error };
}

export function nameRecipient(desk: Desk, account = anyAccount(desk)): Promise<Told> {
  const read = `street recipient ${account}`;
  const text = `Name-${desk.draw.unused()}-x`;
  return write(desk, `${read} --name ${text}`, () => [[`the name of ${account}`, { read, text }]]);
}

export function enterBankDetails(desk: Desk, account = desk.draw.one([...CREDITED, DEBITED])): Promise<Told> {
  const read = `sepa details ${account}`;
  const text = `Holder-${desk.draw.unused()}-x`;
  const mandate = account === DEBITED ? ` --mandate-id M-${text} --mandate-date 2025-01-01` : "";
  return write(desk, `${read} --iban ${newIban(desk.draw)} --holder ${text}${mandate}`, () => [
    [`the bank details of ${account}`, { read, text }],
  ]);
}

export async function adjust(desk: Desk, account = anyAccount(desk)): Promise<Told> {
  const amount = desk.draw.unused();
  const isCredit = CREDITED.includes(account);
  const text = `Reason-${amount}-x`;
  const line = `books adjust ${account} --${isCredit ? "credit" : "charge"} ${amount} --text ${text} --yes`;
  const told = await write(desk, line, () => [[`adjustment ${amount}`, { read: ADJUSTMENTS, text }]]);
  if (told.error === null) desk.accounts.noteDue(isCredit ? "payout" : "debit", account, 100 * amount);
  return told;
}

/** Bills yesterday, with all adjustments that wait. */
export function issueBills(desk: Desk): Promise<Told> {
  const nowMs = desk.street.memory.clock.nowMs();
  const days = `--from ${dayAt(nowMs - DAY_MS)} --to ${dayAt(nowMs)}`;
  return write(desk, `bill --all ${days} --yes --out ${desk.street.newPath()}`, (run) =>
    (run.json() as BillsView).bills
      .filter(({ standing }) => standing === "new")
      .map(({ bill }) => [
        `bill ${bill.number}`,
        { read: `books items ${bill.account}`, text: `"bill":${bill.number},` },
      ]),
  );
}

export function createSepaFile(desk: Desk, kind: SepaBatch["kind"]): Promise<Told> {
  return write(desk, `sepa ${kind}s --out ${desk.street.newPath()}`, (run) => {
    const { batch, warnings } = run.json() as SepaPlanView;
    if (batch === null) return [];
    const isWarned = CUT_OFF.test(run.error) || warnings.some((one) => one.includes("were taken over"));
    desk.tell(`SEPA file: ${kind}${isWarned ? ", with a warning" : ""}`, `${batch.number}`);
    if (!isWarned) desk.accounts.checkOrders(desk.gateway.name, batch);
    return [[`SEPA file ${batch.id}`, { read: "sepa files", text: batch.id }]];
  });
}

async function write(
  { gateway, accounts }: Desk,
  line: string,
  entriesOf: (run: CliRun) => readonly (readonly [key: string, Entry])[],
): Promise<Told> {
  const run = await gateway.edso(line);
  const isSure = !CUT_OFF.test(run.out + run.error);
  for (const [key, entry] of run.exit === 0 ? entriesOf(run) : [])
    accounts.noteWrite(gateway.name, key, entry, isSure);
  return toldBy(run);
}

function anyAccount({ draw }: Desk): string {
  return draw.one(ACCOUNTS) ?? DEBITED;
}

/** Returns a German IBAN that the street has not used. @source ISO 13616, for the check digits */
function newIban(draw: Draw): string {
  const account = `37040044${`${draw.unused()}`.padStart(10, "0")}`;
  return `DE${`${98n - (BigInt(`${account}131400`) % 97n)}`.padStart(2, "0")}${account}`;
}
