/** The dependencies of the routes for backups, restores and the spare admin key. */

import type { LocalApi } from "../../api/endpoints.ts";
import type { AdminSecrets } from "../../app/admin/sealedAdminKey.ts";
import type { RestoreTools } from "../../app/backup/restoreGateway.ts";
import type { ScryptCost } from "../../app/backup/scryptCost.ts";
import type { GeneratedAdminKeys } from "../../app/founding/foundingOptions.ts";
import type { RecordPacking } from "../../ports/records.ts";
import type { Identity } from "../../ports/signer.ts";

export type RecoveryModules = Omit<RestoreTools, "readExport"> & {
  readonly version: string;
  readonly scryptCost: ScryptCost;
  /** Returns the path of the configuration, or null if there is none yet. */
  configFile(): string | null;
  agent(): LocalApi;
  packing(): Promise<RecordPacking>;
  /** Generates the admin key that takes over from a spare key. */
  generateAdmin(spare: AdminSecrets): Promise<GeneratedAdminKeys>;
  identityOf(secrets: AdminSecrets): Promise<Identity>;
  /** Decrypts an admin key file, whichever street or role it belongs to. */
  openKeyFile(sealed: Uint8Array, passphrase: string): Promise<Identity>;
};
