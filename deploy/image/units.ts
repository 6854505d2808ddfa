/** Lists the systemd units that a gateway starts at boot. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { DeployError } from "../deployError.ts";

/** This file has one unit per line. */
const LIST = join(import.meta.dirname, "units.txt");
const FOLDERS = ["usr/lib/systemd/system", "etc/systemd/system"];

/**
 * Returns the units to enable, after checking that the system at `root` has all of them.
 *
 * @throws DeployError `DEPLOY_FILE`
 */
export function gatewayUnits(root: string): readonly string[] {
  const units = readFileSync(LIST, "utf8").trim().split("\n");
  const missing = units.filter((unit) => !FOLDERS.some((folder) => existsSync(join(root, folder, unit))));
  if (missing.length === 0) return units;
  throw new DeployError("DEPLOY_FILE", {
    what: `these units are missing from the system: ${missing.join(", ")}`,
    why: "a gateway starts them at boot, but neither Debian's packages nor edso's package installed them",
    next: "fix deploy/image/units.txt, or the package that should contain them",
  });
}
