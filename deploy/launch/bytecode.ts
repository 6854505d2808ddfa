/**
 * The program's parts as V8 has compiled them, kept beside the program. V8 runs such bytes unchecked, so they count only
 * when nobody could have written them who could not change the program itself. No running command ever writes them.
 */
import { indexedBytes, indexedFile } from "./indexedFile.ts";

const { closeSync, constants, fstatSync, openSync, renameSync, rmSync, writeFileSync } =
  process.getBuiltinModule("node:fs");
const { crc32 } = process.getBuiltinModule("node:zlib");

const WRITABLE_BY_OTHERS = 0o022;
const FILE_MODE = 0o644;
const ROOT = 0;

/** Whose bytecode: the hash of the program's parts, and the user who owns them. */
export type Compiled = { readonly id: string; readonly uid: number };

/** The bytecode of a part; undefined when there is none that is sound. */
export type Bytecode = (name: string) => Buffer | undefined;

/** @returns null when there is none for this program and this Node, or somebody else may have written it */
export function readBytecode(path: string, program: Compiled): Bytecode | null {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
    const { uid, mode } = fstatSync(descriptor);
    const isTrusted = (uid === program.uid || uid === ROOT) && (mode & WRITABLE_BY_OTHERS) === 0;
    const file = isTrusted ? indexedFile(descriptor) : null;
    if (file?.id === idOf(program))
      return (name) => {
        const piece = file.piece(name);
        return piece !== null && crc32(piece.bytes) === piece.note ? piece.bytes : undefined;
      };
  } catch {
    // The program runs without it, and only starts later.
  }
  if (descriptor !== undefined) closeSync(descriptor);
  return null;
}

/** Whoever starts the program meanwhile finds the old file or the new one. */
export function writeBytecode(path: string, program: Compiled, parts: ReadonlyMap<string, Buffer>): void {
  const pieces = new Map([...parts].map(([name, bytes]) => [name, { bytes, note: crc32(bytes) }]));
  const unfinished = `${path}.${process.pid}`;
  try {
    writeFileSync(unfinished, indexedBytes(idOf(program), pieces), { flag: "wx", mode: FILE_MODE });
    renameSync(unfinished, path);
  } finally {
    rmSync(unfinished, { force: true });
  }
}

/** V8 itself compares no more of a text than its length. */
function idOf({ id }: Compiled): string {
  return `${id} ${process.version} ${process.arch}`;
}
