/** The bodies of `/api/v1/session`. */
import type { Login, RegionSettings } from "../region.ts";

/** The body of a sign-in. */
export type SignIn = { readonly token: string };

/** Who is signed in, and to which region. */
export type SessionView = {
  readonly login: Login;
  readonly region: RegionSettings;
  /** The login's areas by name. For a login with all areas, these are the areas that have streets. */
  readonly areas: readonly string[];
  /** The service's time, in ISO 8601. */
  readonly now: string;
};
