/** Which passphrases are strong enough for a key file that anybody may copy. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { weaknessOf } from "../../../../../agent/app/backup/passphraseText.ts";

const test = suite("a passphrase");

test("a passphrase of random words, digits or letters is accepted", () => {
  for (const passphrase of [
    "correct horse battery staple",
    "grüne Wiese hinter dem Umspannwerk",
    "a4f09c1be27d58360e1f",
    "Xk7#pQ2!vL9w",
  ])
    assert.is(weaknessOf(passphrase, "dep1"), null, passphrase);
});

test("that is short or easily guessed is refused with the reason", () => {
  assert.is(weaknessOf("Xk7#pQ2!vL9", "dep1"), "it has 11 characters and needs at least 12");
  assert.is(weaknessOf("🔑🔑🔑", "dep1"), "it has 3 characters and needs at least 12");
  for (const passphrase of [
    "aaaaaaaaaaaaaaaaaaaa",
    "123456789012345",
    "abcdefghijklmnopqrstuvwxyz",
    "Password1234!",
    "passwordpassword",
    "dep1-backup-2026",
    "qwertyuiop12",
    "abababababababab",
  ])
    assert.match(weaknessOf(passphrase, "dep1") ?? "", "or common words", passphrase);
});

test.run();
