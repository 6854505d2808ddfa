/** Files that commands write and read. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { explain } from "../../../../../../agent/app/failures/failures.ts";
import { readTransactionFile, writeNewFile } from "../../../../../../agent/cli/shared/terminal/files.ts";
import { failsWith } from "../../../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../../../support/base/temporaryDirectory.ts";

const test = suite("files");

test("a missing folder and a file that is not a transaction have their own codes", () =>
  withTemporaryDirectory(async (directory) => {
    await failsWith(() => writeNewFile(join(directory, "no/file"), ""), "CLI_FILE_UNWRITABLE");
    await writeNewFile(join(directory, "letter"), "dear neighbour");
    await failsWith(() => readTransactionFile(join(directory, "letter")), "TRANSACTION_REFUSED");
  }));

test("a system error is reported with its own code and exit status", async () => {
  const { code, exit } = explain(await writeFile("/dev/full", "x").catch((error) => error));
  assert.equal([code, exit], ["ENOSPC", 74]);
  for (const [errno, wanted] of Object.entries({ EEXIST: 73, EPERM: 77, EROFS: 74 })) {
    const told = explain(Object.assign(new Error("refused"), { code: errno }));
    assert.equal([told.code, told.exit], [errno, wanted]);
  }
});

test.run();
