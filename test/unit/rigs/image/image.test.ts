/** The pure parts of the rig that starts a gateway's image. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { bootFilesOf } from "../../../rigs/image/bootFiles.ts";
import { partitionsOf } from "../../../rigs/image/card.ts";
import { gapsOf, heldIn, lostSince } from "../../../rigs/image/ledgerReadings.ts";
import { figureTable, Notes } from "../../../rigs/image/notes.ts";
import { readImageOptions } from "../../../rigs/image/options.ts";
import { portsTold } from "../../../rigs/image/portScan.ts";
import { marksOf, usersWithPassword } from "../../../rigs/image/secrets.ts";
import { timeAnswer } from "../../../rigs/image/timeAnswer.ts";
import { UsageError } from "../../../rigs/rig.ts";

const block = (height: number, blockHash: string, interval: number, consumedWh: number | null): string =>
  JSON.stringify({
    height,
    blockHash,
    late: [],
    intervals: [{ interval, readings: [{ member: "dep1", consumedWh }] }],
  });

const image = suite("a gateway's image under test");

image("scenarios run in their order, whatever order they are asked for in", () => {
  assert.equal(readImageOptions(["hotplug", "boot"]).scenarios, ["boot", "hotplug"]);
  assert.throws(
    () => readImageOptions(["reboot"]),
    (error: Error) => error instanceof UsageError,
  );
});

image("files are found beside boot.json, and a missing one is named", () => {
  const told = { disk: "a.img", kernel: "vmlinuz", initrd: "initrd", append: "root=/dev/vda2" };
  assert.equal(bootFilesOf("/built", JSON.stringify(told)).kernel, "/built/vmlinuz");
  assert.throws(() => bootFilesOf("/built", JSON.stringify({ ...told, initrd: undefined })), /no initrd/);
});

image("a partition's offset is given in bytes", () => {
  const told = '{"partitiontable":{"partitions":[{"start":8192,"size":2048,"type":"c"}]}}';
  assert.equal(partitionsOf(told), [{ startBytes: 4_194_304, sizeBytes: 1_048_576 }]);
});

image("a reading that is gone is found, and so is another block of the same height", () => {
  const before = heldIn(`${block(1, "aa", 7, 3)}\n${block(2, "bb", 8, 4)}\n`);
  assert.equal(lostSince(before, heldIn(`${block(1, "aa", 7, 3)}\n${block(2, "bb", 8, 4)}\n`)), []);
  assert.equal(lostSince(before, heldIn(block(1, "aa", 7, 3))), ["block 2", "reading 8 dep1"]);
  assert.equal(lostSince(before, heldIn(`${block(1, "aa", 7, 3)}\n${block(2, "cc", 8, 4)}\n`)), ["block 2"]);
});

image("an interval without a measured value is a gap, unless a late reading fills it", () => {
  const blocks = [block(1, "aa", 7, 3), block(2, "bb", 8, null), block(3, "cc", 9, 5)];
  assert.equal(gapsOf(heldIn(blocks.join("\n")), "dep1"), [8]);
  const late = { height: 4, blockHash: "dd", late: [{ member: "dep1", from: 8, to: 8 }], intervals: [] };
  assert.equal(gapsOf(heldIn([...blocks, JSON.stringify(late)].join("\n")), "dep1"), []);
});

image("users without a password are locked, an empty one is a password", () => {
  const lines = ["root:*:20000:0:99999:7:::", "installer:!:20000::::::", "edso:!*:1::::::"];
  assert.equal(usersWithPassword(lines.join("\n")), []);
  assert.equal(usersWithPassword("installer::20000::::::\nroot:$y$j9T$abc:1::::::"), ["installer", "root"]);
});

image("a private key is found by its content, not by the name of its kind", () => {
  const begin = "-----BEGIN OPENSSH PRIVATE KEY-----\n";
  assert.equal(marksOf(Buffer.from(`${begin}${"b3Bl".repeat(12)}`)), ["a private key"]);
  assert.equal(marksOf(Buffer.from(`key: |\n${begin}${"b3Bl".repeat(12)}`)), ["a private key"]);
  assert.equal(marksOf(Buffer.from(`${begin}\0%s is no key`)), []);
  assert.equal(marksOf(Buffer.from(`library\0${begin}${"b3Bl".repeat(12)}`)), []);
});

image("ports are read from the table of SECURITY.md", () => {
  const page = "| Port | For |\n|---|---|\n| 80 TCP | the page |\n| 5353 UDP | mDNS |\n| 22 TCP | SSH |\n";
  assert.equal(portsTold(page, "TCP"), [22, 80]);
  assert.equal(portsTold(page, "UDP"), [5353]);
});

image("the time goes out in seconds since 1900, with the client's own as origin", () => {
  const request = Buffer.alloc(48);
  request.writeBigUInt64BE(0x0102030405060708n, 40);
  const answer = Buffer.from(timeAnswer(request, 1_500) ?? []);
  assert.is(answer.readBigUInt64BE(24), 0x0102030405060708n);
  // @source RFC 5905, figure 4: 1 January 1970 is second 2,208,988,800.
  assert.is(answer.readUInt32BE(40), 2_208_988_801);
  assert.is(answer.readUInt32BE(44), 0x80000000);
  assert.is(timeAnswer(new Uint8Array(12), 0), null);
});

image("a test that throws counts as failed, and its reason is printed", async () => {
  const printed: string[] = [];
  const notes = new Notes((line) => printed.push(line));
  notes.begin("boot");
  await notes.test("it starts", () => "up");
  assert.is(await notes.test("it settles", () => Promise.reject(new Error("no block"))), null);
  assert.equal(notes.totals, { passed: 1, failed: 1 });
  assert.match(printed.join("\n"), /FAIL {2}boot: it settles\n\s+no block/);
});

image("a failed assertion prints the value that it found", async () => {
  const printed: string[] = [];
  await new Notes((line) => printed.push(line)).test("nothing is left", () => assert.is("edso.service", ""));
  assert.match(printed.join("\n"), "edso.service");
});

image("figures are aligned in a column", () => {
  const figures = [
    { scenario: "boot", name: "READY, s", value: "41.5" },
    { scenario: "boot", name: "login, s", value: "9.0" },
  ];
  assert.equal(figureTable(figures), ["boot  READY, s  41.5", "boot  login, s   9.0"]);
});
image.run();
