/** Runs `edso estimate` on files that a test supplies as text. */
import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import * as assert from "uvu/assert";
import type { EstimateView } from "../../../agent/api/printed/estimate.ts";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { type CliOverrides, type CliRun, edso } from "./cliWorld.ts";

/** The content of each file by its path. */
export type Files = Readonly<Record<string, string | Uint8Array>>;

export const PRICES = ["--trade", "0.20", "--supplier-sells", "0.30", "--supplier-buys", "0.10"];

/** Writes the files into a new directory, and runs `use` with that as the working directory. */
export function withFiles<T>(files: Files, use: () => Promise<T>): Promise<T> {
  return withTemporaryDirectory(async (directory) => {
    for (const [path, content] of Object.entries(files)) {
      await mkdir(dirname(join(directory, path)), { recursive: true });
      await writeFile(join(directory, path), content);
    }
    const before = process.cwd();
    process.chdir(directory);
    return use().finally(() => process.chdir(before));
  });
}

/** Runs the command in UTC. The CSV files and {@link PRICES} are added unless `args` has files or prices. */
export function runEstimate(
  files: Files,
  args: readonly string[] = [],
  overrides: CliOverrides = {},
): Promise<CliRun> {
  const paths = args.some((arg) => arg.endsWith(".csv"))
    ? []
    : Object.keys(files).filter((path) => path.endsWith(".csv"));
  const prices = args.includes("--policy") || args.includes("--trade") ? [] : PRICES;
  return withFiles(files, () =>
    edso(["estimate", ...paths, ...prices, ...args], { env: { TZ: "UTC" }, ...overrides }),
  );
}

/** Returns the result of a run that must succeed. */
export async function estimateOf(files: Files, ...args: readonly string[]): Promise<EstimateView> {
  const run = await runEstimate(files, [...args, "--json"]);
  assert.is(run.exit, 0, run.error);
  return run.json() as EstimateView;
}

/** Returns the code, the cause and the advice of a run that must fail, as one line. */
export async function refusalOf(files: Files, ...args: readonly string[]): Promise<string> {
  const run = await runEstimate(files, [...args, "--json"]);
  assert.is.not(run.exit, 0, run.out);
  const { code, why, next } = run.errorJson();
  return `${code} ${why}; ${next}`;
}

/** Joins lines into the text of a file. */
export function csv(...lines: readonly (string | readonly string[])[]): string {
  return `${lines.flat().join("\n")}\n`;
}
