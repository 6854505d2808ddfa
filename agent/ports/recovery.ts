/** What the agent needs from its process and its disk to take part in a requested recovery. */

import type { Hash } from "../core/hash.ts";
import type { MemberId } from "../core/membership/address.ts";
import type { BoundReport } from "../core/wire/recoveryDocuments.ts";

/** A signed recovery that ends this gateway's epoch. */
export type SignedRecovery = {
  /** The chain id of its newest epoch. */
  readonly id: Hash;
  /** Its genesis file. */
  readonly file: Uint8Array;
  /** The members of this gateway's roster that it removes. */
  readonly lost: readonly MemberId[];
};

/** What a gateway must remember about the recovery of its current epoch. */
export type RecoveryNotes = {
  /** The newest request, as an encoded document. */
  readonly request: Uint8Array | null;
  /** The id of the request that the household has confirmed. */
  readonly confirmed: Hash | null;
  readonly report: BoundReport | null;
  /** The recovery that this gateway has accepted. */
  readonly recovered: SignedRecovery | null;
};

export type RecoveryHost = {
  /** Returns the notes of the current epoch, which are empty if none can be read. */
  notes(): RecoveryNotes;
  /** Stores the notes durably. */
  keep(notes: RecoveryNotes): Promise<void>;
  /** Returns the contents of the genesis file. */
  genesis(): Promise<Uint8Array>;
  /** Replaces the genesis file durably. It takes effect with the next run. */
  install(genesis: Uint8Array): Promise<void>;
  /** Returns false if the genesis file cannot be replaced, or if renouncing has failed in this process. */
  isAble(): boolean;
  /** Returns false while a restart could miss the reading at an interval boundary. */
  mayRestart(): boolean;
  /** Ends this run and starts another. */
  restart(): void;
  /** Ends this run, renounces the epoch, adds the report to the notes, and starts another run. */
  renounce(coordinator: MemberId): void;
};
