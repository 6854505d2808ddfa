/** Reads the files that a release wrote. Paths are relative to this folder. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import { withTemporaryDirectory } from "../support/temporaryDirectory.ts";

/** Returns the content of a JSON file. */
export function recorded<Content>(path: string): Content {
  return JSON.parse(readFileSync(join(import.meta.dirname, path), "utf8"));
}

/** Unpacks a `.tar.gz` or `.tar.br` archive with its file modes, and passes the temporary directory to `use`. */
export function withUnpacked(path: string, use: (directory: string) => Promise<void>): Promise<void> {
  const packed = readFileSync(join(import.meta.dirname, path));
  const input = path.endsWith(".br") ? brotliDecompressSync(packed) : gunzipSync(packed);
  return withTemporaryDirectory((directory) => {
    execFileSync("tar", ["-xpf", "-", "--no-same-owner", "-C", directory], { input });
    return use(directory);
  });
}
