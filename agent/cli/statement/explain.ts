/** `edso explain`: from one line of a statement back to the raw Modbus frames that it rests on. */
import { Command } from "commander";
import type { Block } from "../../core/ledger/blocks/block.ts";
import { blockHash } from "../../core/ledger/blocks/block.ts";
import { isBound } from "../../core/ledger/blocks/bodyTree.ts";
import { refWithin } from "../../core/ledger/reports/excerpt.ts";
import { formatLineRef, type LineRef, parseLineRef } from "../../core/ledger/reports/lineRef.ts";
import { isExcerptBound } from "../../core/ledger/reports/provenExcerpt.ts";
import { statementLines } from "../../core/ledger/reports/statementLine.ts";
import { openStreetBook, type StreetBook, supplierFuelIn } from "../../core/ledger/reports/streetBook.ts";
import { withVolume } from "../../core/ledger/reports/volume.ts";
import type { SettledInterval } from "../../core/ledger/settlement/settledInterval.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { SignedReading } from "../../core/metering/reading.ts";
import type { CliDependencies } from "../dependencies.ts";
import { CliError, usageError } from "../failures/cliError.ts";
import { bookedBlocks, noBlock } from "../ledger/blocks.ts";
import { frameText } from "../ledger/frames.ts";
import { volumeOf, volumeRefused, volumesUpTo } from "../ledger/history.ts";
import { withLedger } from "../ledger/ledger.ts";
import type { LedgerSource } from "../ledger/source.ts";
import { type GatewayFlags, nameOf, withGateway } from "../options/gatewayOption.ts";
import { coinsText } from "../terminal/text.ts";
import { type FramesVerdict, type MeterProof, type ReadingProof, readingProof } from "./readingProof.ts";
import { type StatementLineView, statementLineView } from "./view.ts";

type Flags = GatewayFlags & { readonly json?: boolean };

/** What a reference stands for. */
type Fact = { readonly members: readonly MemberId[]; readonly readings: readonly SignedReading[] };

/** A block or the own excerpt of it, and the reference as it is there. */
type Found = Pick<ExplainedLine["block"], "isBound" | "isDropped"> & {
  readonly block: Block;
  readonly ref: LineRef;
  readonly book: StreetBook;
};

/** A line, explained. */
type ExplainedLine = {
  readonly schema: "edso.explain/1";
  readonly reference: string;
  readonly block: {
    readonly height: number;
    readonly blockHash: string;
    readonly dso: string;
    readonly term: number;
    /** False when the header commits to another body: then nothing below counts. */
    readonly isBound: boolean;
    /** True when only this household's part of it is kept. */
    readonly isDropped: boolean;
  };
  /** The same fact as each household's statement has it: of a trade the seller's and the buyer's. */
  readonly lines: readonly (Omit<StatementLineView, "balanceMicroCoins"> & { readonly member: string })[];
  readonly readings: readonly ReadingProof[];
};

const FRAMES: Readonly<Record<FramesVerdict, string>> = {
  equal: "kept here, and their SHA-256 is what the reading signs",
  differ: "NOT those that were signed: somebody has changed the files",
  "not-kept": "not kept any more",
  "kept-by-its-gateway": "kept by its own gateway only: ask there for the same reference",
  none: "none: this reading rests on the registers of those around it",
};

export function explainCommand(dependencies: CliDependencies): Command {
  return withGateway(new Command("explain"))
    .argument("<reference>", "of a line, as `edso statement` prints it")
    .description(
      "walk from a line of a statement to the trade, the positions, the signed readings and the raw frames",
    )
    .option("--json", "print it as JSON")
    .action((reference: string, flags: Flags) => explainLine(reference, flags, dependencies));
}

function explainedText({ reference, block, lines, readings }: ExplainedLine): string {
  return [
    `${reference}`,
    `  block    ${block.height}, proposed by ${block.dso} in term ${block.term}, hash ${block.blockHash}`,
    `           ${block.isBound ? "its hash commits to what follows; `edso ledger verify` checks the votes" : "its hash does NOT commit to what follows"}`,
    ...(block.isDropped
      ? ["           it is dropped: kept is this household's part with its proof, and no neighbour's reading"]
      : []),
    ...lines.flatMap(lineText),
    ...readings.flatMap(readingText),
    "",
  ].join("\n");
}

async function explainLine(text: string, flags: Flags, dependencies: CliDependencies): Promise<void> {
  const ref = parseLineRef(text);
  if (ref === null)
    throw usageError(
      `${text} is no reference of a line`,
      "take one from `edso statement`, such as 12-359083579-t0",
    );
  const self = nameOf(flags, dependencies);
  await withLedger(flags, "agent-first", dependencies, async (source, context) => {
    const found = await blockAt(source, context, ref);
    const { book } = found;
    const fact = factOf(found.block, found.ref);
    if (fact === null) throw new CliError("LINE_UNKNOWN", { reference: text, height: ref.height });
    const proofs = fact.readings.map((signed) =>
      readingProof({ source, verify: dependencies.verify, book, self }, found.block.header, signed),
    );
    const explained = explainedLine(text, found, fact, await Promise.all(proofs), context);
    dependencies.terminal.out(
      flags.json === true ? `${JSON.stringify(explained)}\n` : explainedText(explained),
    );
    refuseFalse(explained);
  });
}

async function blockAt(source: LedgerSource, context: LedgerContext, ref: LineRef): Promise<Found> {
  const { height: newest = 0, base = 0 } = (await source.head()) ?? {};
  if (base > 0 && ref.height <= base) return excerptAt(source, context, ref, base);
  if (ref.height <= newest)
    for await (const { book, block } of bookedBlocks(source, context, ref.height))
      if (block.header.height === ref.height)
        return { block, ref, book, isBound: isBound(block), isDropped: false };
  throw new CliError("LEDGER_NO_BLOCK", { height: ref.height, newestHeight: newest });
}

async function excerptAt(
  source: LedgerSource,
  context: LedgerContext,
  ref: LineRef,
  base: number,
): Promise<Found> {
  const span = (await volumesUpTo(source, base)).find(
    ({ first, last }) => first <= ref.height && ref.height <= last,
  );
  if (span === undefined) throw await noBlock(source, ref.height);
  const volume = await volumeOf(source, context, span);
  const excerpt = volume.excerpts[ref.height - span.first];
  const within = excerpt === undefined ? null : refWithin(excerpt, ref);
  if (excerpt === undefined || within === null) throw await noBlock(source, ref.height);
  if (!isExcerptBound(excerpt)) throw volumeRefused(span, "VOLUME_UNPROVEN");
  const book = withVolume(openStreetBook(context.genesis, volume.opening), volume);
  return { block: excerpt.block, ref: within, book, isBound: true, isDropped: true };
}

function factOf({ body }: Block, { section, interval, place }: LineRef): Fact | null {
  if (section === "c") {
    const entry = body.late[place];
    if (entry === undefined || entry.signed.reading.interval !== interval) return null;
    return { members: [entry.correction.member], readings: [entry.signed] };
  }
  if (section === "x") {
    const settled = body.transactions[place];
    const content = settled?.signed.transaction.content;
    const isIssued = settled?.refusal === null && content?.kind === "issue";
    return isIssued ? { members: [content.to], readings: [] } : null;
  }
  const settled = body.intervals.find((candidate) => candidate.interval === interval);
  if (settled === undefined) return null;
  const members = section === "t" ? partiesOf(settled, place) : residualOf(settled, place);
  if (members.length === 0) return null;
  return { members, readings: settled.readings.filter(({ reading }) => members.includes(reading.member)) };
}

function partiesOf({ outcome }: SettledInterval, place: number): readonly MemberId[] {
  const trade = outcome.trades[place];
  return trade === undefined ? [] : [trade.from, trade.to];
}

function residualOf({ outcome }: SettledInterval, place: number): readonly MemberId[] {
  const residual = outcome.residuals[place];
  return residual === undefined ? [] : [residual.member];
}

function explainedLine(
  reference: string,
  { block, ref, book, ...standing }: Found,
  { members }: Fact,
  readings: readonly ReadingProof[],
  { genesis }: LedgerContext,
): ExplainedLine {
  const nameOf = (member: MemberId) => book.households.get(member)?.name ?? member;
  const lines = members.flatMap((member) =>
    statementLines(block, new Set([member]), supplierFuelIn(book))
      .filter((line) => formatLineRef(line.ref) === formatLineRef(ref))
      .map((line) => ({
        member: nameOf(member),
        ...statementLineView(line, book, genesis.intervalMs),
        reference,
      })),
  );
  const { height, dso, term } = block.header;
  return {
    schema: "edso.explain/1",
    reference,
    block: { height, blockHash: blockHash(block.header), dso: nameOf(dso), term, ...standing },
    lines,
    readings,
  };
}

/** Printed all the same: whoever looks for a fault wants to see it. */
function refuseFalse({ block, readings }: ExplainedLine): void {
  const { height } = block;
  if (!block.isBound)
    throw new CliError("LEDGER_DAMAGED", {
      height,
      reason: "BODY_OTHER",
      why: `height ${height}: BODY_OTHER`,
    });
  const forged = readings.find(({ isSignatureValid }) => !isSignatureValid);
  if (forged !== undefined) {
    const why = `height ${height}: the reading of ${forged.member} has no right signature`;
    throw new CliError("LEDGER_DAMAGED", { height, reason: "BAD_SIGNATURE", why });
  }
  const changed = readings.find(({ frames }) => frames.verdict === "differ");
  if (changed !== undefined) throw new CliError("FRAMES_DIFFER", { interval: changed.interval, height });
}

function lineText(line: ExplainedLine["lines"][number]): readonly string[] {
  const energy = [
    ...(line.receivedWh === 0 ? [] : [`received ${line.receivedWh} Wh`]),
    ...(line.givenWh === 0 ? [] : [`gave ${line.givenWh} Wh`]),
  ].join(", ");
  const fuels = line.fuels.map(({ fuel, wh }) => `${fuel} ${wh} Wh`).join(", ");
  const price =
    line.priceMicroCoinsPerKwh === null
      ? "no price in force"
      : `${coinsText(line.priceMicroCoinsPerKwh)} coins/kWh`;
  const parts = [
    `amount ${coinsText(line.amountMicroCoins)}`,
    ...(line.feeMicroCoins === "0" ? [] : [`fee ${coinsText(line.feeMicroCoins)}`]),
    ...(line.carbonMicroCoins === "0" ? [] : [`carbon ${coinsText(line.carbonMicroCoins)}`]),
  ].join(", ");
  return [
    `  ${line.member}: ${line.kind}${line.counterparty === null ? "" : `, ${line.counterparty}`}; interval ${line.interval} from ${line.start}`,
    `           ${[energy, fuels, line.kind === "issued" ? "" : price].filter((part) => part !== "").join("; ")}`,
    `           account ${coinsText(line.changeMicroCoins)} coins: ${parts}`,
  ];
}

function readingText(reading: ReadingProof): readonly string[] {
  const { member, sequence, boot, time, kind, framesHash, frames } = reading;
  const energy =
    reading.positionWh === null
      ? kind
      : `E_G ${reading.generatedWh} Wh − E_C ${reading.consumedWh} Wh = ${reading.positionWh} Wh`;
  return [
    `  reading of ${member}: ${energy}`,
    `           sequence ${sequence}, boot ${boot}, clock ${time}, signature ${reading.isSignatureValid ? "valid" : "NOT valid"}`,
    ...reading.meters.map(meterText),
    `           frames ${FRAMES[frames.verdict]}`,
    ...(framesHash === null ? [] : [`           SHA-256 ${framesHash}`]),
    ...frames.kept.flatMap(frameText).map((text) => `         ${text}`),
  ];
}

function meterText({ serial, role, fuel, startWh, endWh }: MeterProof): string {
  const what = fuel === null ? role : `${role}, ${fuel}`;
  return `           meter ${serial} (${what}): ${startWh.join(" / ")} → ${endWh.join(" / ")} Wh`;
}
