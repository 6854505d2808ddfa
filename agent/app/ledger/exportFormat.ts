/**
 * Encodes and reads the items of an exported ledger. The file is a CBOR sequence (RFC 8742) that is read one
 * item at a time, so it can have any length. An export that does not start at the genesis has the membership
 * history and a certified state before its blocks.
 *
 *     change  [height, entry]
 *     state   [height, hash, block, certificate, state]
 *     block   [height, hash, block, certificate]
 */

import { joinBytes } from "../../core/bytes.ts";
import { bytes, cborHash, count, decode, encode, hash, tuple } from "../../core/codec.ts";
import { MAX_CERTIFICATE_BYTES } from "../../core/consensus/certificateCodec.ts";
import { MAX_BODY_BYTES } from "../../core/consensus/messageCodec.ts";
import type { CertifiedState } from "../../core/ledger/chain/certifiedState.ts";
import { cborCertifiedState, certifiedStateDecoder } from "../../core/ledger/chain/certifiedState.ts";
import type { ChainEntry } from "../../core/ledger/chain/chain.ts";
import { MAX_ROSTER_HISTORY_ENTRY_BYTES } from "../../core/ledger/chain/rosterHistoryEntry.ts";
import { MAX_STATE_BYTES } from "../../core/ledger/state/state.ts";
import { height } from "../../core/units.ts";
import type { StoredChange } from "../../ports/ledgerStore.ts";
import { AppError } from "../failures/appError.ts";

/** One item of the sequence. */
export type ExportItem =
  | ({ readonly kind: "change" } & StoredChange)
  | ({ readonly kind: "state" } & CertifiedState)
  | ({ readonly kind: "block" } & ChainEntry);

const MAX_ITEM_BYTES = MAX_BODY_BYTES + MAX_CERTIFICATE_BYTES + MAX_STATE_BYTES + 128;
const FIELDS = { change: 2, state: 5 } as const;

export function encodeExportItem(item: ExportItem): Uint8Array {
  switch (item.kind) {
    case "change":
      return encode([item.height, item.entry]);
    case "state":
      return encode(cborCertifiedState(item));
    case "block":
      return encode([item.height, cborHash(item.blockHash), item.block, item.certificate]);
    default:
      return item satisfies never;
  }
}

/**
 * Reads the items of an export in order. It does not verify them.
 *
 * @throws AppError `CLI_FILE_UNREADABLE`
 */
export async function* readExportItems(
  path: string,
  pieces: AsyncIterable<Uint8Array>,
): AsyncGenerator<ExportItem, void> {
  let rest: Uint8Array = new Uint8Array();
  let number = 1;
  for await (const piece of pieces) {
    rest = joinBytes(rest, piece);
    for (let end = itemEnd(rest); end !== null; end = itemEnd(rest)) {
      yield readItem(path, number++, rest.slice(0, end));
      rest = rest.subarray(end);
    }
    if (rest.length > MAX_ITEM_BYTES) break;
  }
  // The remaining bytes are a truncated or oversized item. The decoder reports which.
  if (rest.length > 0) yield readItem(path, number, rest);
}

function readItem(path: string, number: number, encoded: Uint8Array): ExportItem {
  const read = decode(encoded, itemDecoder, MAX_ITEM_BYTES);
  if (read.kind === "accept") return read.value;
  const why = `${path}: item ${number} is not a valid block (${read.code})`;
  throw new AppError("CLI_FILE_UNREADABLE", {
    path,
    why,
    fix: "create the file with `edso ledger export --format cbor > FILE`",
  });
}

function itemDecoder(value: unknown): ExportItem {
  const fields = Array.isArray(value) ? value.length : 0;
  if (fields === FIELDS.state) return { kind: "state", ...certifiedStateDecoder(value) };
  if (fields === FIELDS.change) {
    const [at, entry] = tuple(count(), bytes(0, MAX_ROSTER_HISTORY_ENTRY_BYTES))(value);
    return { kind: "change", height: height(at), entry };
  }
  const [at, blockHash, block, certificate] = tuple(
    count(),
    hash,
    bytes(0, MAX_BODY_BYTES),
    bytes(0, MAX_CERTIFICATE_BYTES),
  )(value);
  return { kind: "block", height: height(at), blockHash, block, certificate };
}

/**
 * Returns the length of the first item, or null if it is still incomplete. It understands only an array of
 * integers and byte strings, and leaves anything else for the decoder to reject.
 */
function itemEnd(content: Uint8Array): number | null {
  let at = 0;
  let left = 1;
  while (left > 0 && at < content.length) {
    const { major, argument, headBytes } = headAt(content, at);
    at += headBytes + (major === 2 ? argument : 0);
    left += (major === 4 ? argument : 0) - 1;
  }
  return left === 0 && at <= content.length ? at : null;
}

/**
 * Parses the head of the CBOR data item at an offset.
 *
 * @source RFC 8949, section 3
 */
function headAt(content: Uint8Array, at: number) {
  const first = content[at] ?? 0;
  const short = first & 31;
  const argumentBytes = short < 24 || short > 27 ? 0 : 2 ** (short - 24);
  const digits = content.subarray(at + 1, at + 1 + argumentBytes);
  const argument = argumentBytes === 0 ? short : digits.reduce((value, digit) => value * 256 + digit, 0);
  return { major: first >> 5, argument, headBytes: 1 + argumentBytes };
}
