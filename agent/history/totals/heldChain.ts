/**
 * The part of the chain that a gateway holds: whole blocks above the base, and its own statement archives
 * below it. This determines which totals files may be used.
 *
 * @source docs/contributing/daily-totals.md, "When a file is used"
 */
import type { LedgerHistory } from "../../api/history.ts";
import type { Hash } from "../../core/hash.ts";
import { type Block, blockHash, readBlock } from "../../core/ledger/blocks/block.ts";
import { isBound } from "../../core/ledger/blocks/bodyTree.ts";
import { type OpenedArchive, openArchive } from "../../core/ledger/reports/archive.ts";
import type { FinalBlock } from "../../core/ledger/reports/difference.ts";
import { isInclusionProofValid } from "../../core/ledger/reports/inclusionProof.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { height } from "../../core/units.ts";
import type { StoredBlock } from "../../ports/ledgerStore.ts";
import type { BlockReader } from "../storedBlocks.ts";
import { TotalsError } from "./totalsError.ts";
import { type BlockExtent, shortHash, type TotalsFile } from "./totalsFiles.ts";

/** Blocks `first` to `last`. */
export type Heights = Pick<BlockExtent, "first" | "last">;

/** A snapshot of a ledger, read from disk or through an agent. */
export type ChainSource = BlockReader & {
  readonly context: LedgerContext;
  readonly head: { readonly height: number; readonly base: number };
  /** The statement archives, sorted by first block. */
  readonly archives: readonly BlockExtent[];
  readonly archive: LedgerHistory["volume"];
  /** Adds the final settlement's differences to a whole block. Without it, only archived blocks have them. */
  readonly complete?: (block: Block) => Promise<FinalBlock>;
};

/** Reads blocks from the ledger or the archives, caching the last archive and the last batch of blocks. */
export class HeldChain {
  /** The ranges held below the base, oldest first. Adjacent archives are merged into one range. */
  readonly pruned: readonly Heights[];
  /** The blocks above the base. */
  readonly whole: Heights;
  readonly #source: ChainSource;
  readonly #archives: readonly BlockExtent[];
  #run: readonly StoredBlock[] = [];
  #opened: { readonly range: BlockExtent; readonly archive: OpenedArchive | null } | null = null;

  constructor(source: ChainSource) {
    const { head, archives } = source;
    this.#source = source;
    this.#archives = archives.filter(({ last }) => last <= head.base);
    this.pruned = joined(this.#archives);
    this.whole = { first: head.base + 1, last: head.height };
  }

  /** Returns a function that tests whether every block of a range is held. */
  holds(): (range: Heights) => boolean {
    const ranges = joined([...this.pruned, this.whole]);
    return ({ first, last }) => ranges.some((range) => range.first <= first && last <= range.last);
  }

  /**
   * Returns the files whose last block is in this chain, oldest first. A block hash commits to all earlier
   * blocks, so a file that passes also proves its predecessor, and an unbroken series needs only one block
   * read.
   */
  async filesOfChain(files: readonly TotalsFile[]): Promise<readonly TotalsFile[]> {
    const known = new Map<number, string | null>();
    const passed: TotalsFile[] = [];
    for (const file of files.toSorted((one, other) => other.last - one.last)) {
      if (file.first > file.last || file.last > this.whole.last) continue;
      if (known.get(file.last) !== file.head) {
        const hash = await this.#hashAt(file.last);
        known.set(file.last, hash && shortHash(hash));
      }
      if (known.get(file.last) !== file.head) continue;
      known.set(file.first - 1, file.parent);
      passed.push(file);
    }
    return passed.reverse();
  }

  /**
   * Returns a block, or only the household's part of it at or below the base. The content is checked against
   * the header, because the audit may not have reached the block yet.
   *
   * @throws TotalsError `TOTALS_SOURCE`
   */
  async provenBlock(at: number): Promise<FinalBlock> {
    if (at < this.whole.first) {
      const inclusionProof = await this.#inclusionProof(at);
      if (inclusionProof !== undefined && isInclusionProofValid(inclusionProof)) return inclusionProof.block;
    } else {
      const stored = await this.#stored(at);
      const read = stored && readBlock(stored.block);
      if (read?.kind === "accept" && read.value.header.height === at && isBound(read.value))
        return this.#source.complete?.(read.value) ?? read.value;
    }
    throw new TotalsError("TOTALS_SOURCE", { height: at });
  }

  /**
   * Returns the archive that contains a block, or null if there is none. `volume` is null if the archive is
   * damaged.
   */
  async archiveAt(
    at: number,
  ): Promise<{ readonly range: BlockExtent; readonly archive: OpenedArchive | null } | null> {
    const range = this.#archives.find(({ first, last }) => first <= at && at <= last);
    if (range === undefined) return null;
    if (this.#opened?.range !== range) {
      const encoded = await this.#source.archive(height(range.first));
      const opened = encoded && openArchive(this.#source.context, encoded);
      const isValid = opened?.kind === "accept" && opened.value.opening.height === range.first - 1;
      this.#opened = { range, archive: isValid ? opened.value : null };
    }
    return this.#opened;
  }

  async #stored(at: number): Promise<StoredBlock | null> {
    const inRun = () => this.#run.find((stored) => stored.height === at);
    if (inRun() === undefined)
      this.#run = (await this.#source.blocks?.({ from: height(at), to: height(this.whole.last) })) ?? [];
    return inRun() ?? this.#source.block(height(at));
  }

  async #hashAt(at: number): Promise<Hash | null> {
    if (at >= this.#source.head.base) return (await this.#source.block(height(at)))?.blockHash ?? null;
    const inclusionProof = await this.#inclusionProof(at);
    return inclusionProof === undefined ? null : blockHash(inclusionProof.block.header);
  }

  async #inclusionProof(at: number) {
    const found = await this.archiveAt(at);
    return found?.archive?.inclusionProofs[at - found.range.first];
  }
}

function joined(parts: readonly Heights[]): readonly Heights[] {
  const ranges: { first: number; last: number }[] = [];
  for (const { first, last } of parts) {
    const before = ranges.at(-1);
    if (before !== undefined && first <= before.last + 1) before.last = Math.max(before.last, last);
    else ranges.push({ first, last });
  }
  return ranges;
}
