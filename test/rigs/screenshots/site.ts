/** The screenshots of a house of 24 flats, as its manager and a tenant see it. */
import { appendFile } from "node:fs/promises";
import { join } from "node:path";
import { BILL_FILE_NAME } from "../../../agent/config/policy/billFileName.ts";
import { readTenants } from "../../../agent/config/stored/tenantsFile.ts";
import { accountNumbered } from "../../../agent/core/market/siteAccount.ts";
import type { Chromium, Tab } from "../../support/browser/chromium.ts";
import {
  type MonthGateway,
  PASSWORD,
  setPassword,
  startHouse,
  untilFinal,
  withMonth,
} from "../../support/browser/month/gateways.ts";
import { PHONE } from "../../support/browser/pageFlaws.ts";
import { BEST_TIME } from "./bestTime.ts";
import type { Screenshots } from "./screenshots.ts";

export function site(browser: Chromium, shots: Screenshots): Promise<void> {
  return withMonth(startHouse, async (house) => {
    // Without a tax number, the preview of the bills shows a warning.
    await appendFile(join(house.directory, "data", BILL_FILE_NAME), "taxNumber: DE123456789\n");
    const manager = await browser.open(house.url, { width: 1280, height: 860 });
    await manager.press("Set a password");
    await setPassword(manager, house);
    // These two pictures come first, because the intervals that `untilFinal` skips have no readings.
    const tenant = await signInTenant(browser, house);
    await shots.take(tenant, "best-time-tenant", BEST_TIME);
    await manager.press("Energy of the building");
    await manager.sees("Owed by tenants");
    await shots.take(manager, "site-manager");

    await manager.press("Moves, bills and payments");
    await manager.does(
      "Balances",
      "Record a move",
      ["Name", "Ada Example"],
      ["Flat", { option: "flat-20 " }],
    );
    await manager.does(["Address", "2 Elm Street, 12345 Exampletown"], ["First day", "2026-03-16"]);
    await manager.does("Review the move", ["Your password", PASSWORD]);
    await shots.take(manager, "month-move", { downTo: "main" });
    await manager.press("Record 1 move");
    await manager.sees("You have recorded");
    await untilFinal(manager, house);
    await manager.page.reload();
    await manager.press("Bills");
    await manager.sees("The readings and prices of this period");
    await shots.take(manager, "month-bills");
    await manager.does(["Your password", PASSWORD], "Issue ");
    await manager.sees("You have issued");
    await untilFinal(manager, house);

    await manager.does("Payments", "Single payment", ["Account", { option: "0002" }], ["Amount", "20"]);
    await manager.does("Review the payment", "Book 1 payment");
    await manager.sees("You have booked");
    await manager.press("Balances");
    await manager.page.getByTitle("Bills and payments of 0002").click();
    await manager.sees("Set off against");
    await shots.take(manager, "month-items", { downTo: "main" });
    await undoPayment(manager);
    await shots.take(manager, "month-history", { downTo: "tbody tr:nth-child(4)", colours: 32 });

    await tenant.page.reload();
    await tenant.sees("Your bills");
    await shots.take(tenant, "site-tenant");
    await tenant.go(`${house.url}/site#/0001/2026-03-13`);
    await tenant.press("Verify");
    await tenant.sees("Verified in this browser");
    await shots.take(tenant, "site-proof");
  });
}

async function undoPayment(manager: Tab): Promise<void> {
  await manager.does("Balances", "History");
  await manager.sees("recorded a payment");
  await manager.page
    .getByRole("link", { name: /^Undo \d/ })
    .first()
    .click();
  await manager.sees("The payment of €20.00");
  await manager.press("Undo");
  await manager.sees("undone by no.");
}

export async function signInTenant(browser: Chromium, { url, directory }: MonthGateway): Promise<Tab> {
  const code = (await readTenants(join(directory, "data")))[accountNumbered(1)]?.code ?? "";
  const tab = await browser.open(`${url}/site`, PHONE);
  await tab.does(["Account number", "0001"], ["Tenant code", code], "Sign in");
  await tab.sees("the forecast was off by");
  return tab;
}
