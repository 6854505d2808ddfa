/**
 * The index of the encrypted copy of a street's accounts. It lists the blocks in the clear, and their content keys
 * for each reader. The ledger has its hash, so it does not matter who delivers an index or a block.
 *
 * @source docs/reference/protocol/copies.md, "The accounts' copy"; SEC 1 v2, section 5.1 (ECIES)
 */

import { bytes, count, decode, encode } from "../codec.ts";
import { type Hash, hashBytes, hashOf } from "../hash.ts";
import { type DirectoryReader, readerOf } from "../membership/sealedDirectory.ts";
import { SEALING_KEY_BYTES, seal, unseal } from "../sealing.ts";
import { isPublicKey, PUBLIC_KEY_BYTES, publicKeyOf } from "../signature.ts";
import { MAX_RECORD_BYTES } from "./entry.ts";
import { DIGEST, fieldsOf, listOf, plain } from "./form.ts";

/** The most blocks of a copy. Each has up to 1 MB of files, and ten years of 200 homes need about half of them. */
export const MAX_COPY_BLOCKS = 512;
/** The most that a copy may take of a neighbour's disk. */
export const MAX_COPY_BYTES = 128 * 1_048_576;
/** The associated data of every encryption in a copy. */
export const COPY_PURPOSE = encode("edso accounts copy/1");

export type CopyBlock = { readonly digest: Hash; readonly bytes: number };
export type KeyedBlock = CopyBlock & { readonly key: Uint8Array };

export type CopyIndex = {
  readonly blocks: readonly CopyBlock[];
  /** A P-256 key that is used for this index only. */
  readonly sender: Uint8Array;
  /** The blocks' content keys, encrypted once for each reader. */
  readonly envelopes: readonly Uint8Array[];
};

export const COPY_BLOCK = fieldsOf<CopyBlock>({ digest: DIGEST, bytes: plain(count(MAX_RECORD_BYTES)) });

const KEYS = listOf(plain(bytes(SEALING_KEY_BYTES)), MAX_COPY_BLOCKS);
const INDEX = fieldsOf<CopyIndex>({
  blocks: listOf(COPY_BLOCK, MAX_COPY_BLOCKS),
  sender: plain(bytes(PUBLIC_KEY_BYTES)),
  envelopes: listOf(plain(bytes(0, MAX_RECORD_BYTES)), 2),
});

/** Returns true if a neighbour will store these blocks. */
function fitsCopy(blocks: readonly CopyBlock[]): boolean {
  return (
    blocks.length <= MAX_COPY_BLOCKS && blocks.reduce((sum, one) => sum + one.bytes, 0) <= MAX_COPY_BYTES
  );
}

/**
 * Encodes an index.
 *
 * @param readers the P-256 keys of the GridAdmin and its named successor
 * @param drawn 32 random bytes that are used for nothing else
 */
export function encodeCopyIndex(
  blocks: readonly KeyedBlock[],
  readers: readonly Uint8Array[],
  drawn: Uint8Array,
): Uint8Array {
  // With 1 as the first byte, any remaining bytes form a valid private key.
  const secret = drawn.with(0, 1);
  const sender = publicKeyOf(secret);
  const keys = encode(KEYS.write(blocks.map(({ key }) => key)));
  // Each envelope has a key of its own, so the nonce need not be secret or differ between them.
  const envelopes = readers
    .filter(isPublicKey)
    .map((reader) => seal(keys, envelopeKey(readerOf(secret).agree(reader), sender), COPY_PURPOSE, sender));
  return encode(INDEX.write({ blocks, sender, envelopes }));
}

/** Decodes an untrusted index. Returns null if it is malformed or its copy is too large. */
export function readCopyIndex(encoded: Uint8Array): CopyIndex | null {
  const read = decode(encoded, INDEX.read, MAX_RECORD_BYTES);
  return read.kind === "accept" && fitsCopy(read.value.blocks) ? read.value : null;
}

/** Returns the blocks with their content keys, or null if the index has no envelope for this reader. */
export function openCopyIndex(
  { blocks, sender, envelopes }: CopyIndex,
  reader: DirectoryReader,
): readonly KeyedBlock[] | null {
  if (!isPublicKey(sender)) return null;
  const key = envelopeKey(reader.agree(sender), sender);
  const [opened] = envelopes.flatMap((envelope) => unseal(envelope, key, COPY_PURPOSE) ?? []);
  const keys = opened && decode(opened, KEYS.read, MAX_RECORD_BYTES);
  if (keys?.kind !== "accept" || keys.value.length !== blocks.length) return null;
  return blocks.map((block, at) => ({ ...block, key: keys.value[at] as Uint8Array }));
}

function envelopeKey(shared: Uint8Array, sender: Uint8Array): Uint8Array {
  return hashBytes(hashOf(encode([COPY_PURPOSE, shared, sender])));
}
