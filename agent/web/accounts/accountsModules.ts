/** The dependencies of the accounts screens. */
import type { LocalApi } from "../../api/endpoints.ts";
import type { Identity } from "../../ports/signer.ts";

/** What the accounts screens need beyond the modules of the site's pages and of the form for prices. */
export type AccountsModules = {
  agent(): Pick<
    LocalApi,
    | "charter"
    | "dso"
    | "status"
    | "changes"
    | "submit"
    | "submitChanges"
    | "treasurer"
    | "recordAccounts"
    | "copyHolders"
  >;
  /**
   * Loads the GridAdmin's keys that a site stores in its data directory, and checks that they are current.
   *
   * @throws FoundingError `FOUNDING_KEY_…`
   */
  storedAdmin(): Promise<Identity>;
};
