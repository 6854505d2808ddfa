/** A file of lines that seldom grows. */
import { appendFile, readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { appendLines } from "../../../../agent/adapters/rings/paddedFile.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const padded = suite("padded file");

const withFile = (body: (path: string) => Promise<void>) => () =>
  withTemporaryDirectory((directory) => body(join(directory, "lines.log")));
const append = (path: string, line: string, maxBytes = 6_400) =>
  appendLines(path, Buffer.from(`${line}\n`), maxBytes);
const linesOf = async (path: string) =>
  (await readFile(path, "latin1")).split("\n").filter((line) => line.trim() !== "");

padded(
  "grows twice in a day of readings of 1 kB, and has each of them",
  withFile(async (path) => {
    const lines = Array.from({ length: 96 }, (_, at) => `${at}`.padEnd(999, "x"));
    const sizes = new Set();
    for (const line of lines) {
      await append(path, line, 4_194_304);
      sizes.add((await stat(path)).size);
    }
    assert.is(sizes.size, 2);
    assert.equal(await linesOf(path), lines);
  }),
);

padded(
  "keeps lines whole wherever one ends in the padding or behind it",
  withFile(async (path) => {
    for (let length = 90; length <= 110; length += 1) {
      await writeFile(path, "");
      const lines = ["a b", "c".repeat(length), "d e", "f"];
      for (const line of lines) await append(path, line);
      assert.equal(await linesOf(path), lines);
    }
  }),
);

padded(
  "fills its maximum size to the last byte, and then writes nothing",
  withFile(async (path) => {
    let taken = 0;
    while (await append(path, "123456789", 1_000)) taken += 1;
    assert.is(taken, 100);
    assert.is(await readFile(path, "latin1"), "123456789\n".repeat(100));
  }),
);

padded(
  "can continue the file of a release that does not pad, and the other way round",
  withFile(async (path) => {
    await writeFile(path, "1 old\n");
    await append(path, "2 new");
    await appendFile(path, "3 old\n");
    await append(path, "4 new");
    assert.equal(await linesOf(path), ["1 old", "2 new", "3 old", "4 new"]);
  }),
);

padded(
  "adds no padding to a long write, which would double its cost",
  withFile(async (path) => {
    await append(path, "x".repeat(8_191), 4_194_304);
    assert.is((await stat(path)).size, 8_192);
  }),
);

padded.run();
