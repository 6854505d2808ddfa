/** Sums what a household traded with each other account while its statement lines are read. */
import type { AccountId } from "../../market/accounts.ts";
import type { Provenance } from "../../market/provenance.ts";
import { changeOf, type StatementLine } from "./statementLine.ts";

/** Energy in Wh and money in micro-coins, from the household's point of view. */
export type NeighbourSum = {
  /** The fuels of the energy that the household bought. */
  readonly fuels: readonly Provenance[];
  readonly received: bigint;
  readonly given: bigint;
  readonly change: bigint;
  /**
   * The newest line with this account, as a height and a position among that block's lines. Used for sorting.
   */
  readonly newest: readonly [height: number, place: number];
};

/** The sums by account. Names are known only after the last statement archive is read. */
export type NeighbourSums = Map<AccountId, NeighbourSum>;

/** Adds the lines of one block. Blocks may come in any order. */
export function addToNeighbours(sums: NeighbourSums, lines: readonly StatementLine[]): void {
  for (const [place, line] of lines.entries()) {
    if (line.counterparty === null) continue;
    addNeighbourSum(sums, line.counterparty, {
      fuels: line.kind === "bought" ? line.fuels.map(([fuel]) => fuel) : [],
      received: line.received,
      given: line.given,
      change: changeOf(line),
      newest: [line.ref.height, place],
    });
  }
}

/** Adds a line, or the sums of other blocks. */
export function addNeighbourSum(sums: NeighbourSums, account: AccountId, added: NeighbourSum): void {
  const before = sums.get(account);
  sums.set(account, before === undefined ? added : joined(before, added));
}

/** Returns the accounts sorted by their newest line, oldest first. */
export function oldestFirst(sums: NeighbourSums): readonly (readonly [AccountId, NeighbourSum])[] {
  return [...sums].sort(
    ([, { newest: one }], [, { newest: other }]) => one[0] - other[0] || one[1] - other[1],
  );
}

function joined(before: NeighbourSum, added: NeighbourSum): NeighbourSum {
  return {
    fuels: [...before.fuels, ...added.fuels.filter((fuel) => !before.fuels.includes(fuel))],
    received: before.received + added.received,
    given: before.given + added.given,
    change: before.change + added.change,
    newest: added.newest[0] >= before.newest[0] ? added.newest : before.newest,
  };
}
