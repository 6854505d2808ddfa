/** The I/O interfaces for a site's second copy: its USB stick, and the note of the bills that have a copy. */

import type { RecordFiles } from "./records.ts";

/** The gateway's own folder on a stick. Its functions throw the errors of the operating system. */
export type StickFolder = RecordFiles & {
  /** Returns null if the file does not exist. */
  size(name: string): Promise<number | null>;
};

/** Returns the folder, or null if no stick is plugged in. */
export type OpenStick = () => Promise<StickFolder | null>;

/** What became of an attempt to write the copy to a stick. */
export type StickOutcome =
  | { readonly kind: "copied" | "missing" | "full" | "newer" | "no-code" }
  | { readonly kind: "failed"; readonly why: string };

export type SecondCopyState = StickOutcome | { readonly kind: "no-witness" };

export type SecondCopyIo = {
  readonly wantsWitness: boolean;
  /** Is null unless the site has chosen a stick. */
  readonly copyToStick: (() => Promise<StickOutcome>) | null;
  /** Makes the bills after this one wait for a copy, unless they do already. */
  startCounting(lastBill: number): Promise<void>;
  lastCopiedBill(): number;
  noteCopiedBills(lastBill: number): Promise<void>;
};
