/** Records the state of a build's sources and outputs, so that `npm start` can skip a build that would change nothing. */

import { hash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { writeWhole } from "./outputFiles.ts";

const STAMP = "dist/build-stamp";
const SOURCE_FOLDERS = ["agent", "deploy", "docs", "drivers", "firmware-config"];
const TOP_SOURCE = /\.(js|json|md)$|^LICENSE$/;
/** npm rewrites this file whenever it changes the installed packages. */
const INSTALLED_PACKAGES = "node_modules/.package-lock.json";

/** Runs a build and records it. The sources are listed first, so that an edit during the build outdates it. */
export async function buildWithStamp(root: string, build: () => Promise<void>): Promise<void> {
  const sources = sourcesDigest(root);
  await build();
  writeWhole(join(root, STAMP), stampOf(root, sources));
}

/** Returns true if no source or output has been changed, added or deleted since the recorded build. */
export function isBuildCurrent(root: string): boolean {
  const path = join(root, STAMP);
  return existsSync(path) && readFileSync(path, "utf8") === stampOf(root, sourcesDigest(root));
}

/** The bytecode is valid for only one version of Node. */
function stampOf(root: string, sources: string): string {
  const outputs = pathsBelow(root, "dist").filter((path) => path !== STAMP);
  return `${process.version} ${sources} ${digestOf(root, outputs)}\n`;
}

function sourcesDigest(root: string): string {
  const top = readdirSync(root).filter((name) => TOP_SOURCE.test(name));
  const below = SOURCE_FOLDERS.flatMap((folder) => pathsBelow(root, folder));
  return digestOf(root, [INSTALLED_PACKAGES, ...top, ...below]);
}

function pathsBelow(root: string, folder: string): readonly string[] {
  const path = join(root, folder);
  const names = existsSync(path) ? readdirSync(path, { recursive: true, encoding: "utf8" }) : [];
  return names.map((name) => join(folder, name));
}

/** Uses each file's change time, because tools that copy or unpack files can restore its modification time. */
function digestOf(root: string, paths: readonly string[]): string {
  const states = paths.toSorted().map((path) => {
    const stats = statSync(join(root, path), { throwIfNoEntry: false });
    return [path, stats?.size, stats?.ctimeMs];
  });
  return hash("sha256", JSON.stringify(states));
}
