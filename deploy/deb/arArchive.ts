/**
 * The outer format of a .deb file, which is an ar archive.
 *
 * @source deb(5), ar(5)
 */

/** The first line of an archive. */
export const AR_BEGIN = "!<arch>\n";
const HEADER_BYTES = 60;
const NAME_BYTES = 16;
const SIZE = { offset: 48, digits: 10 };

/** Returns the header of a member that belongs to root. A line feed must follow a member of odd size. */
export function arHeader(name: string, size: number, epochSeconds: number): string {
  const owner = `${"0".padEnd(6).repeat(2)}${"100644".padEnd(8)}`;
  return `${name.padEnd(NAME_BYTES)}${String(epochSeconds).padEnd(12)}${owner}${String(size).padEnd(SIZE.digits)}\`\n`;
}

/** Returns a member's bytes, or null if the archive has no complete member of that name. */
export function arMember(archive: Buffer, name: string): Buffer | null {
  if (archive.toString("latin1", 0, AR_BEGIN.length) !== AR_BEGIN) return null;
  for (let at = AR_BEGIN.length; at + HEADER_BYTES <= archive.length;) {
    const header = archive.toString("latin1", at, at + HEADER_BYTES);
    const size = Number(/^\d+/.exec(header.slice(SIZE.offset))?.[0]);
    const end = at + HEADER_BYTES + size;
    if (end <= archive.length && header.slice(0, NAME_BYTES).trim() === name)
      return archive.subarray(end - size, end);
    at = end + (size % 2);
  }
  return null;
}
