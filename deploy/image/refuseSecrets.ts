/**
 * Fails the build if the image contains a secret, because every card that is flashed from the image would
 * share it.
 */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { DeployError } from "../deployError.ts";

/** The folders that hold machine-specific files. The programs under /usr come from Debian. */
const FOLDERS = ["etc", "home", "root", "var"];
const KEY = /-----BEGIN [A-Z ]*PRIVATE KEY-----/;
const KEY_FILE = /^(ssh_host_[\w.]+|id_[\w.]+|authorized_keys|random-seed|credential\.secret)$/;
/** Larger files are not searched, because no text file with a key is that large. */
const MAX_BYTES = 1024 * 1024;

/**
 * Checks that the file system at `root` contains no secrets.
 *
 * @throws DeployError `DEPLOY_FILE`
 */
export function refuseSecrets(root: string): void {
  const found = secretsIn(root);
  if (found.length === 0) return;
  throw new DeployError("DEPLOY_FILE", {
    what: `the image would contain files that must be unique to each gateway: ${found.join(", ")}`,
    why: "anyone who has the image could read them",
    next: "remove them in deploy/image/systemTree.ts",
  });
}

/** Returns the files under `root` that contain keys, passwords or a machine identity. */
export function secretsIn(root: string): readonly string[] {
  const names = FOLDERS.filter((folder) => existsSync(join(root, folder))).flatMap((folder) =>
    filesBelow(root, folder),
  );
  return names.filter((name) => isSecret(join(root, name), name)).sort();
}

/** Node's own recursive listing follows links, and a link such as var/run leads into the machine that builds. */
function filesBelow(root: string, folder: string): readonly string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const name = join(folder, entry.name);
    if (entry.isDirectory()) return filesBelow(root, name);
    return entry.isFile() ? [name] : [];
  });
}

function isSecret(path: string, name: string): boolean {
  const { size } = statSync(path);
  if (size === 0) return false;
  if (KEY_FILE.test(name.split("/").at(-1) ?? "") || name === "etc/machine-id") return true;
  if (size > MAX_BYTES) return false;
  const text = readFileSync(path, "latin1");
  return KEY.test(text) || (/^etc\/g?shadow-?$/.test(name) && hasPassword(text));
}

/**
 * Returns true if any account has a password or allows login without one. `!` and `*` mark a locked account.
 *
 * @source shadow(5)
 */
function hasPassword(shadow: string): boolean {
  const fields = shadow
    .trimEnd()
    .split("\n")
    .map((line) => line.split(":")[1] ?? "");
  return fields.some((field) => !/^[!*]*$/.test(field));
}
