/** The gateways that hold a copy of this gateway's backup. The list is stored, so that none is forgotten while it is off. */

import { count, decode, encode } from "../../core/codec.ts";
import type { Hash } from "../../core/hash.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { type CopyHead, copyIdOf } from "../../core/records/backupCopy.ts";
import { MAX_RECORD_BYTES } from "../../core/records/entry.ts";
import { DIGEST, fieldsOf, listOf, MEMBER, plain } from "../../core/records/form.ts";
import type { RecordFiles } from "../../ports/records.ts";

const FILE_NAME = "holders";
const MAX_HOLDERS = 1_024;

/** The copy that a gateway proved to have at its last check. */
export type Holder = {
  readonly id: MemberId;
  readonly copy: Hash;
  readonly madeAtMs: number;
  readonly height: number;
  readonly verifiedAtMs: number;
};

const NUMBER = plain(count());
const FORM = listOf(
  fieldsOf<Holder>({ id: MEMBER, copy: DIGEST, madeAtMs: NUMBER, height: NUMBER, verifiedAtMs: NUMBER }),
  MAX_HOLDERS,
);

export class HolderList {
  readonly #files: RecordFiles;
  readonly #holders = new Map<MemberId, Holder>();
  #isChanged = false;

  constructor(files: RecordFiles) {
    this.#files = files;
  }

  /** A damaged list counts as empty. The holders remind their owner of themselves. */
  async load(): Promise<void> {
    const read = decode((await this.#files.read(FILE_NAME)) ?? new Uint8Array(), FORM.read, MAX_RECORD_BYTES);
    for (const holder of read.kind === "accept" ? read.value : []) this.#holders.set(holder.id, holder);
  }

  async save(): Promise<void> {
    if (this.#isChanged) await this.#files.write(FILE_NAME, encode(FORM.write(this.all())));
    this.#isChanged = false;
  }

  all(): readonly Holder[] {
    return [...this.#holders.values()];
  }

  get(id: MemberId): Holder | undefined {
    return this.#holders.get(id);
  }

  note(id: MemberId, head: CopyHead, verifiedAtMs: number): void {
    this.#holders.set(id, {
      id,
      copy: copyIdOf(head),
      madeAtMs: head.madeAtMs,
      height: head.height,
      verifiedAtMs,
    });
    this.#isChanged = true;
  }

  forget(id: MemberId): void {
    if (this.#holders.delete(id)) this.#isChanged = true;
  }
}
