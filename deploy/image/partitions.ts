/** Where the partitions lie on the card, and the table that says so. */

/** Bytes of a sector. */
export const SECTOR_BYTES = 512;
/** By which the system is found: a card is mmcblk0 on one board, mmcblk1 on the next, and sda in a USB reader. */
export const ROOT_LABEL = "edso-root";
/** Cards write whole blocks of this size; a partition that begins with one is written faster. */
const ALIGNED_BYTES = 4 * 1024 * 1024;
/** Holds what belongs on it twice: room for a second kernel. */
const BOOT_BYTES = 128 * 1024 * 1024;
/** Enough for the first minutes; it grows to the end of the card. */
const DATA_BYTES = 256 * 1024 * 1024;
/** No secret, and the same on every card. */
const DISK_ID = 0xed500001;

/** One partition, in bytes from the start of the card. */
export type Partition = {
  readonly start: number;
  readonly bytes: number;
  /** Kind of file system. @source sfdisk --list-types */
  readonly type: number;
};

/** The three of a gateway. */
export type Partitions = { readonly boot: Partition; readonly root: Partition; readonly data: Partition };

const FAT32 = 0x0c;
const LINUX = 0x83;
const ENTRIES_OFFSET = 446;
const ENTRY_BYTES = 16;
/** Says "look at the sector numbers instead". @source UEFI specification 2.10, 5.2.1 */
const NO_CYLINDERS = [0xfe, 0xff, 0xff];

/** @param rootBytes that the root file system needs @returns where everything lies */
export function partitionsFor(rootBytes: number): Partitions {
  const boot = { start: ALIGNED_BYTES, bytes: BOOT_BYTES, type: FAT32 };
  const root = { start: boot.start + boot.bytes, bytes: aligned(rootBytes), type: LINUX };
  return { boot, root, data: { start: root.start + root.bytes, bytes: DATA_BYTES, type: LINUX } };
}

/** @param partitions of the card @returns how long its image is */
export function imageBytes({ data }: Partitions): number {
  return data.start + data.bytes;
}

/** @param partitions of the card @returns its first sector */
export function masterBootRecord({ boot, root, data }: Partitions): Buffer {
  const sector = Buffer.alloc(SECTOR_BYTES);
  sector.writeUInt32LE(DISK_ID, 440);
  for (const [index, { start, bytes, type }] of [boot, root, data].entries()) {
    const entry = ENTRIES_OFFSET + index * ENTRY_BYTES;
    sector.set([0, ...NO_CYLINDERS, type, ...NO_CYLINDERS], entry);
    sector.writeUInt32LE(start / SECTOR_BYTES, entry + 8);
    sector.writeUInt32LE(bytes / SECTOR_BYTES, entry + 12);
  }
  sector.writeUInt16BE(0x55aa, 510);
  return sector;
}

function aligned(bytes: number): number {
  return Math.ceil(bytes / ALIGNED_BYTES) * ALIGNED_BYTES;
}
