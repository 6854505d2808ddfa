/** Three months of the test of accounts over years, and the faults that it must find in them. */
import { readFile, writeFile } from "node:fs/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { Check } from "../../rigs/administration/years/findings.ts";
import { FEATURES, KINDS } from "../../rigs/administration/years/plan.ts";
import type { Options } from "../../rigs/administration/years/world.ts";
import { findingsOf } from "../../support/accounts/simulatedYears.ts";
import { edso } from "../../support/commands/cliWorld.ts";

type Edso = Options["edso"];

const RUN = { months: 3, seed: 1, without: FEATURES.filter((feature) => feature !== "prices") };

const PLANTED: readonly (readonly [fault: string, check: Check, edso: Edso])[] = [
  ["a bill number that repeats", "bill-number", inBills(/"number":6,/, '"number":1,')],
  [
    "a bill that forgets the previous balance",
    "opening-balance",
    inBills(/"openingCents":-?\d+/g, '"openingCents":0'),
  ],
  ["an issued bill that changes", "bill-changed", inBills(/("standing":"issued".*?"name":")/, "$1Dr ")],
  ["a bill without its VAT", "vat", inBills(/"taxCents":\d+/, '"taxCents":0')],
  [
    "a wrong price",
    "charges",
    withArguments((args) => (args[0] === "tariff" ? args.with(args.indexOf("--trade") + 1, "0.1") : args)),
  ],
  ["a message id that repeats", "repeated-id", inSepaFiles(/<MsgId>[^<]*/, "<MsgId>1")],
  ["a debit above its bill", "order-amount", inSepaFiles(/(<InstdAmt Ccy="EUR">)/, "$11")],
  [
    "an import that records nothing",
    "books",
    withArguments((args) => (args[0] === "pay" ? [...args, "--preview"] : args)),
  ],
  [
    "a last debit that is never made",
    "settlement",
    withArguments((args, nowMs) =>
      nowMs > Date.parse("2027-07-01") && args[1] === "debits"
        ? args.slice(0, args.indexOf("--out")).concat(args.slice(-2))
        : args,
    ),
  ],
];

const months = suite("the accounts over months");

for (const kind of KINDS)
  months(`the oracle finds nothing in a ${kind} without a planted fault`, async () => {
    assert.equal(await findingsOf({ ...RUN, kind }), []);
  });

for (const [fault, check, planted] of PLANTED)
  months(`the oracle finds ${fault}`, async () => {
    const findings = await findingsOf({ ...RUN, kind: "street", edso: planted }, check);
    assert.ok(
      findings.some((finding) => finding.check === check),
      JSON.stringify(findings),
    );
  });

months.run();

function withArguments(alter: (args: readonly string[], nowMs: number) => readonly string[]): Edso {
  return (args, overrides) => edso(alter(args, overrides?.nowMs?.() ?? 0), overrides);
}

function inBills(pattern: RegExp, replacement: string): Edso {
  return async (args, overrides) => {
    const done = await edso(args, overrides);
    return args[0] === "bill"
      ? { ...done, json: () => JSON.parse(done.out.replace(pattern, replacement)) }
      : done;
  };
}

function inSepaFiles(pattern: RegExp, replacement: string): Edso {
  return async (args, overrides) => {
    const done = await edso(args, overrides);
    const file = args[0] === "sepa" && args.includes("--json") ? done.json().file : null;
    if (typeof file === "string")
      await writeFile(file, (await readFile(file, "utf8")).replace(pattern, replacement));
    return done;
  };
}
