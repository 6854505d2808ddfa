/** What happens in the demo's house, however long its past is: its manager uses what the commands use. */

import { randomBytes } from "node:crypto";
import { centOf, centsOf } from "../billing/bills/figures.ts";
import { invoiceBookings } from "../billing/bills/invoice.ts";
import { moveBookings } from "../billing/books/balances.ts";
import type { Bookkeeper } from "../billing/books/bookkeeper.ts";
import { type Books, withSteps } from "../billing/books/books.ts";
import { usageOf } from "../billing/books/usage.ts";
import { planPayments } from "../billing/payments/planPayments.ts";
import { planMoves } from "../billing/planMoves.ts";
import { readBillSettings } from "../config/billSettings.ts";
import { changeTenants } from "../config/tenantsFile.ts";
import type { AccountStep } from "../core/ledger/accounts/accountSteps.ts";
import { holderAt, type Tenancy } from "../core/ledger/accounts/tenancy.ts";
import { shortCoins } from "../core/market/coins.ts";
import { costOf, worthOf } from "../core/market/settle.ts";
import {
  accountNumber,
  accountNumbered,
  HOUSE,
  isTenant,
  type SiteAccount,
} from "../core/market/siteAccount.ts";
import { MAIN_NAME, pointIdOf } from "../core/membership/points.ts";
import { type IntervalIndex, type Wh, wh } from "../core/units.ts";
import { DEMO_PRICES } from "./foundHouse.ts";
import { flatName } from "./madeUpHouse.ts";
import type { PastGateway } from "./pastGateway.ts";
import type { PastMeter } from "./pastMeter.ts";

/** Something at the midnight that begins a day of the past, from 0. @returns what is told of it */
export type Happening = readonly [day: number, act: () => Promise<string | null> | string | null];

export type Stage = {
  readonly past: PastGateway;
  readonly keeper: Bookkeeper;
  readonly flats: number;
  readonly days: number;
  dateOf(day: number): string;
  startOf(day: number): IntervalIndex;
};

const MOVES = 10;
/** Which of the moves are out of the ordinary. */
const ODD_MOVE = { toldLate: [2, 7], afterVacancy: 4, readByEye: 5, unread: 8 } as const;
const MONTH_DAYS = 30.5;
/** Micro-euros: a tenant's advance for a month, and what the supplier asks for a day beside the energy. */
const ADVANCE = 60_000_000n;
const SUPPLIER_DAILY = 450_000n;

/** @returns in order of time */
export function storyOf(stage: Stage): readonly Happening[] {
  const { flats, days } = stage;
  const dayAt = (share: number) => Math.max(1, Math.floor(share * days));
  const first = Array.from({ length: flats }, (_, flat) => tenancyOf(stage, flat, flat + 1, 0));
  const week = Math.min(7, Math.floor(days / 4));
  const happenings: readonly Happening[] = [
    [0, () => move(stage, first, `${flats} tenants move in, and pay an advance each month`)],
    ...Array.from({ length: Math.min(MOVES, flats - 1) }, (_, index) =>
      moveStory(stage, index, dayAt((index + 1) / (MOVES + 2))),
    ).flat(),
    ...Array.from({ length: Math.ceil(days / MONTH_DAYS) }, (_, month) =>
      advances(stage, Math.floor(month * MONTH_DAYS)),
    ),
    [
      dayAt(0.2),
      () =>
        pay(stage, dayAt(0.2), [accountNumbered(1)], -ADVANCE).then(
          () => "the bank takes a payment of 0001 back",
        ),
    ],
    [dayAt(0.3), () => replace(stage, flatName(0))],
    [dayAt(0.7), () => replace(stage, flatName(flats - 1))],
    [dayAt(0.55), () => silence(stage, MAIN_NAME, dayAt(0.55) + week)],
    ...invoiceStory(stage),
  ];
  return happenings.toSorted(([one], [other]) => one - other);
}

function moveStory(stage: Stage, index: number, day: number): readonly Happening[] {
  const { flats, days } = stage;
  const [flat, name] = [index + 1, flatName(index + 1)];
  const later = Math.min(days - 1, day + Math.ceil(days / 20));
  const movesIn = (on: number, remark = "", register: Wh | null = null) => {
    const tenancy = { ...tenancyOf(stage, flat, flats + flat, on), register };
    return move(stage, [tenancy], `${tenancy.account} moves into ${name}${remark}`);
  };
  if (ODD_MOVE.toldLate.some((one) => one === index))
    return [[later, () => movesIn(day, `: told late, it was on ${stage.dateOf(day)}`)]];
  if (index === ODD_MOVE.afterVacancy)
    return [
      [day, () => move(stage, [tenancyOf(stage, flat, 0, day)], `${name} is vacant`)],
      [later, () => movesIn(later)],
    ];
  const hasRoom = day > 1 && day + 1 < days;
  if (!hasRoom || (index !== ODD_MOVE.readByEye && index !== ODD_MOVE.unread))
    return [[day, () => movesIn(day)]];
  const shown = () => wh(meterOf(stage, name).shownAt(stage.startOf(day)).importWh);
  return [
    [day - 1, () => silence(stage, name, day + 1)],
    [
      day,
      () =>
        index === ODD_MOVE.unread
          ? movesIn(day, "; nobody reads the meter")
          : movesIn(day, "; the meter is read by eye", shown()),
    ],
  ];
}

function advances(stage: Stage, day: number): Happening {
  const tenants = () =>
    stage.past.modules.meters
      .map(({ id }) => holderAt(stage.past.state.accounts?.tenancies ?? [], id, stage.startOf(day)))
      .filter(isTenant);
  return [day + 1, () => pay(stage, day, tenants(), ADVANCE).then(() => null)];
}

/** The supplier knows the main meter's display, and nothing of the ledger. */
function invoiceStory(stage: Stage): readonly Happening[] {
  const { keeper, days, startOf } = stage;
  const main = meterOf(stage, MAIN_NAME);
  const before = main.shownAt(startOf(0));
  const invoiced = async () => {
    const { importWh, exportWh } = main.shownAt(startOf(days));
    const [taken, fed] = [importWh - before.importWh, exportWh - before.exportWh];
    const settings = readBillSettings(keeper.place.dataDirectory, {});
    const exact =
      costOf(taken, DEMO_PRICES.supplierSells) -
      worthOf(fed, DEMO_PRICES.supplierBuys) +
      BigInt(days) * SUPPLIER_DAILY;
    const invoice = BigInt(centsOf(exact, settings)) * centOf(settings);
    const books = await keeper.read();
    hand(stage, [
      ...moveBookings(books),
      ...invoiceBookings(usageOf(books, { from: startOf(0), to: startOf(days) }), invoice, settings),
    ]);
    return `the supplier invoices ${shortCoins(invoice)} EUR for ${taken} Wh taken and ${fed} Wh fed in`;
  };
  return [[days, invoiced]];
}

function tenancyOf({ startOf }: Stage, flat: number, account: number, day: number): Tenancy {
  return {
    point: pointIdOf(flatName(flat)),
    account: accountNumbered(account),
    from: startOf(day),
    register: null,
  };
}

async function move(stage: Stage, moves: readonly Tenancy[], told: string): Promise<string> {
  const { keeper } = stage;
  const named = moves
    .filter(({ account }) => account !== HOUSE)
    .map(
      ({ account }) =>
        [
          account,
          { name: `Tenant ${accountNumber(account)}`, address: "1 Example Street, 12345 Exampletown" },
        ] as const,
    );
  await changeTenants(keeper.place.dataDirectory, new Map(named), randomBytes);
  hand(stage, await planMoves(keeper, await booksNow(stage), moves));
  return told;
}

async function pay(
  stage: Stage,
  day: number,
  accounts: readonly SiteAccount[],
  amount: bigint,
): Promise<void> {
  const rows = accounts.map((account, line) => ({ line, account, amount, date: stage.dateOf(day) }));
  hand(
    stage,
    planPayments(await booksNow(stage), rows).flatMap(({ steps }) => steps),
  );
}

async function replace(stage: Stage, name: string): Promise<string> {
  const meter = meterOf(stage, name);
  await stage.past.submit({ kind: "meter-swap", ...meter.replace(stage.past.state.nextInterval) }, meter.id);
  return `${name} gets a new meter`;
}

function silence(stage: Stage, name: string, untilDay: number): string | null {
  if (stage.startOf(untilDay) <= stage.past.state.nextInterval) return null;
  meterOf(stage, name).silentUntil = stage.startOf(untilDay);
  return `the meter of ${name} does not answer until ${stage.dateOf(untilDay)}`;
}

function booksNow({ keeper, past }: Stage): Promise<Books> {
  return keeper.read().then((books) => withSteps(books, past.steps));
}

function hand({ past }: Stage, steps: readonly AccountStep[]): void {
  past.steps.push(...steps);
}

export function meterOf({ past }: Pick<Stage, "past">, name: string): PastMeter {
  const meter = past.modules.meters.find(({ point }) => point.name === name);
  if (meter === undefined) throw new RangeError(`the house has no ${name}`);
  return meter;
}
