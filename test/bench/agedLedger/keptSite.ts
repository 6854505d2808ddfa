/** Gives a benchmark the data directory of a site with a history, which `edso site demo` has written. */
import { existsSync } from "node:fs";
import { mkdir, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { cheapDirectory } from "../../rigs/rig.ts";
import type { Run } from "../targets/figure.ts";
import { copyKept, KEPT } from "./agedGateway.ts";
import { timedNode } from "./processes.ts";

export type SiteAge = { readonly flats: number; readonly days: number; readonly isHourly?: boolean };

/**
 * Runs `use` with a copy of the site, and removes the copy afterwards. A year of 60 flats takes a quarter of an hour to
 * write, so a written site is kept. Its ledger ends at the time at which it was written.
 */
export async function withKeptSite<Result>(
  { flats, days, isHourly = false }: SiteAge,
  { oldestProgram, tell }: Pick<Run, "oldestProgram" | "tell">,
  use: (dataDirectory: string) => Promise<Result>,
): Promise<Result> {
  const kept = join(KEPT, `site-${flats}-flats-${days}-days${isHourly ? "-hourly" : ""}`);
  if (!existsSync(kept)) {
    tell(`writing ${days} days of a site with ${flats} flats`);
    const written = `${kept}.${process.pid}`;
    const size = ["--points", `${flats}`, "--days", `${days}`, ...(isHourly ? ["--hourly"] : [])];
    await mkdir(KEPT, { recursive: true });
    await timedNode(oldestProgram, "site", "demo", ...size, "--no-live", "--data", written);
    await rename(written, kept);
  }
  const scratch = await cheapDirectory("site");
  try {
    await copyKept(kept, join(scratch, "site"));
    return await use(join(scratch, "site"));
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}
