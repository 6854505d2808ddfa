/** Finds out where a path leads. */
import { existsSync, lstatSync, realpathSync } from "node:fs";
import { basename, dirname, join, relative, sep } from "node:path";

/** Returns the real path of a file, which need not exist yet. */
export function realPlace(path: string): string {
  return existsSync(path) ? realpathSync(path) : join(realPlace(dirname(path)), basename(path));
}

/** Returns the part of a path that is a link to a missing target, if there is one. */
export function brokenLinkIn(path: string): string | null {
  if (existsSync(path)) return null;
  if (!existsSync(dirname(path))) return brokenLinkIn(dirname(path));
  return lstatSync(path, { throwIfNoEntry: false }) === undefined ? null : path;
}

/** Returns true if `path` is `folder` or lies below it. It follows no link. */
export function isWithin(path: string, folder: string): boolean {
  return relative(folder, path).split(sep)[0] !== "..";
}
