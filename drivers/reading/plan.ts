/** Plans the smallest number of reads that cover a set of registers within the meter's limits. */
import type { MeterDefinition } from "../definition/definition.ts";
import {
  type IdentityPlace,
  isMeterRegister,
  isReadAtOnce,
  placeCount,
  type RegisterPlace,
  type RegisterTable,
  termsOf,
} from "../definition/register.ts";

/** One request for `count` registers of `table`, starting at `address`. */
export type RegisterRead = {
  readonly table: RegisterTable;
  readonly address: number;
  readonly count: number;
};

/** A meter's limits on reads. */
export type ReadLimits = Pick<MeterDefinition, "maxRegistersPerRead" | "maxGapRegisters" | "readsInPairs">;

/** A read and the register values in its response. */
export type AnsweredRead = { readonly read: RegisterRead; readonly words: readonly number[] };

/**
 * A range of registers that must be fetched in one read. If `isAlone` is set, the read must contain nothing
 * else.
 */
type RegisterRange = RegisterRead & { readonly isAlone: boolean };

/**
 * Merges registers into the fewest reads. Within each table, registers are merged in address order as long as
 * the read stays within the meter's length and gap limits. Registers that must be read alone are not merged,
 * and a value is read together with its scale factor.
 *
 * @param places the registers to read, in any order; `defineMeter` ensures that each fits into one read
 * @returns reads that cover every location, ordered by table and address
 */
export function planReads(limits: ReadLimits, places: readonly IdentityPlace[]): readonly RegisterRead[] {
  const ranges = places.flatMap(rangesOf);

  // The two tables have different function codes, so no read can span both.
  return (["input", "holding"] as const).flatMap((table) => {
    const ofTable = ranges.filter((range) => range.table === table);
    const merged = mergeReads(
      limits,
      ofTable.filter(({ isAlone }) => !isAlone).map((range) => alignedRead(limits, range)),
    );
    return [...merged, ...distinct(ofTable.filter(({ isAlone }) => isAlone).map(readOf))];
  });
}

/** Returns whether a read fetches a location completely, and on its own if that is required. */
export function covers(read: RegisterRead, place: IdentityPlace): boolean {
  return rangesOf(place).every((range) => holds(read, range));
}

/**
 * Extracts the words of one value from the responses, in the order in which `decodeRegister` expects them.
 * Returns null if a response is missing.
 */
export function wordsOf(answers: readonly AnsweredRead[], place: IdentityPlace): readonly number[] | null {
  const words: number[] = [];
  const ranges = rangesOf(place);
  const terms: readonly IdentityPlace[] = isMeterRegister(place) ? termsOf(place) : [place];

  // A term is taken from a response that holds its whole range, so a value and its scale factor date from one moment.
  for (const term of terms) {
    const range = ranges.find((candidate) => contains(candidate, { ...term, count: placeCount(term) }));
    const answer = answers.find(({ read }) => range !== undefined && holds(read, range));
    if (answer === undefined) return null;

    const start = term.address - answer.read.address;
    words.push(...answer.words.slice(start, start + placeCount(term)));
  }
  return words;
}

function rangesOf(place: IdentityPlace): readonly RegisterRange[] {
  const isAlone = place.readAlone === true;
  const { table } = place;
  const terms: readonly (IdentityPlace | RegisterPlace)[] = isMeterRegister(place) ? termsOf(place) : [place];

  if (!isMeterRegister(place) || !isReadAtOnce(place))
    return terms.map((term) => ({ table, address: term.address, count: placeCount(term), isAlone }));

  // The parts could change between two reads, so the range spans them all, with any registers in between.
  const address = Math.min(...terms.map((term) => term.address));
  const end = Math.max(...terms.map((term) => term.address + placeCount(term)));
  return [{ table, address, count: end - address, isAlone }];
}

function holds(read: RegisterRead, range: RegisterRange): boolean {
  return range.isAlone ? read.address === range.address && read.count === range.count : contains(read, range);
}

function contains(outer: RegisterRead, inner: RegisterRead): boolean {
  return (
    outer.table === inner.table &&
    outer.address <= inner.address &&
    inner.address + inner.count <= outer.address + outer.count
  );
}

function alignedRead(limits: ReadLimits, range: RegisterRange): RegisterRead {
  const end = range.address + range.count;
  if (!limits.readsInPairs) return readOf(range);
  const address = range.address - (range.address % 2);
  return { table: range.table, address, count: end + (end % 2) - address };
}

function readOf({ table, address, count }: RegisterRange): RegisterRead {
  return { table, address, count };
}

function distinct(reads: readonly RegisterRead[]): readonly RegisterRead[] {
  return [...new Map(reads.map((read) => [`${read.address} ${read.count}`, read])).values()];
}

function mergeReads(limits: ReadLimits, reads: readonly RegisterRead[]): readonly RegisterRead[] {
  const merged: RegisterRead[] = [];
  for (const read of [...reads].sort((a, b) => a.address - b.address)) {
    const last = merged.at(-1);
    const joined = last === undefined ? null : join(limits, last, read);
    if (joined === null) merged.push(read);
    else merged[merged.length - 1] = joined;
  }
  return merged;
}

function join(limits: ReadLimits, left: RegisterRead, right: RegisterRead): RegisterRead | null {
  const leftEnd = left.address + left.count;
  if (right.address - leftEnd > limits.maxGapRegisters) return null;
  const count = Math.max(leftEnd, right.address + right.count) - left.address;
  return count > limits.maxRegistersPerRead ? null : { table: left.table, address: left.address, count };
}
