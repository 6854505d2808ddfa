/** The records on this gateway's disk, own and others': a block under its CID, its slips beside it. The disk is not trusted. */

import { decode, encode } from "../../core/codec.ts";
import { type Hash, hashOf } from "../../core/hash.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { cidOf, judgeRecordBlock, MAX_RECORD_BYTES, type RecordEntry } from "../../core/records/entry.ts";
import { MARK_BYTES } from "../../core/records/message.ts";
import { isSlipOf, SLIPS, type Slip, slipOwner } from "../../core/records/slip.ts";
import type { RecordsModules } from "./standing.ts";

const SLIPS_ENDING = ".slips";
const RECORD_FILE = /^bafkrei[a-z2-7]{52}(\.slips)?$/;

/** What is in memory of one record. */
export type Shelved = {
  readonly owner: MemberId;
  readonly entry: RecordEntry;
  /** The keys that it has slips for. */
  readonly wrapTos: readonly string[];
  readonly mark: string;
  readonly hasBlock: boolean;
};

/** Owns the files; whoever changes it takes turns. */
export class Shelf {
  /** Something has gone that others count on; whoever has told them sets it back. */
  hasLost = false;
  readonly #modules: RecordsModules;
  readonly #records = new Map<Hash, Shelved>();

  constructor(modules: RecordsModules) {
    this.#modules = modules;
  }

  async open(): Promise<void> {
    const { files } = this.#modules;
    const names = new Set((await files.names()).filter((name) => RECORD_FILE.test(name)));
    for (const name of [...names].filter((one) => one.endsWith(SLIPS_ENDING))) {
      const slips = await this.#read(name);
      const blockName = name.slice(0, -SLIPS_ENDING.length);
      if (slips[0] === undefined || fileOf(slips[0].body) !== blockName) continue;
      this.#index(slips, names.delete(blockName));
      names.delete(name);
    }
    for (const stray of names) await files.remove(stray);
    this.hasLost = names.size > 0 || this.#records.size === 0 || this.all().some(({ hasBlock }) => !hasBlock);
  }

  /** @param owner without one, everybody's @returns the oldest first */
  all(owner?: MemberId): readonly Shelved[] {
    return [...this.#records.values()]
      .filter((one) => owner === undefined || one.owner === owner)
      .sort((one, other) => one.entry.span.from - other.entry.span.from);
  }

  find(digest: Hash): Shelved | undefined {
    return this.#records.get(digest);
  }

  usedBytes(owner?: MemberId): number {
    return this.all(owner).reduce((sum, { entry, hasBlock }) => sum + (hasBlock ? entry.bytes : 0), 0);
  }

  /** @returns those that are as their owner signed them */
  async slips(record: Shelved): Promise<readonly Slip[]> {
    const read = await this.#read(fileOf(record) + SLIPS_ENDING);
    const sound = read.filter((slip) => isSlipOf(record.owner, slip, this.#modules.street));
    if (sound.length < record.wrapTos.length)
      this.#noteDamage(record, "RECORD_FORGED", marked(record.entry, sound));
    return sound;
  }

  /** @returns null when it is not here, or damaged */
  async block(record: Shelved): Promise<Uint8Array | null> {
    if (!record.hasBlock) return null;
    const judged = judgeRecordBlock(
      record.entry,
      (await this.#modules.files.read(fileOf(record))) ?? new Uint8Array(),
    );
    if (judged.kind === "accept") return judged.value;
    this.#noteDamage(record, judged.code, { hasBlock: false });
    return null;
  }

  /** @param slips of one record, in the place of those before @param block null leaves it as it is */
  async put(slips: readonly Slip[], block: Uint8Array | null): Promise<void> {
    const { files } = this.#modules;
    const body = slips[0]?.body;
    if (body === undefined) return;
    if (block !== null) await files.write(fileOf(body), block);
    await files.write(fileOf(body) + SLIPS_ENDING, encode(SLIPS.write(slips)));
    this.#index(slips, block !== null || this.find(body.entry.digest)?.hasBlock === true);
  }

  /** The keys go first: without them a block that a power cut leaves is noise. */
  async remove(record: Shelved): Promise<void> {
    for (const ending of [SLIPS_ENDING, ""]) await this.#modules.files.remove(fileOf(record) + ending);
    this.#records.delete(record.entry.digest);
  }

  async removeBlock(record: Shelved): Promise<void> {
    this.#records.set(record.entry.digest, { ...record, hasBlock: false });
    await this.#modules.files.remove(fileOf(record));
  }

  async #read(name: string): Promise<readonly Slip[]> {
    const read = decode(
      (await this.#modules.files.read(name)) ?? new Uint8Array(),
      SLIPS.read,
      MAX_RECORD_BYTES,
    );
    return read.kind === "accept" ? read.value : [];
  }

  #index(slips: readonly Slip[], hasBlock: boolean): void {
    const [first] = slips;
    if (first === undefined) return;
    const { entry } = first.body;
    this.#records.set(entry.digest, { owner: slipOwner(first), entry, ...marked(entry, slips), hasBlock });
  }

  /** What was changed while it was read is not damaged. */
  #noteDamage(record: Shelved, code: string, left: Partial<Shelved>): void {
    if (this.find(record.entry.digest) !== record) return;
    this.#records.set(record.entry.digest, { ...record, ...left });
    this.hasLost = true;
    this.#modules.refusals.note(code, "records", `${fileOf(record)} on the own disk`);
  }
}

function fileOf({ entry }: { readonly entry: RecordEntry }): string {
  return `${cidOf(entry.digest)}`;
}

function marked({ digest }: RecordEntry, slips: readonly Slip[]): Pick<Shelved, "wrapTos" | "mark"> {
  const wrapTos = slips.map(({ body }) => body.wrapTo).sort();
  return { wrapTos, mark: hashOf(encode([digest, wrapTos])).slice(0, 2 * MARK_BYTES) };
}
