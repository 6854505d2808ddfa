/**
 * Writes a cpio archive in the format that the kernel unpacks at boot.
 *
 * @source linux, Documentation/driver-api/early-userspace/buffer-format.rst
 */

/** An entry in the archive. The content of a link is its target. */
export type CpioEntry = {
  /** The path without a leading slash. */
  readonly name: string;
  readonly kind: "folder" | "file" | "link";
  readonly content?: Buffer | string;
};

const MODES = { folder: 0o040755, file: 0o100755, link: 0o120777 } as const;
const MAGIC = "070701";
const END = "TRAILER!!!";

/**
 * Returns the archive. Every entry is owned by root and has the timestamp 0.
 *
 * @param entries each folder must come before its contents
 */
export function cpioArchive(entries: readonly CpioEntry[]): Buffer {
  const parts = entries.map(({ name, kind, content = "" }, index) =>
    entryOf(index + 1, name, MODES[kind], Buffer.from(content as Buffer)),
  );
  return Buffer.concat([...parts, entryOf(0, END, 0, Buffer.alloc(0))]);
}

function entryOf(inode: number, name: string, mode: number, content: Buffer): Buffer {
  const links = 1;
  const fields = [inode, mode, 0, 0, links, 0, content.length, 0, 0, 0, 0, name.length + 1, 0];
  const header = MAGIC + fields.map((field) => field.toString(16).padStart(8, "0")).join("");
  return Buffer.concat([padded(Buffer.from(`${header}${name}\0`)), padded(content)]);
}

/** Pads a header or content to a multiple of four bytes. */
function padded(bytes: Buffer): Buffer {
  return Buffer.concat([bytes, Buffer.alloc((4 - (bytes.length % 4)) % 4)]);
}
