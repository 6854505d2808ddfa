/** Reads the files that the agent writes when it fetches or sends bills. A damaged file counts as missing. */

import { join } from "node:path";
import { type Hash, hashOf } from "../../core/hash.ts";
import type { MemberId } from "../../core/membership/address.ts";
import {
  BILL_HASHES,
  MAX_DELIVERED_BILL_BYTES,
  RECEIVED_LIST,
  RECEIVED_LIST_FILE,
  type ReceivedList,
  readForm,
  receiptFileOf,
} from "../../core/records/billDelivery.ts";
import { readSmallFile } from "../../files/smallFile.ts";
import { BILL_LISTS_DIRECTORY, OWN_BILLS_DIRECTORY } from "./accountsFiles.ts";

/** Returns this household's list. One that was fetched with another key may be a predecessor's, and is ignored. */
export function readReceivedList(dataDirectory: string, self: string): ReceivedList | null {
  const received = readForm(RECEIVED_LIST, read(dataDirectory, OWN_BILLS_DIRECTORY, RECEIVED_LIST_FILE));
  return received?.member === self ? received : null;
}

/** Returns the key with which the stored list was fetched, or null if there is no list. */
export function receivingMember(dataDirectory: string): string | null {
  return (
    readForm(RECEIVED_LIST, read(dataDirectory, OWN_BILLS_DIRECTORY, RECEIVED_LIST_FILE))?.member ?? null
  );
}

/** Returns the text of one of this household's bills. The caller validates it. */
export function readOwnBillText(dataDirectory: string, hash: Hash): string | null {
  const stored = read(dataDirectory, OWN_BILLS_DIRECTORY, hash);
  return stored !== null && hashOf(stored) === hash ? new TextDecoder().decode(stored) : null;
}

/** On the treasurer's gateway, returns the hashes of the bills that a gateway has confirmed. */
export function readDeliveredBills(dataDirectory: string, member: MemberId): readonly Hash[] {
  return readForm(BILL_HASHES, read(dataDirectory, BILL_LISTS_DIRECTORY, receiptFileOf(member))) ?? [];
}

function read(...path: readonly string[]): Uint8Array | null {
  return readSmallFile(join(...path), MAX_DELIVERED_BILL_BYTES);
}
