/** Recognises Raspberry Pi OS on a card that `npm run card` has prepared. */
import { existsSync } from "node:fs";
import { join } from "node:path";

/** @source deploy/card/files/install.sh */
const MARKER = "var/lib/edso-card/begun";

/** Returns true if the system at `root` has installed edso from its boot partition. */
export function isPreparedCard(root: string): boolean {
  return existsSync(join(root, MARKER));
}
