import { readFileSync } from "node:fs";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withPart } from "../../bench/report.ts";
import { MARKS } from "../../bench/targets/table.ts";

const report = suite("report of a bench");

report("replaces its own part of the page and leaves the rest", () => {
  const page = (part: string) => `before\n${MARKS.begin}\n\n${part}\n\n${MARKS.end}\nafter\n`;
  assert.is(withPart(page("old"), "new", MARKS), page("new"));
});

report("refuses to write into a page without markers", () => {
  assert.throws(() => withPart(`${MARKS.end} ${MARKS.begin}`, "new", MARKS), RangeError);
  assert.throws(() => withPart("no marks", "new", MARKS), RangeError);
});

report("finds its place in BENCHMARKS.md", () => {
  const page = readFileSync(new URL("../../../BENCHMARKS.md", import.meta.url), "utf8");
  assert.ok(withPart(page, "the new table", MARKS).includes("the new table"));
});

report.run();
