/** An amount whose point may separate thousands is accepted with a warning. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { readSupplyTable } from "../../../../../../agent/config/policy/instructionTable.ts";
import { LocalTime } from "../../../../../../agent/input/localTime.ts";
import { withTemporaryDirectory } from "../../../../../support/base/temporaryDirectory.ts";
import { edso } from "../../../../../support/commands/cliWorld.ts";

const test = suite("ambiguous amounts");

const CASES = [
  ["vote propose bylaws --credit 12.500 --fee 0.125", ["--credit 12.500 is read as 12.5"]],
  ["tariff set --trade 22:00-06:00=€1.200/kWh --fee 1.125ct", ["--trade 1.200 is read as 1.2"]],
  ["tariff set --floor -10.000 --cap 1.2000 --credit-limit 1.200", ["--floor -10.000 is read as -10"]],
  ["admin close-gap dep1 --meter 1.234=1234.567,7.250", ["--meter 7.250 is read as 7.25"]],
  ["admin issue --to 1.200 --amount 1.200,50", []],
] as const;

for (const [line, warnings] of CASES)
  test(`edso ${line} warns only of the values that may be misread`, () =>
    withTemporaryDirectory(async (directory) => {
      const { error } = await edso([...line.split(" "), "--data", directory]);
      assert.equal(error.match(/(?<=warning: )[^;]+/g) ?? [], warnings, error);
    }));

test("a price in a table is accepted with a warning that names its line", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "supply.csv");
    await writeFile(path, "from,to,deficit,sells,buys\n2027-01-04,2027-01-05,1,1.200,0.125\n");
    const { warnings } = await readSupplyTable(path, { time: new LocalTime("UTC"), intervalMs: 900_000 });
    assert.equal(warnings, ["line 2: sells 1.200 is read as 1.2; if you meant thousands, write 1200"]);
  }));

test.run();
