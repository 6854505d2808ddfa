/** The notes of the surplus signal keep the bytes that release 0.2.0 sends. The samples carry no real signatures. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { Hash } from "../../../agent/core/hash.ts";
import { encodeNote, type Note, noteSignBytes } from "../../../agent/core/surplus/note.ts";
import { hex } from "../../released/formats/vector.ts";
import { recorded } from "../../released/recordedFiles.ts";

const test = suite("the surplus notes of c8f0e240");

test("have the same bytes and sign bytes", () => {
  for (const { note, bytes, signBytes } of recorded<{ note: Note; bytes: string; signBytes: string }[]>(
    "c8f0e240/notes.json",
  )) {
    assert.is(hex(encodeNote({ ...note, signature: new Uint8Array(64).fill(7) })), bytes);
    assert.is(hex(noteSignBytes(note, "ab".repeat(32) as Hash)), signBytes);
  }
});

test.run();
