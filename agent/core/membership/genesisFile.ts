/**
 * The file `genesis.cbor` of any epoch. It is either the genesis alone, or a recovery that wraps the file of
 * the previous epoch, so one file is enough to verify the whole chain. The newest recovery is accompanied by
 * the block that it adopts.
 *
 * @source docs/contributing/decisions.md, "Recovery starts a new epoch"
 */
import { bytes, type DecodeRefusal, type Decoder, decode, encode, nullable, tuple } from "../codec.ts";
import { SIGNATURE_BYTES, type Verify } from "../signature.ts";
import { accept, reject, type Verdict } from "../verdict.ts";
import {
  baseHeight,
  cborRecovery,
  type Epoch,
  epochOf,
  firstEpoch,
  MAX_EPOCHS,
  type RecoveryBody,
  recoveryDecoder,
  recoverySignBytes,
} from "./epoch.ts";
import { encodeGenesis, type Genesis, MAX_GENESIS_BYTES } from "./genesis.ts";
import { type GenesisRefusal, readGenesis } from "./readGenesis.ts";
import { rosterOf } from "./roster.ts";
import { gridAdminKeyAfter } from "./successionStatement.ts";

/** A recovery with the GridAdmin's signature. */
export type SignedRecovery = { readonly recovery: RecoveryBody; readonly signature: Uint8Array };

/**
 * The adopted block and a quorum's PREPAREs for it. The GridAdmin does not sign these bytes, but the recovery
 * contains the block's hash.
 */
export type AdoptedBlock = { readonly certificate: Uint8Array; readonly block: Uint8Array };

/** The contents of a genesis file. */
export type GenesisFile = {
  readonly genesis: Genesis;
  /** The recoveries, oldest first. Empty if the street was never recovered. */
  readonly recoveries: readonly SignedRecovery[];
  /** The block that the newest recovery adopts, or null if it adopts none. */
  readonly adopted: AdoptedBlock | null;
};

/** The codes with which a genesis file is rejected. */
export type GenesisFileRefusal =
  GenesisRefusal | "RECOVERY_EPOCH" | "RECOVERY_BACKWARDS" | "RECOVERY_NO_VOTER" | "RECOVERY_BLOCK_MISSING";

/**
 * The maximum size of an adopted block and of its prepared certificate, which follow from the limits of
 * consensus.
 */
const MAX_ADOPTED_BYTES = { block: 1_048_576, certificate: 65_536 } as const;
/** The maximum size of a recovery: the largest roster delta plus the other fields. */
const MAX_RECOVERY_BYTES = 1_048_576;
/** The maximum size of the file: the genesis, the maximum number of recoveries, and one block. */
export const MAX_GENESIS_FILE_BYTES =
  MAX_GENESIS_BYTES +
  MAX_EPOCHS * MAX_RECOVERY_BYTES +
  MAX_ADOPTED_BYTES.block +
  MAX_ADOPTED_BYTES.certificate;

/** One recovery layer, with the encoded file that it wraps. */
type Layer = SignedRecovery & { readonly inner: Uint8Array; readonly adopted: AdoptedBlock | null };

/** Encodes a genesis file as it is stored in `genesis.cbor`. */
export function encodeGenesisFile({ genesis, recoveries, adopted }: GenesisFile): Uint8Array {
  let encoded = encodeGenesis(genesis);
  for (const [index, { recovery, signature }] of recoveries.entries()) {
    const block = index === recoveries.length - 1 ? adopted : null;
    const carried = block === null ? null : [block.certificate, block.block];
    encoded = encode([cborRecovery(recovery), signature, encoded, carried]);
  }
  return encoded;
}

/** Returns the epochs of a verified file, oldest first. There is always at least one. */
export function epochsOf({ genesis, recoveries }: GenesisFile): readonly Epoch[] {
  return [firstEpoch(genesis.body), ...recoveries.map(({ recovery }) => epochOf(recovery))];
}

/**
 * Reads and verifies an untrusted `genesis.cbor`, and rejects it at the first fault. Each recovery must
 * follow the previous epoch and be signed by the GridAdmin. Whether the chain matches what a recovery claims
 * is checked by the ledger.
 */
export function openGenesisFile(
  encoded: Uint8Array,
  verify: Verify,
): Verdict<GenesisFile, GenesisFileRefusal> {
  const layers = unwrap(encoded);
  if (layers.kind !== "accept") return layers;
  const genesis = readGenesis(layers.value.core, verify);
  if (genesis.kind !== "accept") return genesis;
  let before = firstEpoch(genesis.value.body);
  const street = { chainId: before.chainId, gridAdminKey: genesis.value.body.gridAdminKey };
  for (const { recovery, signature } of layers.value.recoveries) {
    const verdict = validateRecovery(genesis.value, before, recovery);
    if (verdict.kind !== "accept") return verdict;
    const key = gridAdminKeyAfter(street, recovery.line ?? [], verify);
    if (key === null || !verify(key, recoverySignBytes(recovery), signature))
      return reject("BAD_SIGNATURE", `recovery of epoch ${recovery.epoch}`);
    before = epochOf(recovery);
  }
  const { recoveries, adopted } = layers.value;
  const isExpected = (before.recovery?.prepared ?? null) !== null;
  if (isExpected !== (adopted !== null)) return reject("RECOVERY_BLOCK_MISSING");
  return accept({ genesis: genesis.value, recoveries, adopted });
}

function validateRecovery(
  { body }: Genesis,
  before: Epoch,
  recovery: RecoveryBody,
): Verdict<RecoveryBody, GenesisFileRefusal> {
  if (recovery.epoch !== before.number + 1 || recovery.previous !== before.chainId)
    return reject("RECOVERY_EPOCH", `epoch ${recovery.epoch} cannot follow epoch ${before.number}`);
  if (recovery.head.height < baseHeight(before))
    return reject("RECOVERY_BACKWARDS", `${recovery.head.height}`);
  const { members } = rosterOf(body, recovery.roster);
  return members.some(({ isVoter }) => isVoter) ? accept(recovery) : reject("RECOVERY_NO_VOTER");
}

/** Decodes the layers from the outside in, and returns the recoveries oldest first. */
function unwrap(
  encoded: Uint8Array,
): Verdict<Pick<GenesisFile, "recoveries" | "adopted"> & { readonly core: Uint8Array }, GenesisFileRefusal> {
  const layers: Layer[] = [];
  let core = encoded;
  for (let depth = 0; depth < MAX_EPOCHS; depth += 1) {
    const opened = openLayer(core);
    if (opened.kind !== "accept") return opened;
    if (opened.value === null) {
      const recoveries = layers.toReversed().map(({ recovery, signature }) => ({ recovery, signature }));
      return accept({ core, recoveries, adopted: layers[0]?.adopted ?? null });
    }
    layers.push(opened.value);
    core = opened.value.inner;
  }
  return reject("RECOVERY_EPOCH", `more than ${MAX_EPOCHS} epochs`);
}

/** Decodes one recovery layer. Returns null for the genesis itself, which is read separately. */
function openLayer(encoded: Uint8Array): Verdict<Layer | null, DecodeRefusal> {
  return decode(encoded, layerDecoder, MAX_GENESIS_FILE_BYTES);
}

const layerDecoder: Decoder<Layer | null> = (value) => {
  if (Array.isArray(value) && (value.length === 2 || value.length === 3)) return null;
  const [recovery, signature, inner, carried] = tuple(
    recoveryDecoder,
    bytes(SIGNATURE_BYTES),
    bytes(0, MAX_GENESIS_FILE_BYTES),
    nullable(tuple(bytes(0, MAX_ADOPTED_BYTES.certificate), bytes(0, MAX_ADOPTED_BYTES.block))),
  )(value);
  const adopted = carried === null ? null : { certificate: carried[0], block: carried[1] };
  return { recovery, signature, inner, adopted };
};
