/** Gives a request the payments, orders and bank rows that it needs, without reading those of all years. */

import { isAgentError } from "../../core/errors.ts";
import { DAY_MS } from "../../core/units.ts";
import { byAccount, type Records, type Since } from "../accounts/books/accountRecords.ts";
import { EARLY_PAYMENT_MS } from "../accounts/books/linkOrders.ts";
import type { Movement } from "../accounts/books/movement.ts";
import type { MoneyRecords } from "../accounts/books/openItems.ts";
import { listVersions, readMovements } from "./communityPayments.ts";
import type { StoredRecords } from "./openRecordsFile.ts";
import { numbersOf, readRecordFiles } from "./recordFiles.ts";
import { type RecordsPlace, updateRecords } from "./updateRecords.ts";

/** Orders are read from this long before a time, so that its first payments name their orders. */
const ORDER_LEAD_MS = 100 * DAY_MS;

export class MemberRecords {
  readonly #place: RecordsPlace;
  #stored: Promise<StoredRecords> | undefined;

  constructor(place: RecordsPlace) {
    this.#place = place;
  }

  /** @throws BillingError `SEPA_RECORD_DAMAGED`; FileError */
  async since(since: Since): Promise<Records> {
    const { accounts, batches } = await this.#open();
    const closedFrom = new Map(
      [...accounts].flatMap(([account, { fromMs }]) =>
        since(account) < fromMs ? [[account, since(account) - ORDER_LEAD_MS] as const] : [],
      ),
    );
    const readOf = await this.#read(closedFrom);
    const of = (account: string) => {
      const open = accounts.get(account);
      const fromMs = closedFrom.get(account);
      return open && fromMs !== undefined ? joined(open, readOf(account), fromMs) : (open ?? readOf(account));
    };
    return { batches, of };
  }

  /** Like {@link since}, for the payments alone. Damaged SEPA files or bank rows do not hide them. */
  async movementsOf(since: Since): Promise<(account: string) => readonly Movement[]> {
    const records = await this.since(since).catch(nullIfDamaged);
    return records === null ? byAccount(await this.movements(0)) : (account) => records.of(account).movements;
  }

  /** Returns all members' payments from a time on, and possibly earlier ones. @throws FileError */
  async movements(fromMs: number): Promise<readonly Movement[]> {
    const { dataDirectory } = this.#place;
    const stored = fromMs > 0 ? await this.#open().catch(nullIfDamaged) : null;
    const lists: (readonly Movement[])[] = [];
    for (const number of numbersOf(await listVersions(dataDirectory)))
      if ((stored?.listsEndMs[number - 1] ?? fromMs) >= fromMs)
        lists.push(await readMovements(dataDirectory, number));
    return lists.flat();
  }

  #open(): Promise<StoredRecords> {
    this.#stored ??= updateRecords(this.#place);
    return this.#stored;
  }

  async #read(fromMsOf: ReadonlyMap<string, number>): Promise<(account: string) => MoneyRecords> {
    const { sources, listsEndMs, batches } = await this.#open();
    const firstMs = Math.min(...fromMsOf.values()) - EARLY_PAYMENT_MS;
    const files = {
      lists: numbersOf(listsEndMs).filter((number) => (listsEndMs[number - 1] ?? 0) >= firstMs),
      batches: batches.flatMap(({ number, createdMs }) => (createdMs >= firstMs ? number : [])),
      years: Object.keys(sources.rows).filter((year) => Date.UTC(Number(year) + 1) >= firstMs),
    };
    const since: Since = (account) => fromMsOf.get(account) ?? Number.POSITIVE_INFINITY;
    return readRecordFiles(this.#place.dataDirectory, files, since);
  }
}

/** Puts the open records from before a time in front of all records since. */
function joined(open: MoneyRecords, later: MoneyRecords, fromMs: number): MoneyRecords {
  const paidFromMs = fromMs - EARLY_PAYMENT_MS;
  const movements = [...open.movements.filter(({ atMs }) => atMs < paidFromMs), ...later.movements];
  return {
    ...later,
    movements: movements.sort((one, other) => Number.parseInt(one.id, 10) - Number.parseInt(other.id, 10)),
    orders: [...open.orders.filter(({ batch }) => batch.createdMs < fromMs), ...later.orders],
    bankRows: [...open.bankRows.filter(({ date }) => Date.parse(date) < paidFromMs), ...later.bankRows],
  };
}

/** For a caller that can do without the open records. */
export function nullIfDamaged(error: unknown): null {
  if (isAgentError(error)) return null;
  throw error;
}
