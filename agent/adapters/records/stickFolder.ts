/** Finds a USB stick among the mount points of a directory, and touches nothing on it but the gateway's own folder. */

import { mkdir, readdir, readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { removeDurably, replaceDurably, syncDirectory } from "../../files/durableFile.ts";
import type { StickFolder } from "../../ports/secondCopy.ts";

export type StickPlace = {
  /** The directory whose entries are the mount points. */
  readonly stickDirectory: string;
  readonly dataDirectory: string;
  readonly folderName: string;
  /** The size above which a file is not read. */
  readonly maxBytes: number;
};

/** All writes use the same temporary name, so a pulled stick keeps at most one such file. */
const UNFINISHED = "unfinished";

/** Opens the folder on the stick that has it, or else creates it on the first. Returns null without a stick. */
export async function openStickFolder(place: StickPlace): Promise<StickFolder | null> {
  const sticks = await mountedSticks(place);
  const used = sticks.find(({ names }) => names.includes(place.folderName));
  const stick = used ?? sticks[0];
  if (stick === undefined) return null;

  const folder = join(stick.path, place.folderName);
  if (used === undefined) {
    await mkdir(folder, { mode: 0o700 });
    await syncDirectory(stick.path);
  }
  return filesIn(folder, place.maxBytes);
}

/** A folder on the same file system as its parent or the data directory is no stick. */
async function mountedSticks({ stickDirectory, dataDirectory }: StickPlace) {
  const entries = (await readdir(stickDirectory).catch(unlessMissing)) ?? [];
  const sticks: { readonly path: string; readonly names: readonly string[] }[] = [];
  for (const name of entries.sort()) {
    // Listing the folder mounts the stick. The mount point of a stick that was pulled out can give any error.
    const path = join(stickDirectory, name);
    const names = await readdir(path).catch(() => null);
    if (names === null) continue;

    const [own, ...others] = await Promise.all([path, stickDirectory, dataDirectory].map((one) => stat(one)));
    if (others.every(({ dev }) => dev !== own?.dev)) sticks.push({ path, names });
  }
  return sticks;
}

/** No function creates the folder, so once the stick is gone, a write fails and reaches no other disk. */
function filesIn(folder: string, maxBytes: number): StickFolder {
  const size = async (name: string) => (await stat(join(folder, name)).catch(unlessMissing))?.size ?? null;
  return {
    size,
    names: () => readdir(folder),
    read: async (name) => (((await size(name)) ?? Infinity) > maxBytes ? null : readFile(join(folder, name))),
    write: (name, content) =>
      replaceDurably(join(folder, name), content, { temporary: join(folder, UNFINISHED) }),
    remove: (name) => removeDurably(join(folder, name)),
  };
}

function unlessMissing(error: NodeJS.ErrnoException): null {
  if (error.code === "ENOENT") return null;
  throw error;
}
