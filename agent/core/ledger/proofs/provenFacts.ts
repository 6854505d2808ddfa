/**
 * The facts of a proof in JSON form. Energy is in Wh, money is a string of micro-coins, and members are given
 * by address.
 */

import { type Hash, ZERO_HASH } from "../../hash.ts";
import { currencyOf } from "../../market/policy.ts";
import { formatAddress, gridAdminIdOf } from "../../membership/address.ts";
import type { GenesisBody } from "../../membership/genesis.ts";
import type { Reading } from "../../metering/reading.ts";
import { blockHash } from "../blocks/block.ts";
import { isTrade } from "../reports/lineRef.ts";
import { changeOf, type LineKind, type StatementLine, statementLines } from "../reports/statementLine.ts";
import type { SettledInterval } from "../settlement/settledInterval.ts";
import type { Proof } from "./proofFile.ts";
import { periodOfReading, readingsIn, recordsIn } from "./shownFacts.ts";

/** The height of the block that holds a fact, and the period that the fact covers in Unix milliseconds. */
type Placed = { readonly height: number; readonly fromMs: number; readonly toMs: number };

/** A signed reading. Its energy is null unless it is a measured reading. */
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
  /** Includes the fee and carbon premium. Null for a trade whose money is not in the proof. */
  readonly changeMicroCoins: string | null;
};

/** The ledger's entry for an encrypted load profile. */
export type ProvenRecord = Placed & { readonly cid: string; readonly bytes: number };

/** Everything that a proof shows. */
export type ProvenFacts = {
  /** The height of the last block. The other blocks are its ancestors. */
  readonly height: number;
  readonly blockHash: Hash;
  /** The currency that the genesis names. Absent if it names none, although the street may have one by now. */
  readonly currency?: string;
  readonly addresses: readonly string[];
  readonly readings: readonly ProvenReading[];
  readonly lines: readonly ProvenLine[];
  readonly records: readonly ProvenRecord[];
  /**
   * The energy in the readings that no trade in the proof accounts for. Either the trade was left out, or the
   * street is islanded and the energy was neither sold nor bought.
   */
  readonly untradedWh: number;
};

/** Extracts the facts from a verified proof. */
export function provenFacts(genesis: GenesisBody, { keys, inclusionProofs }: Proof): ProvenFacts {
  const { microgridId, gridAdminKey, intervalMs } = genesis;
  const gridAdminId = gridAdminIdOf(gridAdminKey);
  const blocks = inclusionProofs.map(({ block }) => block);
  const last = blocks.at(-1)?.header;
  const currency = currencyOf(genesis);
  return {
    height: last?.height ?? 0,
    blockHash: last === undefined ? ZERO_HASH : blockHash(last),
    ...(currency !== null && { currency }),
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
