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
export type AccountsUser = User & { readonly accounts: AccountsModel };

/** These accounts get only credits and the others only charges, so that the amount of every order is known. */
export const CREDITED = ["0001", "0003"];
/** This account has a mandate. The remaining one pays by transfer. */
export const DEBITED = "0002";
export const ACCOUNTS = [...CREDITED, DEBITED, "0004"];
/** Stands for the stored adjustments, because no command lists those that are billed. */
export const ADJUSTMENTS = "adjustments";
const CUT_OFF = /cannot\s+see\s+a\s+recent\s+handover/;

export async function enterBillingDetails({
  gateway,
  ui,
  draw,
  accounts,
}: AccountsUser): Promise<Told | null> {
  if (ui === null) return null;
  const iban = newIban(draw);
  const { details, code } = await ui.manager.job("state", {});
  const typed = { ...details, issuer: "Test Street", iban, creditorId: "DE98ZZZ09999999999" };
  const error = code ?? (await ui.changeAccounts({ kind: "details", details: typed }));
  if (error === null) accounts.noteIban(gateway.name, iban);
  return { labels: [], error };
}

export function nameRecipient(user: AccountsUser, account = anyAccount(user)): Promise<Told> {
  const read = `street recipient ${account}`;
  const text = `Name-${user.draw.unused()}-x`;
  return write(user, `${read} --name ${text}`, () => [[`the name of ${account}`, { read, text }]]);
}

export function enterBankDetails(
  user: AccountsUser,
  account = user.draw.one([...CREDITED, DEBITED]),
): Promise<Told> {
  const read = `sepa details ${account}`;
  const text = `Holder-${user.draw.unused()}-x`;
  const mandate = account === DEBITED ? ` --mandate-id M-${text} --mandate-date 2025-01-01` : "";
  return write(user, `${read} --iban ${newIban(user.draw)} --holder ${text}${mandate}`, () => [
    [`the bank details of ${account}`, { read, text }],
  ]);
}

export async function adjust(user: AccountsUser, account = anyAccount(user)): Promise<Told> {
  const amount = user.draw.unused();
  const isCredit = CREDITED.includes(account);
  const text = `Reason-${amount}-x`;
  const line = `books adjust ${account} --${isCredit ? "credit" : "charge"} ${amount} --text ${text} --yes`;
  const told = await write(user, line, () => [[`adjustment ${amount}`, { read: ADJUSTMENTS, text }]]);
  if (told.error === null) user.accounts.noteDue(isCredit ? "payout" : "debit", account, 100 * amount);
  return told;
}

/** Bills yesterday, with all adjustments that wait. */
export async function issueBills(user: AccountsUser, option = ""): Promise<Told> {
  const nowMs = user.street.memory.clock.nowMs();
  const days = `--from ${dayAt(nowMs - DAY_MS)} --to ${dayAt(nowMs)}`;
  const told = await write(user, `bill --all ${days} --yes --out ${user.street.newPath()}${option}`, (run) =>
    (run.json() as BillsView).bills
      .filter(({ standing }) => standing === "new")
      .map(({ bill }) => [
        `bill ${bill.number}`,
        { read: `books items ${bill.account}`, text: `"bill":${bill.number},` },
      ]),
  );

  // The model has given up the bills that a take-over may have lost.
  const isAsked = option === "" && told.error === "BILL_LAST_UNKNOWN";
  return isAsked ? issueBills(user, " --last-bill 0") : told;
}

export function createSepaFile(user: AccountsUser, kind: SepaBatch["kind"]): Promise<Told> {
  return write(user, `sepa ${kind}s --out ${user.street.newPath()}`, (run) => {
    const { batch, warnings } = run.json() as SepaPlanView;
    if (batch === null) return [];
    const isWarned = CUT_OFF.test(run.error) || warnings.some((one) => one.includes("or taken over"));
    user.tell(`SEPA file: ${kind}${isWarned ? ", with a warning" : ""}`, `${batch.number}`);
    if (!isWarned) user.accounts.checkOrders(user.gateway.name, batch);
    return [[`SEPA file ${batch.id}`, { read: "sepa files", text: batch.id }]];
  });
}

async function write(
  { gateway, accounts }: AccountsUser,
  line: string,
  entriesOf: (run: CliRun) => readonly (readonly [key: string, Entry])[],
): Promise<Told> {
  const run = await gateway.edso(line);
  const isSure = !CUT_OFF.test(run.out + run.error);
  for (const [key, entry] of run.exit === 0 ? entriesOf(run) : [])
    accounts.noteWrite(gateway.name, key, entry, isSure);
  return toldBy(run);
}

function anyAccount({ draw }: AccountsUser): string {
  return draw.one(ACCOUNTS) ?? DEBITED;
}

/** Returns a German IBAN that the street has not used. @source ISO 13616, for the check digits */
function newIban(draw: Draw): string {
  const account = `37040044${`${draw.unused()}`.padStart(10, "0")}`;
  return `DE${`${98n - (BigInt(`${account}131400`) % 97n)}`.padStart(2, "0")}${account}`;
}
