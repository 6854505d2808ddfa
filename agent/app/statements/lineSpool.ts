/**
 * Buffers the lines of a statement until they can be printed. They have to wait because the totals and the
 * column widths come first, and because the archives are read newest first. A compressed line takes a few
 * dozen bytes instead of about a thousand.
 */
import { deserialize, serialize } from "node:v8";
import { constants, deflateRawSync, inflateRawSync } from "node:zlib";
import type { StatementLine } from "../../core/ledger/reports/statementLine.ts";

/** Enough lines to compress well, and few enough to be freed by the young-generation garbage collector. */
const BATCH_LINES = 256;

/** Stores the lines of consecutive blocks in compressed batches. */
export class LineSpool {
  readonly #packed: Uint8Array[] = [];
  #open: StatementLine[] = [];

  add(lines: readonly StatementLine[]): void {
    this.#open.push(...lines);
    if (this.#open.length >= BATCH_LINES) this.pack();
  }

  /** Compresses the lines that were added since the last call. */
  pack(): void {
    if (this.#open.length === 0) return;
    // The copy frees zlib's larger output buffer.
    this.#packed.push(
      new Uint8Array(deflateRawSync(serialize(this.#open), { level: constants.Z_BEST_SPEED })),
    );
    this.#open = [];
  }

  /** Yields all lines in order, one batch at a time. No batch is empty. */
  *batches(): Generator<readonly StatementLine[], void> {
    this.pack();
    for (const packed of this.#packed) yield deserialize(inflateRawSync(packed));
  }
}
