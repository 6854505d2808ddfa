import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { writeWhole } from "../../../../deploy/build/outputFiles.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

test("a build replaces only the files whose contents have changed", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "region/edso-region.mjs");
    writeWhole(path, "ä");
    const { ino } = statSync(path);
    writeWhole(path, "ä");
    assert.is(statSync(path).ino, ino);
    writeWhole(path, new TextEncoder().encode("ö"));
    assert.is(readFileSync(path, "utf8"), "ö");
  }));

test.run();
