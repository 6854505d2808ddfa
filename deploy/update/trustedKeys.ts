/**
 * Loads the keys that this gateway accepts updates from: those that came with the package, and those that the
 * administrator has added.
 */
import { createPublicKey, type KeyObject } from "node:crypto";
import { readFileSync, statSync } from "node:fs";
import { updateKeyFiles } from "../../agent/adapters/systemd/updateKeyFiles.ts";
import { CODES } from "../../agent/codes/codes.ts";
import { UpdateError } from "./updateError.ts";

const WRITABLE_BY_OTHERS = 0o022;

/**
 * Loads the keys from the `*.pub` PEM files. `root` is the folder that stands for `/`.
 *
 * @throws UpdateError `UPDATE_NO_KEYS`, `UPDATE_KEY_FILE`
 */
export function trustedKeys(root = "/"): readonly KeyObject[] {
  const paths = updateKeyFiles(root);
  if (paths.length > 0) return paths.map(keyIn);
  throw new UpdateError("UPDATE_NO_KEYS", {
    what: CODES.UPDATE_NO_KEYS.what,
    why: "the installed package was built without a key or the household has removed its keys, and the administrator has not added one",
    next: CODES.UPDATE_NO_KEYS.next,
  });
}

function keyIn(path: string): KeyObject {
  const refused = (why: string, next: string, cause?: unknown) =>
    new UpdateError("UPDATE_KEY_FILE", { what: `${path} cannot be used as a trusted key`, why, next }, cause);
  const { uid, mode } = statSync(path);
  if (uid !== 0 || (mode & WRITABLE_BY_OTHERS) !== 0)
    throw refused("users other than root can modify it", `chown root ${path}; chmod 644 ${path}`);
  let key: KeyObject;
  try {
    key = createPublicKey(readFileSync(path));
  } catch (error) {
    throw refused(
      "it is not a public key in PEM format",
      "replace it with the publisher's .pub file, or remove it",
      error,
    );
  }
  if (key.asymmetricKeyType === "ed25519") return key;
  throw refused(
    `its key type is ${key.asymmetricKeyType}`,
    "use an ed25519 key, which is the only type that can sign updates",
  );
}
