/** The objects that the web server's routes share. */

import type { Certificate } from "../app/access/certificates.ts";
import type { Secrets } from "./access/secrets.ts";
import type { Sessions } from "./access/sessions.ts";
import type { AccessLog } from "./owner/accessLog.ts";
import type { Owner } from "./owner/owner.ts";
import type { PageModules } from "./pageModules.ts";
import type { PageStore } from "./pageStore.ts";
import type { BackupCodes } from "./recovery/backupCodes.ts";
import type { SetupActions } from "./setupActions.ts";
import type { Asset } from "./shared/assets.ts";

export type PageParts = {
  readonly modules: PageModules;
  readonly memory: PageStore;
  readonly installer: SetupActions;
  readonly secrets: Secrets;
  readonly sessions: Sessions;
  readonly owner: Owner;
  /** Loads its code on first use. */
  backupCodes(): Promise<BackupCodes>;
  /** Returns the certificate for HTTPS. @throws OwnerError `OWNER_UNWRITABLE` */
  certificate(): Promise<Certificate>;
  /** The certificate that a client address keeps until the server stops, although a restore has replaced it. */
  readonly keptPems: Map<string, string>;
  readonly accessLog: AccessLog;
  readonly assets: readonly Asset[];
  /** The client address of each open event stream. */
  readonly eventClients: string[];
  /** The work that outlasts its request. The server does not become idle while there is any. */
  readonly work: Set<object>;
};
