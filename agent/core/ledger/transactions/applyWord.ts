/**
 * What a word of the Regulator or the supplier must satisfy, and what it does to the state.
 *
 * @source docs/grid.md, "Words"
 */
import { equalBytes } from "../../bytes.ts";
import { ORDER_LEAD_INTERVALS } from "../../market/curtail.ts";
import { type GridState, gridOf, MAX_STANDING_SPANS } from "../../market/grid/gridState.ts";
import {
  areInSequence,
  type CallSpan,
  overlaid,
  type Span,
  type SupplySpan,
} from "../../market/grid/spans.ts";
import { partyOf, type SignedWord, type Word, wordSignBytes } from "../../market/grid/word.ts";
import { connectionBound } from "../../market/policy.ts";
import { AUTHORITIES } from "../../membership/deed.ts";
import { chainIdOf } from "../../membership/genesis.ts";
import { isPublicKey } from "../../signature.ts";
import { accept, reject, type Verdict } from "../../verdict.ts";
import type { LedgerContext } from "../state/context.ts";
import { policyInForce } from "../state/policyInForce.ts";
import type { LedgerState } from "../state/state.ts";
import { holderOf } from "../state/successions.ts";

/** Codes a word has no effect with. */
export type WordRefusal =
  | "WORD_ISLAND"
  | "WORD_BAD_SIGNATURE"
  | "WORD_NUMBER"
  | "WORD_SPANS"
  | "WORD_PAST"
  | "WORD_TOO_MANY"
  | "SUPPLIER_NOT_NAMED"
  | "SUPPLIER_KEY"
  | "CALL_TOO_LARGE"
  | "CALL_NO_DEFICIT";

type Effect = Verdict<GridState, WordRefusal>;

/** @param context with the roster of the block @param state with its intervals settled @param signed as brought @returns the grid after it, or why it has no effect */
export function applyWord(
  context: LedgerContext,
  state: LedgerState,
  { word, signature }: SignedWord,
): Effect {
  const { genesis, voters } = context;
  if (genesis.mode === "islanded") return reject("WORD_ISLAND");
  const { supplierKey, words } = gridOf(state);
  const party = partyOf(word);
  const key = party === "supplier" ? supplierKey : holderOf(genesis, state, party);
  if (key === null) return reject("SUPPLIER_NOT_NAMED");
  if (!voters.verify(key, wordSignBytes(chainIdOf(genesis), word), signature))
    return reject("WORD_BAD_SIGNATURE", party);
  const due = words[party] + 1;
  if (word.number !== due) return reject("WORD_NUMBER", `${word.number}, where ${due} is due`);
  const effect = effectOf(context, state, word);
  return effect.kind === "accept" ? accept({ ...effect.value, words: { ...words, [party]: due } }) : effect;
}

function effectOf(context: LedgerContext, state: LedgerState, word: Word): Effect {
  switch (word.kind) {
    case "supplier":
      return withSupplier(context, state, word.key);
    case "supply": {
      const says = ({ deficit, sells, buys }: SupplySpan) => deficit > 0n || (sells ?? buys) !== null;
      const supply = laid(state, gridOf(state).supply, word.spans, says);
      return supply.kind === "accept" ? accept({ ...gridOf(state), supply: supply.value }) : supply;
    }
    case "call":
      return withCall(context, state, word.spans);
    default:
      return word satisfies never;
  }
}

/** What a former key stated binds no new supplier; calls are the Regulator's, and stand. */
function withSupplier({ genesis, roster }: LedgerContext, state: LedgerState, key: Uint8Array): Effect {
  const taken = [
    ...AUTHORITIES.map((authority) => holderOf(genesis, state, authority)),
    ...roster.members.map(({ publicKey }) => publicKey),
  ];
  if (!isPublicKey(key) || taken.some((other) => equalBytes(other, key))) return reject("SUPPLIER_KEY");
  return accept({ ...gridOf(state), supplierKey: key, supply: [] });
}

function withCall(
  { genesis, roster }: LedgerContext,
  state: LedgerState,
  spans: readonly CallSpan[],
): Effect {
  const grid = gridOf(state);
  const calls = laid(state, grid.calls, spans, ({ wh }) => wh > 0n);
  if (calls.kind !== "accept") return calls;
  const policy = policyInForce(genesis, state, state.nextInterval);
  const carried = roster.members.reduce((sum, member) => sum + connectionBound(genesis, policy, member), 0n);
  const large = spans.find(({ wh }) => wh > carried);
  if (large !== undefined)
    return reject("CALL_TOO_LARGE", `${large.wh} Wh; all connections carry ${carried} Wh`);
  const unneeded = spans.find(
    (span) => grid.supplierKey !== null && span.wh > 0n && !isLacked(grid.supply, span),
  );
  if (unneeded !== undefined)
    return reject("CALL_NO_DEFICIT", `${unneeded.wh} Wh from interval ${unneeded.from}`);
  return accept({ ...grid, calls: calls.value });
}

function laid<Some extends Span>(
  { nextInterval }: LedgerState,
  standing: readonly Some[],
  newer: readonly Some[],
  saysAnything: (span: Some) => boolean,
): Verdict<readonly Some[], WordRefusal> {
  if (!areInSequence(newer)) return reject("WORD_SPANS");
  const earliest = nextInterval + ORDER_LEAD_INTERVALS;
  if (newer.some(({ from }) => from < earliest))
    return reject("WORD_PAST", `the earliest interval is ${earliest}`);
  const spans = overlaid(standing, newer).filter(saysAnything);
  return spans.length > MAX_STANDING_SPANS ? reject("WORD_TOO_MANY") : accept(spans);
}

/** The supplier pays for a call, so it must have said that it lacks as much in each of its intervals. */
function isLacked(supply: readonly SupplySpan[], call: CallSpan): boolean {
  let reached = call.from;
  for (const { from, to, deficit } of supply)
    if (from <= reached && reached < to && deficit >= call.wh) reached = to;
  return reached >= call.to;
}
