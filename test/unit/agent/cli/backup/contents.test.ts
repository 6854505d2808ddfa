/** A restore writes only to a gateway's own files, no matter who made the backup. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { encodeContents, readContents, type StoredFile } from "../../../../../agent/app/backup/contents.ts";
import { failsWith } from "../../../../support/base/failure.ts";

const test = suite("contents of a backup");

const file = (path: string): StoredFile => [path, Uint8Array.of(1)];
const read = (...paths: readonly string[]) =>
  readContents(encodeContents({ name: "dep1", version: "1.2.3", files: paths.map(file) }), "dep1.backup");

test("are what was sealed", () => {
  const paths = [
    "edso.yaml",
    "keys/ledger.key",
    "genesis.cbor",
    "enrolment.cbor",
    "definitions/Zähler 1.yaml",
  ];
  assert.equal(read(...paths), { name: "dep1", version: "1.2.3", files: paths.map(file) });
});

test("are refused when a file has a foreign path, appears twice, or is missing", async () => {
  for (const paths of [
    ["edso.yaml", "keys/ledger.key", "../outside"],
    ["edso.yaml", "keys/ledger.key", "/etc/passwd"],
    ["edso.yaml", "keys/ledger.key", "definitions/../../own.yaml"],
    ["edso.yaml", "keys/ledger.key", "votes.journal"],
    ["edso.yaml", "keys/ledger.key", "keys/ledger.key"],
    ["edso.yaml"],
    ["keys/ledger.key"],
  ])
    await failsWith(() => read(...paths), "BACKUP_DAMAGED");
});

test.run();
