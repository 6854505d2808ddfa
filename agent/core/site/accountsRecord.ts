/** The part of the ledger state that describes a site's accounts, apart from their balances. */
import { type Cbor, coins, count, list, tuple } from "../codec.ts";
import { DAY_MS, type IntervalIndex, type MicroCoins, microCoins } from "../units.ts";
import { type Cashier, cashierDecoder, cborCashier } from "./accountSteps.ts";
import { cborTenancy, type Tenancy, tenancyDecoder } from "./tenancy.ts";

/** The cashier's totals for one UTC day. Days are counted from 1970. */
export type Till = { readonly day: number; readonly taken: MicroCoins; readonly transactions: number };

/** A site's tenancies, bill count and cashier. */
export type AccountsRecord = {
  /**
   * Current and future tenancies, and past ones that late energy may still fall into. Sorted by metering
   * point, then time.
   */
  readonly tenancies: readonly Tenancy[];
  /** The number of bills issued so far. */
  readonly bills: number;
  readonly cashier: Cashier | null;
  readonly till: Till;
};

/** The accounts of a site before the first step. */
export const NO_ACCOUNTS: AccountsRecord = {
  tenancies: [],
  bills: 0,
  cashier: null,
  till: { day: 0, taken: microCoins(0n), transactions: 0 },
};

/** The most tenancies in the state: 16 for each metering point of the largest site. */
export const MAX_TENANCIES = 1_024;

/**
 * Limits the cashier to half of the transactions that a day's blocks take from one signer. The cashier shares
 * the GridAdmin's sequence numbers, so without this limit a stolen key could prevent its own removal.
 */
const CASHIER_TRANSACTIONS_PER_INTERVAL = 2;

type AccountsFacts = { readonly accounts?: AccountsRecord; readonly nextInterval: IntervalIndex };

/** Returns the cashier's totals for the UTC day of the next interval. */
export function tillOf({ accounts = NO_ACCOUNTS, nextInterval }: AccountsFacts, intervalMs: number): Till {
  const day = Math.floor((nextInterval * intervalMs) / DAY_MS);
  return accounts.till.day === day ? accounts.till : { ...NO_ACCOUNTS.till, day };
}

/**
 * Returns the key that may currently sign as cashier. Returns undefined if there is no cashier, or if it has
 * reached its daily number of transactions.
 */
export function cashierKeyOf(state: AccountsFacts, intervalMs: number): Uint8Array | undefined {
  const hasTurn =
    tillOf(state, intervalMs).transactions * intervalMs < CASHIER_TRANSACTIONS_PER_INTERVAL * DAY_MS;
  return hasTurn ? state.accounts?.cashier?.key : undefined;
}

/** Encodes a site's accounts for the ledger state. */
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
