/** Stores notes about the clock in the data directory, one timestamp per file. */
import { lchown, stat } from "node:fs/promises";
import { join } from "node:path";
import { removeDurably, replaceDurably } from "../../files/durableFile.ts";
import { readInputFile } from "../../files/inputFile.ts";
import type { ClockNotes } from "../../ports/clockNotes.ts";

const CONFIRMED_FILE = "clock-vouched";
const STEPPED_FILE = "clock-stepped";
/** An ISO 8601 timestamp has 24 characters. */
const MAX_NOTE_BYTES = 64;

/** Returns the clock notes of a gateway. No file is opened before the first call. */
export function clockNoteFiles(dataDirectory: string): ClockNotes {
  const stepped = join(dataDirectory, STEPPED_FILE);
  return {
    confirmedAtMs: () => readInstant(join(dataDirectory, CONFIRMED_FILE)),
    noteTrusted: (atMs) => writeInstant(join(dataDirectory, CONFIRMED_FILE), atMs),
    steppedToMs: () => readInstant(stepped),
    noteStep: (toMs) => (toMs === null ? removeDurably(stepped) : writeInstant(stepped, toMs)),
  };
}

/**
 * Records that a person confirmed the time while the clock showed `atMs`. File system errors are passed on.
 */
export async function noteConfirmed(dataDirectory: string, atMs: number): Promise<void> {
  const path = join(dataDirectory, CONFIRMED_FILE);
  const { uid, gid } = await stat(dataDirectory);
  await writeInstant(path, atMs);
  // The command may run as root, but the file must belong to the agent's user.
  if (process.getuid?.() === 0) await lchown(path, uid, gid);
}

async function readInstant(path: string): Promise<number | null> {
  const note = await readInputFile(path, MAX_NOTE_BYTES).catch(() => new Uint8Array());
  const atMs = Date.parse(new TextDecoder().decode(note).trim());
  return Number.isNaN(atMs) ? null : atMs;
}

function writeInstant(path: string, atMs: number): Promise<void> {
  return replaceDurably(path, `${new Date(atMs).toISOString()}\n`);
}
