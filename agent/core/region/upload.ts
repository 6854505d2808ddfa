/**
 * An upload, which one gateway signs and sends to a region over HTTPS or as a file.
 *
 *     ["edso-upload", 1, sender's key, body, signature]
 *
 * @source docs/reference/protocol/uploads.md, "Format"
 */
import {
  bytes,
  cborHash,
  type DecodeRefusal,
  decode,
  encode,
  hash,
  list,
  nullable,
  oneOf,
  tuple,
} from "../codec.ts";
import { MAX_CERTIFICATE_BYTES } from "../consensus/certificateCodec.ts";
import { type Hash, hashOf } from "../hash.ts";
import { MAX_ROSTER_HISTORY_ENTRY_BYTES } from "../ledger/chain/rosterHistoryEntry.ts";
import { encodeGenesisFile, type GenesisFile } from "../membership/genesisFile.ts";
import { PUBLIC_KEY_BYTES, SIGNATURE_BYTES, signBytes, type Verify } from "../signature.ts";
import { accept, reject, type Verdict } from "../verdict.ts";
import { type BlockTotals, blockTotalsDecoder, cborBlockTotals } from "./blockTotals.ts";
import { cborStreetStatus, type StreetStatus, streetStatusDecoder } from "./streetStatus.ts";

/** The path below a region's URL to which gateways post. */
export const UPLOAD_PATH = "/api/v1/uploads";
/** The media type of an upload and of its answer. */
export const UPLOAD_MEDIA_TYPE = "application/cbor";
/** The most blocks in an upload, which is ten days of 15-minute intervals. */
export const MAX_UPLOAD_BLOCKS = 1_000;
/** The most intervals in an upload. A block that follows an outage settles up to 96. */
export const MAX_UPLOAD_INTERVALS = 3_000;
/** The most entries of the membership history in an upload. */
export const MAX_UPLOAD_ENTRIES = 1_000;
/** The maximum size of an upload. The largest number of blocks takes a quarter of it. */
export const MAX_UPLOAD_BYTES = 4_194_304;

const MAGIC = "edso-upload";
const VERSION = 1;

/** The content of an upload. One without blocks only asks what the region wants. */
export type Upload = {
  /** The chain id of the genesis, which identifies the street in every epoch. */
  readonly chainId: Hash;
  /** The result of {@link publicGenesisFile}, if the street was recovered and the region does not know it yet. */
  readonly genesis: Uint8Array | null;
  /** The entries of the membership history that the region lacks, oldest first. */
  readonly rosterHistory: readonly Uint8Array[];
  /** Consecutive blocks. */
  readonly blocks: readonly BlockTotals[];
  /** The certificate of the last block, as `certificateOf` returns it. It is empty without blocks. */
  readonly certificate: Uint8Array;
  readonly status: StreetStatus;
};

/** An upload with the key that signed it. Nothing else about it is verified yet. */
export type OpenedUpload = Upload & { readonly senderKey: Uint8Array };

/** Encodes a genesis file without the block that a recovery adopts, which holds readings, and without the names. */
export function publicGenesisFile({
  genesis: { body, signature },
  recoveries,
  adopted,
}: GenesisFile): Uint8Array {
  const emptied = adopted && { certificate: new Uint8Array(), block: new Uint8Array() };
  return encodeGenesisFile({ genesis: { body, signature }, recoveries, adopted: emptied });
}

/** Encodes the part of an upload that the sender signs. */
export function encodeUploadBody(upload: Upload): Uint8Array {
  const { chainId, genesis, rosterHistory, blocks, certificate, status } = upload;
  return encode([
    cborHash(chainId),
    genesis,
    rosterHistory,
    blocks.map(cborBlockTotals),
    certificate,
    cborStreetStatus(status),
  ]);
}

/** Returns the bytes that the sender signs with its ledger key. */
export function uploadSignBytes(chainId: Hash, body: Uint8Array): Uint8Array {
  return signBytes({ type: "upload", chainId, epoch: 0, height: 0, round: 0 }, hashOf(body));
}

/** Encodes a signed upload. */
export function encodeUpload(senderKey: Uint8Array, body: Uint8Array, signature: Uint8Array): Uint8Array {
  return encode([MAGIC, VERSION, senderKey, body, signature]);
}

/** Decodes an untrusted upload, and verifies that the key in it signed it. */
export function openUpload(
  encoded: Uint8Array,
  verify: Verify,
): Verdict<OpenedUpload, DecodeRefusal | "UPLOAD_SIGNATURE"> {
  const envelope = decode(encoded, envelopeDecoder, MAX_UPLOAD_BYTES);
  if (envelope.kind !== "accept") return envelope;
  const [, , senderKey, body, signature] = envelope.value;
  const upload = decode(body, bodyDecoder, MAX_UPLOAD_BYTES);
  if (upload.kind !== "accept") return upload;
  if (!verify(senderKey, uploadSignBytes(upload.value.chainId, body), signature))
    return reject("UPLOAD_SIGNATURE");
  return accept({ ...upload.value, senderKey });
}

const envelopeDecoder = tuple(
  oneOf([MAGIC]),
  oneOf([VERSION]),
  bytes(PUBLIC_KEY_BYTES),
  bytes(0, MAX_UPLOAD_BYTES),
  bytes(SIGNATURE_BYTES),
);

function bodyDecoder(value: unknown): Upload {
  const [chainId, genesis, rosterHistory, blocks, certificate, status] = tuple(
    hash,
    nullable(bytes(1, MAX_UPLOAD_BYTES)),
    list(bytes(1, MAX_ROSTER_HISTORY_ENTRY_BYTES), MAX_UPLOAD_ENTRIES),
    list(blockTotalsDecoder, MAX_UPLOAD_BLOCKS),
    bytes(0, MAX_CERTIFICATE_BYTES),
    streetStatusDecoder,
  )(value);
  return { chainId, genesis, rosterHistory, blocks, certificate, status };
}
