/**
 * The events of the demo building, spread over a history of any length. They use the same functions as the
 * CLI commands.
 */

import { randomBytes } from "node:crypto";
import { centsOf, microCoinsPerCent } from "../../app/accounts/bills/figures.ts";
import { invoiceBookings } from "../../app/accounts/bills/invoice.ts";
import { planMoves } from "../../app/accounts/moves/planMoves.ts";
import { paymentSteps } from "../../app/accounts/payments/sitePayments.ts";
import { moveBookings } from "../../app/accounts/site/balances.ts";
import type { Bookkeeper } from "../../app/accounts/site/bookkeeper.ts";
import { type SiteAccounts, withSteps } from "../../app/accounts/site/siteAccounts.ts";
import { usageOf } from "../../app/accounts/site/usage.ts";
import { readBillSettings } from "../../config/policy/billSettings.ts";
import { changedValuesOf } from "../../config/stored/accountsHistory.ts";
import { changeAccounts } from "../../config/stored/accountsStore.ts";
import { changeTenants } from "../../config/stored/tenantsFile.ts";
import { shortCoins } from "../../core/market/coins.ts";
import { costOf, worthOf } from "../../core/market/settle.ts";
import {
  accountNumber,
  accountNumbered,
  HOUSE,
  isTenant,
  type SiteAccount,
} from "../../core/market/siteAccount.ts";
import { MAIN_NAME, meteringPointIdOf } from "../../core/membership/meteringPoints.ts";
import type { AccountStep } from "../../core/site/accountSteps.ts";
import { holderAt, type Tenancy } from "../../core/site/tenancy.ts";
import { type IntervalIndex, type Wh, wh } from "../../core/units.ts";
import { DEMO_PRICES } from "./createHouse.ts";
import { flatName } from "./demoHouse.ts";
import type { HistoryGateway } from "./historyGateway.ts";
import type { HistoryMeter } from "./historyMeter.ts";

/** An event at the start of a day, counted from 0. Its function returns the line to print, or null. */
export type ScenarioEvent = readonly [day: number, act: () => Promise<string | null> | string | null];

export type Scenario = {
  readonly past: HistoryGateway;
  readonly keeper: Bookkeeper;
  readonly flats: number;
  readonly days: number;
  dateOf(day: number): string;
  startOf(day: number): IntervalIndex;
};

const MOVES = 10;
/** The indexes of the moves that demonstrate special cases. */
const ODD_MOVE = { toldLate: [2, 7], afterVacancy: 4, readByEye: 5 } as const;
const MONTH_DAYS = 30.5;
/** A tenant's monthly advance payment and the supplier's daily standing charge, in micro-euros. */
const ADVANCE = 60_000_000n;
const SUPPLIER_DAILY = 450_000n;

/** Returns the demo's events in chronological order. */
export function scenarioEvents(scenario: Scenario): readonly ScenarioEvent[] {
  const { flats, days } = scenario;
  const dayAt = (share: number) => Math.max(1, Math.floor(share * days));
  const first = Array.from({ length: flats }, (_, flat) => tenancyOf(scenario, flat, flat + 1, 0));
  const week = Math.min(7, Math.floor(days / 4));
  const events: readonly ScenarioEvent[] = [
    [0, () => move(scenario, first, `${flats} tenants move in and pay a monthly advance`)],
    ...Array.from({ length: Math.min(MOVES, flats - 1) }, (_, index) =>
      moveEvents(scenario, index, dayAt((index + 1) / (MOVES + 2))),
    ).flat(),
    ...Array.from({ length: Math.ceil(days / MONTH_DAYS) }, (_, month) =>
      advances(scenario, Math.floor(month * MONTH_DAYS)),
    ),
    [
      dayAt(0.2),
      () =>
        pay(scenario, dayAt(0.2), [accountNumbered(1)], -ADVANCE).then(
          () => "the bank returns a payment from account 0001",
        ),
    ],
    [dayAt(0.3), () => replace(scenario, flatName(0))],
    [dayAt(0.7), () => replace(scenario, flatName(flats - 1))],
    [dayAt(0.55), () => silence(scenario, MAIN_NAME, dayAt(0.55) + week)],
    ...invoiceEvents(scenario),
  ];
  return events.toSorted(([one], [other]) => one - other);
}

function moveEvents(scenario: Scenario, index: number, day: number): readonly ScenarioEvent[] {
  const { flats, days } = scenario;
  const flat = index + 1;
  const name = flatName(index + 1);
  const later = Math.min(days - 1, day + Math.ceil(days / 20));
  const movesIn = (on: number, remark = "", register: Wh | null = null) => {
    const tenancy = { ...tenancyOf(scenario, flat, flats + flat, on), register };
    return move(scenario, [tenancy], `tenant ${tenancy.account} moves into ${name}${remark}`);
  };
  if (ODD_MOVE.toldLate.some((one) => one === index))
    return [[later, () => movesIn(day, ` (reported late; the move was on ${scenario.dateOf(day)})`)]];
  if (index === ODD_MOVE.afterVacancy)
    return [
      [day, () => move(scenario, [tenancyOf(scenario, flat, 0, day)], `${name} becomes vacant`)],
      [later, () => movesIn(later)],
    ];
  const hasSpareDays = day > 1 && day + 1 < days;
  if (!hasSpareDays || index !== ODD_MOVE.readByEye) return [[day, () => movesIn(day)]];
  const shown = () => wh(meterOf(scenario, name).shownAt(scenario.startOf(day)).importWh);
  return [
    [day - 1, () => silence(scenario, name, day + 1)],
    [day, () => movesIn(day, " with a manual meter reading", shown())],
  ];
}

function advances(scenario: Scenario, day: number): ScenarioEvent {
  const tenants = () =>
    scenario.past.modules.meters
      .map(({ id }) => holderAt(scenario.past.state.accounts?.tenancies ?? [], id, scenario.startOf(day)))
      .filter(isTenant);
  return [day + 1, () => pay(scenario, day, tenants(), ADVANCE).then(() => null)];
}

/** Posts the supplier's invoice, which is based on the main meter's registers and not on the ledger. */
function invoiceEvents(scenario: Scenario): readonly ScenarioEvent[] {
  const { keeper, days, startOf } = scenario;
  const main = meterOf(scenario, MAIN_NAME);
  const before = main.shownAt(startOf(0));
  const invoiced = async () => {
    const { importWh, exportWh } = main.shownAt(startOf(days));
    const taken = importWh - before.importWh;
    const fed = exportWh - before.exportWh;
    const settings = readBillSettings(keeper.place.dataDirectory, {});
    const exact =
      costOf(taken, DEMO_PRICES.supplierSells) -
      worthOf(fed, DEMO_PRICES.supplierBuys) +
      BigInt(days) * SUPPLIER_DAILY;
    const invoice = BigInt(centsOf(exact, settings)) * microCoinsPerCent(settings);
    const siteAccounts = await keeper.read();
    queueSteps(scenario, [
      ...moveBookings(siteAccounts),
      ...invoiceBookings(
        usageOf(siteAccounts, { from: startOf(0), to: startOf(days) }),
        invoice,
        "consumption",
        [],
      ),
    ]);
    return `the supplier invoices ${shortCoins(invoice)} EUR (import ${taken} Wh, export ${fed} Wh)`;
  };
  return [[days, invoiced]];
}

function tenancyOf({ startOf }: Scenario, flat: number, account: number, day: number): Tenancy {
  return {
    point: meteringPointIdOf(flatName(flat)),
    account: accountNumbered(account),
    from: startOf(day),
    register: null,
  };
}

async function move(scenario: Scenario, moves: readonly Tenancy[], message: string): Promise<string> {
  const { keeper } = scenario;
  const named = moves
    .filter(({ account }) => account !== HOUSE)
    .map(
      ({ account }) =>
        [
          account,
          { name: `Tenant ${accountNumber(account)}`, address: "1 Example Street, 12345 Exampletown" },
        ] as const,
    );
  const before = await currentAccounts(scenario);
  const values = named.flatMap(([account, tenant]) => changedValuesOf(account, {}, tenant));
  await changeAccounts(
    keeper.place.dataDirectory,
    () => before.state.nextInterval * before.genesis.intervalMs,
    { kind: "recipients", values },
    (change) => changeTenants(change, new Map(named), randomBytes),
  );
  queueSteps(scenario, await planMoves(keeper, before, moves));
  return message;
}

async function pay(
  scenario: Scenario,
  day: number,
  accounts: readonly SiteAccount[],
  amount: bigint,
): Promise<void> {
  const kind = amount > 0n ? "payment" : "bounced";
  const date = scenario.dateOf(day);
  const bookings = accounts.map((account) => ({ kind, account, amount, date }) as const);
  queueSteps(scenario, paymentSteps(await currentAccounts(scenario), bookings));
}

async function replace(scenario: Scenario, name: string): Promise<string> {
  const meter = meterOf(scenario, name);
  await scenario.past.submit(
    { kind: "meter-swap", ...meter.replace(scenario.past.state.nextInterval) },
    meter.id,
  );
  return `the meter of ${name} is replaced`;
}

function silence(scenario: Scenario, name: string, untilDay: number): string | null {
  if (scenario.startOf(untilDay) <= scenario.past.state.nextInterval) return null;
  meterOf(scenario, name).silentUntil = scenario.startOf(untilDay);
  return `the meter of ${name} stops responding until ${scenario.dateOf(untilDay)}`;
}

function currentAccounts({ keeper, past }: Scenario): Promise<SiteAccounts> {
  return keeper.read().then((siteAccounts) => withSteps(siteAccounts, past.steps));
}

function queueSteps({ past }: Scenario, steps: readonly AccountStep[]): void {
  past.steps.push(...steps);
}

export function meterOf({ past }: Pick<Scenario, "past">, name: string): HistoryMeter {
  const meter = past.modules.meters.find(({ point }) => point.name === name);
  if (meter === undefined) throw new RangeError(`the demo building has no metering point named ${name}`);
  return meter;
}
