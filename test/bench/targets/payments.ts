/** Counts the blocks that a street needs for an import of payments, at the newest protocol version of the program. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { SettledTransactionView } from "../../../agent/api/printed/ledger.ts";
import { DAY_MS } from "../../../agent/core/units.ts";
import { timedNode } from "../agedLedger/processes.ts";
import { blocksOf } from "../street/gatewayLog.ts";
import { untilSteady, withStreet } from "../street/measuredStreet.ts";
import type { Figure, Run } from "./figure.ts";

const GATEWAYS = 4;
const PAYMENTS = 20;
/** The command must have submitted its payments well within an interval, as it has within a real quarter hour. */
const INTERVAL_SECONDS = { whole: 30, quick: 15, smoke: 5 };

export function measurePayments(run: Run): Promise<readonly Figure[]> {
  return withStreet(
    run,
    { gateways: GATEWAYS, intervalSeconds: INTERVAL_SECONDS[run.size] },
    async (street) => {
      await untilSteady(street);
      const treasurer = street.gateways[0]!;
      const { directory } = treasurer.place;
      const edso = async (...words: readonly string[]) =>
        (await timedNode(run.program, ...words, "--data", directory)).output;
      const file = join(directory, "..", "payments.csv");
      const date = new Date(Date.now() - DAY_MS).toISOString().slice(0, 10);
      const rows = Array.from(
        { length: PAYMENTS },
        (_, at) => `${date},000${1 + (at % GATEWAYS)},${10 + at}.50\n`,
      );
      await writeFile(file, `date,account,amount\n${rows.join("")}`);
      const before = blocksOf(treasurer).length;
      await street.until("an interval has begun", () => blocksOf(treasurer).length > before);
      await edso("pay", file, "--yes", "--wait", "--admin-keys", join(directory, "..", "grid-admin", "keys"));
      const counts = (await edso("ledger", "export"))
        .trim()
        .split("\n")
        .map((line): readonly SettledTransactionView[] => JSON.parse(line).transactions ?? [])
        .map((all) => all.filter(({ kind, refusal }) => kind === "payment" && refusal === null).length);
      const applied = counts.reduce((sum, count) => sum + count, 0);
      if (applied !== PAYMENTS) throw new Error(`the ledger has ${applied} of ${PAYMENTS} payments`);
      const used = counts.slice(counts.findIndex(Boolean), counts.findLastIndex(Boolean) + 1);
      const what = `blocks for an import of ${PAYMENTS} payments in a street`;
      const baseline = `${used.join(" + ")} payments`;
      return [{ id: "payments", what, unit: "", value: used.length, target: { atMost: 1 }, baseline }];
    },
  );
}
