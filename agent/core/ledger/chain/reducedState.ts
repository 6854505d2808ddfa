/**
 * A reduced state is what a gateway keeps of a certified state after the retention: its own household's account and
 * registers, and the street's members and rules. Its block has a Merkle path for each remaining leaf in place of the
 * body, so the header and the certificate still prove it. No block can be computed from it.
 *
 *     block   [header, [[[is left, hash] …] …]]
 *
 * @source docs/reference/file-formats.md, "Statement archive files"
 */
import { joinBytes } from "../../bytes.ts";
import { bytes, decode, encode } from "../../codec.ts";
import { MAX_BODY_BYTES } from "../../consensus/messageCodec.ts";
import type { Hash } from "../../hash.ts";
import type { MemberId } from "../../membership/address.ts";
import { FLAG, fieldsOf, listOf, plain } from "../../records/form.ts";
import type { Verdict } from "../../verdict.ts";
import { headerBytes } from "../blocks/header.ts";
import type { LedgerContext } from "../state/context.ts";
import { MAX_PATH, type PathStep, pathIn, rootAlong } from "../state/merkle.ts";
import { emptyState, encodeState, type LedgerState, stateLeaves, stateTree } from "../state/state.ts";
import { type CertifiedState, type CertifiedStateRefusal, proveState } from "./certifiedState.ts";
import type { ChainEntry } from "./chain.ts";

const HASH_BYTES = 32;
const STEP = fieldsOf<PathStep>({ isLeft: FLAG, hash: plain(bytes(HASH_BYTES)) });
const PATHS = listOf(listOf(STEP, MAX_PATH), MAX_BODY_BYTES / HASH_BYTES);

/**
 * Removes the neighbours' data from a block and the whole state after it.
 *
 * @param keys all keys that the household has had
 */
export function reduceState(
  entry: ChainEntry,
  state: LedgerState,
  keys: ReadonlySet<MemberId>,
): CertifiedState {
  const own = ownPart(state, keys);
  const tree = stateTree(state);
  const paths = stateLeaves(own).map((leaf) => {
    const path = pathIn(tree, leaf);
    if (path === null) throw new RangeError("a reduced state has a leaf that the whole state lacks");
    return path;
  });
  const block = joinBytes(upToBody(entry.block), encode(PATHS.write(paths)));
  return { ...entry, block, state: encodeState(own) };
}

/** Returns true if a block belongs to a reduced state. */
export function isReduced(block: Uint8Array): boolean {
  return pathsIn(block) !== null;
}

/**
 * Like {@link proveState}, but also accepts a reduced state. Use it only for this gateway's own files, because a peer
 * could leave out any fact.
 */
export function proveStoredState(
  context: LedgerContext,
  entry: ChainEntry,
  encoded: Uint8Array,
): Verdict<LedgerState, CertifiedStateRefusal> {
  const paths = pathsIn(entry.block);
  if (paths === null) return proveState(context, entry, encoded);

  const hasRoot = (state: LedgerState, root: Hash) =>
    stateLeaves(state).every((leaf, index) => rootAlong(leaf, paths[index] ?? []) === root);
  return proveState(context, entry, encoded, hasRoot);
}

/** Returns a block's bytes up to the end of its header. One byte of CBOR framing precedes the header. */
export function upToBody(block: Uint8Array): Uint8Array {
  return block.subarray(0, 1 + (headerBytes(block)?.length ?? 0));
}

/** Names the parts that stay, so that a part which is added to the state later is left out. */
function ownPart(state: LedgerState, keys: ReadonlySet<string>): LedgerState {
  const { height, head, office, roster, pendingChange, rosterChanges, money } = state;
  const { rules, successions, council, records, treasurer } = state;
  return {
    ...emptyState([], state.nextInterval, state.policies),
    height,
    head,
    office,
    roster,
    pendingChange,
    rosterChanges,
    rules,
    successions,
    council,
    records,
    ...(treasurer && { treasurer }),
    members: new Map([...state.members].filter(([member]) => keys.has(member))),
    money: { ...money, accounts: new Map([...money.accounts].filter(([account]) => keys.has(account))) },
  };
}

function pathsIn(block: Uint8Array): readonly (readonly PathStep[])[] | null {
  const decoded = decode(block.subarray(upToBody(block).length), PATHS.read, MAX_BODY_BYTES);
  return decoded.kind === "accept" ? decoded.value : null;
}
