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

/** When the logins work: at all times, or only while the household has opened support, which is `open` or `closed`. */
export type LoginTimes =
  { readonly kind: "always" | "closed" } | { readonly kind: "open"; readonly untilMs: number };

export type RemoteAccessView = {
  readonly logins: readonly Login[];
  readonly loginTimes: LoginTimes;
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
