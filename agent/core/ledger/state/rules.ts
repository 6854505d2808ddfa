/**
 * The edition of the rules that a street computes by, and the one that is to come. This part of the state has the same
 * form in every edition, so that a release learns from its own ledger where it can follow no further.
 *
 * @source docs/rules.md, "A change of rules"
 */
import { type Cbor, count, nullable, tuple } from "../../codec.ts";
import { editionDecoder, editionOf, SINCE } from "../../membership/contracts.ts";
import type { GenesisBody } from "../../membership/genesis.ts";
import { type Height, height } from "../../units.ts";

/** An edition, and the first height that it holds for. */
export type RulesAt = { readonly edition: number; readonly from: Height };

/** The rules of a street whose GridAdmin has named newer ones than the genesis. */
export type RulesRecord = {
  /** Of the next block. */
  readonly inForce: RulesAt;
  /** Named, and waiting for its height or for a quorum that knows it; null for none. */
  readonly coming: RulesAt | null;
};

/** A state, as far as rules are concerned. */
export type RulesFacts = {
  /** Null until the GridAdmin names an edition. */
  readonly rules: RulesRecord | null;
};

/** @param genesis of the street @param state after a block, or within the next @returns the rules of that next block */
export function rulesOf({ contracts }: GenesisBody, { rules }: RulesFacts): RulesAt {
  return rules?.inForce ?? { edition: editionOf(contracts), from: height(1) };
}

/** @param rule that came with a later edition @param genesis of the street @param state as of {@link rulesOf} @returns true when it holds */
export function isInForce(rule: keyof typeof SINCE, genesis: GenesisBody, state: RulesFacts): boolean {
  return rulesOf(genesis, state).edition >= SINCE[rule];
}

/** @param rules any @returns their place in a message */
export function cborRulesAt({ edition, from }: RulesAt): Cbor {
  return [edition, from];
}

/** Decoder of {@link cborRulesAt}. */
export function rulesAtDecoder(value: unknown): RulesAt {
  const [edition, from] = tuple(editionDecoder, count())(value);
  return { edition, from: height(from) };
}

/** @param record of a state @returns its place in it */
export function cborRulesRecord({ inForce, coming }: RulesRecord): Cbor {
  return [cborRulesAt(inForce), coming === null ? null : cborRulesAt(coming)];
}

/** Decoder of {@link cborRulesRecord}. */
export function rulesRecordDecoder(value: unknown): RulesRecord {
  const [inForce, coming] = tuple(rulesAtDecoder, nullable(rulesAtDecoder))(value);
  return { inForce, coming };
}
