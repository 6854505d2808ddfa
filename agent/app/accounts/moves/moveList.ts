/**
 * Parses a CSV list of tenants, with the days on which they move in and out.
 *
 * @source docs/reference/lists.md
 */

import { HOUSE } from "../../../core/market/siteAccount.ts";
import { holderAt, type Tenancy, withTenancy } from "../../../core/site/tenancy.ts";
import type { IntervalIndex } from "../../../core/units.ts";
import { dateAt, firstOfDate, laterDate } from "../../../input/calendar.ts";
import type { ColumnReport } from "../../../input/columnReport.ts";
import { ConfigError, type ConfigFault } from "../../../input/configError.ts";
import { msg } from "../../../input/message.ts";
import { parseTable, type TableRow, tableFault } from "../../../input/tableFile.ts";
import { type DateOrder, dateReader, type Parsed } from "../../../input/valueParsers.ts";
import { RECIPIENT_HEADINGS, recipientIn } from "../recipientColumns.ts";
import type { OpenAccounts } from "../site/openAccounts.ts";
import { localText, pointName, type SiteAccounts } from "../site/siteAccounts.ts";
import { intervalOf } from "../site/typedValues.ts";
import { readMoveHistory } from "./moveHistory.ts";
import { type Move, parseAccount, parseFlat, type Take, typedMove, typedTenant } from "./typedMove.ts";

const HEADINGS = {
  flat: ["point", "pitch", "berth", "wohnung", "platz"],
  // A column `to` holds the account, unless the list has another column for that.
  to: ["account", "konto"],
  on: ["from", "date", "since", "ab", "datum", "einzug", "move in", "moved in", "start", "von", "mietbeginn"],
  until: ["to", "move out", "moved out", "last day", "end", "auszug", "bis", "mietende"],
  register: ["reading", "zählerstand"],
  ...RECIPIENT_HEADINGS,
  name: ["tenant", "mieter", ...RECIPIENT_HEADINGS.name],
};
/** What the column report calls the columns whose keys are not plain words. */
const MEANINGS: Readonly<Record<string, string>> = {
  to: "account",
  on: "first day",
  until: "last day",
  register: "meter reading",
  firstName: "first name",
  houseNumber: "house number",
};

/** The moves of a list, and how its columns were understood. */
export type MoveList = ColumnReport & { readonly moves: readonly Move[] };

type Site = Pick<OpenAccounts, "siteAccounts" | "nowMs">;
type Row = TableRow<keyof typeof HEADINGS>;
type ReadDate = ReturnType<typeof dateReader>;

/** The end of a tenancy. The next tenant may move in from `last` on, and the flat is vacant from `end` on. */
type MoveOut = Pick<Tenancy, "point" | "account"> & {
  readonly movedIn: IntervalIndex | null;
  readonly last: IntervalIndex;
  readonly end: IntervalIndex;
};

/**
 * Returns the moves of a list. A last day becomes a move to the house's account on the following day, unless the
 * next tenant has moved in by then.
 *
 * @param name the name of the file in messages
 * @throws ConfigError `TABLE_INVALID` with every invalid cell
 */
export async function parseMoveList(
  site: OpenAccounts,
  name: string,
  bytes: Uint8Array,
  order?: DateOrder,
): Promise<MoveList> {
  const { siteAccounts } = site;
  const { rows, columns, guessedEncoding } = parseTable(name, bytes, HEADINGS, ["flat", "to", "on"]);

  // All dates of the file decide together whether the day or the month comes first.
  const readDate = dateReader(
    rows.flatMap(({ cells }) => [cells.on, cells.until]),
    order,
  );

  // Faults are collected, so that the user can correct the whole list at once.
  const faults: ConfigFault[] = [];
  const moves: Move[] = [];
  const movesOut = rows.map((row) => {
    const take = faultRecorder(faults, row.line);
    const isOnlyOut = row.cells.on === "" && row.cells.until !== "";
    const move = isOnlyOut ? null : typedMove(site, textsOf(row), take, readDate);
    if (move !== null && take("flat", unlessTaken(moves, move, row.cells.flat))) moves.push(move);
    const isOut = row.cells.until !== "" && (isOnlyOut || move !== null);
    const out = isOut ? moveOutOf(site, row, move?.from ?? null, take, readDate) : null;
    return { take, out, tenant: isOnlyOut ? leavingTenantOf(row, take) : {} };
  });

  // Last days are judged after all moves in, because a later row may fill the flat.
  const tenancies = moves.reduce(withTenancy, (await readMoveHistory(site)).meant);
  const endings = movesOut.flatMap(({ take, out, tenant }) => {
    const vacancy = out && take("last day", vacancyAfter(siteAccounts, tenancies, out));
    return out && vacancy ? [...restated(tenancies, out, tenant), ...vacancy] : [];
  });

  if (faults.length > 0) throw new ConfigError("TABLE_INVALID", name, faults);
  const named = columns.map(({ heading, readAs }) => ({ heading, readAs: MEANINGS[readAs ?? ""] ?? readAs }));
  return { moves: [...moves, ...endings], columns: named, guessedEncoding };
}

function faultRecorder(faults: ConfigFault[], line: number): Take {
  return (field, read) => {
    if ("value" in read) return read.value;
    faults.push(tableFault(line, field, read.message, read.fix));
    return null;
  };
}

function textsOf({ cells, written }: Row): Parameters<typeof typedMove>[1] {
  return { ...cells, ...recipientIn(written) };
}

function unlessTaken(moves: readonly Move[], move: Move, flat: string): Parsed<Move> {
  return moves.some(({ point, from }) => point === move.point && from === move.from)
    ? {
        message: msg`${flat} has another move at the same time`,
        fix: msg`keep only the row of the tenant who moves in`,
      }
    : { value: move };
}

/** Reads the name and the forwarding address from a row that has a last day but no first day. */
function leavingTenantOf(row: Row, take: Take): Move["tenant"] {
  if (row.cells.register !== "")
    take("register", {
      message: msg`is the reading on a first day, which this row does not have`,
      fix: msg`give it in a row of the next tenant, or of the account vacant`,
    });
  return typedTenant(textsOf(row), take);
}

/** Repeats the tenancy that ends, so that the tenant's details are checked and stored as for any move. */
function restated(
  tenancies: readonly Tenancy[],
  { point, account, last }: MoveOut,
  tenant: Move["tenant"],
): readonly Move[] {
  const held = tenancies.findLast(
    (one) => one.point === point && one.account === account && one.from <= last,
  );
  return held === undefined || Object.keys(tenant).length === 0 ? [] : [{ ...held, register: null, tenant }];
}

/** A tenancy includes the whole of its last day or month, unless the cell also gives a time. */
function moveOutOf(
  { siteAccounts, nowMs }: Site,
  { cells }: Row,
  movedIn: IntervalIndex | null,
  take: Take,
  readDate: ReadDate,
): MoveOut | null {
  const { time, genesis } = siteAccounts;
  const point = take("flat", parseFlat(siteAccounts, cells.flat));
  const account = take("account", parseAccount(cells.to));
  const named = take("last day", intervalOf(siteAccounts, cells.until, nowMs(), readDate));
  if (point === null || account === null || named === null) return null;
  const hasTime = /\d:\d\d/.test(cells.until) && !/[T ]0?0:00(:00)?$/.test(cells.until);
  if (hasTime) return { point, account, movedIn, last: named, end: named };
  const date = dateAt(time, named * genesis.intervalMs, /^\d{4}-\d\d$/.test(cells.until) ? "month" : "day");
  const end = firstOfDate(time, laterDate(date, 1), genesis.intervalMs);
  const last = firstOfDate(time, dateAt(time, (end - 1) * genesis.intervalMs), genesis.intervalMs);
  return { point, account, movedIn, last, end };
}

/** Returns the move that leaves the flat vacant, or no move if somebody else has the flat by then. */
function vacancyAfter(
  siteAccounts: SiteAccounts,
  tenancies: readonly Tenancy[],
  { point, account, movedIn, last, end }: MoveOut,
): Parsed<readonly Move[]> {
  if (movedIn !== null && end <= movedIn)
    return { message: msg`is before the first day`, fix: msg`check both days` };
  const holders = [last - 1, last].map((at) => holderAt(tenancies, point, at));
  // The next tenant may take over on the last day, but a vacancy must not shorten that day.
  const isVacant = holders[1] === HOUSE && account !== HOUSE && last < end;
  if (isVacant || !holders.includes(account))
    return {
      message: msg`is ${localText(siteAccounts, last)}, when ${pointName(siteAccounts, point)} belongs to account ${holders[1]} and not to ${account}`,
      fix: isVacant
        ? msg`to extend a tenancy that has a last day, add a row that begins on the first vacant day`
        : msg`check the last day, and the first day of the next tenant`,
    };
  const isHandedOver = tenancies.some(
    (one) => one.point === point && one.account !== account && last <= one.from && one.from <= end,
  );
  const isRenewed = tenancies.some((one) => one.point === point && one.from === end);
  if (isHandedOver || isRenewed || account === HOUSE) return { value: [] };
  return { value: [{ point, account: HOUSE, from: end, register: null, tenant: {} }] };
}
