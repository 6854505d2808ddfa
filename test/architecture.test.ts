/** Checks the sources against the rules of docs/contributing/architecture.md, "Layers". */
import { fileURLToPath } from "node:url";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { formatViolation, violations } from "./support/sources/importRules.ts";
import { readRepository } from "./support/sources/readRepository.ts";

const files = readRepository(fileURLToPath(new URL("..", import.meta.url)));

const architecture = suite("architecture");

architecture("the directory walk finds the product's sources", () => {
  for (const path of [
    "agent/core/errors.ts",
    "drivers/definition/definition.ts",
    "test/architecture.test.ts",
  ])
    assert.ok(files.get(path), path);
  assert.ok(files.has("package.json"));
});

architecture("nothing breaks a rule", () => {
  assert.equal(violations(files).map(formatViolation), []);
});
architecture.run();
