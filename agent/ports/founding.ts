/**
 * Lets gateways on one network form a street without exchanging files. Each gateway shows a short setup code,
 * the founder enters the other gateways' codes, and the signed genesis is delivered to them automatically.
 */

import type { MemberId } from "../core/membership/address.ts";
import type { Majority } from "../core/membership/constitution.ts";
import type { GenesisBody, GridMode } from "../core/membership/genesis.ts";
import type { Policy } from "../core/membership/policy.ts";
import type { ConsentNeed, RecordOffer } from "../core/membership/recordOffer.ts";
import type { RecordTerms } from "../core/membership/recordTerms.ts";

/** The terms for records that a street has shown to this home, if any. */
type Offered = { readonly offered?: RecordOffer & { readonly isAccepted: boolean } };

/** This gateway's stage in the founding. */
export type FoundingState =
  /** It has no keys yet, because the meters are set up first. */
  | { readonly kind: "new" }
  /** It can be discovered and confirmed with its code, or it can create a street itself. */
  | (Offered & {
      readonly kind: "waiting";
      readonly name: string;
      readonly member: MemberId;
      readonly code: string;
    })
  /** A founder has proved that it knows this gateway's code, and the genesis has not arrived yet. */
  | (Offered & {
      readonly kind: "confirmed";
      readonly name: string;
      readonly member: MemberId;
      readonly microgridId: string;
      readonly founder: string;
      /** The code stays valid, so that another founder can use it if this one disappears. */
      readonly code: string;
    })
  | {
      readonly kind: "member";
      readonly name: string;
      readonly member: MemberId;
      readonly microgridId: string;
      /** The members that the genesis lists. */
      readonly members: readonly string[];
      /**
       * The code that opens its web UI. It was generated on joining, because the founder knows the previous
       * one.
       */
      readonly code: string;
    };

/**
 * A gateway on this network that is waiting to join a street. Its details are unverified until its setup code
 * has been entered.
 */
export type Neighbour = {
  readonly name: string;
  readonly member: MemberId;
  /** True if its setup code was entered here, so that it will be in the genesis. */
  readonly isConfirmed: boolean;
  /** Whether it has received the genesis. Null while there is no genesis. */
  readonly hasGenesis: boolean | null;
};

/**
 * The founder's choices for the whole street. They are needed before anything is signed, because a running
 * street cannot change its mode.
 */
export type StreetTerms = {
  readonly microgridId: string;
  readonly mode: GridMode;
  /** The default is 900. */
  readonly intervalSeconds?: number | undefined;
  /** The majority of households that a proposal needs. Without it, the GridAdmin decides. */
  readonly share?: Majority | undefined;
  /** Number of intervals for which a proposal is open. The default is one week. */
  readonly period?: number;
  /** The terms for records, which every confirmed home must accept. Without them, the street keeps none. */
  readonly records?: RecordTerms | undefined;
  /** The public key of a separate Regulator. Only it can sign prices, so it excludes `firstPolicy`. */
  readonly regulatorKey?: Uint8Array | undefined;
  /** The public key of the words that the GridAdmin has kept. The first block names it as the spare key. */
  readonly spareKey?: Uint8Array | undefined;
  /** Allows the street to be created without any confirmed neighbour. The other homes are invited later. */
  readonly mayBeAlone?: boolean;
  /** Makes this gateway the treasurer's, with the new key's confirmation. */
  readonly isTreasurer?: boolean;
  /**
   * Plans the prices that apply from the street's first interval, which is known only when the genesis is
   * built. The new key signs them as the Regulator. Without this function, the street has no prices.
   */
  readonly firstPolicy?: ((street: NewStreet) => Policy) | undefined;
};

/** The parts of a genesis on which its first policy depends. */
export type NewStreet = Pick<GenesisBody, "microgridId" | "mode" | "intervalMs" | "firstInterval">;

/** A newly created street. */
export type CreatedStreet = {
  readonly microgridId: string;
  readonly members: readonly string[];
  /** The GridAdmin's key, encrypted with the founder's passphrase. No other copy exists. */
  readonly sealedAdminKey: Uint8Array;
};

/** The founding operations. Every failure has an error code, a reason and a next step. */
export interface Founding {
  own(): Promise<FoundingState>;
  neighbours(): Promise<readonly Neighbour[]>;
  /**
   * Confirms the neighbour `name`.
   *
   * @param code the setup code that the neighbour shows in its web UI, its terminal or `status.txt`
   */
  confirm(name: string, code: string, microgridId: string): Promise<Neighbour>;
  /**
   * Creates the street. It signs the genesis for this gateway and all confirmed ones, stores it here, and
   * keeps sending it to the others until each has it.
   *
   * @param keep durably stores the encrypted key before the street is created; if it fails, no street is
   *   created. By default, the key is written to `grid-admin.sealed` in the data directory, and stays there
   *   until someone removes it
   */
  createStreet(
    terms: StreetTerms,
    passphrase: string,
    keep?: (sealedAdminKey: Uint8Array) => Promise<void>,
  ): Promise<CreatedStreet>;
  /**
   * Adds a home to a running street. The GridAdmin's key signs its admission, which is submitted to the
   * street.
   *
   * @param needsConsent whether the home must first accept the street's terms for records
   */
  admit(
    name: string,
    code: string,
    sealedAdminKey: Uint8Array,
    passphrase: string,
    needsConsent?: ConsentNeed,
  ): Promise<Neighbour>;
  /**
   * Forgets which gateways this one has confirmed and which has confirmed it. This is only possible before
   * the street is created.
   */
  forget(): Promise<void>;
}
