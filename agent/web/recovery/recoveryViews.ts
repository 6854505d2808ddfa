/** The responses of the routes for backups, restores and the spare admin key. */

import type { Numbers } from "../../app/accounts/treasury/storedAccounts.ts";
import type { TakeOverPlan } from "../../app/accounts/treasury/takeOver.ts";
import type { SpareKeyState } from "../../app/admin/succession.ts";
import type { RecoveryFacts } from "../../app/backup/recoveryFacts.ts";

/** The response of `GET /page/v1/recovery`. */
export type RecoveryView = RecoveryFacts & {
  /** The first group of the backup code, or null if the gateway has no code yet. */
  readonly codeStart: string | null;
  readonly hasPassword: boolean;
  /** True while a restored gateway has found no neighbour. */
  readonly seemsAlone: boolean;
  /** True if the street's admin key was created on this gateway. */
  readonly isFounder: boolean;
  /** Null if the street has no treasurer, or if the agent does not respond. */
  readonly treasury: TreasuryView | null;
};

export type TreasuryView = {
  /** The member name of the treasurer's gateway, or null if it has left the street or has a new key. */
  readonly name: string | null;
  /** `outdated`: this is the treasurer's gateway, but lacks the newest accounts. `behind`: it is fetching blocks. */
  readonly standing: "current" | "outdated" | "other" | "waiting" | "behind";
  readonly lastBill: number;
  /** True if this gateway has the GridAdmin's signature for the treasurer. */
  readonly isConfirmed: boolean;
  /** True while lost SEPA files keep new ones from being created. */
  readonly isUnreconciled: boolean;
};

/** A backup that can be downloaded. `sealedCode` is the backup code, encrypted for the browser. */
export type OfferedBackup = {
  readonly ticket: string;
  readonly isFull: boolean;
  readonly sealedCode: string;
};

/** A home whose backup this gateway can fetch. `shownName` includes its display name. */
export type CopiedHome = { readonly name: string; readonly shownName: string };

/** A neighbour's backup that can be downloaded, with the holders that served an older or an invalid one. */
export type OfferedCopy = {
  readonly ticket: string;
  readonly madeAtMs: number;
  readonly codeStart: string;
  readonly outdated: readonly string[];
  readonly invalid: readonly string[];
};

/** What a backup would restore. */
export type RestorePreview = {
  readonly id: string;
  readonly name: string;
  /** Null if the home had not joined a street yet. */
  readonly street: string | null;
  readonly madeAtMs: number | null;
  readonly version: string;
  readonly isFull: boolean;
  readonly lines: readonly {
    readonly port: string;
    /** True for a serial port that this gateway does not have. */
    readonly isMissing: boolean;
    readonly serials: readonly string[];
  }[];
  /** This gateway's serial ports that the backup does not use. */
  readonly freePorts: readonly string[];
  /** True if the settings name passwords or certificates for other services, which no backup contains. */
  readonly lacksServiceFiles: boolean;
};

export type RestoreView =
  | { readonly kind: "idle" | "opening" | "done" }
  | { readonly kind: "opened"; readonly preview: RestorePreview }
  | { readonly kind: "restoring"; readonly percent: number | null }
  | { readonly kind: "failed"; readonly code: string };

export type KeysView = {
  readonly street: string;
  /** Public keys in hexadecimal. */
  readonly adminKey: string;
  readonly spareKey: string | null;
  readonly spare: SpareKeyState;
  /** True after a takeover, until the new admin key may also set prices. */
  readonly isRegulatorPending: boolean;
};

/** A new key that is not named yet. `file` is in base64. */
export type NewAdminKey = { readonly file: string; readonly publicKey: string };

/** What taking over the accounts would do. The numbers above `has` up to `last` are lost. */
export type TakeOverReview = Pick<
  TakeOverPlan,
  | "destinations"
  | "replaced"
  | "mayLackChanges"
  | "unprotected"
  | "discards"
  | "isFromUnconfirmed"
  | "unknownIbans"
  | "keepsSettings"
> & {
  readonly home: string;
  readonly digest: string;
  readonly installsCopy: boolean;
  readonly has: Numbers;
  readonly last: Numbers;
};
