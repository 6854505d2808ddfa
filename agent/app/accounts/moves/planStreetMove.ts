/**
 * Plans to give a move in a street its day, and to take that back.
 *
 * @source docs/guides/moves.md, "Give the move its day"
 */

import { isDeepStrictEqual } from "node:util";
import type { Action } from "../../../config/stored/accountsHistory.ts";
import {
  readStreetMoves,
  type StreetMove,
  stageStreetMoves,
} from "../../../config/stored/streetMovesFile.ts";
import { DAY_MS, intervalIndex } from "../../../core/units.ts";
import { msg } from "../../../input/message.ts";
import type { LocalPlan } from "../../plan.ts";
import { EntryError, entered } from "../entryError.ts";
import { streetMoveText, transferText } from "../history/entryTexts.ts";
import { notUndone } from "../history/historyError.ts";
import { localText } from "../site/siteAccounts.ts";
import { intervalOf } from "../site/typedValues.ts";
import type { Household } from "../street/households.ts";
import { isHeld, sumParts } from "../street/periodCharges.ts";
import { householdOf, type StreetAccounts } from "../street/streetAccounts.ts";
import { withMoves } from "../street/tenancies.ts";
import { changeInStreet } from "../street/treasurer.ts";

/** `account` is the household that moved in. Without `former`, it followed the previous one of the same name. */
export type TypedStreetMove = Readonly<Record<"account" | "day", string>> & {
  readonly former?: string | undefined;
};

type MoveAction = Extract<Action, { kind: "street-move" }>;

/** The preview includes the late energy that was settled this long after a move. */
const LATE_MS = 35 * DAY_MS;

/** The preview has a sentence for each effect. @throws EntryError `ENTRY_INVALID`; BillingError `ACCOUNT_UNKNOWN` */
export async function planStreetMove(
  street: StreetAccounts,
  typed: TypedStreetMove,
): Promise<LocalPlan<readonly string[]>> {
  const { households, modules, genesis } = street;
  const next = householdOf(street, typed.account);
  const moves = await readStreetMoves(modules.dataDirectory);
  const before = moves.find((move) => move.next === next.account) ?? null;
  const namesake = households.findLast(({ account, name }) => name === next.name && account < next.account);
  const named = typed.former || before?.former || namesake?.account;
  if (named === undefined) throw invalid("former", msg`no earlier household had the name ${next.name}`);

  const at = entered("day", intervalOf(street, typed.day, modules.nowMs()));
  const after = {
    former: householdOf(street, named).account,
    next: next.account,
    atMs: at * genesis.intervalMs,
  };
  return planChange(street, moves, { kind: "street-move", before, after });
}

/** @throws HistoryError `HISTORY_NOT_UNDONE`; EntryError `ENTRY_INVALID` */
export async function planFormerMove(
  street: StreetAccounts,
  { before, after }: MoveAction,
  undoes: number,
): Promise<LocalPlan<readonly string[]>> {
  const moves = await readStreetMoves(street.modules.dataDirectory);
  const present = moves.find(({ next }) => next === (after ?? before)?.next) ?? null;
  if (!isDeepStrictEqual(present, after))
    throw notUndone(msg`the day of this move has changed since`, msg`undo the later change first`);
  return planChange(street, moves, { kind: "street-move", before: after, after: before, undoes });
}

async function planChange(
  street: StreetAccounts,
  stored: readonly StreetMove[],
  action: MoveAction,
): Promise<LocalPlan<readonly string[]>> {
  const { before, after } = action;
  const others = stored.filter(({ next }) => next !== before?.next);
  if (after !== null) assertPossible(street, others, after);

  const moves = after === null ? others : [...others, after];
  const households = withMoves(street.households, moves, street.genesis.intervalMs);
  const span = changedSpan(street, households, [before, after]);
  assertBillable(street, span.from);

  const isBilled = street.issued.some(({ to }) => to > span.from);
  const preview = [
    streetMoveText(street, action),
    ...(await transfers(street, households, span)),
    ...(isBilled ? [msg`bills for that time are issued, so correct them afterwards`] : []),
  ];
  return {
    preview,
    commit: () => changeInStreet(street)(action, (change) => stageStreetMoves(change, moves)),
  };
}

/** A wrong pair of households would give all of one neighbour's charges to another. */
function assertPossible(street: StreetAccounts, others: readonly StreetMove[], move: StreetMove): void {
  const { intervalMs } = street.genesis;
  const households = withMoves(street.households, others, intervalMs);
  const former = householdOf({ ...street, households }, move.former);
  const next = householdOf({ ...street, households }, move.next);
  if (!former.hasLeft || former.account >= next.account || (former.to ?? 0) > next.from)
    throw invalid("former", msg`account ${move.former} had not left when account ${move.next} joined`);

  const successor = others.find((one) => one.former === move.former)?.next;
  if (successor !== undefined)
    throw invalid("former", msg`account ${successor} already follows account ${move.former}`);

  const at = move.atMs / intervalMs;
  if (at <= former.from)
    throw invalid("day", msg`account ${move.former} moved in only on ${localText(street, former.from)}`);
  if (next.to !== null && at >= next.to)
    throw invalid("day", msg`account ${move.next} moved out again on ${localText(street, next.to)}`);
}

/** One household would be charged without the other being credited, unless the bills of that time can be computed. */
function assertBillable(street: StreetAccounts, since: number): void {
  const starts = street.issued.map(({ from }) => from);
  const first = Math.min(since, ...street.issued.flatMap(({ from, to }) => (to > since ? from : [])));
  if (!isHeld(street, first) || (starts.length > 0 && starts.every((from) => from > since)))
    throw invalid(
      "day",
      msg`the bills for ${localText(street, since)} cannot be computed on this gateway, so enter adjustments instead`,
    );
}

/** Returns the time in which some moves change who pays. */
function changedSpan(
  street: StreetAccounts,
  households: readonly Household[],
  changed: readonly (StreetMove | null)[],
): Readonly<Record<"from" | "to", number>> {
  const { intervalMs } = street.genesis;
  const times = [...street.households, ...households].flatMap(({ account, tenancy }) =>
    (tenancy?.moves ?? [])
      .filter(({ move }) => move.next === account && changed.some((one) => isDeepStrictEqual(one, move)))
      .flatMap(({ move, since }) => [since, move.atMs / intervalMs, tenancy?.undated.from ?? since]),
  );
  return { from: Math.min(...times), to: Math.max(...times) + Math.ceil(LATE_MS / intervalMs) };
}

/** Words by how much the settled charges of each account change. */
async function transfers(
  street: StreetAccounts,
  households: readonly Household[],
  span: Readonly<Record<"from" | "to", number>>,
): Promise<readonly string[]> {
  const period = {
    from: intervalIndex(span.from),
    to: intervalIndex(Math.min(span.to, street.state.nextInterval)),
  };
  if (period.from >= period.to) return [];
  const parts = [...street.households, ...households].map((household) => ({ ...period, household }));
  const { sums } = await sumParts(street, period, parts);
  return households.flatMap(({ account }) => {
    const [old, now] = sums.filter(({ part }) => part.household.account === account);
    const amount = (now?.closing ?? 0n) - (old?.closing ?? 0n);
    return amount === 0n ? [] : transferText({ account, amount }, street.settings);
  });
}

function invalid(field: keyof TypedStreetMove, why: string): EntryError {
  return new EntryError("ENTRY_INVALID", { field, why });
}
