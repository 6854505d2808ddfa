/**
 * The neighbours in a large street: whole agents with their own sockets, ledgers and lines, that share a process a core.
 * So V8 compiles their code once; by itself each would take a fifth of a second for every link.
 */
import { execFile } from "node:child_process";
import { rm } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { join, relative, resolve } from "node:path";
import { promisify } from "node:util";
import type { GatewayPlace } from "../../../agent/cli/demo/setup.ts";
import { CONFIG_FILE_NAME } from "../../../agent/cli/options/gatewayOption.ts";

const ROOT = resolve(import.meta.dirname, "../../..");
const BUNDLE = join(ROOT, `dist/crowd-${process.pid}.js`);

/** One process, started as if it were the gateway of `place`. */
export type Crowd = {
  readonly place: GatewayPlace;
  readonly gateways: number;
  readonly command: readonly [string, ...string[]];
};

/** @returns the processes that run these gateways, from this checkout's sources */
export async function crowdsOf(places: readonly GatewayPlace[]): Promise<readonly Crowd[]> {
  if (places.length === 0) return [];
  const entry = relative(ROOT, join(import.meta.dirname, "crowdMain.ts"));
  await promisify(execFile)(process.execPath, ["build.js", entry, BUNDLE], { cwd: ROOT });
  const cores = availableParallelism();
  return places.slice(0, cores).map((place, core) => {
    const others = places.filter((_, at) => at >= cores && at % cores === core);
    const configs = others.map(({ directory }) => join(directory, CONFIG_FILE_NAME));
    return { place, gateways: others.length + 1, command: [process.execPath, BUNDLE, ...configs] };
  });
}

export async function removeCrowds(): Promise<void> {
  for (const ending of ["", ".map"]) await rm(`${BUNDLE}${ending}`, { force: true });
}
