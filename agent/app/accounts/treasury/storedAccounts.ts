/**
 * Compares the accounts in a data directory with the ledger's revisions.
 *
 * @source docs/reference/protocol/treasurer.md, "Revisions"
 */

import { randomBytes } from "node:crypto";
import { open } from "node:fs/promises";
import { join } from "node:path";
import {
  type AccountsFile,
  type KnownRevisions,
  listAccountsFiles,
  readKnownRevisions,
  writeKnownRevisions,
} from "../../../config/stored/accountsFiles.ts";
import { readIssuedBills } from "../../../config/stored/issuedBillsFiles.ts";
import { encode } from "../../../core/codec.ts";
import { type Hash, hashOf } from "../../../core/hash.ts";
import type { AccountsRevision } from "../../../core/ledger/state/treasurer.ts";
import { PIECE_BYTES, pieceId } from "../../backup/copyBlocks.ts";
import { readBatches } from "../sepa/batchFiles.ts";

/** Any gateway rewrites this archive of the ledger's payments when it reads the accounts, so it is not a change. */
const ARCHIVE = "accounts/payments.json";
/** A forced recovery can take the ledger back by some revisions. */
const MAX_KNOWN_DIGESTS = 64;

/** A part of a file. `id` is a hash of its place and its content. */
export type Piece = {
  readonly path: string;
  readonly offset: number;
  readonly size: number;
  readonly id: string;
};

export type Numbers = Pick<AccountsRevision, "lastBill" | "lastSepaFile">;

/** The accounts of one data directory. It remembers the hashes of the files that have not changed. */
export class StoredAccounts {
  readonly directory: string;
  readonly chainId: Hash;
  #pieces: ReadonlyMap<string, readonly Piece[]> = new Map();

  constructor(directory: string, chainId: Hash) {
    this.directory = directory;
    this.chainId = chainId;
  }

  /** Returns the pieces of all files, least recently written first. */
  async pieces(): Promise<readonly Piece[]> {
    const pieces = new Map<string, readonly Piece[]>();
    for (const file of await listAccountsFiles(this.directory)) {
      const key = `${file.path} ${file.version}`;
      pieces.set(key, this.#pieces.get(key) ?? (await this.#piecesOf(file)));
    }
    this.#pieces = pieces;
    return [...pieces.values()].flat();
  }

  /** Reads a piece as it is now. */
  async read({
    path,
    offset,
  }: Pick<Piece, "path" | "offset">): Promise<Piece & { readonly content: Uint8Array }> {
    const file = await open(join(this.directory, path));
    const { buffer, bytesRead: size } = await file
      .read(Buffer.allocUnsafe(PIECE_BYTES), 0, PIECE_BYTES, offset)
      .finally(() => file.close());
    const content = Uint8Array.from(buffer.subarray(0, size));
    return { path, offset, size, content, id: pieceId([path, offset, content]) };
  }

  /** @throws FileError `CLI_FILE_UNREADABLE`; BillingError `SEPA_RECORD_DAMAGED` */
  async numbers(): Promise<Numbers> {
    const bills = await readIssuedBills(this.directory, this.chainId);
    return { lastBill: bills.length, lastSepaFile: (await readBatches(this.directory)).length };
  }

  /** Returns true if the files are those of the revision, or were written on top of them. */
  async continues(revision: AccountsRevision): Promise<boolean> {
    const known = await readKnownRevisions(this.directory);
    if (known === null) return false;
    const { lastBill, lastSepaFile } = await this.numbers();
    if (lastBill < revision.lastBill || lastSepaFile < revision.lastSepaFile) return false;
    if (revision.number === 0 || known.digests.includes(revision.digest)) return true;
    // A backup may have been made between a write and its revision. After the next write, only the note shows that.
    const isSame = digestOf(known, revision.number, await this.pieces()) === revision.digest;
    if (isSame) await this.remember(revision.digest);
    return isSame;
  }

  /** Returns the digest that the files have with the revision's number, or null unless they continue it. */
  async digestNow(revision: AccountsRevision): Promise<Hash | null> {
    const known = await readKnownRevisions(this.directory);
    const digest = known && digestOf(known, revision.number, await this.pieces());
    return digest === revision.digest || (await this.continues(revision)) ? digest : null;
  }

  /** Notes durably that the files continue these revisions, and creates the secret if there is none. */
  async remember(...digests: readonly Hash[]): Promise<KnownRevisions> {
    const before = await readKnownRevisions(this.directory);
    const earlier = before?.digests.filter((one) => !digests.includes(one as Hash)) ?? [];
    const secret = before?.secret ?? randomBytes(32).toString("hex");
    const known = { secret, digests: [...earlier, ...digests].slice(-MAX_KNOWN_DIGESTS) };
    await writeKnownRevisions(this.directory, known);
    return known;
  }

  async #piecesOf({ path, size }: AccountsFile): Promise<readonly Piece[]> {
    const pieces: Piece[] = [];
    for (let offset = 0; offset === 0 || offset < size; offset += PIECE_BYTES) {
      const { content: _, ...piece } = await this.read({ path, offset });
      pieces.push(piece);
    }
    return pieces;
  }
}

/** Returns the digest that a revision with this number has for these pieces. */
export function digestOf({ secret }: KnownRevisions, number: number, pieces: readonly Piece[]): Hash {
  const ids = pieces.filter(({ path }) => path !== ARCHIVE).map(({ id }) => id);
  return hashOf(encode(["edso accounts/1", secret, number, ids.sort().join("")]));
}
