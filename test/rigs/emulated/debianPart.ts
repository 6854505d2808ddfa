/**
 * Builds archives of Debian packages with mmdebstrap, and caches them in a per-user folder between builds.
 */
import { existsSync, mkdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { runTool } from "../../../deploy/runTool.ts";
import { cacheName, type DebianPart, mmdebstrapArguments } from "./recipe.ts";

/** The settings for building and caching the archives. */
export type PartStore = {
  readonly cache: string;
  readonly architecture: string;
  /** The Debian mirror to build from. */
  readonly mirror: string;
  readonly epochSeconds: number;
};

/**
 * Returns the path of a part's archive, and builds it first if it is not cached.
 *
 * @throws DeployError `DEPLOY_TOOL`
 */
export async function debianPart(part: DebianPart, store: PartStore): Promise<string> {
  const archive = join(store.cache, cacheName(part, store.architecture));
  if (existsSync(archive)) return archive;
  console.log(`building ${archive}`);
  mkdirSync(store.cache, { recursive: true });
  // Build under a temporary name, so that an interrupted build never leaves a partial archive in the cache.
  const unfinished = `${archive}.${process.pid}.tar`;
  const env = { ...process.env, SOURCE_DATE_EPOCH: String(store.epochSeconds) };
  try {
    await runTool("mmdebstrap", mmdebstrapArguments(part, store.architecture, store.mirror, unfinished), {
      env,
    });
    renameSync(unfinished, archive);
  } finally {
    rmSync(unfinished, { force: true });
  }
  return archive;
}
