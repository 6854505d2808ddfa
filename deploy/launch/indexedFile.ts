/**
 * A file of named pieces: one line of JSON that lists them, then their bytes. It stays open, so a process that outlives
 * an update or a build goes on reading the file that it began with.
 */

// An `import` of a built-in module runs all its getters, and so loads what most commands never use.
const { fstatSync, readSync } = process.getBuiltinModule("node:fs");

/** Room for a thousand pieces. */
const MAX_INDEX_BYTES = 65_536;

/** Where a piece lies, counted from behind the index, and one number that the file's writer notes with it. */
export type Place = readonly [offset: number, bytes: number, note: number];

/** The first line. */
export type Index = { readonly id: string; readonly pieces: Readonly<Record<string, Place>> };

/** A piece, and its note. */
export type Piece = { readonly bytes: Buffer; readonly note: number };

/** An opened file. */
export type IndexedFile = {
  readonly id: string;
  readonly names: readonly string[];
  /** @returns null when the file has no such piece, or not all of it */
  piece(name: string): Piece | null;
};

/** @param descriptor of an open file @returns its pieces @throws when it does not begin with an index */
export function indexedFile(descriptor: number): IndexedFile {
  const read = (position: number, length: number) => {
    const bytes = Buffer.allocUnsafeSlow(length);
    return bytes.subarray(0, readSync(descriptor, bytes, 0, length, position));
  };
  const { size } = fstatSync(descriptor);
  const head = read(0, MAX_INDEX_BYTES);
  const start = head.indexOf("\n") + 1;
  const { id, pieces }: Index = JSON.parse(head.toString("latin1", 0, start));
  return {
    id,
    names: Object.keys(pieces),
    piece(name) {
      const [offset = -1, bytes = -1, note = 0] = pieces[name] ?? [];
      const isInside =
        [offset, bytes].every((n) => Number.isInteger(n) && n >= 0) && start + offset + bytes <= size;
      return isInside ? { bytes: read(start + offset, bytes), note } : null;
    },
  };
}

/** @param id of the file @param named its pieces @returns its bytes */
export function indexedBytes(id: string, named: ReadonlyMap<string, Piece>): Buffer {
  const pieces: Record<string, Place> = {};
  let offset = 0;
  for (const [name, { bytes, note }] of named) {
    pieces[name] = [offset, bytes.length, note];
    offset += bytes.length;
  }
  const index = Buffer.from(`${JSON.stringify({ id, pieces } satisfies Index)}\n`);
  return Buffer.concat([index, ...[...named.values()].map(({ bytes }) => bytes)]);
}
