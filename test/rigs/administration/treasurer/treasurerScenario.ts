/** A street of four whose accounts are written, claimed, confirmed and handed over, and whose bills are delivered. */
import { appendFile } from "node:fs/promises";
import { join } from "node:path";
import { billView } from "../../../../agent/api/printed/bills.ts";
import { ownBillDocument, ownBillsView } from "../../../../agent/app/accounts/delivery/ownBills.ts";
import { paymentCodeText } from "../../../../agent/app/accounts/document/paymentCode.ts";
import { readAdjustments } from "../../../../agent/config/stored/adjustmentsFile.ts";
import type { AdminGateway } from "../gateway.ts";
import { identityNamed } from "../homes.ts";
import { INCIDENTS, outageOfDay } from "../incidents.ts";
import { type Told, toldBy } from "../model.ts";
import type { Operation, Setting, User } from "../operations.ts";
import type { Scenario } from "../scenario.ts";
import { AccountsModel } from "./accountsModel.ts";
import { tryEveryRoute } from "./member.ts";
import {
  type AccountsUser,
  ADJUSTMENTS,
  adjust,
  CREDITED,
  createSepaFile,
  DEBITED,
  enterBankDetails,
  enterBillingDetails,
  issueBills,
  nameRecipient,
} from "./writes.ts";

type Task = (user: AccountsUser) => Promise<Told | null>;

const LOSS_WARNING = /may be missing|are lost|are disregarded/;

export function treasurerScenario(setting: Setting): Scenario {
  const accounts = new AccountsModel(setting.model);
  const userAt = (gateway: AdminGateway): AccountsUser => ({
    ...setting,
    gateway,
    ui: setting.uis.get(gateway.name) ?? null,
    accounts,
  });
  const at = (choose: (user: User) => Promise<AdminGateway>, task: Task) => async (user: User) =>
    task(userAt(await choose(user)));
  const mostlyAtTreasurer = (task: Task) => at(likelyTreasurer, task);
  const { admins } = setting.street;
  const first =
    (setting.draw.chance(0.5) ? admins.find(({ hasAdminKey }) => !hasAdminKey) : null) ?? admins[0];
  const handOver = (option: string): Operation["run"] => {
    return async ({ gateway }) => (gateway.hasAdminKey ? takeOver(userAt(gateway), option) : null);
  };
  return {
    setup: [at(async () => first, claim), ({ street }) => outageOfDay(street).then(() => null)],
    operations: [
      { name: "billing details", weight: 2, run: mostlyAtTreasurer(enterBillingDetails) },
      { name: "recipient", weight: 2, run: mostlyAtTreasurer(nameRecipient) },
      { name: "bank details", weight: 2, run: mostlyAtTreasurer(enterBankDetails) },
      { name: "adjustment", weight: 6, run: mostlyAtTreasurer(adjust) },
      { name: "bills", weight: 4, run: mostlyAtTreasurer(issueBills) },
      { name: "payouts", weight: 4, run: mostlyAtTreasurer((user) => createSepaFile(user, "payout")) },
      { name: "direct debits", weight: 2, run: mostlyAtTreasurer((user) => createSepaFile(user, "debit")) },
      { name: "take-over", weight: 8, run: handOver("") },
      { name: "take-over that accepts a loss", weight: 1, run: handOver(" --accept-loss") },
      { name: "take-over that keeps its own files", weight: 1, run: handOver(" --keep-own") },
      { name: "deleting the accounts", weight: 3, run: deleteAccounts },
      { name: "erasing a present member", weight: 1, run: mostlyAtTreasurer(eraseMember) },
      { name: "a member tries every route", weight: 3, run: tryEveryRoute },
    ],
    incidents: [
      // A take-over needs current blocks, so the street is repaired sooner than others.
      ...INCIDENTS.filter(({ name }) => name !== "partition" && name !== "long outage").map((row) =>
        row.name === "repair" ? { ...row, weight: 20 } : row,
      ),
      {
        name: "partition",
        weight: 3,
        run: async (street, draw) => street.separate(draw.some(street.running)),
      },
      { name: "outage of a day", weight: 8, run: outageOfDay },
    ],
    observe: async () => {
      for (const gateway of runningIn(setting)) await readOwnBills(userAt(gateway));
    },
    readReports: async () => {
      for (const gateway of runningIn(setting)) await readAccounts(userAt(gateway));
    },
  };
}

/** Makes a gateway the treasurer's without the GridAdmin, by entering all that bills and SEPA files need. */
async function claim(user: AccountsUser): Promise<Told | null> {
  // A password alone does not open the accounts, so the user creates their settings in a shell.
  await appendFile(join(user.gateway.directory, "bill.yaml"), "");
  const told = [await enterBillingDetails(user)];
  for (const account of [...CREDITED, DEBITED]) told.push(await enterBankDetails(user, account));
  for (const account of ["0001", DEBITED, "0004"]) told.push(await adjust(user, account));
  return told.find((one) => one?.error) ?? null;
}

/** Any home may try this. If it succeeds where the accounts are still needed, the model finds their writes lost. */
async function deleteAccounts({ gateway }: User): Promise<Told> {
  return toldBy(await gateway.edso("street treasurer delete-accounts --yes"));
}

/** Only a former treasurer may do this, because no household leaves in this scenario. */
async function eraseMember({ gateway }: AccountsUser): Promise<Told> {
  return toldBy(await gateway.edso(`books erase ${DEBITED} --yes`));
}

/** Mostly returns the gateway that the user's own names as the treasurer's, because the others refuse a write. */
async function likelyTreasurer({ street, gateway, draw }: User): Promise<AdminGateway> {
  const { treasurerName } = await gateway.api.treasurer();
  const named = street.admins.find(({ name }) => name === treasurerName && street.running.has(name));
  return named !== undefined && draw.chance(0.9) ? named : gateway;
}

/** The GridAdmin accepts every IBAN for which the command asks. */
async function takeOver(user: AccountsUser, option: string): Promise<Told | null> {
  const { street, gateway, accounts, tell } = user;
  const { self } = await gateway.api.treasurer();
  const run = await gateway.sign(`street treasurer take-over${option}`);
  const unknownIbans = run.error.includes("TREASURER_PAYEE_UNKNOWN") ? run.error.match(/DE\d{20}/g) : null;
  if (unknownIbans !== null) return takeOver(user, `${option} --accept-iban ${unknownIbans.join(" ")}`);
  const review = run.out.replaceAll(/\s+/g, " ");
  if (review.includes("already the treasurer's")) return null;
  if (!review.includes("This gateway, dep")) return toldBy(run);
  const former = /takes over the accounts from (dep\d)/.exec(review)?.[1] ?? null;
  const isReachable =
    former !== null &&
    street.running.has(former) &&
    street.memory.hub.isOpen(identityNamed(gateway.name).peerId, identityNamed(former).peerId);
  const mayLose = LOSS_WARNING.test(review) && (/--accept-loss|--keep-own/.test(option) || !isReachable);
  // The review also prints the IBAN that a changed one replaces, to which the GridAdmin does not agree.
  const ibans = [...review.matchAll(/IBAN: (DE\d{20})/g)].flatMap(([, iban]) => iban ?? []);
  accounts.noteHandover({ gateway: gateway.name, former, ibans, mayLose });
  tell(
    `review: ${former === null ? "confirmation" : mayLose ? "handover with a warning" : "handover"}`,
    review,
  );
  return former === null ? toldBy(run) : toldBy(run, `treasurer ${self}`);
}

/** Reads what the page Money shows: the transfer for all open bills, and the payment code on each bill. */
async function readOwnBills({ street, gateway, accounts, tell }: AccountsUser): Promise<void> {
  const place = {
    dataDirectory: gateway.directory,
    standing: await gateway.api.treasurer(),
    isBill: (one: unknown) => billView.safeParse(one).success,
  };
  const view = ownBillsView(place, street.memory.clock.nowMs());
  if (view === null) return;
  const documents = view.bills.flatMap(({ hash }) => ownBillDocument(place, hash) ?? []);
  const coded = documents.filter((one) => paymentCodeText(one) !== null);
  const ibans = new Set(
    [view.transfer, ...coded.map(({ terms }) => terms)].flatMap((one) => one?.iban ?? []),
  );
  tell(
    `household: has bills${ibans.size > 0 ? ", and is asked to pay" : ""}`,
    `${gateway.name}: ${[...ibans]}`,
  );
  for (const iban of ibans) accounts.checkRequest(gateway.name, view.sender, iban);
}

/** Looks for every acknowledged write, if the gateway is up to date and says that it is the treasurer's. */
async function readAccounts({ street, gateway, accounts, tell }: AccountsUser): Promise<void> {
  const { self, treasurer, isHandoverWaiting, ledger } = await gateway.api.treasurer();
  const isNewest =
    street.memory.gateway(gateway.name).storeDisk.blocks.length === street.longestChain().blocks.length;
  if (treasurer?.gateway !== self || isHandoverWaiting || ledger !== "current" || !isNewest) return;
  if (!/this gateway +has the current/.test((await gateway.edso("street treasurer")).out)) return;
  tell("accounts: read", gateway.name);
  accounts.checkAccounts(gateway.name, ADJUSTMENTS, JSON.stringify(await readAdjustments(gateway.directory)));
  for (const read of accounts.reads().filter((one) => one !== ADJUSTMENTS)) {
    const { exit, out, error } = await gateway.edso(read);
    if (exit !== 0) throw new Error(`${read} failed on ${gateway.name}: ${error}`);
    accounts.checkAccounts(gateway.name, read, out);
  }
}

function runningIn({ street }: Setting): readonly AdminGateway[] {
  return street.admins.filter(({ name }) => street.running.has(name));
}
