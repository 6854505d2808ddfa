/** Builds the bundle that the gateways run, either unchanged or with a planted durability bug. */
import { execFile } from "node:child_process";
import { readFile, rm, writeFile } from "node:fs/promises";
import { resolve } from "node:path";
import { promisify } from "node:util";

const ROOT = resolve(import.meta.dirname, "../../..");

/** One change to the bundle, whose search text must occur. Some are patterns because the bundler renames variables. */
export type Replacement = readonly [from: string | RegExp, to: string];

const JOURNAL_SYNCS: readonly Replacement[] = [
  ["await this.#file.datasync();", ""],
  ["await file.datasync();", ""],
  ["await file.sync();", ""],
];
const STORE_SYNC: readonly Replacement[] = [
  ["{ sync: true }", "{ sync: false }"],
  ["await this.#mayUseTail()", "false"],
];

/** Makes the journals fill up after a few blocks, so that cuts hit them while they are being rewritten. */
export const SMALL_JOURNALS: readonly Replacement[] = [
  [/\b(USUAL_BYTES\d*) = \d+/g, "$1 = 4096"],
  [/\b(CAPACITY_BYTES\d*) = 262144/g, "$1 = 16384"],
];

/**
 * Takes a snapshot every four blocks and shortens the audit's pauses, so that cuts hit both marks while they are being
 * written.
 */
export const FREQUENT_MARKS: readonly Replacement[] = [
  [/\b(SNAPSHOT_EVERY\d*) = 256/g, "$1 = 4"],
  [/\b(PASS_(?:STEP|REST)_MS\d*) = [^;,]+/g, "$1 = 1000"],
];

/** The durability bugs that can be planted. The product has no switch for any of them. */
export const PLANTS: Readonly<Record<string, readonly Replacement[]>> = {
  "no-fsync": [...JOURNAL_SYNCS, ...STORE_SYNC],
  "no-fsync-journals": JOURNAL_SYNCS,
  "no-fsync-ledger": STORE_SYNC,
  "no-mark": [
    [/\.\.\.marks\d*\.puts/g, "...[]"],
    ["await store.markVerified();", ""],
  ],
  "vote-before-durable": [[/await (journal\.append\(.*\);)/g, "void $1"]],
};

/** The name of the unchanged product. */
export const PRODUCT = "product";

/** A bundle that belongs to one run. */
export type Program = { readonly path: string; readonly remove: () => Promise<void> };

/**
 * Builds the bundle beside the product's, so that it finds the native modules.
 *
 * @param plant one of {@link PLANTS}, or {@link PRODUCT}
 * @param more further changes that break nothing
 * @throws Error when a search text does not occur
 */
export async function buildProgram(plant: string, more: readonly Replacement[] = []): Promise<Program> {
  const path = resolve(ROOT, `dist/powercut-${process.pid}.js`);
  await promisify(execFile)(process.execPath, ["build.js", "agent/main.ts", path, "--plain"], { cwd: ROOT });
  const replacements = [...(PLANTS[plant] ?? []), ...more];
  if (replacements.length > 0) {
    const bundle = await readFile(path, "utf8");
    await writeFile(path, replacements.reduce(replaced, bundle));
  }
  const remove = async () => {
    await rm(path, { force: true });
    await rm(`${path}.map`, { force: true });
  };
  return { path, remove };
}

function replaced(bundle: string, [from, to]: Replacement): string {
  const changed = bundle.replaceAll(from, to);
  if (changed === bundle) throw new Error(`the bundle does not contain ${from}`);
  return changed;
}
