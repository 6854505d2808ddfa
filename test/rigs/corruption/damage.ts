/** Applies seeded random damage to one file of a data directory. */
import { copyFile, open, readdir, readFile, rename, rm, stat, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Level } from "level";
import { AUDITED_KEY, VERIFIED_KEY } from "../../../agent/adapters/store/keySpace.ts";

/** The kinds of file, and the files that belong to each kind. */
const FILE_KINDS = {
  "LevelDB log": /^ledger\/\d+\.log$/,
  "LevelDB table": /^ledger\/\d+\.(ldb|sst)$/,
  "LevelDB MANIFEST": /^ledger\/MANIFEST-\d+$/,
  "LevelDB CURRENT": /^ledger\/CURRENT$/,
  "vote journal": /^votes\.journal$/,
  "outbox journal": /^outbox\.journal$/,
  "transaction journal": /^transactions\.journal$/,
  keys: /^keys\/.*\.key$/,
  genesis: /^genesis\.cbor$/,
  configuration: /^edso\.yaml$/,
  "daily totals": /^totals\/.+$/,
} as const satisfies Readonly<Record<string, RegExp>>;
/** Values inside the database. Damage to a whole file would hardly ever hit only one of them. */
const MARK_KINDS = { "verified mark": VERIFIED_KEY, "audit mark": AUDITED_KEY } as const;
export type FileKind = keyof typeof FILE_KINDS | keyof typeof MARK_KINDS;
export const KINDS = Object.keys({ ...FILE_KINDS, ...MARK_KINDS }) as readonly FileKind[];

/** The kinds of damage. `swap` exchanges the content of two files. */
export const DAMAGES = ["bit", "page", "truncation", "deletion", "swap"] as const;
export type Damage = (typeof DAMAGES)[number];

/** Describes the damage that was applied. */
export type Done = {
  readonly kind: FileKind;
  readonly damage: Damage;
  readonly file: string;
  /** The position of the damage, or the other file of a swap. */
  readonly where: string;
  /** True if any byte of any file has changed. */
  readonly hasChanged: boolean;
};

const PAGE_BYTES = 4_096;
const DIRECTORIES = ["", "keys", "ledger", "totals"] as const;

/**
 * Damages a file of a stopped gateway. Returns what was done, or null if there is no file of this kind. `draw` returns
 * random numbers in [0, 1).
 */
export async function damageFile(
  directory: string,
  kind: FileKind,
  damage: Damage,
  draw: () => number,
): Promise<Done | null> {
  if (kind === "verified mark" || kind === "audit mark") return damageMark(directory, kind, damage, draw);
  const files = await filesOf(directory);
  const file = pick(
    files.filter((name) => FILE_KINDS[kind].test(name)),
    draw,
  );
  if (file === undefined) return null;
  const other =
    pick(
      files.filter((name) => name !== file),
      draw,
    ) ?? file;
  const path = join(directory, file);
  const before = await readFile(path);
  const where = await change(path, before, damage, draw, join(directory, other));
  const after = damage === "deletion" ? null : await readFile(path);
  const hasChanged = after === null || !before.equals(after);
  return { kind, damage, file, where: damage === "swap" ? other : where, hasChanged };
}

/** Writes both marks to files, damages one as any other file, and stores what is left of them. */
async function damageMark(
  directory: string,
  kind: keyof typeof MARK_KINDS,
  damage: Damage,
  draw: () => number,
): Promise<Done | null> {
  const database = new Level<Uint8Array, Buffer>(join(directory, "ledger"), {
    keyEncoding: "view",
    valueEncoding: "buffer",
  });
  try {
    const before = await database.get(MARK_KINDS[kind]);
    if (before === undefined) return null;
    const marks = Object.entries(MARK_KINDS).map(([name, key]) => ({ path: join(directory, name), key }));
    for (const { path, key } of marks) await writeFile(path, (await database.get(key)) ?? "");
    const other = kind === "audit mark" ? "verified mark" : "audit mark";
    const where = await change(join(directory, kind), before, damage, draw, join(directory, other));
    for (const { path, key } of marks) {
      const left = await readFile(path).catch(() => null);
      await (left === null ? database.del(key) : database.put(key, left));
      await rm(path, { force: true });
    }
    const hasChanged = !(await database.get(MARK_KINDS[kind]))?.equals(before);
    return { kind, damage, file: kind, where: damage === "swap" ? other : where, hasChanged };
  } finally {
    await database.close();
  }
}

async function change(
  path: string,
  before: Buffer,
  damage: Damage,
  draw: () => number,
  other: string,
): Promise<string> {
  switch (damage) {
    case "bit": {
      const at = positionIn(before, draw);
      const bit = Math.floor(draw() * 8);
      await writeAt(path, at, Buffer.of((before[at] ?? 0) ^ (1 << bit)));
      return `byte ${at}, bit ${bit}`;
    }
    case "page": {
      const at = Math.floor(positionIn(before, draw) / PAGE_BYTES) * PAGE_BYTES;
      await writeAt(path, at, Buffer.alloc(Math.min(PAGE_BYTES, before.length - at)));
      return `from byte ${at}`;
    }
    case "truncation": {
      const length = Math.min(positionIn(before, draw), Math.max(0, before.length - 1));
      await truncate(path, length);
      return `to ${length} of ${before.length} bytes`;
    }
    case "deletion":
      await rm(path);
      return "";
    case "swap": {
      await rename(path, `${path}.swap`);
      await copyFile(other, path);
      await writeFile(other, before, { mode: (await stat(`${path}.swap`)).mode });
      await rm(`${path}.swap`);
      return "";
    }
    default:
      return damage satisfies never;
  }
}

/**
 * Draws a position. Journals are mostly zeros after their end, so half of the positions are drawn from the written
 * part.
 */
function positionIn(bytes: Buffer, draw: () => number): number {
  let end = bytes.length;
  if (draw() < 0.75) while (end > 1 && bytes[end - 1] === 0) end -= 1;
  return Math.floor(draw() * Math.max(1, end));
}

async function writeAt(path: string, at: number, bytes: Buffer): Promise<void> {
  const file = await open(path, "r+");
  await file.write(bytes, 0, bytes.length, at).finally(() => file.close());
}

/** Lists the files that hold data, which excludes LevelDB's lock file and text log. */
async function filesOf(directory: string): Promise<readonly string[]> {
  const names = await Promise.all(
    DIRECTORIES.map(async (sub) =>
      (await readdir(join(directory, sub)).catch(() => [])).map((name) =>
        sub === "" ? name : `${sub}/${name}`,
      ),
    ),
  );
  return names
    .flat()
    .filter((name) => Object.values(FILE_KINDS).some((pattern) => pattern.test(name)))
    .sort();
}

function pick<T>(from: readonly T[], draw: () => number): T | undefined {
  return from[Math.floor(draw() * from.length)];
}
