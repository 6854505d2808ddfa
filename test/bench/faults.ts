/**
 * `npm run rig -- bench-faults` runs the fault matrix as in an installation: 9600 baud, default pauses and timeouts.
 */

import { IGNORE_TIMING, oneOf, optionsOrExit, parseFlags } from "../rigs/rig.ts";
import { closingLine } from "../support/runTests.ts";
import { systemNowMs } from "../support/simulatedLine.ts";
import { faultCases } from "./faultCases.ts";
import { isHarmless, type MatrixOptions, type MatrixRow, runCase } from "./faultMatrix.ts";
import { THREE_MAKES } from "./threeMakes.ts";

/**
 * This is longer than the timeout of each of the three meters, and shorter than that timeout plus the next attempt's.
 */
const LATE_BY_MS = 1_300;
const COLUMNS = [
  "fault",
  "meters",
  "accepted",
  "refused",
  "wrong",
  "others failed",
  "lost",
  "recovery ms",
  "missing",
];

const OPTIONS: MatrixOptions = {
  definitions: THREE_MAKES,
  tuning: {},
  thinkTimeMs: 30,
  hasWireTime: true,
  faultyRounds: 3,
  nowMs: systemNowMs,
};

const CASES = faultCases({ lateByMs: LATE_BY_MS });

const { only, isTimed } = optionsOrExit({
  name: "bench-faults",
  usage: "npm run rig -- bench-faults [--only FAULT] [--ignore-timing]",
  read: (args) => {
    const { values } = parseFlags({
      args: [...args],
      options: { only: { type: "string" }, ...IGNORE_TIMING },
    });
    return {
      only:
        values.only &&
        oneOf(
          "only",
          values.only,
          CASES.map(({ name }) => name),
        ),
      isTimed: !values["ignore-timing"],
    };
  },
});
process.exitCode = (await main()) ? 0 : 1;

async function main(): Promise<boolean> {
  console.log(`| ${COLUMNS.join(" | ")} |\n|${COLUMNS.map(() => "---").join("|")}|`);
  let failed = 0;
  let passed = 0;
  for (const fault of CASES.filter(({ name }) => !only || name === only))
    for (const meters of [1, THREE_MAKES.length]) {
      const row = await runCase(fault, meters, OPTIONS);
      console.log(rowText(row));
      // A starved process loses samples to timeouts, but it must never accept a wrong value.
      if (isTimed ? isHarmless(row) : row.wrong === 0) passed++;
      else failed++;
    }
  console.log(closingLine({ passed, failed }));
  return failed === 0;
}

function rowText(row: MatrixRow): string {
  const { fault, meters, accepted, refused, wrong, othersFailed, lost, recoveryMs, missing } = row;
  const cells = [fault, meters, accepted, refused, wrong, othersFailed, lost, recoveryMs, missing];
  return `| ${cells.join(" | ")} |`;
}
