import { writeFile } from "node:fs/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import * as z from "zod";
import { readDefinitionFile } from "../../../../agent/config/settings/definitionFile.ts";
import { failsWith } from "../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const test = suite("a definition that a gateway runs on");

test("keeps a factor of 1.000 as 1, which only a validation refuses", () =>
  withTemporaryDirectory(async (directory) => {
    const path = `${directory}/own.yaml`;
    const grammar = { schema: z.object({ toUnit: z.number() }), jsonSchema: {}, rules: () => [] };
    await writeFile(path, "{ toUnit: 1.000 }\n");
    assert.equal(readDefinitionFile(path, grammar), { toUnit: 1 });
    await failsWith(() => readDefinitionFile(path, grammar, "validate"), "DEFINITION_INVALID");
  }));

test.run();
