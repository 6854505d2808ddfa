/** The table of codes, the sources and the reference page agree. */

import { readFile } from "node:fs/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { codesView } from "../../../../agent/api/diagnostics.ts";
import { CODE_AREAS, CODES, codeText } from "../../../../agent/codes/codes.ts";
import { edso } from "../../../support/commands/cliWorld.ts";
import { capitalsInSources } from "../../../support/sources/sourceCodes.ts";

const codes = suite("codes");
const named = capitalsInSources();
/** The system raises these. */
const ERRNO = /^E[A-Z]{2,5}$/;

codes("every code of the sources has its row in agent/codes", () => {
  assert.equal(
    [...named].filter((word) => word.includes("_") && codeText(word) === null),
    [],
  );
});

codes("every row has a code that the sources use", () => {
  assert.equal(
    Object.keys(CODES).filter((code) => !named.has(code) && !ERRNO.test(code)),
    [],
  );
});

codes("every code belongs to exactly one area", () => {
  assert.equal(Object.values(CODE_AREAS).flatMap(Object.keys), Object.keys(CODES));
});

codes("a property of Object.prototype is not a code", () => {
  assert.is(codeText("constructor"), null);
});

codes("docs/reference/error-codes.md is what `edso codes --markdown` prints", async () => {
  const page = await readFile(new URL("../../../../docs/reference/error-codes.md", import.meta.url), "utf8");
  assert.ok(
    page === (await edso(["codes", "--markdown"])).out,
    "npm run -s edso -- codes --markdown > docs/reference/error-codes.md",
  );
});

codes("`edso codes` gives the same explanation as a command that fails with the code", async () => {
  const { code, what, next, exit } = (await edso(["status", "--socket", "none", "--json"])).errorJson();
  const told = await edso(["codes", String(code).toLowerCase(), "--json"]);
  assert.equal(codesView.parse(told.json()).codes, [{ code, what, next, exit }]);
});

codes.run();
