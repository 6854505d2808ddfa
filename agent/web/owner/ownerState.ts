/** The permissions of a browser and the owner's settings, as they are sent to that browser. */
import type { KeyScope, Right } from "../../config/stored/ownerFiles.ts";
import type { AccessEntry } from "./accessLog.ts";

export type OwnerState = {
  readonly isInStreet: boolean;
  /** True on the gateway that keeps a site's accounts. */
  readonly isSite?: boolean;
  /** True if the server keeps the accounts of a registered community, and is no gateway. */
  readonly isCommunity?: boolean;
  /** True if the browser has a setup session, which it gets by entering the setup code. */
  readonly isInstaller: boolean;
  /** True if the browser uses the gateway's own HTTPS, and not a proxy's. */
  readonly isOverTls?: boolean;
  readonly hasPassword: boolean;
  /** True if the household has yet to choose when the installer's logins work. */
  readonly asksLoginTimes?: boolean;
  /** Present only for the owner. */
  readonly hasRecoveryCode?: boolean;
  /** True until the household has kept a backup code of its own. Present only for the owner. */
  readonly needsBackupCode?: boolean;
  /** True if this gateway has kept accounts. Present only for the owner. */
  readonly keepsAccounts?: boolean;
  /** True if the admin key or a spare key was created on this gateway. Present only for the owner. */
  readonly hasMadeAdminKey?: boolean;
  readonly right: Right | null;
  /** The public key for which passwords are encrypted. */
  readonly wordKey: string;
  /** Null if the browser may not view the dashboard. */
  readonly choices: { readonly isOpen: boolean; readonly keepsProfile: boolean } | null;
  /** The API keys. This list and `visits` are empty unless the owner is signed in. */
  readonly keys: readonly {
    readonly name: string;
    readonly right: Right;
    readonly scope: KeyScope;
    readonly allowsHttp: boolean;
  }[];
  readonly visits: readonly AccessEntry[];
  /** A new API key. It appears only in the response to the request that created it. */
  readonly newKey?: string;
};
