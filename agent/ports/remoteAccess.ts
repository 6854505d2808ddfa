/** Asks root who can control this computer, and limits or ends that access. Nothing here can add a login or a key. */

/** An account of the operating system that somebody can log in to. */
export type Login = {
  readonly account: string;
  readonly hasPassword: boolean;
  /** `fingerprint` is the one that `ssh-keygen -l` prints. It is null for a file that could not be read. */
  readonly keys: readonly { readonly fingerprint: string | null; readonly comment: string }[];
  /** True if the account has been set up for the service Raspberry Pi Connect. */
  readonly hasConnect: boolean;
};

/**
 * When the logins work: at all times, or only while the household has opened support, which is `open` or `closed`.
 * `untilMs` is the end of support. It is present whenever support is open, also if the logins work at all times.
 */
export type LoginTimes = { readonly kind: "always" | "open" | "closed"; readonly untilMs?: number };

/** One connection through the support tunnel. `untilMs` is null while it is open, and after a power cut. */
export type SupportSession = {
  readonly fromMs: number;
  readonly untilMs: number | null;
  readonly isOpen: boolean;
};

export type TunnelView = {
  /** True if the package has an installer's support key. Otherwise, support opens no tunnel. */
  readonly isAvailable: boolean;
  /** The gateway's public support key, or null while it has none. */
  readonly supportId: string | null;
  /** The newest session is the first. */
  readonly sessions: readonly SupportSession[];
};

export type RemoteAccessView = {
  readonly logins: readonly Login[];
  readonly loginTimes: LoginTimes;
  readonly tunnel: TunnelView;
  /** True only on a prepared card. Any other computer has an administrator, whom a browser must not lock out. */
  readonly canRemoveLogins: boolean;
  /** The names of the keys that can sign updates. */
  readonly updateKeys: readonly string[];
};

/** The whole request that root accepts. */
export type RemoteAccessRequest = "list" | LoginTimes["kind"] | "remove-logins" | "remove-all";

/** `unavailable` means that edso was not installed as a package, so that it has no service for this. */
export type RemoteAccessAnswer =
  { readonly kind: "done"; readonly access: RemoteAccessView } | { readonly kind: "unavailable" | "failed" };

/** Carries out a request, and answers with the access that remains. */
export type RemoteAccess = (request: RemoteAccessRequest) => Promise<RemoteAccessAnswer>;
