/** Follows the guide to estimates, and checks the figures that it shows for the example. */
import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { withGuideShell } from "../../support/guides/guideShell.ts";

const ROOT = resolve(import.meta.dirname, "../../..");

test("the estimate runs as its guide says, and prints the guide's table", () =>
  withGuideShell(async (shell) => {
    await shell.follow("docs/guides/estimate.md", {
      adapt: (text) => text.replace("/usr/share/doc/edso", ROOT),
    });
    // Following a guide accepts any figures, but these do not depend on the run.
    const guide = await readFile(`${ROOT}/docs/guides/estimate.md`, "utf8");
    const [table] = /^home +alone[^`]*would have saved.*/m.exec(guide) ?? [];
    assert.ok(table !== undefined && shell.printed.includes(table), shell.printed);
  }));

test.run();
