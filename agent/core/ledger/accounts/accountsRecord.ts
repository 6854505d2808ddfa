/** What the state holds of a site's accounts, beside their money. */
import { type Cbor, coins, count, list, tuple } from "../../codec.ts";
import { type IntervalIndex, type MicroCoins, microCoins } from "../../units.ts";
import { type Cashier, cashierDecoder, cborCashier } from "./accountSteps.ts";
import { cborTenancy, type Tenancy, tenancyDecoder } from "./tenancy.ts";

/** What the cashier did on one day of UTC, counted from 1970. */
export type Till = { readonly day: number; readonly taken: MicroCoins; readonly transactions: number };

/** Tenancies, bills and the cashier. */
export type AccountsRecord = {
  /** By point, then time: those in force, those to come, and those that late energy may still fall into. */
  readonly tenancies: readonly Tenancy[];
  /** How many were issued. */
  readonly bills: number;
  readonly cashier: Cashier | null;
  readonly till: Till;
};

/** Before the first step. */
export const NO_ACCOUNTS: AccountsRecord = {
  tenancies: [],
  bills: 0,
  cashier: null,
  till: { day: 0, taken: microCoins(0n), transactions: 0 },
};

/** Sixteen for each point of the largest site. */
export const MAX_TENANCIES = 1_024;

/** Half of what a day's blocks take from one signer, so that a stolen key cannot keep the GridAdmin from taking it back. */
const CASHIER_TURNS_PER_INTERVAL = 2;
const DAY_MS = 86_400_000;

type AccountsFacts = { readonly accounts?: AccountsRecord; readonly nextInterval: IntervalIndex };

/** @param state any @param intervalMs of the site @returns the till of the day of its next interval */
export function tillOf({ accounts = NO_ACCOUNTS, nextInterval }: AccountsFacts, intervalMs: number): Till {
  const day = Math.floor((nextInterval * intervalMs) / DAY_MS);
  return accounts.till.day === day ? accounts.till : { ...NO_ACCOUNTS.till, day };
}

/** @param state any @param intervalMs of the site @returns the key that may sign as cashier now; undefined for none */
export function cashierKeyOf(state: AccountsFacts, intervalMs: number): Uint8Array | undefined {
  const hasTurn = tillOf(state, intervalMs).transactions * intervalMs < CASHIER_TURNS_PER_INTERVAL * DAY_MS;
  return hasTurn ? state.accounts?.cashier?.key : undefined;
}

/** @param record any @returns its place in a state */
export function cborAccountsRecord({ tenancies, bills, cashier, till }: AccountsRecord): Cbor {
  return [tenancies.map(cborTenancy), bills, cborCashier(cashier), [till.day, till.taken, till.transactions]];
}

/** Decoder of {@link cborAccountsRecord}. */
export function accountsRecordDecoder(value: unknown): AccountsRecord {
  const [tenancies, bills, cashier, [day, taken, transactions]] = tuple(
    list(tenancyDecoder, MAX_TENANCIES),
    count(),
    cashierDecoder,
    tuple(count(), coins, count()),
  )(value);
  return { tenancies, bills, cashier, till: { day, taken, transactions } };
}
