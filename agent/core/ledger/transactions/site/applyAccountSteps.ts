/**
 * Validates a site's tenancy changes, transfers and bills, and applies them to the state.
 *
 * @source docs/reference/protocol/site-accounts.md
 */

import { issueMoney, type Money } from "../../../market/accounts.ts";
import { coinsWithUnit, shortCoins } from "../../../market/coins.ts";
import { currencyOf } from "../../../market/policy.ts";
import { HOUSE, isSiteAccount, isTenant, MAX_SITE_ACCOUNTS } from "../../../market/siteAccount.ts";
import type { MemberId } from "../../../membership/address.ts";
import { meteringPointIdOf } from "../../../membership/meteringPoints.ts";
import {
  type AccountStep,
  type AccountSteps,
  type Booking,
  bookingPostings,
  CASH,
} from "../../../site/accountSteps.ts";
import { type AccountsRecord, MAX_TENANCIES, NO_ACCOUNTS, tillOf } from "../../../site/accountsRecord.ts";
import { type Tenancy, withTenancy } from "../../../site/tenancy.ts";
import { microCoins } from "../../../units.ts";
import { accept, reject, type Verdict } from "../../../verdict.ts";
import { type LedgerContext, rosterWithPendingChange } from "../../state/context.ts";
import type { LedgerState } from "../../state/state.ts";
import type { TransactionContent } from "../../state/transaction.ts";

/** The reasons for which an `accounts` transaction has no effect. */
export type AccountsRefusal =
  | "TENANCY_NO_FLAT"
  | "BOOK_RANGE"
  | "BILL_NUMBER"
  | "CASHIER_NOT_PAYMENT"
  | "CASHIER_OVER_DAILY"
  | "ACCOUNTS_FULL";

type WithAccounts = LedgerState & { readonly accounts: AccountsRecord };
/** The site's flats, including those in a pending roster change. */
type Flats = ReadonlySet<MemberId>;
type Applied = Verdict<WithAccounts, AccountsRefusal>;

/**
 * Applies all steps of a transaction, or none if any is refused.
 *
 * @param state the state after the block's intervals
 * @param content the steps, whose signature is already verified
 */
export function applyAccountSteps(
  { genesis }: LedgerContext,
  state: LedgerState,
  { byCashier, steps }: AccountSteps,
): Applied {
  const { points = [] } = rosterWithPendingChange(state);
  const flats = new Set(
    points.flatMap(({ kind, name }) => (kind === "flat" ? [meteringPointIdOf(name)] : [])),
  );
  const before = { ...state, accounts: state.accounts ?? NO_ACCOUNTS };
  let after: Applied = byCashier ? withTakings(before, steps, genesis.intervalMs) : accept(before);
  for (const step of steps) if (after.kind === "accept") after = withStep(after.value, step, flats);
  return after.kind === "accept" ? pruned(after.value, flats) : after;
}

/**
 * Counts a cashier's transaction towards its daily number, whether or not it took effect. Other transactions
 * leave the state unchanged.
 */
export function countCashierTransaction(
  { genesis }: LedgerContext,
  state: LedgerState,
  content: TransactionContent,
): LedgerState {
  if (!isByCashier(content) || state.accounts === undefined) return state;
  const till = tillOf(state, genesis.intervalMs);
  return {
    ...state,
    accounts: { ...state.accounts, till: { ...till, transactions: till.transactions + 1 } },
  };
}

/** Returns true if a transaction claims to be signed by a site's cashier. */
export function isByCashier(content: TransactionContent): boolean {
  return content.kind === "accounts" && content.byCashier;
}

function withTakings(state: WithAccounts, steps: readonly AccountStep[], intervalMs: number): Applied {
  const till = tillOf(state, intervalMs);
  let taken: bigint = till.taken;
  for (const step of steps) {
    if (step.kind !== "book" || step.reason !== "payment" || step.from !== CASH || !isTenant(step.to))
      return reject("CASHIER_NOT_PAYMENT");
    taken += step.amount;
  }
  const daily = state.accounts.cashier?.daily ?? 0n;
  if (taken > daily)
    return reject("CASHIER_OVER_DAILY", `${shortCoins(taken)} of ${coinsWithUnit(daily, currencyOf(state))}`);
  return changed(state, { till: { ...till, taken: microCoins(taken) } });
}

function withStep(state: WithAccounts, step: AccountStep, flats: Flats): Applied {
  const { tenancies, bills } = state.accounts;
  switch (step.kind) {
    case "tenancy":
      return mayBeHeld(flats, tenancies, step)
        ? changed(state, { tenancies: withTenancy(tenancies, step) })
        : reject("TENANCY_NO_FLAT", step.point);
    case "book":
      return withBooking(state, step);
    case "bill": {
      const isNext = step.number === bills + 1 && step.corrects !== 0 && (step.corrects ?? 0) <= bills;
      return isNext
        ? changed(state, { bills: step.number })
        : reject("BILL_NUMBER", `${step.number} after ${bills}`);
    }
    case "cashier":
      return changed(state, { cashier: step.cashier });
    default:
      return step satisfies never;
  }
}

/**
 * Returns true if an account may hold a metering point. Only flats can be rented, but the house can also take
 * back a point that is no longer a flat.
 */
function mayBeHeld(flats: Flats, tenancies: readonly Tenancy[], { point, account }: Tenancy): boolean {
  return flats.has(point) || (account === HOUSE && tenancies.some((one) => one.point === point));
}

function withBooking(state: WithAccounts, booking: Booking): Applied {
  let money: Money | null = booking.amount === 0n || booking.from === booking.to ? null : state.money;
  for (const { account, amount } of bookingPostings(booking))
    money = money && issueMoney(money, account, amount);
  return money === null ? reject("BOOK_RANGE", `${booking.amount}`) : accept({ ...state, money });
}

/**
 * Drops the tenancies into which no late energy can fall any more, and checks the limits on tenancies and
 * accounts. The accounts of the remaining tenancies count as open, because only those can get a first balance
 * from a charge.
 */
function pruned(state: WithAccounts, flats: Flats): Applied {
  const tenancies = state.accounts.tenancies.filter(({ point, account, from }, index, all) => {
    const oldest = state.members.get(point)?.coverage.gaps[0]?.from ?? state.nextInterval;
    const next = all[index + 1];
    if (next?.point === point) return next.from > oldest;
    return from > oldest || account !== HOUSE || flats.has(point);
  });
  const open = new Set([
    HOUSE,
    ...[...state.money.accounts.keys()].filter(isSiteAccount),
    ...tenancies.map(({ account }) => account),
  ]);
  return tenancies.length > MAX_TENANCIES || open.size > MAX_SITE_ACCOUNTS
    ? reject("ACCOUNTS_FULL")
    : changed(state, { tenancies });
}

function changed(state: WithAccounts, part: Partial<AccountsRecord>): Applied {
  return accept({ ...state, accounts: { ...state.accounts, ...part } });
}
