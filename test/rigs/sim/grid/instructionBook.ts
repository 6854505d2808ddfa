/**
 * Tracks the instructions of the Regulator and the supplier for each interval, independently of the production code.
 */
import { equalBytes } from "../../../../agent/core/bytes.ts";
import {
  type Instruction,
  instructionSignBytes,
  type SignedInstruction,
} from "../../../../agent/core/grid/instruction.ts";
import type { FeedInPeriod, GridPeriod, SupplyPeriod } from "../../../../agent/core/grid/periods.ts";
import type { LedgerContext } from "../../../../agent/core/ledger/state/context.ts";
import { chainIdOf } from "../../../../agent/core/membership/genesis.ts";

/** Tracks the grid instructions of one run. */
export class InstructionBook {
  readonly calls = new Map<number, FeedInPeriod>();
  readonly supply = new Map<number, SupplyPeriod>();
  readonly #context: LedgerContext;
  readonly #regulatorKey: () => Uint8Array;
  readonly #numbers = { regulator: 0, supplier: 0 };
  #supplierKey: Uint8Array | null = null;

  constructor(context: LedgerContext, regulatorKey: () => Uint8Array) {
    this.#regulatorKey = regulatorKey;
    this.#context = context;
  }

  /**
   * Records an instruction and returns true if it must take effect.
   * @param carriedWh the total capacity of all connections
   */
  takes({ word, signature }: SignedInstruction, nextInterval: number, carriedWh: bigint): boolean {
    const { genesis, voters } = this.#context;
    const party = word.kind === "supply" ? "supplier" : "regulator";
    const key = party === "supplier" ? this.#supplierKey : this.#regulatorKey();
    const isDue =
      genesis.mode === "grid-tied" &&
      key !== null &&
      voters.verify(key, instructionSignBytes(chainIdOf(genesis), word), signature) &&
      word.number === this.#numbers[party] + 1 &&
      this.#isSound(word, nextInterval, carriedWh);
    if (!isDue) return false;
    this.#numbers[party] += 1;
    if (word.kind === "call") enter(this.calls, word.spans);
    else if (word.kind === "supply") enter(this.supply, word.spans);
    else {
      this.#supplierKey = word.key;
      this.supply.clear();
    }
    return true;
  }

  #isSound(word: Instruction, nextInterval: number, carriedWh: bigint): boolean {
    if (word.kind === "supplier") return !equalBytes(word.key, this.#regulatorKey());
    if (word.spans.some(({ from, to }) => to <= from || from < nextInterval + 2)) return false;
    const lacked = (at: number) =>
      this.#supplierKey === null ? carriedWh : (this.supply.get(at)?.deficit ?? 0n);
    return (
      word.kind === "supply" ||
      word.spans.every(
        (span) => span.wh <= carriedWh && intervalsOf(span).every((at) => span.wh <= lacked(at)),
      )
    );
  }
}

function enter<Some extends GridPeriod>(book: Map<number, Some>, spans: readonly Some[]): void {
  for (const span of spans) for (const at of intervalsOf(span)) book.set(at, span);
}

function intervalsOf({ from, to }: GridPeriod): readonly number[] {
  return Array.from({ length: to - from }, (_, later) => from + later);
}
