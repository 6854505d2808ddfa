/** Ten screens with fixed data and dates, for comparing the browser code before and after a change. */
import type { Chromium } from "../../support/browser/chromium.ts";
import {
  type MonthStreet,
  PASSPHRASE,
  setPassword,
  startHouse,
  startStreet,
  withMonth,
} from "../../support/browser/month/gateways.ts";
import { DESK, PHONE } from "../../support/browser/pageFlaws.ts";
import { fakeBench } from "../../support/fakes/fakeBench.ts";
import { OWN_CODE, withPage } from "../../support/web/pageWorld.ts";
import { region } from "./region.ts";
import { type Screenshots, WHOLE_PAGE } from "./screenshots.ts";
import { signInTenant } from "./site.ts";

export async function sample(browser: Chromium, shots: Screenshots): Promise<void> {
  await withPage({ bench: fakeBench() }, async ({ url }) => {
    const tab = await browser.open(`${url}/#${OWN_CODE}`, PHONE);
    await tab.sees("turn on a kettle");
    await shots.take(tab, "wizard", WHOLE_PAGE);
    await tab.close();
  });
  await withMonth(startStreet, (street) => streetScreens(browser, shots, street));
  await withMonth(startHouse, async (house) => {
    const tab = await signInTenant(browser, house);
    await shots.take(tab, "site", WHOLE_PAGE);
    await tab.close();
  });
  await region(browser, shots, ["grid-admin", "regulator"], ["--days", "5"]);
}

async function streetScreens(browser: Chromium, shots: Screenshots, street: MonthStreet): Promise<void> {
  const tab = await browser.open(`${street.url}/#/start`, DESK, { timezoneId: "Europe/Vienna" });
  const take = async (name: string, route: string, ...texts: readonly string[]) => {
    await tab.go("about:blank");
    await tab.go(`${street.url}/#/${route}`);
    for (const text of texts) await tab.sees(text);
    await shots.take(tab, name, WHOLE_PAGE);
  };
  await setPassword(tab, street);
  await tab.sees("Check your meter readings");
  await take("dashboard", "now", "Settled up to", "the forecast was off by", "Tomorrow");
  await take("statement", "money/month/1", "Saved by sharing", "Daily totals");
  await take("accounts", "accounts/bills", "The bills match");
  await tab.does("Payments", "Single payment", ["Account", { option: "0002" }], ["Amount", "25"]);
  await tab.does(
    "Review the payment",
    ["Admin key file", { file: street.keyFile }],
    ["Passphrase", PASSPHRASE],
  );
  await tab.press("Book 1 payment");
  await tab.sees("They become final when the next interval is settled.");
  await tab.look(PHONE);
  await take("changes", "changes", "€25.00");
  await take("prices", "prices", "Review new prices");
  await tab.look({ ...PHONE, scheme: "dark" });
  await take("history", "history/day/1", "Consumption is shown above the line");
  await tab.close();
}
