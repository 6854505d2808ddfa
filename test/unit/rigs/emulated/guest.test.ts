/** The pure parts of the rigs that start an emulated gateway. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { bootFilesOf } from "../../../rigs/emulated/bootFiles.ts";
import { partitionsOf } from "../../../rigs/emulated/card.ts";
import { gapsOf, heldIn, lostSince } from "../../../rigs/emulated/ledgerReadings.ts";
import { figureTable, Notes } from "../../../rigs/emulated/notes.ts";
import { timeAnswer } from "../../../rigs/emulated/timeAnswer.ts";

const block = (height: number, blockHash: string, interval: number, consumedWh: number | null): string =>
  JSON.stringify({
    height,
    blockHash,
    late: [],
    intervals: [{ interval, readings: [{ member: "dep1", consumedWh }] }],
  });

const test = suite("an emulated gateway");

test("files are found beside boot.json, and a missing one is named", () => {
  const told = { disk: "a.img", kernel: "vmlinuz", initrd: "initrd", append: "root=/dev/vda2" };
  assert.equal(bootFilesOf("/built", JSON.stringify(told)).kernel, "/built/vmlinuz");
  assert.throws(() => bootFilesOf("/built", JSON.stringify({ ...told, initrd: undefined })), /no initrd/);
});

test("a partition's offset is given in bytes", () => {
  const told = '{"partitiontable":{"partitions":[{"start":8192,"size":2048,"type":"c"}]}}';
  assert.equal(partitionsOf(told), [{ startBytes: 4_194_304, sizeBytes: 1_048_576 }]);
});

test("a reading that is gone is found, and so is another block of the same height", () => {
  const before = heldIn(`${block(1, "aa", 7, 3)}\n${block(2, "bb", 8, 4)}\n`);
  assert.equal(lostSince(before, heldIn(`${block(1, "aa", 7, 3)}\n${block(2, "bb", 8, 4)}\n`)), []);
  assert.equal(lostSince(before, heldIn(block(1, "aa", 7, 3))), ["block 2", "reading 8 dep1"]);
  assert.equal(lostSince(before, heldIn(`${block(1, "aa", 7, 3)}\n${block(2, "cc", 8, 4)}\n`)), ["block 2"]);
});

test("an interval without a measured value is a gap, unless a late reading fills it", () => {
  const blocks = [block(1, "aa", 7, 3), block(2, "bb", 8, null), block(3, "cc", 9, 5)];
  assert.equal(gapsOf(heldIn(blocks.join("\n")), "dep1"), [8]);
  const late = { height: 4, blockHash: "dd", late: [{ member: "dep1", from: 8, to: 8 }], intervals: [] };
  assert.equal(gapsOf(heldIn([...blocks, JSON.stringify(late)].join("\n")), "dep1"), []);
});

test("the time goes out in seconds since 1900, with the client's own as origin", () => {
  const request = Buffer.alloc(48);
  request.writeBigUInt64BE(0x0102030405060708n, 40);
  const answer = Buffer.from(timeAnswer(request, 1_500) ?? []);
  assert.is(answer.readBigUInt64BE(24), 0x0102030405060708n);
  // @source RFC 5905, figure 4: 1 January 1970 is second 2,208,988,800.
  assert.is(answer.readUInt32BE(40), 2_208_988_801);
  assert.is(answer.readUInt32BE(44), 0x80000000);
  assert.is(timeAnswer(new Uint8Array(12), 0), null);
});

test("a test that throws counts as failed, and its reason is printed", async () => {
  const printed: string[] = [];
  const notes = new Notes((line) => printed.push(line));
  notes.begin("boot");
  await notes.test("it starts", () => "up");
  assert.is(await notes.test("it settles", () => Promise.reject(new Error("no block"))), null);
  assert.equal(notes.totals, { passed: 1, failed: 1 });
  assert.match(printed.join("\n"), /FAIL {2}boot: it settles\n\s+no block/);
});

test("a failed assertion prints the value that it found", async () => {
  const printed: string[] = [];
  await new Notes((line) => printed.push(line)).test("nothing is left", () => assert.is("edso.service", ""));
  assert.match(printed.join("\n"), "edso.service");
});

test("figures are aligned in a column", () => {
  const figures = [
    { scenario: "boot", name: "READY, s", value: "41.5" },
    { scenario: "boot", name: "login, s", value: "9.0" },
  ];
  assert.equal(figureTable(figures), ["boot  READY, s  41.5", "boot  login, s   9.0"]);
});
test.run();
