/**
 * Relates a site's moves to the history of its accounts.
 *
 * The ledger cannot delete a tenancy. A withdrawn move therefore stays there with the account that precedes it, and only
 * the history tells it from a move that was meant.
 */

import { isDeepStrictEqual } from "node:util";
import { entriesAfter, type RecordedMoves } from "../../../config/stored/accountsHistory.ts";
import type { SiteAccount } from "../../../core/market/siteAccount.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import { holderAt, type Tenancy, withTenancy } from "../../../core/site/tenancy.ts";
import { intervalIndex, wh } from "../../../core/units.ts";
import type { OpenAccounts } from "../site/openAccounts.ts";
import { eventsOf, type SiteAccounts } from "../site/siteAccounts.ts";

export type RecordedMove = RecordedMoves["moves"][number];
export type Holder = RecordedMove["after"];
type Place = Pick<RecordedMove, "point" | "from">;

/** A move to make, or to withdraw if `after` is null. */
export type MoveChange = Omit<RecordedMove, "before">;

export class MoveHistory {
  /** The tenancies without the withdrawn ones. */
  readonly meant: readonly Tenancy[];
  readonly #withdrawn: readonly Tenancy[];

  constructor(tenancies: readonly Tenancy[], withdrawn: readonly Tenancy[]) {
    this.meant = tenancies.filter((one) => !withdrawn.includes(one));
    this.#withdrawn = withdrawn;
  }

  /** Returns who moves in at a place and time, or null if nobody does. */
  holderOf(place: Place): Holder {
    const found = this.meant.find((one) => isSamePlace(one, place));
    return found === undefined ? null : holderIn(found);
  }

  /** Returns the tenancies that make the changes. Withdrawn moves of the same flats follow them. */
  tenanciesFor(changes: readonly MoveChange[]): readonly Tenancy[] {
    const following = this.#withdrawn
      .filter((place) => changes.some(({ point }) => point === place.point))
      .filter((place) => !changes.some((one) => isSamePlace(one, place)))
      .map(({ point, from }) => ({ point, from, after: null }));
    let all = this.meant;
    return [...changes, ...following]
      .sort((one, other) => one.from - other.from)
      .map(({ point, from, after }) => {
        const tenancy = {
          point: point as MemberId,
          from: intervalIndex(from),
          account: (after?.account as SiteAccount | undefined) ?? holderAt(all, point as MemberId, from - 1),
          register: after?.register ? wh(BigInt(after.register)) : null,
        };
        all = withTenancy(all, tenancy);
        return tenancy;
      });
  }
}

/** @throws FileError `CLI_FILE_UNREADABLE` */
export async function readMoveHistory({
  siteAccounts: { tenancies },
  store,
}: OpenAccounts): Promise<MoveHistory> {
  const idle = tenancies.filter((one) => isIdle(tenancies, one));
  const entries = idle.length === 0 ? [] : await entriesAfter(store.dataDirectory, 0);
  const recorded = entries.flatMap(
    ({ action }) => (action.kind === "recipients" && action.moved?.moves) || [],
  );
  // An entry is stored before its transaction is sent, so the newest one may never have reached the ledger.
  const withdrawn = idle.filter((one) => recorded.find((move) => isMadeBy(one, move))?.after === null);
  return new MoveHistory(tenancies, withdrawn);
}

/** Returns false if the ledger has refused the moves, or has never received them. */
export function areOnLedger(siteAccounts: SiteAccounts, { height, lastSent }: RecordedMoves): boolean {
  // A move from before the accounts begin has another time in them.
  if (lastSent === null || lastSent.from < siteAccounts.since) return true;
  return eventsOf(siteAccounts, "tenancy").some(
    (event) => event.height > height && isMadeBy(event, lastSent),
  );
}

export function holderIn({ account, register }: Pick<Tenancy, "account" | "register">): NonNullable<Holder> {
  return { account, register: register === null ? null : `${register}` };
}

function isIdle(tenancies: readonly Tenancy[], { point, from, account, register }: Tenancy): boolean {
  return register === null && holderAt(tenancies, point, from - 1) === account;
}

function isMadeBy(tenancy: Tenancy, move: MoveChange): boolean {
  return (
    isSamePlace(tenancy, move) && (move.after === null || isDeepStrictEqual(move.after, holderIn(tenancy)))
  );
}

function isSamePlace(one: Place, other: Place): boolean {
  return one.point === other.point && one.from === other.from;
}
