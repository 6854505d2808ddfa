/** The English texts that only the screens of a registered community have. */

import { enBillingLabels } from "../../../input/enBillingLabels.ts";

const count = (number: number, one: string) => `${number} ${one}${number === 1 ? "" : "s"}`;

export const enCommunity = {
  directions: { consumption: "consumption", generation: "generation" },
  next: {
    members:
      "The community has no members yet. Your grid operator’s file offers its metering points as members.",
    prevented: (month: string) => `Something prevents the bills for ${month}. The preview names the cause.`,
    doubtful: (month: string) =>
      `The values for ${month} are doubtful. Accept them, or import a corrected file.`,
    prices: "Before you can issue bills, edso needs the prices for buyers and sellers.",
    file: "Import your grid operator’s file for the days that you want to bill.",
    toFile: "Import the operator’s file",
  },
  prices: "Prices",
  pricesText:
    "Prices are per kWh. Write 14 cents as 0.14. The difference stays with the community. For a later change, also enter its first day below.",
  tariffs: {
    title: "Further tariffs",
    text: "Enter a name and at least one price to add or change a tariff. An empty price is the standard one.",
    one: "Tariff",
    standard: "Standard",
    net: enBillingLabels.net,
  },
  start: "Switching from other software",
  offered: {
    title: "Metering points without a member",
    text: "Enter or check who holds each point. Points with the same name belong to one member, also if that member is already stored.",
    holder: (line: number, point: string) => `${line}. Holder of ${point}`,
    add: "Add these members",
  },
  form: {
    add: "Add a member",
    change: "Metering points",
    text: "When a point ends, enter its last day. To change its tariff on a day, end it on the day before, and add it again.",
    account: "Member number",
    accountHint: "Optional",
    point: (line: number) => `Metering point ${line}`,
    direction: "Direction",
    bothDirections: "as the operator reports it",
    from: "First day",
    until: "Last day",
    addPoint: "Add a metering point",
    openingBalance: "Opening balance",
    openingHint: "What the member owed when you switched to edso. Write a credit with a minus sign.",
    review: "Check the member",
    refused: "Correct these entries.",
  },
  balances:
    "“Open” is the rest of the latest bill. “Owed today” also includes the imported energy and the payments since then. A negative amount is a credit.",
  allocation: (bought: string, sold: string) =>
    `The grid operator has allocated purchases of ${bought} and sales of ${sold} for this period.`,
  billed: (bought: string, sold: string) => `These bills have ${bought} and ${sold}.`,
  members: {
    listText:
      "Select the export of eegfaktura, or a CSV or xlsx file with the columns name and metering point, and one row for each point. It may also have the account, the address, the first and the last day, the tariff, the opening balance and bank details.",
    file: "List of members",
    columns: { member: "Member", points: "Metering points", standing: "Change" },
    standings: { new: "new", changed: "changed", same: "none" },
    dropped: (points: string) => `This takes away ${points}, also for the past.`,
    unlisted: (accounts: string) => `These accounts are not in the list, and stay as they are: ${accounts}.`,
    store: (members: number) => `Store ${count(members, "member")}`,
    stored: (members: number) => `You have stored ${count(members, "member")}.`,
  },
  check: {
    title: "Check of the operator’s figures",
    recomputed: "edso has recomputed the allocation from the readings in the file.",
    balanced: "edso has compared the purchases with the sales in each interval.",
    compared: (members: number) =>
      `It has also compared the readings of ${count(members, "member")} with their gateways.`,
    unchecked: (days: string) => `These days lack values and were not checked in full: ${days}.`,
    agrees: (days: string) => `No day differs. The check covers ${days}.`,
    noDayChecked: "No day could be checked in full.",
    differs: (days: number, amount: string) =>
      `The figures differ on ${count(days, "day")}, and ${amount} is at stake. Bills still follow the operator’s figures.`,
    columns: { day: "Day", energy: "Difference", amount: "At stake" },
    report: "Report for the operator",
    notes: "Notes on the check",
  },
  operator: {
    text: "Select one or more EDA workbooks, EDC exports, SDAT messages or plain CSV files. A later file corrects the earlier ones.",
    stored: (first: string, last: string) => `The imported files reach from ${first} to ${last}.`,
    file: "Grid operator’s file",
    period: (first: string, last: string) => `${first} to ${last}`,
    points: "Metering points",
    bought: "Bought",
    sold: "Sold",
    cancels: "This file withdraws the values of these days.",
    repeats: "This file was imported before.",
    kept: (days: number) => `On ${count(days, "day")}, the stored values are newer or final, so they stay.`,
    force: "Preview replacing the stored values",
    replaces: "The file replaces these values:",
    columns: { point: "Member and metering point", days: "Days", change: "Change" },
    warnings: "Notes on the file",
    faults: "This prevents bills for these days",
    doubts: "You will have to accept this before you issue bills",
    oldBills: (numbers: string) =>
      `These bills are too old for a later one to make up for their changed values: ${numbers}. Correct them under Bills.`,
    changedBills: (numbers: string) =>
      `The values of these issued bills change: ${numbers}. You can correct them under Bills. Otherwise the next bill makes up for the difference.`,
    nothing: "The file changes no stored value.",
    store: "Import the values",
    done: "The values are imported.",
    ready: "You can now issue or correct the bills for these days.",
  },
};
