/** When `npm start` may skip the build. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { buildWithStamp, isBuildCurrent } from "../../../../deploy/build/buildStamp.ts";
import { writeWhole } from "../../../../deploy/build/outputFiles.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const FILES = ["agent/ui/app.css", "package.json", "node_modules/.package-lock.json", "dist/edso.js"];
const CHANGES = { editing: (path: string) => writeWhole(path, "edited"), deleting: rmSync };
const test = suite("the build's stamp");

for (const file of FILES)
  for (const [name, change] of Object.entries(CHANGES))
    test(`${name} ${file} outdates a build`, () =>
      withTemporaryDirectory(async (root) => {
        writeWhole(join(root, file), "");
        assert.not(isBuildCurrent(root));
        await buildWithStamp(root, async () => {});
        assert.ok(isBuildCurrent(root));
        change(join(root, file));
        assert.not(isBuildCurrent(root));
      }));

test("a source that is added during a build outdates it", () =>
  withTemporaryDirectory(async (root) => {
    await buildWithStamp(root, async () => writeWhole(join(root, "drivers/new.ts"), ""));
    assert.not(isBuildCurrent(root));
  }));

test.run();
