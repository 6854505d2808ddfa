/** `edso explain`: traces one line of a statement back to the raw Modbus frames that it is based on. */

import { Command } from "commander";
import type { ExplainedLine, ReadingProof } from "../../api/printed/statement.ts";
import { AppError, usageError } from "../../app/failures/appError.ts";
import { withLaterHouseholds } from "../../app/ledger/laterHouseholds.ts";
import { readBlocks } from "../../app/ledger/reader/blocks.ts";
import { archiveError, missingBlockError } from "../../app/ledger/reader/failures.ts";
import { finalBlock } from "../../app/ledger/reader/finalBlock.ts";
import { archivesUpTo, readArchive } from "../../app/ledger/reader/history.ts";
import { firstState, snapshotBefore } from "../../app/ledger/reader/states.ts";
import type { LedgerSource } from "../../app/ledger/source.ts";
import { DIFFERENCE_TEXTS } from "../../app/statements/differenceText.ts";
import { type PricingTerms, pricingOf } from "../../app/statements/pricing.ts";
import { readingProof } from "../../app/statements/readingProof.ts";
import { statementLineView } from "../../app/statements/view.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import type { Block } from "../../core/ledger/blocks/block.ts";
import { blockHash } from "../../core/ledger/blocks/block.ts";
import { isBound } from "../../core/ledger/blocks/bodyTree.ts";
import { isSpread, lateEnergyIn } from "../../core/ledger/final/lateEnergy.ts";
import { withArchive } from "../../core/ledger/reports/archive.ts";
import { bookedPostings, chargeSides } from "../../core/ledger/reports/coinLines.ts";
import { type Difference, type FinalBlock, finalLines } from "../../core/ledger/reports/difference.ts";
import { refWithin } from "../../core/ledger/reports/filteredBlock.ts";
import { isInclusionProofValid } from "../../core/ledger/reports/inclusionProof.ts";
import { formatLineRef, type LineRef, parseLineRef, SECTIONS } from "../../core/ledger/reports/lineRef.ts";
import {
  openStreetHistory,
  type StreetHistory,
  supplierFuelIn,
  withBlock,
  withPrices,
} from "../../core/ledger/reports/streetHistory.ts";
import type { SettledInterval } from "../../core/ledger/settlement/settledInterval.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { isNamedAccount, type Posting } from "../../core/market/accounts.ts";
import { accountNumber } from "../../core/market/siteAccount.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { SignedReading } from "../../core/metering/reading.ts";
import { withLedger } from "../ledger/ledger.ts";
import { streetTerms } from "../ledger/streetTerms.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { configuredName } from "../shared/options/gatewayOption.ts";
import { timeOf } from "../shared/options/period.ts";
import { wrapped } from "../shared/terminal/text.ts";
import { explainedText } from "./explainedLine.ts";

type Flags = GatewayFlags & { readonly json?: boolean; readonly timeZone?: string };

/** The members and the signed readings that a reference points to. */
type Fact = { readonly members: readonly MemberId[]; readonly readings: readonly SignedReading[] };

/** A block, or this household's inclusion proof for it, with the reference adjusted to that content. */
type Found = Pick<ExplainedLine["block"], "isBound" | "isDropped"> & {
  readonly block: FinalBlock;
  readonly ref: LineRef;
  readonly book: StreetHistory;
};

export function explainCommand(dependencies: CliDependencies): Command {
  return withGateway(new Command())
    .argument("<reference>", "reference of a line in `edso statement`")
    .option(
      "--time-zone <zone>",
      "time zone of the tariff times (default: the street's, or else this computer's)",
    )
    .option("--json", "print as JSON")
    .action((reference: string, flags: Flags) => explainLine(reference, flags, dependencies));
}

async function explainLine(text: string, flags: Flags, dependencies: CliDependencies): Promise<void> {
  const ref = parseLineRef(text);
  if (ref === null)
    throw usageError(
      `${text} is not a valid line reference`,
      "use a reference from `edso statement`, such as 12-359083579-t0",
    );
  const self = configuredName(flags, dependencies);
  await withLedger(flags, "agent-first", dependencies, async (source, context) => {
    const { currency, timeZone } = await streetTerms({ source, context }, dependencies.terminal);
    const time = timeOf(flags, dependencies, "local", timeZone);
    const found = await blockAt(source, context, ref);
    const { book } = found;
    const fact =
      ref.section === SECTIONS.difference
        ? differenceFact(found, context.genesis.intervalMs)
        : factOf(found.block, found.ref);
    if (fact === null) throw new AppError("LINE_UNKNOWN", { reference: text, height: ref.height });
    const proofs = fact.readings.map((signed) =>
      readingProof({ source, verify: dependencies.verify, book, self }, found.block.header, signed),
    );
    const explained = explainedLine(text, found, fact, await Promise.all(proofs), {
      ...context,
      time,
      currency,
    });
    dependencies.terminal.out(
      flags.json === true
        ? `${JSON.stringify(explained)}\n`
        : wrapped(explainedText(explained), dependencies.terminal.columns),
    );
    throwIfInvalid(explained);
  });
}

async function blockAt(source: LedgerSource, context: LedgerContext, ref: LineRef): Promise<Found> {
  const head = await source.head();
  const { height: newest = 0, base = 0 } = head ?? {};
  if (base > 0 && ref.height <= base) return inclusionProofAt(source, context, ref, base);
  if (ref.height <= newest) {
    const ledger = { source, context };
    const first = await firstState(ledger, head);
    const begin = (await snapshotBefore(ledger, ref.height, first)) ?? first;
    const opened = openStreetHistory(context.genesis, first, context.epochs);
    let book = withPrices(await withLaterHouseholds(ledger, opened, first, begin.height), begin);
    for await (const { block } of readBlocks(source, begin.height + 1, ref.height)) {
      book = withBlock(book, block);
      if (block.header.height !== ref.height) continue;
      const final = ref.section === SECTIONS.difference ? await finalBlock(ledger, block) : block;
      return { block: final, ref, book, isBound: isBound(block), isDropped: false };
    }
  }
  throw new AppError("LEDGER_NO_BLOCK", { height: ref.height, newestHeight: newest });
}

async function inclusionProofAt(
  source: LedgerSource,
  context: LedgerContext,
  ref: LineRef,
  base: number,
): Promise<Found> {
  const range = (await archivesUpTo(source, base)).find(
    ({ first, last }) => first <= ref.height && ref.height <= last,
  );
  if (range === undefined) throw await missingBlockError(source, ref.height);
  const archive = await readArchive(source, context, range);
  const inclusionProof = archive.inclusionProofs[ref.height - range.first];
  const within = inclusionProof === undefined ? null : refWithin(inclusionProof, ref);
  if (inclusionProof === undefined || within === null) throw await missingBlockError(source, ref.height);
  if (!isInclusionProofValid(inclusionProof)) throw archiveError(range, "VOLUME_UNPROVEN");
  const book = withArchive(openStreetHistory(context.genesis, archive.opening, context.epochs), archive);
  return { block: inclusionProof.block, ref: within, book, isBound: true, isDropped: true };
}

function differenceAt({ block, ref }: Pick<Found, "block" | "ref">): Difference | undefined {
  return block.final?.differences.find((one) => formatLineRef(one.ref) === formatLineRef(ref));
}

/** A difference follows from the block's readings whose late energy covers its interval. */
function differenceFact(found: Found, intervalMs: number): Fact | null {
  const difference = differenceAt(found);
  if (difference === undefined) return null;
  const { member, cause, interval } = difference;
  const causes = lateEnergyIn(found.block, intervalMs)
    .filter((late) => cause === "neighbour-reading" || late.member === member)
    .filter(
      ({ since, from, to }) => (isSpread(since, to, intervalMs) ? since : from) <= interval && interval <= to,
    );

  const { late, intervals } = found.block.body;
  const all = [...late.map(({ signed }) => signed), ...intervals.flatMap((one) => one.readings)];
  const readings = all.filter(({ reading }) => causes.some(({ content }) => content === reading.content));
  return { members: [member], readings };
}

function factOf({ body }: Block, { section, interval, place }: LineRef): Fact | null {
  if (section === "c") {
    const entry = body.late[place];
    if (entry === undefined || entry.signed.reading.interval !== interval) return null;
    return { members: [entry.correction.member], readings: [entry.signed] };
  }
  if (section === "x") {
    const settled = body.transactions[place];
    if (settled?.closed !== undefined) return { members: [settled.closed.correction.member], readings: [] };
    const paid = settled?.refusal === null ? bookedPostings(settled.signed.transaction.content) : [];
    const members = holdersOf(paid);
    return members.length === 0 ? null : { members, readings: [] };
  }
  const settled = body.intervals.find((candidate) => candidate.interval === interval);
  if (settled === undefined) return null;
  const members =
    section === "p"
      ? holdersOf(
          (settled.charges ?? [])
            .filter(({ account }) => accountNumber(account) === place)
            .flatMap(chargeSides),
        )
      : section === "t"
        ? partiesOf(settled, place)
        : holderIn(entriesIn(settled, section), place);
  if (members.length === 0) return null;
  return { members, readings: settled.readings.filter(({ reading }) => members.includes(reading.member)) };
}

function holdersOf(postings: readonly Posting[]): readonly MemberId[] {
  return [
    ...new Set(postings.flatMap(({ account }) => (isNamedAccount(account) ? [] : [account as MemberId]))),
  ];
}

function partiesOf({ outcome }: SettledInterval, place: number): readonly MemberId[] {
  const trade = outcome.trades[place];
  return trade === undefined ? [] : [trade.from, trade.to];
}

function entriesIn({ outcome, adjustments = [], grid }: SettledInterval, section: LineRef["section"]) {
  if (section === "g") return grid?.rewards ?? [];
  return section === "a" ? adjustments : outcome.residuals;
}

function holderIn(entries: readonly { readonly member: MemberId }[], place: number): readonly MemberId[] {
  return entries.slice(place, place + 1).map(({ member }) => member);
}

function explainedLine(
  reference: string,
  { block, ref, book, ...status }: Found,
  { members }: Fact,
  readings: readonly ReadingProof[],
  { genesis, time, currency }: Omit<PricingTerms, "book">,
): ExplainedLine {
  const nameOf = (member: MemberId) => book.households.get(member)?.name ?? member;
  const lines = members.flatMap((member) =>
    finalLines(block, new Set([member]), supplierFuelIn(book))
      .filter((line) => formatLineRef(line.ref) === formatLineRef(ref))
      .map((line) => ({
        member: nameOf(member),
        ...statementLineView(line, book, genesis.intervalMs),
        reference,
      })),
  );
  const difference = differenceAt({ block, ref });
  const { height, dso, term } = block.header;
  return {
    schema: "edso.explain/1",
    reference,
    ...(currency !== null && { currency }),
    block: { height, blockHash: blockHash(block.header), dso: nameOf(dso), term, ...status },
    lines,
    pricing: difference
      ? { policyVersion: null, correction: null, why: [DIFFERENCE_TEXTS[difference.cause].why] }
      : pricingOf(block, ref, { book, genesis, time, currency }),
    readings,
  };
}

/**
 * Throws if a hash, a signature or the frames failed verification. It runs after the explanation is printed,
 * because a user who is looking for the fault needs to see it.
 */
function throwIfInvalid({ block, readings }: ExplainedLine): void {
  const { height } = block;
  if (!block.isBound)
    throw new AppError("LEDGER_DAMAGED", {
      height,
      reason: "BODY_OTHER",
      why: `height ${height}: BODY_OTHER`,
    });
  const forged = readings.find(({ isSignatureValid }) => !isSignatureValid);
  if (forged !== undefined) {
    const why = `height ${height}: the reading from ${forged.member} has an invalid signature`;
    throw new AppError("LEDGER_DAMAGED", { height, reason: "BAD_SIGNATURE", why });
  }
  const changed = readings.find(({ frames }) => frames.verdict === "differ");
  if (changed !== undefined) throw new AppError("FRAMES_DIFFER", { interval: changed.interval, height });
}
