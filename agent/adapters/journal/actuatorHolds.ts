/**
 * Stores the actuators' holds in one small file, so that a gateway that loses power during a limit can
 * restore the previous register values. A hold is made durable before its limit is written to the device. The
 * file is JSON, padded with spaces so that each hold has its own sector.
 */
import { readFile, stat } from "node:fs/promises";
import { Turns } from "../../base/turns.ts";
import { unixMs } from "../../core/units.ts";
import type { ActuatorHold, HoldKeeper } from "../../ports/actuator.ts";
import { JournalError } from "./journalError.ts";
import { SECTOR_BYTES } from "./journalFormat.ts";
import { sectorFile } from "./sectorFile.ts";

/** The holds of one gateway. */
export type ActuatorHolds = {
  /** Returns the keeper of one actuator's hold. `name` must stay the same across restarts. */
  readonly of: (name: string) => HoldKeeper;
  /**
   * Returns the actuators that have a stored hold but were never passed to `of`. Nothing will restore their
   * values.
   */
  readonly unclaimed: () => readonly string[];
  /** True if the file existed but could not be parsed. The holds in it are lost. */
  readonly isDamaged: boolean;
};

/** Far more than 8 buses with 4 actuators each need. */
const MAX_BYTES = 65_536;
const MAX_WORDS = 16;
const MAX_WORD = 65_535;

/**
 * Reads the holds from `path`, which need not exist.
 *
 * @throws JournalError `JOURNAL_READ`
 */
export async function openActuatorHolds(path: string): Promise<ActuatorHolds> {
  const text = await readText(path);
  const read = text === null ? null : readHolds(text);
  return { ...holdsOver(read, sectorFile(path)), isDamaged: text !== null && read === null };
}

/** Returns a substitute for a file that cannot be read. It starts without holds and writes nothing. */
export function unknownHolds(): ActuatorHolds {
  return { ...holdsOver(null, async () => {}), isDamaged: true };
}

/** Builds the holds on top of those read from the file. `read` is null if the file is missing or damaged. */
function holdsOver(
  read: Map<string, ActuatorHold> | null,
  writeDurably: (bytes: Buffer) => Promise<void>,
): Omit<ActuatorHolds, "isDamaged"> {
  const holds = read ?? new Map<string, ActuatorHold>();

  const turns = new Turns();
  const keep = (name: string, hold: ActuatorHold | null): Promise<void> => {
    if (hold === null) holds.delete(name);
    else holds.set(name, hold);
    return turns.take(() => writeDurably(bytesOf(holds)));
  };

  const unclaimed = new Set(holds.keys());
  return {
    of: (name) => {
      unclaimed.delete(name);
      const held = (assumed?: ActuatorHold) => {
        // The next write of any hold stores this one too, so the assumed hold is still known after the
        // damaged file is replaced.
        if (read === null && assumed !== undefined && !holds.has(name)) holds.set(name, assumed);
        return holds.get(name) ?? null;
      };
      return { held, keep: (hold) => keep(name, hold) };
    },
    unclaimed: () => [...unclaimed],
  };
}

async function readText(path: string): Promise<string | null> {
  try {
    // A corrupt size must not exhaust the memory. The empty string is then treated as damage.
    const { size } = await stat(path);
    return size > MAX_BYTES ? "" : await readFile(path, "utf8");
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === "ENOENT") return null;
    throw new JournalError("JOURNAL_READ", { path }, cause);
  }
}

function bytesOf(holds: ReadonlyMap<string, ActuatorHold>): Buffer {
  const entries = holds.size === 0 ? [""] : [...holds].map((entry) => JSON.stringify(entry));
  const lines = entries.map(
    (entry, at) => `${at === 0 ? "[" : ","}${entry}${at + 1 < entries.length ? "" : "]"}`,
  );
  return Buffer.concat(lines.map(inWholeSectors));
}

function inWholeSectors(line: string): Buffer {
  const bytes = Buffer.alloc(Math.ceil((Buffer.byteLength(line) + 1) / SECTOR_BYTES) * SECTOR_BYTES, " ");
  bytes.write(line);
  bytes.write("\n", bytes.length - 1);
  return bytes;
}

/** Parses the file. Returns null if it is not a valid list of holds. */
function readHolds(text: string): Map<string, ActuatorHold> | null {
  try {
    const entries: unknown = JSON.parse(text);
    return Array.isArray(entries) && entries.every(isEntry)
      ? new Map(entries.map(([name, hold]) => [name, { ...hold, endsAtMs: unixMs(hold.endsAtMs) }]))
      : null;
  } catch {
    return null;
  }
}

function isEntry(value: unknown): value is readonly [string, ActuatorHold] {
  if (!Array.isArray(value) || value.length !== 2 || typeof value[0] !== "string") return false;
  const hold: unknown = value[1];
  if (typeof hold !== "object" || hold === null) return false;
  const { before, endsAtMs, liftsItself, shownPermille, written } = hold as Record<string, unknown>;
  const isWord = (word: unknown) => Number.isInteger(word) && Number(word) >= 0 && Number(word) <= MAX_WORD;
  const areWords = (words: unknown) =>
    Array.isArray(words) && words.length <= MAX_WORDS && words.every(isWord);
  return (
    areWords(before) &&
    (written === undefined || areWords(written)) &&
    Number.isSafeInteger(endsAtMs) &&
    Number(endsAtMs) >= 0 &&
    typeof liftsItself === "boolean" &&
    (shownPermille === undefined || isWord(shownPermille))
  );
}
