/**
 * What the ledger does not record about the treasurer: whether the GridAdmin has signed for it, and whether it has
 * changes that no revision contains yet.
 *
 * @source docs/reference/protocol/bill-delivery.md, "The status"
 */

import { bytes } from "../codec.ts";
import type { Hash } from "../hash.ts";
import { SIGNATURE_BYTES } from "../signature.ts";
import { DIGEST, fieldsOf, orNull, plain } from "./form.ts";

/** A request for the bill with this hash asks for the status. */
export const STATUS_REQUEST = "0".repeat(64) as Hash;

export type TreasurerStatus = {
  /** The GridAdmin's signature for the sender. */
  readonly confirmation: Uint8Array | null;
  /** The digest that the sender's files would have as the newest revision, if it is the treasurer and continues that. */
  readonly digest: Hash | null;
};

export const TREASURER_STATUS = fieldsOf<TreasurerStatus>({
  confirmation: orNull(plain(bytes(SIGNATURE_BYTES))),
  digest: orNull(DIGEST),
});
