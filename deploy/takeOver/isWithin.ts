/** Compares the places of two paths. */
import { relative, sep } from "node:path";

/** Returns true if `path` is `folder` or lies below it. It follows no link. */
export function isWithin(path: string, folder: string): boolean {
  return relative(folder, path).split(sep)[0] !== "..";
}
