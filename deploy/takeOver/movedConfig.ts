/**
 * Rewrites a gateway's configuration for its new location. Only paths change, and all comments and other
 * lines are preserved.
 */
import { basename, join, relative, resolve } from "node:path";
import { type Document, isMap, isNode, parseDocument } from "yaml";
import { isNetworkAddress } from "../../agent/config/settings/lineAddress.ts";
import { type Config, isDefinitionFile } from "../../agent/config/settings/schema.ts";
import { isWithin } from "./paths.ts";

/** The new configuration text, and the files that must be copied in addition to the old data folder. */
export type MovedConfig = {
  readonly text: string;
  /** Maps the path of each file outside the old data folder to its name in the new one. */
  readonly others: ReadonlyMap<string, string>;
};

/** The unit's `ProtectHome` hides these folders. */
const HIDDEN_FROM_SERVICE = /^\/(home|root|run\/user)\//;

/** A setting and its new value. */
type Change = { readonly path: readonly (string | number)[]; readonly value: string };

/**
 * Rewrites every path in edso.yaml that would no longer be correct at the new location.
 *
 * @param text the text of edso.yaml
 * @param config the parsed configuration, with absolute paths
 * @param dataDirectory the new data folder
 */
export function movedConfig(text: string, config: Config, dataDirectory: string): MovedConfig {
  const others = new Map<string, string>();
  const insideOf = (path: string): string | undefined =>
    isWithin(path, config.dataDirectory)
      ? join(dataDirectory, relative(config.dataDirectory, path))
      : undefined;
  const placeOf = (path: string): string => {
    const inside = insideOf(path);
    if (inside === undefined) others.set(path, basename(path));
    return inside ?? join(dataDirectory, basename(path));
  };
  // A file of the system stays in its place, because another program may renew it.
  const readablePlaceOf = (path: string): string =>
    HIDDEN_FROM_SERVICE.test(path) ? placeOf(path) : (insideOf(path) ?? path);
  const changes: Change[] = [
    { path: ["dataDirectory"], value: dataDirectory },
    { path: ["genesisFile"], value: placeOf(config.genesisFile) },
    { path: ["api", "socket"], value: insideOf(config.api.socket) ?? config.api.socket },
  ];
  for (const [section, key, file] of filesFromDataDirectory(config)) {
    if (file === undefined) continue;
    const place = readablePlaceOf(resolve(config.dataDirectory, file));
    if (place !== resolve(dataDirectory, file)) changes.push({ path: [section, key], value: place });
  }
  for (const [line, { port, keyFile, meters }] of config.lines.entries()) {
    if (keyFile !== undefined)
      changes.push({ path: ["lines", line, "keyFile"], value: readablePlaceOf(keyFile) });
    if (!isNetworkAddress(port)) changes.push({ path: ["lines", line, "port"], value: port });
    for (const [meter, { definition }] of meters.entries())
      if (isDefinitionFile(definition))
        changes.push({ path: ["lines", line, "meters", meter, "definition"], value: placeOf(definition) });
  }
  return { text: changed(text, changes), others };
}

/** Lists the settings whose relative paths start at the data folder. */
function filesFromDataDirectory({ mqtt, notify, region, objectStore }: Config) {
  return [
    ["mqtt", "passwordFile", mqtt?.passwordFile],
    ["mqtt", "caFile", mqtt?.caFile],
    ["notify", "tokenFile", notify?.tokenFile],
    ["region", "caFile", region?.caFile],
    ["objectStore", "secretFile", objectStore?.secretFile],
  ] as const;
}

function changed(text: string, changes: readonly Change[]): string {
  const document = parseDocument(text);
  return changes
    .map((change) => replacementOf(document, change))
    .filter((replacement) => replacement !== undefined)
    .sort((left, right) => right.from - left.from)
    .reduce((result, { from, to, written }) => result.slice(0, from) + written + result.slice(to), text);
}

/**
 * Returns the text edit for one setting. If `genesisFile` was not set, its default was next to the
 * configuration file, so a line is added for it. A socket that was not set needs no line, because its default
 * is still correct.
 */
function replacementOf(document: Document.Parsed, { path, value }: Change) {
  const node = document.getIn(path, true);
  if (isNode(node) && node.range)
    return { from: node.range[0], to: node.range[1], written: JSON.stringify(value) };
  const before = document.getIn(["dataDirectory"], true);
  if (path[0] !== "genesisFile" || !isNode(before) || !before.range) return undefined;
  const [, end] = before.range;
  const separator = isMap(document.contents) && document.contents.flow ? ", " : "\n";
  return { from: end, to: end, written: `${separator}genesisFile: ${JSON.stringify(value)}` };
}
