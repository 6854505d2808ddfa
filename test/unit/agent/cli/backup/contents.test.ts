/** A restore writes only to a gateway's own files, no matter who made the backup. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { encodeContents, readContents, type StoredFile } from "../../../../../agent/app/backup/contents.ts";
import { height } from "../../../../../agent/core/units.ts";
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

test("record the neighbours in a text from which earlier releases still read the version and the time", () => {
  const files = [file("edso.yaml"), file("keys/ledger.key")];
  const contents = { name: "dep1", version: "1.2.3", madeAtMs: 0, neighboursAt: height(18), files };
  const encoded = encodeContents(contents);
  assert.equal(readContents(encoded, "dep1.backup"), contents);
  assert.match(Buffer.from(encoded).toString(), "1.2.3 at 1970-01-01T00:00:00.000Z at 18");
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
