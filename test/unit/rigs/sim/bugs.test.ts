/**
 * Every planted bug still applies, because its search text occurs exactly once in the sources. `npm run rig -- sim
 * --bugs` checks that each is caught.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { BUGS } from "../../../rigs/sim/bugRunner.ts";
import { withPlantedBug } from "../../../support/sources/plantedBug.ts";

const bugs = suite("planted bugs");

const ROOT = fileURLToPath(new URL("../../../..", import.meta.url));

bugs("fit the sources", () => {
  const unfit = BUGS.flatMap(({ name, patches }) =>
    patches
      .filter(({ file, from }) => readFileSync(join(ROOT, file), "utf8").split(from).length !== 2)
      .map(({ file }) => `${name}: ${file}`),
  );
  assert.equal(unfit, []);
});

bugs("are forty or more, each under a name of its own and within the product", () => {
  assert.ok(BUGS.length >= 40, String(BUGS.length));
  assert.is(new Set(BUGS.map(({ name }) => name)).size, BUGS.length);
  assert.ok(BUGS.every(({ patches }) => patches.every(({ file }) => file.startsWith("agent/"))));
});

bugs("that do not fit are refused", async () => {
  const patch = { file: "agent/core/consensus/quorum.ts", from: "no such text", to: "" };
  let refusal: unknown;
  await withPlantedBug("agent/core/consensus/quorum.ts", [patch], () => undefined).catch((error) => {
    refusal = error;
  });
  assert.match(String(refusal), "not once");
});

bugs.run();
