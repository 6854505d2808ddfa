import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { readFeedInRequestTable } from "../../../../../agent/config/policy/instructionTable.ts";
import type { ConfigError } from "../../../../../agent/input/configError.ts";
import { LocalTime } from "../../../../../agent/input/localTime.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";

const test = suite("a table of feed-in requests");
const CLOCK = { time: new LocalTime("Europe/Vienna"), intervalMs: 900_000 };
const EVENING = "2027-01-04 18:00;2027-01-04 19:00";

function read(rows: string) {
  return withTemporaryDirectory(async (directory) => {
    const path = join(directory, "calls.csv");
    await writeFile(path, `\ufeffFrom;To;Wh;Price\r\n${rows}`);
    return readFeedInRequestTable(path, CLOCK).then(
      ({ spans }) => spans,
      ({ faults }: ConfigError) => faults.map(({ line, key, message }) => `${line} ${key} ${message}`).join(),
    );
  });
}

test("local times and instants are read in any order", async () => {
  const six = Date.UTC(2027, 0, 4, 17) / CLOCK.intervalMs;
  assert.equal(await read(`2027-01-04T18:00:00Z;2027-01-05;0;0\n${EVENING};2500;0.35`), [
    { from: six, to: six + 4, wh: 2_500n, price: 350_000n },
    { from: six + 4, to: six + 24, wh: 0n, price: 0n },
  ]);
});

for (const [rows, fault] of [
  ["", "has 0 rows"],
  [`${EVENING};1;1\n`.repeat(169), "has 169 rows"],
  [`${EVENING};1;1\n`.repeat(2), "3 from overlaps line 2"],
  [`${EVENING};2.5 kWh;1`, "2 wh is 2.5 kWh, which includes the unit kWh"],
  [`${EVENING};;1`, "2 wh is not a valid amount of energy"],
  [`${EVENING};1;0,35`, "2 price is 0,35, which has a decimal comma"],
  [`${EVENING};1;-1`, "2 price is not a valid price"],
  ["2027-02-30;04/03/2027;1;1", "2 from is not a valid time,2 to is not a valid time"],
  ["2027-01-04 18:05;2027-01-05;1;1", "2 from is not on an interval boundary"],
  ["2027-01-05;2027-01-05;1;1", "2 to is not later than from"],
] as const)
  test(`nothing is guessed: ${fault}`, async () => assert.match(String(await read(rows)), fault));

test.run();
