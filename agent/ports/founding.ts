/**
 * How gateways on one network become a street without a file changing hands: each shows a short code, the one that
 * founds the street is told the others' codes, and the signed genesis reaches them by itself.
 */
import type { MemberId } from "../core/membership/address.ts";
import type { Share } from "../core/membership/constitution.ts";
import type { GridMode } from "../core/membership/genesis.ts";

/** Where this gateway stands. */
export type OwnPlace =
  /** It has no keys yet: meters come first. */
  | { readonly kind: "new" }
  /** It can be found, and confirmed by its code; or begin a street itself. */
  | { readonly kind: "waiting"; readonly name: string; readonly member: MemberId; readonly code: string }
  /** The founder proved to know its code; the genesis is to come. */
  | {
      readonly kind: "confirmed";
      readonly name: string;
      readonly member: MemberId;
      readonly microgridId: string;
      readonly founder: string;
      /** Still its code: should that founder vanish, another one confirms with it. */
      readonly code: string;
    }
  | {
      readonly kind: "member";
      readonly name: string;
      readonly member: MemberId;
      readonly microgridId: string;
      /** Members that the genesis names. */
      readonly members: readonly string[];
      /** Opens its page. Drawn when it joined: the founder knows the one before. */
      readonly code: string;
    };

/** A gateway that waits for a street on this network. What it says of itself is a claim until its code is given. */
export type Neighbour = {
  readonly name: string;
  readonly member: MemberId;
  /** Its code was given here, and it will be in the genesis. */
  readonly isConfirmed: boolean;
  /** Has the genesis; null before there is one. */
  readonly hasGenesis: boolean | null;
};

/** What the founder decides for the whole street. Asked before anything is signed: a running street keeps its mode. */
export type StreetTerms = {
  readonly microgridId: string;
  readonly mode: GridMode;
  /** Default 900. */
  readonly intervalSeconds?: number;
  /** Of the households that carries a proposal; without it the GridAdmin decides. */
  readonly share?: Share | undefined;
  /** Intervals for which a proposal is open; by default those of a week. */
  readonly period?: number;
  /** It begins even though nobody is confirmed: the other homes are invited later. */
  readonly mayBeAlone?: boolean;
};

/** A street that has just begun. */
export type BegunStreet = {
  readonly microgridId: string;
  readonly members: readonly string[];
  /** The GridAdmin's key, sealed with the founder's passphrase. No other copy exists. */
  readonly sealedAdminKey: Uint8Array;
};

/** Everything that may fail does so with a code, a reason, and what to do next. */
export interface Founding {
  own(): Promise<OwnPlace>;
  neighbours(): Promise<readonly Neighbour[]>;
  /** @param name of a neighbour @param code that its own page, terminal or `status.txt` shows */
  confirm(name: string, code: string, microgridId: string): Promise<Neighbour>;
  /**
   * Signs the genesis for this gateway and all confirmed ones, keeps it here, and takes it to the others until each has it.
   *
   * @param keep told the sealed key before the street begins, and keeps it durably; when it fails, there is no street. By
   *   default it is in `grid-admin.sealed` of the data directory until somebody takes it away
   */
  begin(
    terms: StreetTerms,
    passphrase: string,
    keep?: (sealedAdminKey: Uint8Array) => Promise<void>,
  ): Promise<BegunStreet>;
  /** A home that joins a running street: the GridAdmin's key signs its admission, and the street is told. */
  admit(name: string, code: string, sealedAdminKey: Uint8Array, passphrase: string): Promise<Neighbour>;
  /** Before the street begins: forgets whom this gateway confirmed, and who confirmed it. */
  forget(): Promise<void>;
}
