/** The words of a spare key, as people type them, and the keys that they stand for. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { toHex } from "../../../../../agent/core/bytes.ts";
import {
  readSpareWords,
  spareSecretsOf,
  spareWordsOf,
} from "../../../../../agent/core/membership/spareWords.ts";

/** BIP-39's test vector for 32 bytes of 0x7f. */
const WORDS = [
  "legal winner thank year wave sausage worth useful",
  "legal winner thank year wave sausage worth useful",
  "legal winner thank year wave sausage worth title",
].flatMap((line) => line.split(" "));
const numbered = WORDS.map((word, at) => `${at + 1}. ${word}`);

test("the words are those of BIP-39, and give the keys that OpenSSL's HKDF and Python's integers give", () => {
  assert.equal(spareWordsOf(new Uint8Array(32).fill(0x7f)), WORDS);
  const { ledger, transport, records } = spareSecretsOf(WORDS);
  assert.equal([ledger, transport, records].map(toHex), [
    "2197989b5cfbb889da4a8ab2562bea7b02d9a4809780707371ed5f538b39c865",
    "158f93f75761685f91723332f1a9aeb7c7391d87a5a27a1a2aa601f95e70c69b",
    "b964989b1c06a4be25178abce1ad6c384b8e5528a897dd4a2fcc8e9a6ecd2cac",
  ]);
});

test("case, numbers and separators do not matter, and numbered columns may be copied row by row", () => {
  const rows = numbered.slice(0, 12).map((cell, at) => `${cell}\t${numbered[at + 12]}`);
  for (const typed of [
    ` ${WORDS.join("  ").toUpperCase()}\n`,
    WORDS.join(","),
    WORDS.join("\u00a0"),
    numbered.join("\r\n"),
    WORDS.map((word, at) => `${at + 1})${word};`).join(""),
    WORDS.map((word, at) => `${(at % 12) + 1} ${word}`).join(" "),
    rows.join("\n"),
  ])
    assert.equal(readSpareWords(typed), { kind: "words", words: WORDS }, typed);
});

test("a mistake is named without repeating a word", () => {
  for (const [words, mistake] of [
    [[], { kind: "count", count: 0 }],
    [WORDS.slice(1), { kind: "count", count: 23 }],
    [[...WORDS, "zoo"], { kind: "count", count: 25 }],
    [WORDS.with(5, "sausages"), { kind: "unknown-word", position: 6 }],
    [WORDS.with(1, "win ner"), { kind: "unknown-word", position: 3 }],
    [WORDS.with(0, "légal"), { kind: "unknown-word", position: 1 }],
    [WORDS.with(1, "winter"), { kind: "checksum" }],
    [WORDS.with(0, "winner").with(1, "legal"), { kind: "checksum" }],
  ] as const)
    assert.equal(readSpareWords(words.join(" ")), mistake);
});

test.run();
