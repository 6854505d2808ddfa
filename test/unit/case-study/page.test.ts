import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { kwhText } from "../../case-study/amountText.ts";
import { caseStudy } from "../../case-study/caseStudy.ts";
import { DEFAULT_HOURS, DEFAULT_SEED } from "../../case-study/options.ts";
import { usageFault } from "../../support/commands/commandLines.ts";

const FOLDER = fileURLToPath(new URL("../../../docs/concepts", import.meta.url));
const PAGE = readFileSync(join(FOLDER, "case-study.md"), "utf8");

/** Returns the files and test titles that a page cites and the repository does not have. */
function missing(page: string): readonly string[] {
  const files = [...page.matchAll(/\]\(((?!https?:|#)[^)#]+)/g)].map(([, path]) => path!);
  const tests = [...page.matchAll(/\]\(([^)]+\.test\.ts)\) "([^"]+)"/g)];
  return [
    ...files.filter((path) => !existsSync(join(FOLDER, path))),
    ...tests.flatMap(([, path, name]) => (hasTest(path!, name!) ? [] : [`${path}: ${name}`])),
  ];
}

function hasTest(path: string, name: string): boolean {
  const file = join(FOLDER, path);
  return existsSync(file) && readFileSync(file, "utf8").includes(`"${name}"`);
}

const page = suite("docs/concepts/case-study.md");

page("cites only files and test titles that exist", () => {
  assert.equal(missing(PAGE), []);
});

page("names a test in every row of its comparison", () => {
  const [, comparison] = PAGE.split("## The paper and edso compared");
  const rows = comparison!.split("\n").filter((line) => /^\| (?!The paper|---)/.test(line));
  assert.ok(rows.length >= 20);
  for (const row of rows) assert.match(row, /\.ts\) \| \[\w+(\.\w+)*\.test\.ts\]\([^)]+\) "[^"]+" \|$/);
});

page("gives each part of the paper a command that exists with its options", async () => {
  const [table = ""] = PAGE.split("## From the paper to the commands")[1]!.split("\n## ");
  const rows = table.split("\n").filter((line) => /^\| (?!Part of the paper)/.test(line));
  assert.ok(rows.length >= 20);
  for (const row of rows) {
    const lines = [...row.split(" | ")[1]!.matchAll(/`edso ([^`]+)`/g)].map(([, line]) => line!);
    assert.ok(lines.length > 0, row);
    for (const line of lines) assert.is(await usageFault(line.split(" ")), null, `edso ${line}`);
  }
  assert.match((await usageFault(["records", "find", "--lite", "DIR"])) ?? "", "--light");
});

page("shows every figure there is", () => {
  const figures = readdirSync(join(FOLDER, "case-study")).filter((name) => name.endsWith(".svg"));
  for (const name of figures) assert.ok(PAGE.includes(`](case-study/${name})`), name);
});

page("says of t = 9 what the chain says", () => {
  const { need, generated, consumed } = caseStudy(DEFAULT_SEED, DEFAULT_HOURS).hours[8]!.deps.dep2;
  const sentence =
    `At t = 9, DEP 2 needs ${kwhText(need)} kWh and generates ${kwhText(generated)} kWh. ` +
    `The order from t = 7 allows it to draw nothing, so ${kwhText(need - consumed)} kWh are not served.`;
  assert.ok(PAGE.includes(sentence), sentence);
});

page("reports a file or a test that was renamed", () => {
  const elsewhere = `[a](x.ts) and [b.test.ts](../../test/architecture.test.ts) "is renamed"`;
  assert.equal(missing(elsewhere), ["x.ts", "../../test/architecture.test.ts: is renamed"]);
});
page.run();
