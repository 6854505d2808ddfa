/** Reads the lists of the previous release's interfaces. */
import { recorded } from "./recordedFiles.ts";
import type { Phrase, Surface } from "./surface.ts";

/** The release whose interfaces this build must offer. */
export const PREVIOUS_RELEASE = "0.6.0";
/** These phrases of `surface.json` come from real answers, which take a process or a server. */
const OBSERVED = /^(field|route) /;

export function frozenList(file: "surface.json" | "running.json"): Surface {
  return recorded(`${PREVIOUS_RELEASE}/${file}`);
}

/** Returns the phrases of a `surface.json` that `declared()` gives, or those that `observed()` gives. */
export function partOf(list: Surface, part: "declared" | "observed"): Surface {
  const isWanted = ([phrase]: Phrase) => OBSERVED.test(phrase) === (part === "observed");
  return Object.fromEntries(Object.entries(list).filter(isWanted));
}
