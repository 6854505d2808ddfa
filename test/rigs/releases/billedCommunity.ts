/** The previous release bills a community's October. This build then bills November, which must continue those accounts. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import * as assert from "uvu/assert";
import type { BillsView } from "../../../agent/api/printed/bills.ts";
import { type Command, withCommands } from "../../released/commandsOn.ts";
import { MEMBERS, sharedDays } from "../../support/accounts/communityWorld.ts";
import { edaWorkbook } from "../../support/accounts/operatorFiles.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";

const SETTINGS = "currency: EUR\nissuer: Oak Road Community\nbuyerPrice: 0.20\nsellerPrice: 0.10\n";
/**
 * In each quarter hour, Anna buys 10.4 Wh and sells 35.4 Wh, and Ben buys 25 Wh. October has 2,980 quarter hours because
 * the clocks change, and November has 2,880. Ben pays 10.00 in between.
 */
const OCTOBER = [
  // 30.992 kWh × 0.20 − 105.492 kWh × 0.10 = −4.3508
  { number: 1, totalCents: -435, dueCents: -435 },
  // 74.5 kWh × 0.20
  { number: 2, totalCents: 1_490, dueCents: 1_490 },
];
const NOVEMBER = [
  // 29.952 kWh × 0.20 − 101.952 kWh × 0.10 = −4.2048, but each line is rounded: 5.99 − 10.20
  { number: 3, totalCents: -421, dueCents: -435 - 421 },
  // 72 kWh × 0.20
  { number: 4, totalCents: 1_440, dueCents: 1_490 - 1_000 + 1_440 },
];

export function billCommunity(earlier: string): Promise<void> {
  console.log("== the previous release bills a community, which is updated and billed again");
  return withTemporaryDirectory(async (directory) => {
    const data = join(directory, "data");
    const billMonth = async (command: Command, from: string, to: string) => {
      await writeFile(join(directory, "values.xlsx"), edaWorkbook(sharedDays(from, to)));
      await command("community import DATA/../values.xlsx --yes");
      const { bills }: BillsView = JSON.parse(
        await command(`bill --all --from ${from} --to ${to} --out DATA/../bills --yes --json`),
      );
      return bills.map(({ bill: { number, figures } }) => ({
        number,
        totalCents: figures.totalCents,
        dueCents: figures.dueCents,
      }));
    };
    const beforeUpdate = async (command: Command) => {
      await command("community init --scheme at");
      await writeFile(join(data, "bill.yaml"), SETTINGS);
      await writeFile(join(directory, "members.csv"), MEMBERS);
      await command("community members DATA/../members.csv --yes");
      assert.equal(await billMonth(command, "2026-10-01", "2026-11-01"), OCTOBER);
      await command("community payment 2 --paid-in 10.00 --on 2026-11-10 --yes");
    };
    await withCommands(data, [], beforeUpdate, earlier);
    await withCommands(data, [], async (command) => {
      assert.equal(await billMonth(command, "2026-11-01", "2026-12-01"), NOVEMBER);
    });
  });
}
