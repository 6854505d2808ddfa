/** Follows the guide to the regional demo with a short history. The commands run in this process, on a fixed clock. */
import { existsSync } from "node:fs";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { firstDayOf } from "../../../agent/region/demo/demoHistory.ts";
import { edsoArguments } from "../../support/commands/commandLines.ts";
import { guideSteps, guideText, missingLines } from "../../support/guides/guideSteps.ts";
import { edsoRegion } from "../../support/region/regionCli.ts";
import { withRegionDemo } from "../../support/region/runningDemo.ts";

const PAGE = "docs/guides/demo.md#run-a-region";
/** The first of a month, the night after a clock change. The fork is due five minutes after a full week of history. */
const now = () => Date.parse("2027-11-01T02:05+01:00");

test(`${PAGE} runs as it says, and a second demo finds the port taken`, async () => {
  const [start, prices, ...others] = guideSteps(guideText(PAGE));
  if (start?.kind !== "background" || prices?.kind !== "run" || others.length > 0)
    throw new Error("the guide has other steps than this test follows");
  let directory = "";
  const flags = [...wordsOf(start.text.replace("8090", "0")).slice(1), "--days", "7"];
  const { exit, error } = await withRegionDemo(flags, now, async (printed) => {
    assert.equal(missingLines(start.expected, printed), [], printed);
    assert.match(printed, "17 running, 1 stopped, 1 forked, 1 without an upload");
    assert.match(printed, "proven in 17 streets; 2 lag behind");
    assert.match(printed, /[1-9][\d,]+ kWh between streets/);
    assert.is(printed.match(/asked, [1-9]\d+ kWh delivered/g)?.length, 2, printed);
    const port = /127\.0\.0\.1:(\d+)/.exec(printed)![1]!;
    directory = /keys are in (.+)/.exec(printed)![1]!;
    const signed = await edsoRegion(wordsOf(prices.text.replace("8090", port).replaceAll("DIR", directory)), {
      now,
    });
    assert.equal(
      [signed.exit, missingLines(prices.expected, signed.out)],
      [0, []],
      signed.out + signed.error,
    );
    const second = await edsoRegion(["demo", "--port", port]);
    assert.is(second.code, "REGION_LISTEN_FAILED");
    assert.not.match(second.error, "Simulating");
  });
  assert.equal([exit, existsSync(directory)], [0, false], error);
  assert.match(error, /^Simulating.*\n$/);
});

test("the usual history has at least three weeks, and three days of the previous month", () => {
  assert.equal(
    ["2027-01-01", "2028-03-20", "2027-10-31"].map((today) => firstDayOf(today, null)),
    ["2026-12-11", "2028-02-27", "2027-09-28"],
  );
});

test("an invalid time, length or port is refused", async () => {
  for (const flag of ["--at=2027-02-29", "--at=2027-03-01 24:00", "--days=4", "--days=93", "--port=65536"])
    assert.is((await edsoRegion(["demo", flag])).code, "CLI_USAGE", flag);
});

test.run();

/** Returns the words after `region` in a command of the guide. */
function wordsOf(command: string): readonly string[] {
  return edsoArguments(command.replace("node dist/edso.js", "edso"))[0]!.slice(1);
}
