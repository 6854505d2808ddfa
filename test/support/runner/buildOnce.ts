/** Replaces `buildNow.ts` in bundled tests, so that the processes of a run share one build of each web UI. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { buildNow as build } from "../../../agent/web/shared/buildNow.ts";
import { writeWhole } from "../../../deploy/build/outputFiles.ts";

/** `bundleTests.ts` defines this directory, and removes it after the run. */
declare const BUNDLE_DIRECTORY: string;

export const buildNow: typeof build = (flag) => {
  const path = join(BUNDLE_DIRECTORY, `build${flag}.json`);
  if (!existsSync(path)) writeWhole(path, build(flag));
  return readFileSync(path, "utf8");
};
