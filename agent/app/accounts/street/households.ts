/**
 * Lists the households that a street has ever had, and gives each an account number. The numbers follow the
 * membership history, which is kept permanently, so every gateway computes the same ones.
 *
 * @source docs/reference/bills.md, "Accounts"
 */

import type { StreetMove } from "../../../config/stored/streetMovesFile.ts";
import { readRosterHistoryEntry } from "../../../core/ledger/chain/rosterHistoryEntry.ts";
import {
  openStreetHistory,
  withRosterChange,
  withState,
} from "../../../core/ledger/reports/streetHistory.ts";
import {
  genesisState,
  type LedgerContext,
  rosterWithPendingChange,
} from "../../../core/ledger/state/context.ts";
import type { LedgerState } from "../../../core/ledger/state/state.ts";
import { ACTIVE_AFTER } from "../../../core/ledger/transactions/applyRosterChange.ts";
import { accountNumbered, type SiteAccount } from "../../../core/market/siteAccount.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import { enrolledMember } from "../../../core/membership/enrolment.ts";
import { baseHeight } from "../../../core/membership/epoch.ts";
import type { RosterChange } from "../../../core/membership/rosterDelta.ts";
import { height } from "../../../core/units.ts";
import { msg } from "../../../input/message.ts";
import { headerAt } from "../../ledger/reader/blocks.ts";
import { rosterHistoryOf } from "../../ledger/reader/history.ts";
import type { LedgerStates } from "../../ledger/reader/states.ts";
import type { StateSource } from "../../ledger/source.ts";
import { BillingError } from "../billingError.ts";

/** A present or former member of a street. A new key does not make a new household, but a new admission does. */
export type Household = {
  readonly account: SiteAccount;
  /** The name of its home in the roster. A successor may have the same name. */
  readonly name: string;
  /** All keys that it has had. */
  readonly keys: ReadonlySet<MemberId>;
  /** The key to which a payment is posted. */
  readonly member: MemberId;
  /** The interval from which it is a member, if each block settled one interval while it joined. */
  readonly from: number;
  /** Like `from`, but for the end. It is null for a member, and for a lost home until {@link withLostHomes} sets it. */
  readonly to: number | null;
  readonly hasLeft: boolean;
  /** Present if a recovery has declared it lost. */
  readonly isLost?: true;
  /** Present if a move in its home has a day. That day then is its `from` or its `to`. */
  readonly tenancy?: Tenancy;
};

/** What the dated moves of its home make a household pay for. */
type Tenancy = {
  /** It pays for the home's energy of the intervals `[from, to)`. An end without a dated move is infinite. */
  readonly from: number;
  readonly to: number;
  /** The keys of the home's other households. */
  readonly otherKeys: ReadonlySet<MemberId>;
  /** All dated moves of the home, each with the intervals `[since, until)` whose payer it can change. */
  readonly moves: readonly { readonly move: StreetMove; readonly since: number; readonly until: number }[];
  /** The household as the ledger has it. */
  readonly undated: Household;
};

type Membership = { readonly keys: MemberId[]; readonly from: number; to: number | null };

/**
 * Returns the households as of a state, in the order of their account numbers.
 *
 * @throws BillingError `BOOKS_UNREADABLE` if the membership history is damaged or incomplete
 */
export async function readHouseholds(
  source: Pick<StateSource, "history">,
  context: LedgerContext,
  state: LedgerState,
): Promise<readonly Household[]> {
  const { genesis } = context;
  let names = openStreetHistory(genesis, genesisState(context));
  const memberships = genesis.members.map(
    ({ body }): Membership => ({ keys: [enrolledMember(body)], from: genesis.firstInterval, to: null }),
  );
  for await (const stored of rosterHistoryOf(source, height(0), state.height)) {
    const read = readRosterHistoryEntry(stored.entry);
    if (read.kind !== "accept") throw new BillingError("BOOKS_UNREADABLE", { height: stored.height });
    names = read.value.changes.reduce(withRosterChange, names);
    for (const change of read.value.changes)
      applyChange(memberships, change, read.value.header.to + ACTIVE_AFTER);
  }
  const known = new Set(memberships.flatMap(({ keys }) => keys));
  if ([...state.members.keys()].some((member) => !known.has(member)))
    throw new BillingError("BOOKS_UNREADABLE", {
      why: msg`the membership history does not list every member`,
    });
  const { households } = withState(names, state);
  const removed = new Set(rosterWithPendingChange(state).removed);
  return memberships.map(({ keys, from, to }, index) => {
    const member = (keys.findLast((key) => state.members.has(key)) ?? keys.at(-1)) as MemberId;
    return {
      account: accountNumbered(index + 1),
      name: households.get(member)?.name ?? member,
      keys: new Set(keys),
      member,
      from,
      to,
      hasLeft: keys.every((key) => removed.has(key)),
    };
  });
}

/** Ends each lost home's membership at the start of its recovery's epoch, which the membership history does not record. */
export function withLostHomes(
  households: readonly Household[],
  { context, source, base }: LedgerStates,
): Promise<readonly Household[]> {
  const ended = households.map(async (household): Promise<Household> => {
    const { keys, from, to, hasLeft } = household;
    const epoch = context.epochs.find(({ recovery }) => recovery?.lost.some((key) => keys.has(key)));
    if (epoch === undefined || !hasLeft || to !== null) return household;

    // Without that block, the membership has ended before every time that this gateway can bill.
    const last = baseHeight(epoch);
    const end = last <= base.height ? base.nextInterval : (await headerAt(source, last)).to + 1;
    return { ...household, to: Math.max(from, end), isLost: true };
  });
  return Promise.all(ended);
}

function applyChange(memberships: Membership[], change: RosterChange, activeFrom: number): void {
  if (change.kind === "admit")
    memberships.push({ keys: [enrolledMember(change.enrolment.body)], from: activeFrom, to: null });
  if (change.kind !== "rekey" && change.kind !== "revoke") return;
  const changed = memberships.find(({ keys }) => keys.includes(change.member));
  if (changed === undefined) return;
  if (change.kind === "rekey") changed.keys.push(enrolledMember(change.enrolment.body));
  else changed.to = activeFrom;
}
