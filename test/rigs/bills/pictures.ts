/** Prints the bills of a running demo, and walks through its web UI as a tenant and as the manager. */

import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import type { BillsView } from "../../../agent/api/printed/bills.ts";
import { billHash } from "../../../agent/app/billing/bills/billFiles.ts";
import { OwnerFiles } from "../../../agent/config/stored/ownerFiles.ts";
import { readTenants } from "../../../agent/config/stored/tenantsFile.ts";
import { accountNumbered } from "../../../agent/core/market/siteAccount.ts";
import { Chromium } from "../../support/chromium.ts";
import { PROGRAM } from "../../support/demoProcess.ts";
import { freePorts } from "../../support/freePorts.ts";
import { DESK, PHONE, pageFlaws } from "../../support/pageFlaws.ts";

export type BillClaim = readonly [claim: string, holds: boolean];

/** Writes the first bill as a PDF, and a screenshot of each screen, to the directory `out`. */
export async function takePictures(
  data: string,
  { bills }: BillsView,
  out: string,
): Promise<readonly BillClaim[]> {
  const [port] = await freePorts(1);
  const url = `http://127.0.0.1:${port}/site`;
  const page = spawn(
    process.execPath,
    [PROGRAM, "page", "--data", data, "--port", `${port}`, "--address", "127.0.0.1"],
    { stdio: ["ignore", "ignore", "inherit"] },
  );
  const browser = await Chromium.start();
  const claims: BillClaim[] = [];
  try {
    await mkdir(out, { recursive: true });
    const tab = await browser.open("about:blank", { width: 860, height: 900 });
    const take = async (name: string, seen: string, isWhole = true) => {
      await tab.sees(seen);
      await writeFile(join(out, `${name}.png`), await tab.picture(isWhole));
      const flaws = await pageFlaws(tab);
      claims.push([`${name} has no flaw: ${flaws}`, flaws.length === 0]);
    };
    for (const { bill } of bills.toReversed()) {
      await tab.go(pathToFileURL(join(data, "bills", `${bill.account}-bill-${bill.number}.html`)).href);
      await tab.sees(billHash(bill));
      const pdf = await tab.page.pdf({ format: "A4" });
      await writeFile(join(out, "bill.pdf"), pdf);
      claims.push([
        `bill ${bill.number} has two pages at most`,
        Number(/\/Count (\d+)/.exec(pdf.toString("latin1"))?.[1]) <= 2,
      ]);
    }
    while (page.exitCode === null && !(await fetch(url).catch(() => null))) await sleep(500);
    await tab.look(PHONE);
    await tab.go(url);
    await tab.fill("Account number", "0001");
    await tab.fill("Tenant code", (await readTenants(data))[accountNumbered(1)]?.code ?? "");
    await tab.press("Sign in");
    await take("site-tenant", "Your bills", false);
    const { fromMs, toMs } = bills[0]!.bill.figures;
    await tab.go(`${url}#/0001/${new Date(fromMs + 0.4 * (toMs - fromMs)).toISOString().slice(0, 10)}`);
    await tab.press("Verify");
    await take("site-proof", "Verified in this browser", false);
    await tab.press("1 Wh error");
    await tab.sees("Verification failed");
    const owner = new OwnerFiles(data, randomBytes);
    await owner.choose({ password: null });
    await tab.press("Sign out");
    await tab.look({ ...DESK, width: 1_100 });
    await tab.press("Switch to manager sign-in");
    await tab.fill("Owner code", await owner.newCode());
    await tab.fill("Choose a password", "teapot violin harbour moss");
    await tab.press("Sign in");
    await tab.press("All accounts");
    await take("site-manager", "Owed by tenants", false);
    return [...claims, [`the browser tells no fault: ${tab.faults}`, tab.faults.length === 0]];
  } finally {
    page.kill();
    await browser.close();
  }
}
