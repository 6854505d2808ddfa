/**
 * Which keys are the GridAdmin's and the Regulator's by now, and which may follow them.
 *
 * @source docs/rules.md, "Successors"
 */

import { equalBytes } from "../../bytes.ts";
import { type Cbor, nullable, tuple } from "../../codec.ts";
import { memberIdOf } from "../../membership/address.ts";
import {
  AUTHORITIES,
  type Authority,
  cborDeed,
  type Deed,
  deedDecoder,
  lineDecoder,
} from "../../membership/deed.ts";
import type { RecoveryBody } from "../../membership/epoch.ts";
import { type GenesisBody, officeClaims } from "../../membership/genesis.ts";

/** What has become of one key of the genesis. */
export type Succession = {
  /** The deeds of those that took over, oldest first; the last names the holder. */
  readonly line: readonly Deed[];
  /** Of the successor that may take over; null for none. */
  readonly named: Deed | null;
};

/** Of both keys. */
export type Successions = Readonly<Record<Authority, Succession>>;

/** A state, as far as keys are concerned. */
export type KeyFacts = {
  /** Null until a successor is named. */
  readonly successions: Successions | null;
};

const NOBODY: Succession = { line: [], named: null };

/** @param state any @returns its successions, also before the first */
export function successionsOf({ successions }: KeyFacts): Successions {
  return successions ?? { "grid-admin": NOBODY, regulator: NOBODY };
}

/** @param genesis of the street @param state any @param authority whose @returns the key that signs for it after that state */
export function holderOf(genesis: GenesisBody, state: KeyFacts, authority: Authority): Uint8Array {
  const first = authority === "grid-admin" ? genesis.gridAdminKey : genesis.regulatorKey;
  return successionsOf(state)[authority].line.at(-1)?.successor ?? first;
}

/** @param genesis of the street @param state any @returns what no member may claim: every key that was, is or may become an authority's */
export function reservedClaims(genesis: GenesisBody, state: KeyFacts): readonly string[] {
  const named = Object.values(successionsOf(state)).flatMap((succession) => succession.named ?? []);
  return [...heldClaims(genesis, state), ...named.map(successorClaim)];
}

/** @param genesis of the street @param state any @returns of {@link reservedClaims} the keys that hold or have held an authority */
export function heldClaims(genesis: GenesisBody, state: KeyFacts): readonly string[] {
  const deeds = Object.values(successionsOf(state)).flatMap(({ line }) => line);
  return [...officeClaims(genesis), ...deeds.map(successorClaim)];
}

/**
 * Without a quorum no successor can take over, so the named one may sign a recovery as well as the holder.
 *
 * @param genesis of the street
 * @param state after the certified head that the recovery names
 * @param publicKey that is to sign it
 * @returns the deeds that lead to that key; null when it may not sign
 */
export function recoveryLine(
  genesis: GenesisBody,
  state: KeyFacts,
  publicKey: Uint8Array,
): readonly Deed[] | null {
  const { line, named } = successionsOf(state)["grid-admin"];
  if (equalBytes(publicKey, holderOf(genesis, state, "grid-admin"))) return line;
  return named !== null && equalBytes(publicKey, named.successor) ? [...line, named] : null;
}

/** @param genesis of the street @param state as of {@link recoveryLine} @param recovery verified by its own line @returns true when its key may sign it */
export function isByEntitled(genesis: GenesisBody, state: KeyFacts, { line }: RecoveryBody): boolean {
  return recoveryLine(genesis, state, line?.at(-1)?.successor ?? genesis.gridAdminKey) !== null;
}

/** @param successions of a state @returns their place in it */
export function cborSuccessions(successions: Successions): Cbor {
  return AUTHORITIES.map((authority) => {
    const { line, named } = successions[authority];
    return [line.map(cborDeed), named === null ? null : cborDeed(named)];
  });
}

/** Decoder of {@link cborSuccessions}. */
export function successionsDecoder(value: unknown): Successions {
  const [gridAdmin, regulator] = tuple(successionDecoder, successionDecoder)(value);
  return { "grid-admin": gridAdmin, regulator };
}

function successionDecoder(value: unknown): Succession {
  const [line, named] = tuple(lineDecoder, nullable(deedDecoder))(value);
  return { line, named };
}

function successorClaim({ successor }: Deed): string {
  return `key ${memberIdOf(successor)}`;
}

/** @param genesis of the street @param state after a block @returns the keys that may sign as the GridAdmin, now or once they take over */
export function gridAdminKeys(genesis: GenesisBody, state: KeyFacts): readonly Uint8Array[] {
  const { named } = successionsOf(state)["grid-admin"];
  return [holderOf(genesis, state, "grid-admin"), ...(named === null ? [] : [named.successor])];
}
