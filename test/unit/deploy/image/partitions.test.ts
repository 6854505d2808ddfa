/** The card's partition table, and which of its blocks are worth writing. */
import { createHash } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { blockMapText, freeBlocks, mappedBlocks } from "../../../../deploy/image/blockMap.ts";
import { imageBytes, masterBootRecord, partitionsFor } from "../../../../deploy/image/partitions.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const MEBIBYTE = 1024 * 1024;
/** Two groups as `dumpe2fs` prints them, e2fsprogs 1.47. */
const REPORT = `Free blocks:              7
Group 0: (Blocks 0-15)
  5 free blocks, 3 free inodes, 1 directories
  Free blocks: 4, 12-15
  Free inodes: 14-16
Group 1: (Blocks 16-31)
  Free blocks: 
  Free inodes: 17-32
`;

const test = suite("partitions");

test("are consecutive and aligned to 4 MiB, and the root is large enough", () => {
  const { boot, root, data } = partitionsFor(500 * MEBIBYTE + 1);
  assert.is(root.start, boot.start + boot.bytes);
  assert.is(root.bytes, 504 * MEBIBYTE);
  assert.is(data.start, root.start + root.bytes);
  for (const { start, bytes } of [boot, root, data])
    assert.is((start % (4 * MEBIBYTE)) + (bytes % (4 * MEBIBYTE)), 0);
});

test("are written in the MBR format", () => {
  const partitions = partitionsFor(500 * MEBIBYTE);
  const sector = masterBootRecord(partitions);
  assert.is(sector.length, 512);
  assert.is(sector.subarray(510).toString("hex"), "55aa");
  const second = sector.subarray(446 + 16, 446 + 32);
  assert.is(second[4], 0x83);
  assert.is(second.readUInt32LE(8), partitions.root.start / 512);
  assert.is(second.readUInt32LE(12), partitions.root.bytes / 512);
  assert.is(imageBytes(partitions), partitions.data.start + partitions.data.bytes);
});

test("only empty blocks are left out of the block map", () => {
  const free = freeBlocks(REPORT, 100);
  assert.equal(free, [
    { first: 104, last: 104 },
    { first: 112, last: 115 },
  ]);
  assert.equal(mappedBlocks(120, free), [
    { first: 0, last: 103 },
    { first: 105, last: 111 },
    { first: 116, last: 119 },
  ]);
  assert.equal(mappedBlocks(116, free).at(-1), { first: 105, last: 111 });
});

test("the map's own checksum is computed over its text with zeros in that field", () =>
  withTemporaryDirectory(async (folder) => {
    const path = join(folder, "image");
    writeFileSync(path, Buffer.alloc(3 * 4096));
    const text = blockMapText(path, [{ first: 0, last: 0 }], 3 * 4096);
    // sha256sum of 4096 zero bytes.
    assert.match(text, '"ad7facb2586fc6e966c004d7d1d16b024f5805ff7cb47c7a85dabd8b48892ca7"> 0 </Range>');
    const [own = ""] = /(?<=<BmapFileChecksum> )\w+/.exec(text) ?? [];
    assert.is(
      createHash("sha256")
        .update(text.replace(own, "0".repeat(64)))
        .digest("hex"),
      own,
    );
  }));

test.run();
