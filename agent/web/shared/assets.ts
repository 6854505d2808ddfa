/**
 * The web UI's static files. They are embedded in the bundle. When edso runs from source, `build.js` builds
 * them on first use.
 */
import { createHash } from "node:crypto";
import { realpathSync } from "node:fs";
import { dirname, extname } from "node:path";
import { fileURLToPath } from "node:url";
import { gunzipSync } from "node:zlib";
import type { Context } from "hono";
import { buildNow } from "./buildNow.ts";

/** A JSON object that maps each path to the gzipped file in base64. `build.js` injects it. */
declare const EDSO_PAGE: string | undefined;

/** A static file. Only the gzipped form is kept in memory, because every browser accepts it. */
export type Asset = {
  readonly path: string;
  readonly type: string;
  readonly gzipped: Uint8Array<ArrayBuffer>;
  readonly etag: string;
};

const TYPES: Readonly<Record<string, string>> = {
  "": "text/html; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".csv": "text/csv; charset=utf-8",
  ".json": "application/json",
  ".png": "image/png",
  ".svg": "image/svg+xml",
};

let assets: readonly Asset[] | undefined;

/** Returns the web UI's files, or only those that the demo adds. Their JSON is not kept, so that V8 can free it. */
export function pageAssets(set: "usual" | "demo" = "usual"): readonly Asset[] {
  assets ??= assetsOf(typeof EDSO_PAGE === "undefined" ? buildNow("--page") : EDSO_PAGE);
  return assets.filter(({ path }) => path.startsWith("/demo.") === (set === "demo"));
}

/** Reads the JSON in which `build.js` gives the files of a web UI. */
export function assetsOf(json: string): readonly Asset[] {
  const files: Readonly<Record<string, string>> = JSON.parse(json);
  return Object.entries(files).map(([path, base64]) => assetOf(path, Buffer.from(base64, "base64")));
}

/** Returns the text of a static file, or an empty string if there is no such file. */
export function assetText(path: string): string {
  const asset = pageAssets().find((one) => one.path === path);
  return asset === undefined ? "" : gunzipSync(asset.gzipped).toString("utf8");
}

/**
 * Serves a static file. The browser revalidates it on every use and receives the body only if it has changed.
 */
export function serveAsset(context: Context, { type, gzipped, etag }: Asset): Response {
  context.header("etag", etag);
  context.header("cache-control", "no-cache");
  context.header("vary", "accept-encoding");
  if (context.req.header("if-none-match") === etag) return context.body(null, 304);
  context.header("content-type", type);
  const takesGzip = /\bgzip\b/.test(context.req.header("accept-encoding") ?? "");
  if (takesGzip) context.header("content-encoding", "gzip");
  return context.body(takesGzip ? gzipped : new Uint8Array(gunzipSync(gzipped)));
}

/** Returns the folder of the built program. When edso runs from source, that is the folder of the last build. */
export function builtFolder(): string {
  if (typeof EDSO_PAGE === "undefined") return fileURLToPath(new URL("../../../dist", import.meta.url));
  return dirname(realpathSync(process.argv[1] ?? "."));
}

export function assetOf(path: string, gzipped: Asset["gzipped"]): Asset {
  const hash = createHash("sha256").update(gzipped).digest("base64url").slice(0, 22);
  const type = TYPES[extname(path)] ?? "text/plain; charset=utf-8";
  return { path, type, gzipped, etag: `"${hash}"` };
}
