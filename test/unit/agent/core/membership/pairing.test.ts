/** What the founder and a neighbour prove to each other, and what a third party cannot prove. */
import { randomBytes } from "node:crypto";
import * as fc from "fast-check";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { equalBytes } from "../../../../../agent/core/bytes.ts";
import {
  afterWrongCode,
  beginRun,
  encodeHello,
  founderData,
  keysOf,
  lockoutSeconds,
  NO_LOCKOUT,
  NOTE_KEY_BYTES,
  openNote,
  readFounder,
  readHello,
  readNote,
  writeNote,
} from "../../../../../agent/core/membership/pairing.ts";
import { type ShortCode, shortCodeOf } from "../../../../../agent/core/membership/shortCode.ts";
import { publicKeyOf } from "../../../../../agent/core/signature.ts";
import { propertySeed } from "../../../../support/runner/propertySeed.ts";

const test = suite("pairing by code");
const seed = propertySeed("pairing");
const FOUNDER = {
  name: "haus1",
  publicKey: publicKeyOf(new Uint8Array(32).fill(1)),
  microgridId: "lindenweg",
};
const bytesOf = (length: number) => fc.uint8Array({ minLength: length, maxLength: length });
const code = bytesOf(5).map(shortCodeOf);

/** Runs both sides as the product does, each with its own random bytes. */
function run(
  typed: ShortCode,
  shown: ShortCode,
  [id, one, other]: readonly [Uint8Array, Uint8Array, Uint8Array],
) {
  const asks = beginRun(typed, id, one);
  const answers = beginRun(shown, id, other);
  const said = { sessionId: id, founder: asks.share, neighbour: answers.share };
  return {
    founders: keysOf({ ...said, scalar: asks.scalar, heard: answers.share }),
    neighbours: keysOf({ ...said, scalar: answers.scalar, heard: asks.share }),
  };
}

const drawn = fc.tuple(bytesOf(16), bytesOf(64), bytesOf(64));

test("only a peer that knows the code derives the neighbour's keys", async () => {
  const isProven = fc.property(code, code, drawn, (shown, typed, random) => {
    const { founders, neighbours } = run(typed, shown, random);
    if (founders === null || neighbours === null) return assert.unreachable();
    assert.is(equalBytes(founders.proof, neighbours.proof), typed === shown);
    assert.is(equalBytes(founders.notes, neighbours.notes), typed === shown);
    const right = run(shown, shown, random);
    assert.equal(right.founders, right.neighbours);
  });
  await fc.assert(isProven, { seed, numRuns: 10 });
});

test("a note hides its content, and a repeated response has other bytes", () => {
  const content = founderData(FOUNDER);
  const write = () =>
    Buffer.from(writeNote("renewed", new Uint8Array(32), new Uint8Array(16), content, randomBytes));
  assert.equal([Buffer.from(content).includes("lindenweg"), write().includes("lindenweg")], [true, false]);
  assert.not.ok(write().equals(write()));
});

test("a note is accepted only with its own key, kind, id and content", async () => {
  const isBound = fc.property(bytesOf(NOTE_KEY_BYTES), bytesOf(16), fc.uint8Array(), (key, id, content) => {
    const read = readNote(writeNote("genesis", key, id, content, randomBytes), 1_000);
    if (read.kind !== "accept") return assert.unreachable();
    const { value: note } = read;
    const judged = (changed: object, kind: "genesis" | "renew" = "genesis", by = key) =>
      openNote({ ...note, ...changed }, kind, by).kind;
    const other = (bytes: Uint8Array) => Uint8Array.from(bytes, (byte, at) => (at === 0 ? byte ^ 1 : byte));
    assert.equal(openNote(note, "genesis", key), { kind: "accept", value: content });
    assert.is(judged({}, "renew"), "reject");
    assert.is(judged({}, "genesis", other(key)), "reject");
    assert.is(judged({ id: other(id) }), "reject");
    assert.is(judged({ sealed: Uint8Array.of(...note.sealed, 0) }), "reject");
    assert.is(judged({ sealed: other(note.sealed) }), "reject");
  });
  await fc.assert(isBound, { seed });
});

test("arbitrary bytes from an unknown peer are refused without an exception", async () => {
  const isRefused = fc.property(fc.uint8Array({ maxLength: 600 }), (sent) => {
    for (const read of [readHello, readFounder]) assert.is(read(sent).kind, "reject");
    assert.is(readNote(sent, 100).kind, "reject");
  });
  await fc.assert(isRefused, { seed });
});

test("a first message is read as it was written, and bounded", () => {
  const hello = { sessionId: new Uint8Array(16), share: new Uint8Array(32) };
  assert.equal(readHello(encodeHello(hello)), { kind: "accept", value: hello });
  assert.equal(readFounder(founderData(FOUNDER)), { kind: "accept", value: FOUNDER });
  assert.is(readHello(encodeHello({ ...hello, share: new Uint8Array(33) })).kind, "reject");
  assert.is(readFounder(founderData({ ...FOUNDER, microgridId: "Linden Weg" })).kind, "reject");
  assert.is(readFounder(founderData({ ...FOUNDER, name: "a\nb" })).kind, "reject");
});

test("the fifth wrong code locks pairing for a minute, and then the count starts again", () => {
  let door = NO_LOCKOUT;
  for (let guess = 1; guess < 5; guess += 1) {
    door = afterWrongCode(door, 1_000);
    assert.is(lockoutSeconds(door, 1_000), 0);
  }
  door = afterWrongCode(door, 1_000);
  assert.equal(
    [1_000, 31_001, 60_999, 61_000].map((nowMs) => lockoutSeconds(door, nowMs)),
    [60, 30, 1, 0],
  );
  assert.is(lockoutSeconds(afterWrongCode(door, 61_000), 61_000), 0);
});

test.run();
