import { randomBytes } from "node:crypto";
import { appendFile } from "node:fs/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { OwnerFiles } from "../../../../../agent/config/stored/ownerFiles.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";

const test = suite("the owner's files");

test("one of more than 8 MiB counts as damaged, and lets nobody in", () =>
  withTemporaryDirectory(async (directory) => {
    const files = new OwnerFiles(directory, randomBytes);
    await files.choose({ isOpen: true });
    assert.is((await files.choices()).isOpen, true);
    await appendFile(`${directory}/owner/choices.json`, " ".repeat(8 * 1_048_576));
    assert.is((await files.choices()).isOpen, false);
  }));

test.run();
