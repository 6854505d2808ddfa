/** What the composition layer provides to the price routes. */

import type { LocalApi } from "../../api/endpoints.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { Identity } from "../../ports/signer.ts";

/** The dependencies of the form for changing prices. */
export type PriceModules = {
  agent(): Pick<
    LocalApi,
    "charter" | "tariff" | "status" | "votes" | "submit" | "submitChanges" | "changes" | "markChangesSeen"
  >;
  street(): Promise<LedgerContext>;
  /**
   * Decrypts a key file, and checks that it holds the GridAdmin's current key.
   *
   * @throws AppError `ADMIN_KEY_…`; FoundingError `FOUNDING_KEY_…`
   */
  openAdmin(sealedKey: Uint8Array, passphrase: string): Promise<Identity>;
};
