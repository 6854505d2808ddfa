/** The dependencies for creating a street. */
import type { LocalApi } from "../../api/endpoints.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Neighbourhood } from "../../ports/neighbourhood.ts";
import type { Identity } from "../../ports/signer.ts";
import type { OwnGateway } from "./ownGateway.ts";

/** Newly generated GridAdmin keys, which exist only in memory. */
export type GeneratedAdminKeys = {
  readonly identity: Identity;
  /**
   * Encrypts the keys with a passphrase.
   *
   * @throws AppError `BACKUP_PASSPHRASE_WEAK`
   */
  seal(passphrase: string): Promise<Uint8Array>;
};

/** The dependencies of the founding operations. */
export type FoundingOptions = {
  readonly gateway: OwnGateway;
  readonly neighbourhood: Neighbourhood;
  readonly clock: Pick<Clock, "nowMs">;
  readonly logger: Logger;
  readonly drawAdmin: () => GeneratedAdminKeys | Promise<GeneratedAdminKeys>;
  /**
   * Decrypts the GridAdmin keys.
   *
   * @throws AppError `BACKUP_…`
   */
  readonly openAdmin: (sealed: Uint8Array, passphrase: string) => Promise<Identity>;
  /** Returns a client for this gateway's agent. */
  readonly agent: () => Pick<LocalApi, "charter" | "submit" | "submitChanges">;
  /** Decides which hosts may be contacted. By default, only hosts on the LAN are. */
  readonly mayReach?: (host: string) => boolean;
};
