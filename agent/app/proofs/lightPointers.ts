/**
 * A light node's pointers to records. The folder `pointers/` has one file for each owner, and a file `position` with
 * the last block that was searched.
 *
 * @source docs/reference/protocol/proofs.md, "Pointers to records"
 */
import { existsSync } from "node:fs";
import { mkdir, readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { count, decode, encode } from "../../core/codec.ts";
import type { Hash } from "../../core/hash.ts";
import { type BlockHeader, blockHash } from "../../core/ledger/blocks/block.ts";
import {
  isProvenBy,
  type PointerRun,
  PROVEN_TRANSACTION,
  type ProvenTransaction,
  pointerChangeOf,
} from "../../core/ledger/proofs/recordPointers.ts";
import { isMemberId, type MemberId } from "../../core/membership/address.ts";
import type { RecordEntry } from "../../core/records/entry.ts";
import { DIGEST, type Form, fieldsOf, listOf, plain } from "../../core/records/form.ts";
import { MAX_RECORDS_OF_OWNER } from "../../core/records/message.ts";
import {
  DAY_SECONDS,
  keptFrom,
  overlaps,
  TIME_RANGE,
  type TimeRange,
  withTimeRange,
} from "../../core/records/timeRange.ts";
import { type Refusal, reject } from "../../core/verdict.ts";
import { replaceDurably } from "../../files/durableFile.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { AppError } from "../failures/appError.ts";
import type { LightNode } from "./lightNode.ts";

/** The largest file of one owner. A pointer with the longest path takes less than 2 KiB. */
const MAX_FILE_BYTES = MAX_RECORDS_OF_OWNER * 2_048;
const POSITION_FILE = "position";

/** Where a record is registered on the ledger. */
export type Pointer = RecordEntry & { readonly owner: MemberId; readonly height: number };

type Position = { readonly height: number; readonly blockHash: Hash };
/** The erased periods are kept, because they also apply to a record that is registered after the erasure. */
type OwnerFile = { readonly erased: readonly TimeRange[]; readonly records: readonly ProvenTransaction[] };

const POSITION = fieldsOf<Position>({ height: plain(count()), blockHash: DIGEST });
const OWNER_FILE = fieldsOf<OwnerFile>({
  erased: listOf(TIME_RANGE, MAX_RECORDS_OF_OWNER),
  records: listOf(PROVEN_TRANSACTION, MAX_RECORDS_OF_OWNER),
});

/** Owns the folder of pointers. Reads throw AppError `LIGHT_DAMAGED`, and writes throw `CLI_FILE_UNWRITABLE`. */
export class LightPointers {
  readonly #directory: string;
  readonly #node: LightNode;
  #height = 0;
  /** True if a recovery has discarded the last block that was searched, so that some pointers may be void. */
  #isRecovered = false;
  #prunedSeconds = 0;

  private constructor(directory: string, node: LightNode) {
    this.#directory = join(directory, "pointers");
    this.#node = node;
  }

  /** Opens the pointers in a light node's directory. After a recovery, the search starts again. */
  static async open(directory: string, node: LightNode): Promise<LightPointers> {
    const pointers = new LightPointers(directory, node);
    const position = await pointers.#read(POSITION_FILE, POSITION);
    if (position === null) return pointers;
    const header = await node.headerAt(position.height);
    if (header !== null && blockHash(header) === position.blockHash) pointers.#height = position.height;
    else pointers.#isRecovered = true;
    return pointers;
  }

  /** The last block that was searched for pointers, or 0. */
  get height(): number {
    return this.#height;
  }

  /**
   * Verifies and stores an untrusted response, as far as the light node has its headers. Repeating a response
   * changes nothing, so a power cut before the position is written does no harm.
   *
   * @returns the reason why it was rejected, or null. Nothing of a rejected response is stored.
   */
  async add({ next, transactions }: PointerRun): Promise<Refusal | null> {
    const last = Math.min(next - 1, this.#node.height);
    const headerAt = this.#headers();
    const verified: ProvenTransaction[] = [];
    for (const one of transactions.filter(({ height }) => height > this.#height && height <= last)) {
      const header = await headerAt(one.height);
      // The gateway may have older blocks than the one with which the light node started.
      if (header === null) continue;
      if (pointerChangeOf(one.settled) === null || !isProvenBy(header, one))
        return reject("PROOF_FACT", `a pointer is not in block ${one.height}`);
      verified.push(one);
    }
    if (last <= this.#height) return null;
    if (this.#isRecovered) await this.#dropDiscarded();
    for (const owner of new Set(verified.flatMap(({ settled }) => pointerChangeOf(settled)?.owner ?? []))) {
      const own = verified.filter(({ settled }) => settled.signed.transaction.signer === owner);
      await this.#store(owner, own.reduce(withChange, await this.#fileOf(owner)));
    }
    const header = await headerAt(last);
    if (header !== null)
      await this.#write(POSITION_FILE, POSITION, { height: last, blockHash: blockHash(header) });
    this.#height = last;
    return null;
  }

  /** Deletes the pointers to records that have expired or whose owner has left. It does so once a day. */
  async prune(): Promise<void> {
    if (this.#node.ledgerSeconds < this.#prunedSeconds + DAY_SECONDS) return;
    for (const owner of await this.#owners()) await this.#store(owner, await this.#fileOf(owner));
    this.#prunedSeconds = this.#node.ledgerSeconds;
  }

  /** Returns the wanted pointers, oldest first for each owner. Each is verified again against its header. */
  async find(isWanted: (pointer: Pointer) => boolean): Promise<readonly Pointer[]> {
    const headerAt = this.#headers();
    const found: Pointer[] = [];
    for (const owner of await this.#owners())
      for (const one of this.#kept(owner, await this.#fileOf(owner)).records) {
        const pointer = pointerOf(one);
        if (pointer === null || !isWanted(pointer)) continue;
        const header = await headerAt(one.height);
        if (header !== null && isProvenBy(header, one)) found.push(pointer);
        else if (!this.#isRecovered) throw this.#damaged(owner, `a pointer is not in block ${one.height}`);
      }
    return found;
  }

  /** Erased periods stay, because the gateways have deleted those records. */
  async #dropDiscarded(): Promise<void> {
    const valid = new Set((await this.find(() => true)).map(({ digest, height }) => `${height} ${digest}`));
    for (const owner of await this.#owners()) {
      const file = await this.#fileOf(owner);
      const records = file.records.filter((one) => valid.has(`${one.height} ${pointerOf(one)?.digest}`));
      await this.#store(owner, { ...file, records });
    }
    this.#isRecovered = false;
  }

  /** Returns what is left of a file once erased and expired records, and those of a former key, are removed. */
  #kept(owner: MemberId, { erased, records }: OwnerFile): OwnerFile {
    if (!this.#node.isMember(owner)) return { erased: [], records: [] };
    const isKept = ({ to }: TimeRange) => to > keptFrom(this.#node.ledgerSeconds);
    const exists = (pointer: Pointer | null) =>
      pointer !== null && isKept(pointer.span) && !erased.some((span) => overlaps(span, pointer.span));
    return {
      erased: erased.filter(isKept).slice(-MAX_RECORDS_OF_OWNER),
      records: records.filter((one) => exists(pointerOf(one))).slice(-MAX_RECORDS_OF_OWNER),
    };
  }

  async #store(owner: MemberId, file: OwnerFile): Promise<void> {
    const kept = this.#kept(owner, file);
    await this.#write(owner, OWNER_FILE, kept.erased.length + kept.records.length === 0 ? null : kept);
  }

  /** Returns a function that verifies each header only once. */
  #headers(): (at: number) => Promise<BlockHeader | null> {
    const known = new Map<number, BlockHeader | null>();
    return async (at) => {
      if (!known.has(at)) known.set(at, await this.#node.headerAt(at));
      return known.get(at) ?? null;
    };
  }

  async #owners(): Promise<readonly MemberId[]> {
    return existsSync(this.#directory) ? (await readdir(this.#directory)).sort().filter(isMemberId) : [];
  }

  async #fileOf(owner: MemberId): Promise<OwnerFile> {
    return (await this.#read(owner, OWNER_FILE)) ?? { erased: [], records: [] };
  }

  async #read<Value>(name: string, form: Form<Value>): Promise<Value | null> {
    const path = join(this.#directory, name);
    if (!existsSync(path)) return null;
    const read = decode(await readInputFile(path, MAX_FILE_BYTES), form.read, MAX_FILE_BYTES);
    if (read.kind === "accept") return read.value;
    throw this.#damaged(name, read.code);
  }

  /** Writes a file, or deletes it if the value is null. */
  async #write<Value>(name: string, form: Form<Value>, value: Value | null): Promise<void> {
    const path = join(this.#directory, name);
    try {
      await mkdir(this.#directory, { recursive: true });
      await (value === null ? rm(path, { force: true }) : replaceDurably(path, encode(form.write(value))));
    } catch (cause) {
      throw new AppError("CLI_FILE_UNWRITABLE", { path }, cause);
    }
  }

  #damaged(name: string, why: string): AppError {
    return new AppError("LIGHT_DAMAGED", {
      why: `${join(this.#directory, name)}: ${why}`,
      fix: `delete ${this.#directory}; \`edso light\` then fetches the pointers again`,
    });
  }
}

function pointerOf({ settled, height }: ProvenTransaction): Pointer | null {
  const change = pointerChangeOf(settled);
  return change?.act.kind === "record" ? { ...change.act.entry, owner: change.owner, height } : null;
}

/** The ledger accepts an owner's records only in the order of their periods, so sorting by period restores it. */
function withChange(file: OwnerFile, added: ProvenTransaction): OwnerFile {
  const act = pointerChangeOf(added.settled)?.act;
  if (act?.kind === "erase") return { ...file, erased: withTimeRange(file.erased, act.span) };
  const startOf = (one: ProvenTransaction) => pointerOf(one)?.span.from ?? 0;
  const others = file.records.filter((one) => startOf(one) !== startOf(added));
  return { ...file, records: [...others, added].sort((one, other) => startOf(one) - startOf(other)) };
}
