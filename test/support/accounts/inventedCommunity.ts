/** A community in 2027, for tests that call its functions directly. Account 0001 buys at AT1, and 0002 sells at AT2. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { billHash, billJson } from "../../../agent/app/accounts/bills/billFiles.ts";
import { planDecision } from "../../../agent/app/accounts/doubts/planDecision.ts";
import { INTERVAL_MS, openCommunity } from "../../../agent/app/community/community.ts";
import { communityAccounting } from "../../../agent/app/community/communityAccounting.ts";
import { dayNumber } from "../../../agent/app/community/days.ts";
import { planOperatorImport } from "../../../agent/app/community/planOperatorImport.ts";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { monthlyBill } from "./inventedBooks.ts";

export const NOW_MS = Date.parse("2027-06-20");
export const [JANUARY, FEBRUARY, MARCH, APRIL] = [1, 2, 3, 4].map((month) => [
  `2027-0${month}-01`,
  `2027-0${month + 1}-01`,
]);
const SETTINGS = { issuer: "Oak Road", currency: "EUR", buyerPrice: "0.20", sellerPrice: "0.10" };

export function holding(point, from = null, to = null, direction = null) {
  return { point, direction, from, to };
}

/** Gives each list of holdings to a member, from account 0001 on. */
export function membersOf(...lists) {
  return Object.fromEntries(lists.map((holdings, at) => [`000${at + 1}`, { holdings, gateway: null }]));
}

export function daysOf([from, to]) {
  return { from: dayNumber(from), to: dayNumber(to) };
}

export function periodOf([from, to]) {
  return { from: Date.parse(from) / INTERVAL_MS, to: Date.parse(to) / INTERVAL_MS };
}

/** Lists a bill for each pair of dates, from number 1 on. A third element names another account than 0001. */
export function entriesOf(...periods) {
  return periods.map((one, at) => ({
    number: at + 1,
    account: one[2] ?? "0001",
    ...periodOf(one),
    corrects: null,
  }));
}

/** Returns the rows of a plain CSV file with the totals of AT1 and AT2 in kWh. */
export function shared(dates, bought, { sold = bought, quality = "measured" } = {}) {
  return [`AT1,${dates},${bought},,${quality}`, `AT2,${dates},,${sold},${quality}`];
}

export function csvFile(rows, name = "values.csv") {
  return { name, bytes: Buffer.from(["point,from,to,bought,sold,quality", ...rows].join("\n")) };
}

/** Writes a text, or any other value as JSON, and returns the path. */
export function writeIn(directory, name, content) {
  const path = join(directory, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, typeof content === "string" ? content : JSON.stringify(content));
  return path;
}

/** Stores a bill's file, and returns its entry for the list of bills. */
export function storeBill(directory, bill) {
  const { number, account, corrects, figures } = bill;
  const hash = billHash(bill);
  writeIn(directory, `accounts/bills/${hash}.json`, billJson(bill));
  return {
    number,
    account,
    corrects,
    hash,
    from: figures.fromMs / INTERVAL_MS,
    to: figures.toMs / INTERVAL_MS,
  };
}

/** Returns bills of 10.00 for the first months. Each continues the one before, and lists its month's movements. */
export function monthlyBills(count, movements = []) {
  const bills = [];
  for (let month = 1; month <= count; month += 1) {
    const payments = movements
      .filter(({ atMs }) => Date.UTC(2027, month - 1) <= atMs && atMs < Date.UTC(2027, month))
      .map(({ kind, atMs, cents }) => ({ kind, atMs, cents }));
    bills.push(monthlyBill(month, 1_000, { openingCents: bills.at(-1)?.figures.dueCents ?? 0, payments }));
  }
  return bills;
}

/** Returns a payment of account 0001 as a list of payments stores it. */
export function storedPayment(date, cents, more = {}) {
  return {
    kind: "payment",
    account: "0001",
    microCoins: `${cents * 10_000}`,
    date,
    atMs: Date.parse(date),
    ...more,
  };
}

/** Writes the files of a change without an entry in the history, which is faster. */
async function writeStaged(dataDirectory, stage) {
  const files = new Map();
  await stage({ dataDirectory, files });
  for (const [name, content] of files) writeIn(dataDirectory, name, content);
}

/** Runs a test on a new community, whose buyers pay 0.20 and whose sellers receive 0.10 per kWh. */
export function withOakRoad(use) {
  return withTemporaryDirectory(async (root) => {
    const data = join(root, "community");
    /** Opens the accounts. `replaced` takes the place of what is stored. */
    const open = async (replaced = {}) =>
      communityAccounting({ ...(await openCommunity(data, () => NOW_MS)), ...replaced });
    const planBills = async (dates, order = {}) =>
      (await open()).planBills({ period: periodOf(dates), corrects: false, ...order });
    const file = { id: "a".repeat(64), name: "Oak Road", scheme: "at", timeZone: "UTC" };
    const world = {
      root,
      data,
      open,
      planBills,
      setSettings: (more) => writeIn(data, "bill.yaml", { ...SETTINGS, ...more }),
      setMembers: (...lists) =>
        writeIn(data, "accounts/community.json", { ...file, members: membersOf(...lists) }),
      load: async (rows, name = "values.csv") => {
        const accounting = { ...(await open()), change: (_, stage) => writeStaged(data, stage) };
        await (await planOperatorImport(accounting, [csvFile(rows, name)], { isForced: true })).commit();
      },
      /** Issues the bills of a period, and returns the new ones. With `isAccepted`, it first accepts all doubts. */
      bill: async (dates, { isAccepted = false, ...order } = {}) => {
        if (isAccepted) {
          const run = { period: periodOf(dates), corrects: false, ...order };
          await (
            await planDecision(await open(), { order: run, amount: "accept", isAlways: false })
          ).commit();
        }
        const plan = await planBills(dates, order);
        await plan.commit();
        return plan.bills.flatMap(({ standing, bill }) => (standing === "new" ? bill : []));
      },
    };
    world.setSettings({});
    world.setMembers([holding("AT1")], [holding("AT2")]);
    return use(world);
  });
}
