/** The samples of the byte formats are keyed by the product's types, so only the compiler can find a missing one. */
import { spawnSync } from "node:child_process";
import { resolve } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";

const ROOT = resolve(import.meta.dirname, "../../..");

test("every kind, part and field of the byte formats has a sample", () => {
  const words = ["--project", "test/released/formats/samples"];
  const { status, stdout } = spawnSync("node_modules/.bin/tsc", words, { cwd: ROOT, encoding: "utf8" });
  assert.is(status, 0, stdout);
});

test.run();
