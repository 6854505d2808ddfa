/** Reads and writes the files that record a release. Paths are relative to this folder. */
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { brotliCompressSync, brotliDecompressSync, gunzipSync } from "node:zlib";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";

export function recordedPath(path: string): string {
  return join(import.meta.dirname, path);
}

/** Returns the content of a JSON file. */
export function recorded<Content>(path: string): Content {
  return JSON.parse(readFileSync(recordedPath(path), "utf8"));
}

/** Writes a JSON file. */
export function record(path: string, content: unknown): void {
  writeFileSync(recordedPath(path), `${JSON.stringify(content, null, 2)}\n`);
}

/** Writes a `.tar.br` archive with the named entries of a directory. */
export function pack(path: string, directory: string, names: readonly string[]): void {
  const owner = ["--owner=0", "--group=0", "--numeric-owner", "--sort=name"];
  const archive = execFileSync("tar", ["-cf", "-", ...owner, "-C", directory, ...names], {
    maxBuffer: 2 ** 26,
  });
  writeFileSync(recordedPath(path), brotliCompressSync(archive));
}

/** Unpacks a `.tar.gz` or `.tar.br` archive with its file modes, and passes the temporary directory to `use`. */
export function withUnpacked(path: string, use: (directory: string) => Promise<void>): Promise<void> {
  const packed = readFileSync(recordedPath(path));
  const input = path.endsWith(".br") ? brotliDecompressSync(packed) : gunzipSync(packed);
  return withTemporaryDirectory((directory) => {
    execFileSync("tar", ["-xpf", "-", "--no-same-owner", "-C", directory], { input });
    return use(directory);
  });
}
