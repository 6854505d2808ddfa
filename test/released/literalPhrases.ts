/**
 * Public names that no table of the product lists: log events, protocols, file names and standard environment
 * variables. They are read from the text of all sources, so it does not matter in which file a name is.
 */
import { resolve } from "node:path";
import { readRepository } from "../support/sources/readRepository.ts";
import type { Surface } from "./surface.ts";

const ROOT = resolve(import.meta.dirname, "../..");
/** The code that runs on a gateway as `edso`. The web UI's browser code is left out. */
const PRODUCT = /^(agent|drivers)\/(?!ui\/|.*\/client\/).*\.ts$/;
const COMMENT = /^\s*(\/\/.*|\/\*[\s\S]*?\*\/)/gm;

/** A call of a logger, up to the end of its first argument. */
const LOG_CALL = /\.(?:debug|info|warn|error)\(\s*([^,)]*)/g;
const EVENT = /"([a-z]+(?:[._][a-z][a-z-]*)+)"/g;
/** A first argument that appends to a name which the caller passed in. */
const SUFFIXED_EVENT = /^`\$\{\w+\}(-[a-z-]+)`$/;

const PROTOCOL = /"(\/edso\/[a-z-]+\/\d+)"/g;
/** A name stands alone or follows a directory that is a variable. The end of a route is no file name. */
const FILE_NAME = /(?:"|\}\/)([a-z][a-z.-]*\.(?:cbor|journal|json|key|log|sealed|sock|tx|yaml))["`]/g;
/** `EDSO_EXIT_WITH_PARENT` passes between two processes of one release, and this pattern does not match its use. */
const VARIABLE = /\benv(?:ironment)?\.([A-Z][A-Z_]+)\b/g;

/** Returns the phrases of the names in the product's sources. */
export function literalPhrases(): Surface {
  const sources = [...readRepository(ROOT)]
    .filter(([path]) => PRODUCT.test(path))
    .map(([, text]) => text.replace(COMMENT, ""));
  const phrases = sources.flatMap((source) => [
    ...logEventsIn(source).map((name) => `log event ${name}`),
    ...matches(source, PROTOCOL).map((name) => `protocol ${name}`),
    ...matches(source, FILE_NAME).map((name) => `file name ${name}`),
    ...matches(source, VARIABLE).map((name) => `variable ${name}`),
  ]);
  return Object.fromEntries(phrases.map((phrase) => [phrase, ""]));
}

/**
 * Returns the events that a source file logs. The first argument of a call names one event, or two in a conditional.
 * If a call appends a suffix to a name that was passed in, every event name in the file counts with and without it.
 */
export function logEventsIn(source: string): readonly string[] {
  return matches(source, LOG_CALL).flatMap((argument) => {
    const suffix = SUFFIXED_EVENT.exec(argument)?.[1];
    if (suffix === undefined) return matches(argument, EVENT);
    return matches(source, EVENT).flatMap((name) => [name, `${name}${suffix}`]);
  });
}

function matches(text: string, pattern: RegExp): readonly string[] {
  return [...text.matchAll(pattern)].map(([, found = ""]) => found);
}
