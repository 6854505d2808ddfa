/** Takes a treasurer and a household through the delivery of a street's bills, on phones. */

import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import * as assert from "uvu/assert";
import { BilledStreet, VIENNA } from "../../accounts/billedStreet.ts";
import { agentClient } from "../../commands/agentClient.ts";
import { keys } from "../../commands/office.ts";
import { MAIL_LOGIN, type MailServer, withMailServer } from "../../network/mailServer.ts";
import type { Chromium, Tab } from "../chromium.ts";
import { PHONE } from "../pageFlaws.ts";
import { MONTH, type MonthGateway, PASSWORD, setPassword, startPage, withMonth } from "./gateways.ts";

/** Receives each screen of the tour, with a text that the German screen shows once it has loaded. */
export type OnScreen = (tab: Tab, name: string, german: string) => Promise<void>;

type Street = MonthGateway & { readonly home: MonthGateway };

const SETTINGS = "issuer: Elm Street Energy\niban: DE89370400440532013000\ndueDays: 0\n";

export function deliveryTour(browser: Chromium, onScreen: OnScreen): Promise<void> {
  return withMailServer((server) =>
    withMonth(startBilledStreet, async (street) => {
      const tabs = [await signedIn(browser, street), await signedIn(browser, street.home)] as const;
      await sendMail(tabs[0], street, server, onScreen);
      await readBill(tabs[1], street.home, onScreen);
      assert.equal(
        tabs.flatMap(({ faults }) => faults.filter((one) => !one.includes("status of 4"))),
        [],
      );
    }),
  );
}

async function sendMail(tab: Tab, { url }: Street, server: MailServer, onScreen: OnScreen): Promise<void> {
  await tab.go(`${url}/#/accounts/bills`);
  for (const text of ["delivered to its gateway", "not on its gateway yet"]) await tab.sees(text);
  await onScreen(tab, "bills-delivered", "an das Gateway zugestellt");
  await tab.does(
    "Send by e-mail",
    "Mail server",
    ["Sender’s address", "bills@example.org"],
    ["Server", "127.0.0.1"],
  );
  await tab.does(
    ["Port", `${server.port}`],
    ["User name", MAIL_LOGIN.user],
    ["Password of the mailbox", MAIL_LOGIN.password],
  );
  await tab.does(["Your password", PASSWORD], "Save", "Send a test e-mail");
  await tab.sees("has accepted a test e-mail to bills@example.org");
  await onScreen(tab, "mail-server", "Test-E-Mail senden");

  server.beforeAnswer = ({ recipients }) => (recipients[0] === "home4@example.org" ? "drop" : undefined);
  await tab.does("Bills", "Send by e-mail", "Send 3 e-mails");
  for (const text of ["The connection to the mail server broke.", "Perhaps sent on", "Send 1 e-mail"])
    await tab.sees(text);
  await onScreen(tab, "mail-bills", "Vielleicht am");
  server.beforeAnswer = () => undefined;
  await tab.page.locator("tr", { hasText: "Perhaps sent" }).getByText("Send again").click();
  await tab.does("Send 2 e-mails");
  await tab.sees("has accepted 2 e-mails");
  assert.equal(
    server.received.splice(0).map(({ recipients, attachments }) => `${recipients} ${attachments.length}`),
    ["bills@example.org 0", ...[2, 4, 4, 6].map((account) => `home${account}@example.org 1`)],
  );

  await tab.does("Balances", "Send reminders");
  await tab.sees("Send 3 e-mails");
  await onScreen(tab, "mail-reminders", "3 E-Mails senden");
  await tab.does("Send 3 e-mails");
  await tab.sees("has accepted 3 e-mails");
  assert.match(server.received[0]?.subject ?? "", /^Payment reminder: €\d/);

  await tab.does("Administration");
  await tab.sees("open, past due");
  await onScreen(tab, "homes-with-balances", "offen, in Verzug");
  await tab.does("dep2", "Bills and payments");
  await tab.sees("Bill 2");
}

async function readBill(tab: Tab, { url, directory }: MonthGateway, onScreen: OnScreen): Promise<void> {
  await tab.go(`${url}/#/accounts`);
  await tab.sees("The street’s accounts are kept on the gateway of dep1.");
  await onScreen(tab, "other-treasurer", "Die Konten der Gemeinschaft");
  await tab.does("Your bills");
  for (const text of ["Bill 2", "Overdue since", "DE89 3704 0044 0532 0130 00"]) await tab.sees(text);
  await tab.page.getByRole("img", { name: "QR code for your banking app" }).waitFor();
  assert.ok(
    await tab.evaluate(`document.querySelector("main h2").matches(".own-transfer *")`),
    "the bill comes first",
  );
  assert.not.match(
    await tab.page.getByRole("navigation", { name: "Pages" }).ariaSnapshot(),
    /Accounts|Admin/,
  );
  await onScreen(tab, "own-bills", "Überfällig seit");
  await tab.page.getByRole("link", { name: "PDF, Bill 2" }).click();
  assert.match(await readFile(await tab.saveDownload(directory), "latin1"), /^%PDF-/);
  const statusOf = `fetch("/page/v1/bills/${"0".repeat(64)}").then(({ status }) => status)`;
  assert.is(await tab.evaluate(statusOf), 404);
  await tab.press("Month");
  await tab.page.locator(".stepper ~ .bills").waitFor();
  await tab.press("Administration", "footer a");
  await tab.sees("Invite a home");
}

async function signedIn(browser: Chromium, gateway: MonthGateway): Promise<Tab> {
  const tab = await browser.open(`${gateway.url}/#/start`, PHONE, { timezoneId: VIENNA.zone });
  await setPassword(tab, gateway);
  await tab.sees("Check your meter readings");
  return tab;
}

/** dep1 has issued bills that were due yesterday, and dep2 has fetched its own. */
async function startBilledStreet(directory: string): Promise<Street> {
  const street = new BilledStreet({ from: "2026-03-30", until: `${MONTH.today} 00:00` });
  street.treasuries.deliversBills = true;
  await street.start();
  const data = join(directory, "data");
  const homeData = join(directory, "home");
  await mkdir(homeData);
  const edso = await street.serve(data);
  await street.serve(homeData, "dep2");
  await writeFile(join(data, "bill.yaml"), SETTINGS);
  const ok = async (line: string, ...more: string[]) =>
    assert.is((await edso([...line.split(" "), ...more])).error, "");
  for (const [account, name] of [
    [2, "Bea Buyer"],
    [4, "Bakery Miller"],
    [6, "Carl Carter"],
  ] as const) {
    await ok(`street recipient 000${account} --name`, name);
    await ok(`sepa details ${account} --email home${account}@example.org`);
  }
  await edso(["street", "treasurer", "take-over", "--yes", "--admin-keys", keys("grid-admin")]);
  const bill = `bill --all --from ${MONTH.from} --to ${MONTH.to} --yes --out ${directory}/bills`;
  assert.is((await edso(bill.split(" "), { nowMs: () => VIENNA.instantOf("2026-04-01 12:00") })).error, "");
  await street.nextBlock();
  await street.street.clock.advance(4_000);
  const gatewayAt = async (at: string): Promise<MonthGateway> => ({
    ...(await startPage(at)),
    directory,
    agent: agentClient(join(at, "agent.sock")),
    nextBlock: () => street.nextBlock(),
  });
  const [treasurer, home] = await Promise.all([gatewayAt(data), gatewayAt(homeData)]);
  return {
    ...treasurer,
    home,
    stop: () => Promise.all([treasurer.stop(), home.stop()]).then(() => street.stop()),
  };
}
