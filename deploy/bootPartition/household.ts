/** Reads the household for status.txt, with the rights of its own user. */
import { statSync } from "node:fs";
import { join } from "node:path";
import { loadConfig } from "../../agent/config/settings/load.ts";
import { readOwnEnrolment } from "../../agent/config/stored/ownEnrolment.ts";
import { enrolledMember } from "../../agent/core/membership/enrolment.ts";
import { ConfigError } from "../../agent/input/configError.ts";
import { asUser, type Owner } from "./asUser.ts";

/** The user that owns the household's files. */
export const USER = "edso";

/** The service's data directory, relative to the root of the file system. */
export const STATE = "var/lib/edso";
/** The first of these files that exists is used, as it is by every command. */
const CONFIG_FILES = ["etc/edso/edso.yaml", `${STATE}/edso.yaml`];
const GENESIS = `${STATE}/genesis.cbor`;

/** The state of a gateway's household on disk. */
export type Household =
  | { readonly kind: "none" }
  /** The configuration has errors that the user must fix. */
  | { readonly kind: "unreadable"; readonly path: string }
  | {
      readonly kind: "made";
      /** The member address derived from the household's key, or null if the enrolment is missing. */
      readonly member: string | null;
      readonly isInStreet: boolean;
    };

/** Reads the household of the system at `root`. */
export function readHousehold(root: string, owner: Owner): Promise<Household> {
  return asUser(owner, async () => {
    const configPath = CONFIG_FILES.find((path) => isThere(join(root, path)));
    if (configPath === undefined) return { kind: "none" };
    try {
      const config = loadConfig(join(root, configPath), {});
      const enrolled = await readOwnEnrolment(join(root, STATE));
      return {
        kind: "made",
        member: enrolled === null ? null : enrolledMember(enrolled.body),
        isInStreet: isThere(join(root, GENESIS)) || isThere(config.genesisFile),
      };
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error;
      return { kind: "unreadable", path: `/${configPath}` };
    }
  });
}

/**
 * Checks whether a file exists. `existsSync` is not suitable, because it checks with the real user id and not
 * the effective one.
 */
function isThere(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false }) !== undefined;
}
