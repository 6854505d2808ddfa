/**
 * Stores the queue of changes in one file, so that a batch is stored completely or not at all.
 *
 * @source docs/reference/changes.md, "The file"
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import {
  bytes,
  type Cbor,
  cborHash,
  count,
  decode,
  encode,
  hash,
  list,
  nullable,
  oneOf,
  text,
  tuple,
} from "../../core/codec.ts";
import { hashOf } from "../../core/hash.ts";
import {
  cborTransaction,
  MAX_TRANSACTION_BYTES,
  signedTransaction,
} from "../../core/ledger/state/transaction.ts";
import { renameDurably, replaceDurably } from "../../files/durableFile.ts";
import { readInputFile } from "../../files/inputFile.ts";
import type { Change, ChangeStore } from "../../ports/changeStore.ts";

export const CHANGES_FILE_NAME = "changes.cbor";

const FORMAT = 1;
/** Both limits are above what the queue can hold. */
const MAX_CHANGES = 8_192;
const MAX_FILE_BYTES = MAX_CHANGES * MAX_TRANSACTION_BYTES;
const ID = text(8, /^[0-9a-f]{8}$/);
const FLAG = oneOf([0, 1]);

/** Returns the store of a data directory. Only the process that has locked the ledger may use it. */
export function changeFile(dataDirectory: string): ChangeStore {
  const path = join(dataDirectory, CHANGES_FILE_NAME);
  const damaged = `${path}.damaged`;
  return {
    load: async () => {
      const changes = await readChanges(dataDirectory);
      if (changes === null) await renameDurably(path, damaged);
      return changes ?? [];
    },
    keep: (changes) => {
      const body = encode(changes.map(cborChange));
      return replaceDurably(path, encode([FORMAT, body, cborHash(hashOf(body))]), {
        temporary: `${path}.new`,
      });
    },
    wasDamaged: () => existsSync(damaged),
  };
}

/**
 * Reads the changes without altering the file. Returns null if it is damaged.
 *
 * @throws FileError
 */
export async function readChanges(dataDirectory: string): Promise<readonly Change[] | null> {
  const path = join(dataDirectory, CHANGES_FILE_NAME);
  if (!existsSync(path)) return [];
  const stored = await readInputFile(path, MAX_FILE_BYTES);
  const file = decode(stored, tuple(oneOf([FORMAT]), bytes(1, MAX_FILE_BYTES), hash), MAX_FILE_BYTES);
  if (file.kind !== "accept" || hashOf(file.value[1]) !== file.value[2]) return null;
  const read = decode(file.value[1], list(changeDecoder, MAX_CHANGES), MAX_FILE_BYTES);
  return read.kind === "accept" ? read.value : null;
}

function cborChange({ outcome, ...change }: Change): Cbor {
  return [
    [change.id, change.batch, change.origin],
    cborTransaction(change.signed),
    change.enclosure,
    [change.epoch, change.acceptedAtMs, change.afterHeight, change.comparedUpTo],
    outcome && [outcome.height, outcome.code],
    [change.isSent, change.isSeen, change.isSignedAgain].map(Number),
  ];
}

function changeDecoder(value: unknown): Change {
  const [
    [id, batch, origin],
    signed,
    enclosure,
    [epoch, acceptedAtMs, afterHeight, comparedUpTo],
    ended,
    flags,
  ] = tuple(
    tuple(ID, ID, oneOf(["submitted", "own", "adopted", "heard"] as const)),
    signedTransaction,
    nullable(bytes(0, MAX_FILE_BYTES)),
    tuple(count(), count(), count(), count()),
    nullable(tuple(nullable(count()), nullable(text(64)))),
    tuple(FLAG, FLAG, FLAG),
  )(value);
  return {
    id,
    batch,
    origin,
    signed,
    enclosure,
    epoch,
    acceptedAtMs,
    afterHeight,
    comparedUpTo,
    outcome: ended && { height: ended[0], code: ended[1] },
    isSent: flags[0] === 1,
    isSeen: flags[1] === 1,
    isSignedAgain: flags[2] === 1,
  };
}
