/** The English texts of the accounts screens. They define the shape of every translation. */

import type { FaultView } from "../../../api/health.ts";
import { enBillingLabels } from "../../../input/enBillingLabels.ts";
import { enCommunity } from "./enCommunity.ts";
import { enErasure } from "./enErasure.ts";
import { enMail } from "./enMail.ts";
import { enPayments } from "./enPayments.ts";
import { enRefusals } from "./enRefusals.ts";
import { enSettings } from "./enSettings.ts";

type ByKey = Readonly<Partial<Record<string, string>>>;

const count = (number: number, one: string, many = `${one}s`) => `${number} ${number === 1 ? one : many}`;

export const en = {
  ...enPayments,
  ...enRefusals,
  ...enSettings,
  community: enCommunity,
  erasure: enErasure,
  mail: enMail,
  tabs: {
    operator: "Operator",
    balances: "Balances",
    bills: "Bills",
    payments: "Payments",
    meters: "Readings",
    settings: "Details",
  },
  roles: { street: "Treasury" },
  houseAccount: "House account",
  total: "Total",
  back: "Back",
  choose: "Choose…",
  save: "Save",
  lateRefusal: "Your change on the previous page ended with an error.",
  saved: "The details are saved.",
  since: (place: string, day: string) => `${place} since ${day}`,
  until: (place: string, day: string) => `${place} until ${day}`,
  line: (number: number) => `Line ${number}`,
  downloaded: (name: string) => `The download of ${name} has started.`,
  uncopied: {
    text: "The new bills are issued as soon as they have a second copy. A witness or a USB stick receives it within minutes. Without either, you need a backup.",
    link: "Download a backup",
  },
  waiting:
    "Your latest changes are signed. They become final when the next interval is settled. New bills count in the open amounts only then.",
  lost: "These signed changes had no effect.",
  refusedChange: "A signed change was refused.",
  changes: "List of changes",
  stages: {
    reading: "Reading the accounts…",
    signing: "Making the change…",
    sending: "Sending e-mail…",
    writing: "Writing the files…",
  },
  sign: {
    password: "Your password",
    bankDetails: "These details decide where money goes. Confirm them with your password.",
    confirm: "Confirm and save",
  },
  next: {
    details: (needsIssuer: boolean, needsCurrency: boolean) =>
      `Before you can issue bills, edso needs ${[needsIssuer && "your name and address", needsCurrency && "a currency"].filter(Boolean).join(", and ")}.`,
    toDetails: "Enter the billing details",
    tenants: "No flat has a tenant yet.",
    bills: (month: string) => `${month} is ready to be billed.`,
    unbilled: (count: number, month: string) =>
      `${count === 1 ? "One account has" : `${count} accounts have`} no bill for ${month} yet.`,
    toBills: "Preview the bills",
  },
  balances: {
    energy: "Energy of the building",
    toReceive: "Still to receive",
    overdue: "Overdue",
    toPayOut: "Still to pay out",
    allSettled: "All bills are paid.",
    columns: {
      account: "Account",
      billedTo: "Billed up to",
      bill: "Latest bill",
      open: "Open",
      balance: "Owed today",
    },
    states: {
      settled: "paid",
      open: "open",
      credit: "to pay out",
      due: (day: string) => `due on ${day}`,
      overdue: (day: string) => `was due on ${day}`,
    },
    explanation:
      "“Open” is what is left to pay of the bills. “Owed today” adds the energy since the latest bill, less any advance payments. A negative amount is paid out.",
  },
  people: {
    move: "Record a move",
    list: "Import a list",
    earlier: "Earlier accounts",
    vacant: (flats: string) => `Vacant: ${flats}`,
    noAddress: "No address yet",
    byDebit: "Direct debit",
    labels: {
      name: "Name",
      address: "Address",
      email: "E-mail",
      iban: "IBAN",
      bic: "BIC",
      holder: "Account holder",
      mandateId: "Mandate reference",
      mandateDate: "Mandate signed on",
      taxStatus: "Tax status",
      taxFrom: "Applies from",
      taxNumber: "Tax number",
    },
    hints: {
      address: "Commas separate its lines.",
      email: "Optional. Bills and reminders can be sent there.",
      bic: "Optional",
      holder: "Only if it is somebody else",
      taxFrom: "Earlier periods keep their status.",
      taxNumber: "Needed for a business that sells energy",
    } as ByKey,
    bank: "Bank account",
    bankText:
      "A payout needs the IBAN, and a direct debit also needs the mandate. These details stay on the device that keeps the accounts.",
    tax: "Tax on sales",
    taxText:
      "The energy that this account sells carries VAT only if it is a taxable business or a flat-rate farmer.",
    statuses: enBillingLabels.statuses as ByKey,
    earlierTax: (status: string, day: string) => `Earlier status: ${status}${day && `, from ${day}`}`,
    access: "The tenant’s own page",
    accessText: (url: string, account: string) =>
      `The tenant signs in at ${url} with account ${account} and this tenant code:`,
    newCode: "Create a new tenant code",
    codeReplaced: "The tenant has a new code. Any earlier code no longer works.",
    consumption: "Consumption and all bills",
    moveOut: "Move out",
  },
  moves: {
    flat: "Flat",
    who: "Who moves in",
    newTenant: "A new tenant",
    nobody: "Nobody: the flat is vacant",
    isVacant: "vacant",
    firstDay: "First day",
    firstVacantDay: "First day without a tenant",
    account: "Account number",
    accountHint: "Each person has their own number.",
    register: "Meter reading in kWh",
    registerHint: "Only needed if the meter was not responding that day",
    review: "Review the move",
    listText:
      "Select a CSV or xlsx file with the columns flat, account and from. It may also have the last day, the name and the address.",
    file: "List of tenants",
    toRecord: "What will be recorded",
    columns: { flat: "Flat", from: "From", before: "Before", after: "After" },
    newDetails: "New details",
    nothing: "All of this is already recorded.",
    backdated: "The charges since the day of the move go to the account that really held the flat.",
    charged: (account: string, amount: string) => `${account} is charged ${amount}.`,
    credited: (account: string, amount: string) => `${account} is credited ${amount}.`,
    record: (moves: number) => `Record ${count(moves, "move")}`,
    recorded: (moves: number) => `You have recorded ${count(moves, "move")}.`,
    meanings: {} as ByKey,
  },
  columns: {
    title: "How the columns were understood",
    ignored: "ignored",
    ignoredOnes: "Ignored:",
  },
  encoding: {
    label: "Encoding of the file",
    names: {
      "windows-1252": "Western European (Windows-1252)",
      "windows-1250": "Central European (Windows-1250)",
      "utf-8": "UTF-8",
    },
    gives: (words: string) => `The encoding is a guess. Choose another if these words are misspelt: ${words}`,
  },
  dates: {
    label: "Order of day and month",
    orders: { "": "As the file suggests", dmy: "Day first (31/01)", mdy: "Month first (01/31)" },
  },
  bills: {
    period: "Period",
    otherPeriod: "Another period",
    lastBill: "Number of the last bill",
    checkLastBill: "Check the number",
    nextNumber: (next: string, unused: number) =>
      `The next bill gets the number ${next}.${unused > 0 ? ` This leaves ${unused} of the numbers unused for good.` : ""}`,
    lastBillSaved: "The number is saved. You can now issue the bills.",
    firstDay: "First day",
    lastDay: "Last day",
    preview: "Preview the bills",
    noDay: "There is no whole day that can be billed yet.",
    unbillable: (days: string) =>
      `These days cannot be billed here, because each home had its own electricity contract: ${days}.`,
    none: "Nobody has consumption, charges or payments in this period.",
    columns: {
      account: "Account",
      bill: "Bill",
      energy: "Energy",
      total: "Total",
      open: "To pay",
      file: "File",
    },
    draft: "Draft",
    numbered: (number: string) => `No. ${number}`,
    standings: { waiting: "waiting for confirmation", issued: "issued", outdated: "outdated" },
    corrects: (number: string) => `replaces no. ${number}`,
    unnamed: (accounts: string) => `No recipient is set for ${accounts}.`,
    firstRun:
      "This gateway has no bills yet, so the period begins with the first day that can be billed. If some of that time is already billed, choose a later period.",
    lacksEarlier: (days: string) =>
      `This gateway has no bills for the time just before this period: ${days}. Unless that time is already billed, choose “Another period” and bill it first.`,
    restoreFirst:
      "If edso has already issued bills for that time, restore them from a backup first, unless you have entered the number of the last one.",
    late: (consumed: string, generated: string, accounts: string) =>
      `${consumed} of consumption and ${generated} of generation were settled late. This concerns: ${accounts}.`,
    unread: (names: string) =>
      `Some readings of ${names} are still missing. That energy is billed when they arrive.`,
    outdated: (bills: number) =>
      `The figures, the recipient or the IBAN of ${count(bills, "issued bill")} have changed.`,
    credit: (amount: string) => `${amount} credit`,
    correct: "Preview the corrections",
    correctPeriod: (first: string, last: string) => `Correct the bills from ${first} to ${last}`,
    notCompared:
      "The issued bills were not compared with this change. Select “Check the accounts” under Balances.",
    isCancelled: "cancelled",
    cancelled: (account: string) => `The bill of ${account} is cancelled, so its time is not charged.`,
    chargeAgain: "Charge it again",
    replace: "Replace bills whose details have changed",
    issue: (bills: number) => `Issue ${count(bills, "bill")}`,
    issued: (bills: number) => `You have issued ${count(bills, "bill")}.`,
    downloads: { pdf: "One PDF to print", zip: "ZIP with a PDF for each", bookkeeping: "Bookkeeping export" },
    check: (ledger: string) => `The readings and prices of this period come to ${ledger}.`,
    checkNet: (charged: string, credited: string) =>
      `The street collects ${charged} with these bills, and pays out ${credited}.`,
    delivered: "delivered to its gateway",
    movedOut: "the household has left, so send or print it",
    undelivered: "not on its gateway yet",
    equal: "The bills match what the gateways have computed.",
    rounding: (amount: string) => `Rounding in bills that were issued earlier adds ${amount}.`,
    filesWait: "The files are ready once all of these bills are confirmed.",
    missing: (amount: string) => `${amount} is on none of these bills.`,
    unbilled: (energy: string) => `The main meter and the bills differ by ${energy} in this period.`,
  },
  meters: {
    unknown: "The gateway has not reported the state of its meters.",
    well: "The gateway reports no fault.",
    since: (time: string) => `Since ${time}`,
    columns: { meter: "Meter", state: "State", power: "Power", reading: "Reading" },
    states: { measured: "Responding", missing: "Not responding", "never-read": "Not read yet" },
    serial: (number: string) => `Serial number ${number}`,
    /** The agent describes its faults in English. Other languages use the texts of Health. */
    fault: ({ says, next }: FaultView, _subject: string | null) => [says, next],
  },
};

export type Texts = typeof en;
