/** What counts as a code that was reached. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { runInNewContext } from "node:vm";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { CODES } from "../../../agent/codes/codes.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { codesTo, tellingCodes } from "../../support/runner/reachedCodes.ts";

const reached = suite("reached codes");

reached(
  "a code that is raised or printed counts, but one that is only listed, compared or passed on does not",
  () =>
    withTemporaryDirectory(async (directory) => {
      const file = join(directory, "codes");
      const noteCodes = codesTo(file);
      const source = '["A_LISTED"][0] === "A_COMPARED" ? reject("A_PASSED") : reject("A_RAISED")';
      runInNewContext(tellingCodes(source), { noteCodes, reject: String });
      noteCodes([{ stderr: "code: A_PRINTED" }]);
      noteCodes(Object.keys(CODES));
      assert.is(readFileSync(file, "utf8"), "A_RAISED\nA_PRINTED\n");
    }),
);

reached.run();
