/** What is at hand of one household and one period: in the blocks, and before them in the volumes of own statements. */

import type { Excerpt } from "../../core/ledger/reports/excerpt.ts";
import { excerptLines, excerptOf } from "../../core/ledger/reports/excerpt.ts";
import type { Period, StatementInput } from "../../core/ledger/reports/statement.ts";
import type { StatementLine } from "../../core/ledger/reports/statementLine.ts";
import type { StreetBook } from "../../core/ledger/reports/streetBook.ts";
import { keysOf, openStreetBook, withBlock, withTrailEntry } from "../../core/ledger/reports/streetBook.ts";
import type { OpenedVolume } from "../../core/ledger/reports/volume.ts";
import { householdBalance, withVolume } from "../../core/ledger/reports/volume.ts";
import type { SettledInterval } from "../../core/ledger/settlement/settledInterval.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { type MemberId, shortName } from "../../core/membership/address.ts";
import { laterInterval } from "../../core/metering/interval.ts";
import { height } from "../../core/units.ts";
import { CliError, usageError } from "../failures/cliError.ts";
import type { ReadBlock } from "../ledger/blocks.ts";
import { readBlocks, stateBefore } from "../ledger/blocks.ts";
import { goneBelow, trailOf, volumeOf, volumesUpTo } from "../ledger/history.ts";
import type { LedgerSource } from "../ledger/source.ts";
import type { WantedPeriod } from "../options/period.ts";

/** What a statement is made of. Its period is the wanted one, or the newest part of it that is here without a gap. */
export type HouseholdLedger = StatementInput & { readonly book: StreetBook; readonly isCut: boolean };

type Ledger = { readonly source: LedgerSource; readonly context: LedgerContext };

/** One household's lines of consecutive blocks, and what its account held before them. */
type Part = Omit<StatementInput, "keys">;

/**
 * @param ledger to read
 * @param name or address of a household
 * @param wanted period
 * @throws CliError `MEMBER_UNKNOWN`, `CLI_USAGE`, `LEDGER_NO_INTERVAL` when nothing of the period is here
 */
export async function householdLedger(
  ledger: Ledger,
  name: string,
  wanted: WantedPeriod,
): Promise<HouseholdLedger> {
  const { source, context } = ledger;
  const head = await source.head();
  const begin = await stateBefore(wanted.from, head, source, context);
  const { book: newest, end } = await whoIsWho(ledger, begin, head?.height ?? 0);
  const household = new Household(newest, shortName(name, context.genesis));
  if (head === null)
    throw usageError("no block is committed yet, so there is nothing to state", "wait for the first block");
  const { firstInterval } = context.genesis;
  const period = { from: wanted.from ?? firstInterval, to: wanted.to ?? end };
  if (period.to <= period.from) throw emptyPeriod(wanted);
  const isInBlocks = begin.height === 0 || period.to > begin.nextInterval;
  const ofBlocks = isInBlocks
    ? [
        await household.partOf(
          begin,
          excerptsOf(readBlocks(source, begin.height + 1, head.height), household.keys),
        ),
      ]
    : [];
  const parts = await withVolumes(ledger, household, { period, base: head.base }, ofBlocks);
  const [first, last] = [parts[0], parts.at(-1)];
  if (first === undefined || last === undefined)
    throw new CliError("LEDGER_NO_INTERVAL", { interval: period.from, ...goneBelow(head.base) });
  const from = first.period.from > Math.max(period.from, firstInterval) ? first.period.from : period.from;
  const to = !isInBlocks && last.period.to < period.to ? last.period.to : period.to;
  return {
    book: household.book,
    keys: household.keys,
    period: { from, to },
    isCut: from !== period.from || to !== period.to,
    found: first.found,
    lines: parts.flatMap(({ lines }) => lines),
    intervals: parts
      .flatMap(({ intervals }) => intervals)
      .filter(({ interval }) => interval >= from && interval < to),
  };
}

function emptyPeriod({ from, to }: WantedPeriod): CliError {
  if (to === null) return usageError("nothing is settled from --from on", "write an earlier --from");
  return from === to
    ? usageError("the period ends where it begins", "--to is left out of it: for one day, name the next")
    : usageError("the period ends before it begins", "write an earlier --from or a later --to");
}

/** A first reading of everything, since a household may have had another key; also finds the interval after the last. */
async function whoIsWho({ source, context }: Ledger, begin: LedgerState, newest: number) {
  let [book, end] = [openStreetBook(context.genesis, begin, context.epochs), begin.nextInterval];
  for await (const { block } of readBlocks(source, begin.height + 1, newest))
    [book, end] = [withBlock(book, block), laterInterval(block.header.to, 1)];
  for await (const { entry } of trailOf(source, height(0), begin.height)) book = withTrailEntry(book, entry);
  return { book, end };
}

/** Goes back from the parts that there are, as far as the period does and the volumes are this household's without a gap. */
async function withVolumes(
  { source, context }: Ledger,
  household: Household,
  { period, base }: { readonly period: Period; readonly base: number },
  later: readonly Part[],
): Promise<readonly Part[]> {
  const parts = [...later];
  const spans = (await volumesUpTo(source, base)).filter(
    ({ from, to }) => from < period.to && to > period.from,
  );
  for (const span of spans.toReversed()) {
    if (span.to !== (parts[0]?.period.from ?? span.to)) break;
    const volume = await volumeOf(source, context, span);
    if (!household.claims(volume)) break;
    parts.unshift(await household.partOf(volume.opening, volume.excerpts));
  }
  return parts;
}

async function* excerptsOf(
  blocks: AsyncIterable<ReadBlock>,
  keys: ReadonlySet<MemberId>,
): AsyncGenerator<Excerpt, void> {
  for await (const { block } of blocks) yield excerptOf(block, keys);
}

/** A household, whose former keys and neighbours become known on the way back. */
class Household {
  book: StreetBook;
  readonly keys: Set<MemberId>;
  readonly #name: string;

  constructor(book: StreetBook, name: string) {
    this.book = book;
    this.keys = new Set(keysOf(book, name));
    this.#name = name;
    if (this.keys.size > 0) return;
    const known = [...new Set([...book.households.values()].map((body) => body.name))].sort().join(", ");
    throw new CliError("MEMBER_UNKNOWN", { member: name, known });
  }

  /** @returns true when the volume is of one of its keys */
  claims(volume: OpenedVolume): boolean {
    this.book = withVolume(this.book, volume);
    for (const key of keysOf(this.book, this.#name)) this.keys.add(key);
    return [...volume.keys].some((key) => this.keys.has(key));
  }

  async partOf(opening: LedgerState, excerpts: AsyncIterable<Excerpt> | Iterable<Excerpt>): Promise<Part> {
    const lines: StatementLine[] = [];
    const intervals: SettledInterval[] = [];
    for await (const excerpt of excerpts) {
      lines.push(...excerptLines(excerpt, this.keys, this.book));
      // Years of readings are not needed for a statement, and long.
      intervals.push(
        ...excerpt.block.body.intervals.map((settled) => ({ ...settled, readings: [], settlement: null })),
      );
    }
    const period = { from: opening.nextInterval, to: laterInterval(opening.nextInterval, intervals.length) };
    return { period, found: householdBalance(opening, this.keys), lines, intervals };
  }
}
