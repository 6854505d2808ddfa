/**
 * `npm run rig -- site-year` generates the demo's history, starts its real gateway, and runs one `edso bill --all`. It
 * compares each bill with the ledger's own balances, and their sum with what the supplier read from the main meter and
 * invoiced.
 */

import { existsSync } from "node:fs";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { LocalApi } from "../../../agent/api/endpoints.ts";
import type { BillsView } from "../../../agent/api/printed/bills.ts";
import { addTo } from "../../../agent/core/integers.ts";
import { readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { intervalPostings } from "../../../agent/core/ledger/settlement/settledInterval.ts";
import { height } from "../../../agent/core/units.ts";
import { buildProgram, edso } from "../../support/processes/demoProcess.ts";
import { parseFlags, runRig } from "../rig.ts";
import { SiteGateway } from "./siteGateway.ts";

type BillClaim = readonly [claim: string, holds: boolean];

/** The time that the gateway needs to start and to sum the bills. It grows with the length of the ledger. */
const LEAD_MS = { least: 5_000, perDay: 250 } as const;

const read = (args: readonly string[]) =>
  parseFlags({
    args: [...args],
    options: {
      points: { type: "string", default: "24" },
      days: { type: "string", default: "365" },
      hourly: { type: "boolean" },
      data: { type: "string" },
    },
  }).values;

process.exitCode = await runRig({
  name: "site-year",
  usage:
    "npm run rig -- site-year [--points 24] [--days 365] [--hourly] [--data DIR]\n  a --data that has its past already, told in demo.txt, is billed as it is",
  read,
  run,
});

async function run({ points, days, hourly, data: kept }: ReturnType<typeof read>) {
  const data = kept ?? (await mkdtemp(join(tmpdir(), "edso-year-")));
  const story = join(data, "demo.txt");
  await buildProgram();
  if (!existsSync(story))
    await writeFile(
      story,
      await said(
        "site",
        "demo",
        "--points",
        points,
        "--days",
        days,
        "--no-live",
        ...(hourly ? ["--hourly"] : []),
        "--data",
        data,
      ),
    );
  const [, from = "", to = "", ...invoice] =
    /\n(\S+) {2}\d+ tenants.*\n(\S+) {2}the supplier invoices (\S+) EUR \(import (\d+) Wh, export (\d+)/s.exec(
      await readFile(story, "utf8"),
    ) ?? [];
  const gateway = new SiteGateway(data, (hourly ? 60 : 15) * 60_000);
  try {
    const command = [
      "bill",
      "--all",
      "--from",
      from,
      "--to",
      to,
      "--out",
      join(data, "bills"),
      "--yes",
      "--data",
      data,
    ];
    const leadMs = LEAD_MS.least + LEAD_MS.perDay * Number(days);
    const view: BillsView = JSON.parse(await gateway.runBeforeBlock([...command, "--json"], leadMs));
    const claims = [
      ...(await againstLedger(view, gateway.agent)),
      ...againstSupplier(view, invoice.map(Number)),
    ];
    const failed = claims.filter(([, holds]) => !holds);
    for (const [claim] of failed) console.log(`FAILED: ${claim}`);
    return { passed: claims.length - failed.length, failed: failed.length, what: "checks" };
  } finally {
    await gateway.stop();
    if (kept === undefined) await rm(data, { recursive: true });
  }
}

/** Compares each bill with the current balance, minus the postings of the intervals after the billing period. */
async function againstLedger({ bills }: BillsView, agent: LocalApi): Promise<readonly BillClaim[]> {
  const end = (bills[0]?.bill.figures.toMs ?? 0) / (await agent.policies()).intervalMs;
  const { accounts, height: head } = await agent.accounts();
  const held = new Map(accounts.map(({ account, balance }) => [account, BigInt(balance)]));
  for (let at = head; ; at--) {
    const block = readBlock((await agent.block(height(at)))!.block);
    const later =
      block.kind === "accept" ? block.value.body.intervals.filter(({ interval }) => interval >= end) : [];
    if (later.length === 0) break;
    for (const { account, amount } of later.flatMap(intervalPostings)) addTo(held, account, -amount);
  }
  return bills.flatMap(({ bill: { account, number, figures } }, index): readonly BillClaim[] => {
    const counted = figures.meters.reduce(
      (sum, { isOut, startWh, endWh }) => sum + (isOut ? -1 : 1) * (endWh - startWh),
      figures.gapWh,
    );
    return [
      [`bill ${number} has the next number`, number === index + 1],
      [`bill ${number} ends with the ledger's balance`, -BigInt(figures.dueMicroCoins) === held.get(account)],
      [
        `bill ${number} prices its registers and its share of the gap`,
        counted === figures.lines.reduce((sum, { wh }) => sum + wh, 0),
      ],
    ];
  });
}

function againstSupplier(
  { bills, check }: BillsView,
  [invoice = 0, takenWh = 0, fedWh = 0]: readonly number[],
): readonly BillClaim[] {
  const { tradeRoundingCents, billRoundingCents, carriedWh } = check!;
  const cents = bills.reduce((sum, { bill }) => sum + bill.figures.totalCents, 0);
  const billedWh = bills.flatMap(({ bill }) => bill.figures.lines).reduce((sum, { wh }) => sum + wh, 0);
  console.log(
    `${bills.length} bills: ${billedWh} Wh, ${cents} cents\nmain meter: ${takenWh} - ${fedWh} = ${takenWh - fedWh} Wh, ${carriedWh} carried`,
  );
  console.log(
    `invoice: ${invoice}; rounding of trades ${tradeRoundingCents}, of bills ${billRoundingCents} cents`,
  );
  return [
    ["all bills are the main meter's energy", billedWh + carriedWh === takenWh - fedWh],
    [
      "all bills are the invoice and the named rounding",
      cents === Math.round(invoice * 100) + tradeRoundingCents,
    ],
    ["no rounding of bills is left over", billRoundingCents === 0],
  ];
}

async function said(...words: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await edso(...words);
  if (code !== 0) throw new Error(stderr);
  return stdout;
}
