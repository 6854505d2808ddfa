/**
 * `npm run rig -- day-ahead` imports a month of made-up day-ahead prices, publishes them with the gateway's service,
 * and settles four homes with the ledger's rules. It compares every balance with balances.py.
 */
import { spawnSync } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { coinsText } from "../../../agent/core/market/coins.ts";
import { SUPPLIER_PAYERS } from "../../../agent/core/membership/tariff.ts";
import { isDate } from "../../../agent/input/calendar.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { leftOut, oneOf, parseFlags, runRig, type Totals, UsageError, valueFlag, whole } from "../rig.ts";
import { lackingForSecond } from "../secondMarket/settleSecond.ts";
import { type Month, madeUpMonth } from "./madeUpMonth.ts";
import { type Settled, settleMonth } from "./settleMonth.ts";

type Options = { readonly from: string; readonly days: number; readonly plant: string | undefined };
type Expected = { readonly balances: Record<string, string>; readonly seen: Record<string, number> };

/** The faults that balances.py can plant, to show that the comparison depends on each hard case. */
const FAULTS = ["one-offset", "no-negative-prices", "no-bounds", "free-missing-day"] as const;
const USAGE = `npm run rig -- day-ahead [--from 2027-10-01] [--days 31] [--plant ${FAULTS.join("|")}]`;

process.exitCode = await runRig({ name: "day-ahead", usage: USAGE, read, run });

function read(args: readonly string[]): Options {
  const { from, days, plant } = parseFlags({
    args: [...args],
    options: { from: valueFlag("2027-10-01"), days: valueFlag(31), plant: { type: "string" } },
  }).values;
  if (!isDate(from) || from.length !== 10) throw new UsageError("--from must be a date such as 2027-03-01");
  return { from, days: whole("days", days, 3, 366), plant: plant && oneOf("plant", plant, FAULTS) };
}

async function run({ from, days, plant }: Options): Promise<Totals | number> {
  const lacking = lackingForSecond();
  if (lacking !== null) return leftOut("the calculation in Python", lacking);
  const month = madeUpMonth(from, days);
  console.log(`day-ahead: ${days} days from ${from}, without prices for ${month.missingDay}`);
  return withTemporaryDirectory(async (directory) => {
    const path = join(directory, "prices.csv");
    await writeFile(path, month.csv);
    const matches: boolean[] = [];
    for (const payer of SUPPLIER_PAYERS) {
      const settled = await settleMonth(month, path, payer);
      const expected = expectedFor(month, settled, { path, payer, plant });
      if (matches.length === 0) printCases(settled, expected);
      console.log(
        `\n${`supplier paid by ${payer}`.padEnd(24)}${"ledger, EUR".padStart(14)}${"Python".padStart(14)}`,
      );
      for (const name of new Set([...Object.keys(expected.balances), ...Object.keys(settled.balances)])) {
        const both = [settled, expected].map(({ balances }) => coinsText(balances[name] ?? "0").padStart(14));
        matches.push(both[0] === both[1]);
        console.log(`  ${name.padEnd(22)}${both.join("")}${matches.at(-1) ? "" : "  DIFFERS"}`);
      }
    }
    const passed = matches.filter(Boolean).length;
    return { passed, failed: matches.length - passed, what: "balances" };
  });
}

function printCases({ counts }: Settled, { seen }: Expected): void {
  for (const [what, count] of Object.entries({ ...seen, ...counts }))
    console.log(`${String(count).padStart(7)}  ${what}`);
}

function expectedFor({ first, flows }: Month, { seed, addresses }: Settled, more: object): Expected {
  const input = JSON.stringify({ first, flows, seed, addresses, ...more });
  const ran = spawnSync("/usr/bin/python3", ["-B", join(import.meta.dirname, "balances.py")], { input });
  if (ran.status !== 0) throw new Error(`balances.py ended with ${ran.status}: ${ran.stderr}`);
  return JSON.parse(ran.stdout.toString());
}
