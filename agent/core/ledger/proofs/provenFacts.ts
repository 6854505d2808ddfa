/** What a proof says, as JSON can say it: energy in Wh, money in micro-coins as text, members by their addresses. */
import { type Hash, ZERO_HASH } from "../../hash.ts";
import { formatAddress, gridAdminIdOf } from "../../membership/address.ts";
import type { GenesisBody } from "../../membership/genesis.ts";
import type { Reading } from "../../metering/reading.ts";
import { blockHash } from "../blocks/block.ts";
import { isTrade } from "../reports/lineRef.ts";
import { changeOf, type LineKind, type StatementLine, statementLines } from "../reports/statementLine.ts";
import type { SettledInterval } from "../settlement/settledInterval.ts";
import type { Proof } from "./proofFile.ts";
import { periodOfReading, readingsIn, recordsIn } from "./shownFacts.ts";

/** The block that holds a fact, and the time that it is of, in Unix ms. */
type Placed = { readonly height: number; readonly fromMs: number; readonly toMs: number };

/** A signed reading; its energy is null unless it was measured. */
export type ProvenReading = Placed & {
  readonly member: string;
  readonly kind: Reading["content"]["kind"];
  readonly generatedWh: number | null;
  readonly consumedWh: number | null;
  readonly meters: readonly { readonly startWh: readonly number[]; readonly endWh: readonly number[] }[];
};

/** A line of a statement. */
export type ProvenLine = Placed & {
  readonly kind: LineKind;
  readonly counterparty: string | null;
  readonly receivedWh: number;
  readonly givenWh: number;
  readonly priceMicroCoinsPerKwh: string | null;
  /** With fee and carbon; null for a trade whose money is not in the proof. */
  readonly changeMicroCoins: string | null;
};

/** The ledger's entry of a record. */
export type ProvenRecord = Placed & { readonly cid: string; readonly bytes: number };

/** All that a proof says. */
export type ProvenFacts = {
  /** Of the last block, which the others lead up to. */
  readonly height: number;
  readonly blockHash: Hash;
  readonly addresses: readonly string[];
  readonly readings: readonly ProvenReading[];
  readonly lines: readonly ProvenLine[];
  readonly records: readonly ProvenRecord[];
  /** Of its readings, what none of its trades accounts for: left out, or in an islanded street neither sold nor bought. */
  readonly untradedWh: number;
};

/** @param genesis of the street @param proof that holds @returns what it says */
export function provenFacts(genesis: GenesisBody, { keys, excerpts }: Proof): ProvenFacts {
  const { microgridId, gridAdminKey, intervalMs } = genesis;
  const gridAdminId = gridAdminIdOf(gridAdminKey);
  const blocks = excerpts.map(({ block }) => block);
  const last = blocks.at(-1)?.header;
  return {
    height: last?.height ?? 0,
    blockHash: last === undefined ? ZERO_HASH : blockHash(last),
    addresses: [...keys].map((member) => formatAddress({ member, microgridId, gridAdminId })),
    readings: blocks.flatMap(({ header, body }) =>
      readingsIn(body).map(({ reading }) => provenReading(header.height, reading, intervalMs)),
    ),
    lines: blocks.flatMap((block) => statementLines(block, keys).map((line) => provenLine(line, intervalMs))),
    records: blocks.flatMap(({ header, body }) =>
      body.transactions.flatMap(recordsIn).map((record) => ({ height: header.height, ...record })),
    ),
    untradedWh: blocks
      .flatMap(({ body }) => body.intervals.flatMap(untraded))
      .reduce((sum, one) => sum + one, 0),
  };
}

function provenReading(height: number, reading: Reading, intervalMs: number): ProvenReading {
  const { from, to } = periodOfReading(reading);
  const { member, content } = reading;
  const meters = content.kind === "missing" ? [] : content.meters;
  return {
    height,
    fromMs: from * intervalMs,
    toMs: to * intervalMs,
    member,
    kind: content.kind,
    generatedWh: content.kind === "measured" ? Number(content.generated) : null,
    consumedWh: content.kind === "measured" ? Number(content.consumed) : null,
    meters: meters.map(({ start, end }) => ({ startWh: start.map(Number), endWh: end.map(Number) })),
  };
}

function provenLine(line: StatementLine, intervalMs: number): ProvenLine {
  const { ref, interval, kind, counterparty, price } = line;
  return {
    height: ref.height,
    fromMs: interval * intervalMs,
    toMs: (interval + 1) * intervalMs,
    kind,
    counterparty,
    receivedWh: Number(line.received),
    givenWh: Number(line.given),
    priceMicroCoinsPerKwh: price === null ? null : String(price),
    changeMicroCoins: isTrade(ref) && price === null ? null : String(changeOf(line)),
  };
}

function untraded({ outcome: { positions, trades, residuals } }: SettledInterval): readonly number[] {
  return positions.map(({ member, position }) => {
    const own = [
      ...trades.filter(({ from, to }) => from === member || to === member),
      ...residuals.filter((residual) => residual.member === member),
    ];
    return Math.abs(own.reduce((left, entry) => left - Number(entry.wh), Math.abs(Number(position))));
  });
}
