import { test } from "uvu";
import * as assert from "uvu/assert";
import { withPlainExports } from "../../../../deploy/build/plainExports.ts";

const MODULE = [
  "var limit=5;var count=0;var swapped=1;var late;",
  "function change(){count++;[swapped]=[2];late=3}",
  "export{limit as most,change,count,swapped,late};\n",
].join("");

test("constants and functions are plain properties, and variables stay live", async () => {
  const part = { exports: { change: () => {} } };
  new Function("__part", await withPlainExports(MODULE))(part);
  const { change } = part.exports;
  change();
  assert.equal({ ...part.exports }, { __esModule: true, most: 5, change, count: 1, swapped: 2, late: 3 });
  const described = Object.entries(Object.getOwnPropertyDescriptors(part.exports));
  assert.equal(
    described.filter(([, { get }]) => get !== undefined).map(([name]) => name),
    ["count", "swapped", "late"],
  );
});

test.run();
