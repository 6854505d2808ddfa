/** The prices at which a community corrects a bill. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import {
  ANNA_IN,
  ANNA_OUT,
  BEN_IN,
  newBills,
  withCommunity,
} from "../../../../support/accounts/communityWorld.ts";

const test = suite("a community's corrected prices");
const JUNE = ["2026-06-01", "2026-07-01"] as const;

/** Returns the operator's totals of a month in which Anna's roof sells this much to Ben. */
function totals(kWh: number): string {
  const rows = [`${ANNA_IN},0,`, `${ANNA_OUT},,${kWh}`, `${BEN_IN},${kWh},`];
  return ["from,to,point,bought,sold", ...rows.map((row) => `${JUNE},${row}`)].join("\n");
}

test("a correction keeps both prices of its bill after the undated prices have changed", () =>
  withCommunity(async ({ data, load, bill }) => {
    await load(totals(100));
    newBills(await bill(...JUNE));
    const path = join(data, "bill.yaml");
    const settings = await readFile(path, "utf8");
    await writeFile(
      path,
      settings.replace("Price: 0.20", "Price: 0.30").replace("Price: 0.10", "Price: 0.15"),
    );
    await load(totals(200));
    const corrected = newBills(await bill(...JUNE, "--correct"));
    assert.equal(
      corrected.map(({ figures }) => figures.totalCents),
      [-2_000, 4_000],
    );
  }));

test.run();
