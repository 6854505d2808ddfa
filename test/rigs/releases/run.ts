/** `npm run releases -- PROGRAM`: today's gateways beside those of the first release, through a change of rules. */
import { existsSync } from "node:fs";
import * as assert from "uvu/assert";
import { NEWEST_RULES } from "../../../agent/core/membership/contracts.ts";
import { buildProgram, PROGRAM } from "../../support/demoProcess.ts";
import { withMixedStreet } from "./mixedStreet.ts";
import { agree, changeRules, LAST, rollBack, staysBehind, updateTo, withoutNewerRules } from "./steps.ts";

const BLOCKS = 20;

const [first = ""] = process.argv.slice(2);
if (!existsSync(first)) {
  console.error("usage: npm run releases -- PROGRAM, the dist/edso.js of a built checkout of a8c1630");
  process.exit(64);
}
await buildProgram();

console.log("== two of the first release; then all updated, the last to a build without the newest rules");
await withoutNewerRules(PROGRAM, (older) =>
  withMixedStreet(
    (name) => (name === "dep3" || name === LAST ? first : PROGRAM),
    PROGRAM,
    async (street) => {
      await agree(street, BLOCKS);
      const { said } = await street.nameRules(NEWEST_RULES, 1);
      console.log(said);
      assert.match(said, "RULES_NOT_READY");
      await updateTo(street, "dep3", PROGRAM);
      await updateTo(street, LAST, PROGRAM);
      await updateTo(street, LAST, older);
      await changeRules(street);
      assert.match(await staysBehind(street, 5), "this gateway needs an update");
      await updateTo(street, LAST, PROGRAM);
      assert.equal(await rollBack(street, "dep3", older), []);
      // The first release opens LevelDB before it reads the format.
      assert.ok((await rollBack(street, "dep3", first)).every((file) => file.startsWith("ledger/")));
      await updateTo(street, "dep3", PROGRAM);
    },
  ),
);

console.log("== one stays on the first release");
await withMixedStreet(
  (name) => (name === LAST ? first : PROGRAM),
  PROGRAM,
  async (street) => {
    await agree(street, 2);
    await changeRules(street);
    await staysBehind(street, BLOCKS);
    await updateTo(street, LAST, PROGRAM);
    await agree(street, 2);
  },
);
console.log("2 passed, 0 failed");
