/**
 * A word: what the Regulator or the base-load supplier signs for one street, and the GridAdmin brings to its ledger.
 *
 * @source docs/grid.md, "Words"
 */
import { bytes, type Cbor, count, encode, list, oneOf, tuple } from "../../codec.ts";
import { type Hash, hashOf } from "../../hash.ts";
import { PUBLIC_KEY_BYTES, SIGNATURE_BYTES, signBytes } from "../../signature.ts";
import {
  type CallSpan,
  callSpanDecoder,
  cborCallSpan,
  cborSupplySpan,
  type SupplySpan,
  supplySpanDecoder,
} from "./spans.ts";

/** Spans of one word: a week of hours, which fits a transaction whatever its figures. */
export const MAX_WORD_SPANS = 168;

/** What is said. */
export type WordContent =
  /** The Regulator names the supplier's key. */
  | { readonly kind: "supplier"; readonly key: Uint8Array }
  /** The supplier states its deficit and its tariff. */
  | { readonly kind: "supply"; readonly spans: readonly SupplySpan[] }
  /** The Regulator calls on the street to feed in. */
  | { readonly kind: "call"; readonly spans: readonly CallSpan[] };

/** Each party counts its words to a street from 1, so that none is brought twice or passed over. */
export type Word = WordContent & { readonly number: number };

/** A word with its party's signature. */
export type SignedWord = { readonly word: Word; readonly signature: Uint8Array };

/** Who signs words. */
export type Party = "regulator" | "supplier";

/** @param word any @returns whose it is to sign */
export function partyOf({ kind }: WordContent): Party {
  return kind === "supply" ? "supplier" : "regulator";
}

/** @param chainId of the genesis: a word holds in every epoch @param word any @returns the bytes to sign */
export function wordSignBytes(chainId: Hash, word: Word): Uint8Array {
  return signBytes(
    { type: "grid-word", chainId, epoch: 0, height: 0, round: 0 },
    hashOf(encode(cborWord(word))),
  );
}

/** @param signed any @returns its place in a transaction, and in a file */
export function cborSignedWord({ word, signature }: SignedWord): Cbor {
  return [cborWord(word), signature];
}

/** Decoder of {@link cborSignedWord}. */
export function signedWordDecoder(value: unknown): SignedWord {
  const [word, signature] = tuple(wordDecoder, bytes(SIGNATURE_BYTES))(value);
  return { word, signature };
}

function cborWord(word: Word): Cbor {
  switch (word.kind) {
    case "supplier":
      return [word.kind, word.number, word.key];
    case "supply":
      return [word.kind, word.number, word.spans.map(cborSupplySpan)];
    case "call":
      return [word.kind, word.number, word.spans.map(cborCallSpan)];
    default:
      return word satisfies never;
  }
}

function wordDecoder(value: unknown): Word {
  const [kind, number, said] = tuple(oneOf(["supplier", "supply", "call"]), count(), (any) => any)(value);
  switch (kind) {
    case "supplier":
      return { kind, number, key: bytes(PUBLIC_KEY_BYTES)(said) };
    case "supply":
      return { kind, number, spans: list(supplySpanDecoder, MAX_WORD_SPANS)(said) };
    case "call":
      return { kind, number, spans: list(callSpanDecoder, MAX_WORD_SPANS)(said) };
    default:
      return kind satisfies never;
  }
}
