/** The tables of meters in the manual match the registry. */
import { readFile } from "node:fs/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { meterTables } from "../../support/sources/meterTables.ts";

const PAGE = new URL("../../../docs/reference/supported-meters.md", import.meta.url);

const test = suite("docs/reference/supported-meters.md");

for (const [name, expected] of Object.entries(meterTables()))
  test(`the part "${name}" lists the definitions as the registry has them`, async () => {
    const page = await readFile(PAGE, "utf8");
    const [, part = ""] = new RegExp(`<!-- ${name} -->\n([\\s\\S]*?)<!-- /${name} -->`).exec(page) ?? [];
    assert.is(part.trim(), expected, "replace the part by the expected text");
  });

test.run();
