/** Follows docs/guides/month.md in Chromium, for a street and for a site. */

import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Route } from "playwright-core";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openZip } from "../../agent/input/zipArchive.ts";
import { en } from "../../agent/ui/backup/texts/en.ts";
import { hourAt } from "../support/accounts/billedStreet.ts";
import { chargedCents } from "../support/accounts/billSums.ts";
import { hledger } from "../support/accounts/hledger.ts";
import { Chromium, type Tab } from "../support/browser/chromium.ts";
import {
  camt053,
  centsOfText,
  csvRows,
  OWN_IBAN,
  type Transfer,
  transfersIn,
} from "../support/browser/month/bankFile.ts";
import {
  MONTH,
  type MonthGateway,
  PASSPHRASE,
  PASSWORD,
  setPassword,
  startHouse,
  startStreet,
  untilFinal,
  withMonth,
} from "../support/browser/month/gateways.ts";
import { DESK, PHONE, pageFlaws } from "../support/browser/pageFlaws.ts";
import { signIn } from "../support/browser/signIn.ts";
import { guideReader } from "../support/guides/guideReader.ts";
import { buildProgram } from "../support/processes/demoProcess.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";

const WHAT = "a month's accounts in the browser";
const SELLER = { account: "0001", name: "Sam Seller", iban: "AT611904300234573201" };
const BUYER = { account: "0002", name: "Bea Buyer", iban: "NL91ABNA0417164300" };
/** A bill may take one cent of the street's rounding, and the market trades whole Wh. */
const TOLERANCE_CENTS = 1.2;
/** The limit of systemd/edso-page.service. */
const PAGE_MEMORY_KIB = 384 * 1_024;

const does = guideReader("guides/month.md", "guides/moves.md");
const test = suite(WHAT);
let browser: Chromium;
test.before(async () => {
  await buildProgram();
  browser = await Chromium.start();
});
test.after(() => browser.close());

test("a treasurer bills what the meters counted, and settles it by SEPA, transfers and cash", () =>
  withMonth(startStreet, async (street) => {
    const tab = await browser.open(`${street.url}/#/accounts`, DESK);
    await setPassword(tab, street);
    await tab.sees("Check your meter readings");
    await tab.go(`${street.url}/#/accounts`);
    await enterIssuer(tab);
    for (const recipient of [SELLER, BUYER]) await enterRecipient(tab, recipient);
    await moveOut(tab, street.keyFile);
    await untilFinal(tab, street);

    const bills = await issueBills(tab, street);
    const billOf = (account: string) => bills.find((bill) => bill.account === account)!;
    assert.is(bills.length, 6);
    for (const { account, cents } of bills) {
      const expected = street.expectedCents.get(`dep${Number(account)}`)!;
      assert.ok(
        Math.abs(cents - expected) <= TOLERANCE_CENTS,
        `${account} is billed ${cents}, not ${expected}`,
      );
    }
    assert.equal(await sepaOrders(tab, street, "Prepare direct debits"), [
      [BUYER.name, BUYER.iban, billOf(BUYER.account).cents],
    ]);
    assert.equal(await sepaOrders(tab, street, "Prepare payouts"), [
      [SELLER.name, SELLER.iban, -billOf(SELLER.account).cents],
    ]);
    const inCash = billOf("0004");
    await importStatement(
      tab,
      street,
      bills.filter((bill) => bill !== inCash),
    );
    await payLastBill(tab, inCash);
    await untilFinal(tab, street);
    await adjustNextBill(tab);
    await checkSettled(tab, street);
  }));

test("a manager of 24 flats records a past move, and bills and settles what the blocks have charged", () =>
  withMonth(startHouse, async (house) => {
    const tab = await browser.open(house.url, DESK);
    await does(tab, "Set a password");
    await setPassword(tab, house);
    await tab.sees("Balances");
    await enterIssuer(tab);
    await does(tab, "Balances", "Record a move", ["Name", "Ada Example"], ["Address", "2 Elm Street"]);
    await does(tab, ["Flat", { option: "flat-20 " }], ["First day", "2026-03-16"], "Review the move");
    await shows(tab, "Record 1 move");
    await does(tab, "Record 1 move");
    await tab.sees("You have recorded 1 move.");
    await untilFinal(tab, house);
    const bills = await issueBills(tab, house, () => keepBackup(tab, house));
    await importStatement(tab, house, bills);
    await checkSettled(tab, house);
    assert.match(bills.map(({ name }) => name).join(), "Ada Example");
    await changePassword(await browser.open(house.url, DESK));
  }));

if (hasPrograms(WHAT, "chromium", "pdftotext")) test.run();

async function enterIssuer(tab: Tab): Promise<void> {
  const issuer = ["Issuer", "Example Management\n1 Example Street, 12345 Exampletown"] as const;
  await does(tab, "Details", issuer, "Save", ["Your password", "a wrong password"]);
  await overtake(tab, "Confirm and save", "commit", () => tab.press("Balances"));
  await tab.sees("Your change on the previous page ended with an error.");
  await does(tab, "Details", issuer);
  await does(
    tab,
    ["IBAN", OWN_IBAN],
    "Direct debits and account holder",
    ["Creditor identifier", "DE98ZZZ09999999999"],
    "Save",
  );
  await does(tab, ["Your password", PASSWORD], "Confirm and save");
  await shows(tab, "The details are saved.");
}

/** The tab holds the password from the sign-in until the password is changed. */
async function changePassword(tab: Tab): Promise<void> {
  await signIn(tab, "password", PASSWORD);
  await tab.does("Details", ["Issuer", "Second Management"], "Save");
  await tab.sees("The details are saved.");
  await tab.does("Settings", "Access");
  for (const label of ["Current password", "New password", "Confirm password"])
    await tab.fill(label, PASSWORD);
  await tab.does(
    "Change password",
    "I have kept the code",
    "Accounts",
    "Details",
    ["Issuer", "Third Management"],
    "Save",
  );
  await tab.page.getByLabel("Your password").waitFor();
  await tab.close();
}

async function enterRecipient(tab: Tab, { account, name, iban }: typeof BUYER): Promise<void> {
  await tab.does("Balances", account);
  await does(tab, ["Name", name], ["Address", "2 Elm Street, 12345 Exampletown"], ["IBAN", iban]);
  await does(tab, ["Mandate reference", `M-${account}`], ["Mandate signed on", "2026-02-01"], "Save");
  await tab.sees("The details are saved.");
}

async function moveOut(tab: Tab, file: string): Promise<void> {
  await tab.does("Balances", "0006", "Move out", "Review the move-out");
  await shows(tab, "You cannot undo this.");
  await tab.does(["Admin key file", { file }], ["Passphrase", PASSPHRASE], "Sign and submit");
  await tab.sees("Leave the home’s gateway on until then.");
  await tab.press("Accounts");
}

/** Checks that the export equals the blocks' charges to the cent, and returns what the PDFs ask for. */
async function issueBills(
  tab: Tab,
  gateway: MonthGateway,
  beforeFiles = async () => {},
): Promise<readonly Transfer[]> {
  await does(tab, "Bills");
  await shows(tab, "The bills match");
  await does(tab, "Issue ");
  await tab.sees("You have issued");
  await untilFinal(tab, gateway);
  await beforeFiles();
  const rows = csvRows(await download(tab, gateway, "Bookkeeping export")).filter(
    ({ type }) => type !== "rounding",
  );
  await tab.sees("The bills match what the gateways have computed.");
  const houseCents = await centsAfter(tab, "House account");
  assert.is(
    rows.reduce((sum, { gross }) => sum + centsOfText(gross), houseCents),
    await chargedCents(gateway.agent, hourAt(MONTH.from), hourAt(MONTH.to)),
  );
  const files = openZip(
    await download(tab, gateway, "ZIP with a PDF for each"),
    1e8,
    (why) => new Error(why),
  );
  const [, firstBill] = [...files].find(([name]) => name.endsWith(".html"))!;
  assert.ok((await printedPages(firstBill())) <= 2, "a bill's web page prints on at most two pages");
  return transfersIn(files);
}

/** A site without a witness or a stick gives out its bills only after a backup. */
async function keepBackup(tab: Tab, { directory }: MonthGateway): Promise<void> {
  await shows(tab, "as soon as they have a second copy");
  assert.is(await tab.page.getByText("Bookkeeping export").count(), 0);
  await does(tab, "Download a backup");
  await tab.does([en.backup.password, PASSWORD], en.backup.make, en.backup.download);
  await tab.saveDownload(directory);
  await tab.page.goBack();

  // The house's ledger begins on the last day of February, so its first bills reach into two months.
  await tab.sees("Bookkeeping export");
  assert.is(await tab.page.locator("select#period").inputValue(), `2026-02-28_${MONTH.to}`);
}

async function printedPages(html: Uint8Array): Promise<number> {
  const { page } = await browser.open("about:blank", DESK);
  await page.setContent(new TextDecoder().decode(html));
  const pdf = await page.pdf({ format: "A4" }).finally(() => page.close());
  return Number(/\/Count (\d+)/.exec(pdf.toString("latin1"))?.[1]);
}

/** Creates a SEPA file, and returns the name, the IBAN and the cents of each order in it. */
async function sepaOrders(tab: Tab, gateway: MonthGateway, prepare: string): Promise<readonly unknown[]> {
  await does(tab, "Payments", "SEPA files", prepare);
  await shows(tab, "Left out");
  await does(tab, "Create the SEPA file");
  await tab.sees("The file is ready.");
  await tab.press("Download", `tr:has-text("${prepare.replace("Prepare ", "")}") button`);
  const xml = await readFile(await tab.saveDownload(gateway.directory), "utf8");
  const orders = xml.matchAll(/<InstdAmt Ccy="EUR">(.*?)<.*?<Nm>(.*?)<.*?<IBAN>(.*?)</gs);
  return [...orders].map(([, amount, name, iban]) => [name, iban, centsOfText(amount)]);
}

/** A relative pays one bill, some rows lack the payment reference, and one row concerns no account. */
async function importStatement(
  tab: Tab,
  gateway: MonthGateway,
  transfers: readonly Transfer[],
): Promise<void> {
  const careless = transfers.findLast(({ cents }) => cents > 0);
  const rows = transfers.map((one) => {
    const reference = `for ${one.account}`;
    if (one === careless) return { ...one, name: "B. Relative", reference };
    return one.name === "" ? { ...one, name: `Household ${one.account}`, reference } : one;
  });
  const file = join(gateway.directory, "statement.xml");
  await writeFile(file, "<Document>");
  await does(tab, "Payments");
  await chooseFile(tab, file);
  await tab.page.getByRole("alert").waitFor();
  await writeFile(
    file,
    camt053([...rows, { name: "Roofing Ltd", reference: "Invoice 4711", cents: -48_000 }]),
  );
  await chooseFile(tab, file);
  await tab.sees("Open questions");
  const questions = await tab.page.locator("label:visible", { hasText: "Account for" }).allTextContents();
  for (const [at, question] of questions.entries()) {
    const option = rows.find(({ name }) => question === `Account for ${name}`)?.account ?? "Do not book";
    await does(tab, ["Account for", { option, at }]);
  }
  await shows(tab, `Book ${rows.length} payments`);
  // The web UI forgets its uploads when it restarts.
  await tab.page.route(
    "**/accounts/commit*",
    (route) => {
      const postData = route
        .request()
        .postData()!
        .replace(/(?<="upload":")[^"]+/, (id) => id.replace(/\w/g, "0"));
      return route.continue({ postData });
    },
    { times: 1 },
  );
  await does(tab, `Book ${rows.length} payments`);
  await tab.sees("They become final when the next interval is settled.");
  await untilFinal(tab, gateway);
  await tab.sees(`You have booked ${rows.length} payments.`);
}

async function chooseFile({ page }: Tab, file: string): Promise<void> {
  const [chooser] = await Promise.all([
    page.waitForEvent("filechooser"),
    page.getByLabel("Bank statement").click(),
  ]);
  await chooser.setFiles(file);
}

/** Presses a button, and holds its request back until the user has done something else. */
async function overtake(tab: Tab, button: string, action: string, meanwhile: () => Promise<unknown>) {
  const route = await new Promise<Route>((hold, fail) => {
    tab.page
      .route(`**/accounts/${action}*`, hold)
      .then(() => does(tab, button))
      .catch(fail);
  });
  await meanwhile();
  await route.continue();
  await tab.page.unrouteAll();
  await tab.page.locator("main[aria-busy=false]").waitFor();
}

async function payLastBill(tab: Tab, { account, cents }: Transfer): Promise<void> {
  const euros = (cents / 100).toFixed(2);
  await does(tab, "Balances");
  await tab.sees("Still to receive");
  assert.equal(
    [await centsAfter(tab, "Still to receive"), await centsAfter(tab, "Still to pay out")],
    [cents, 0],
  );
  await does(tab, "Payments", "Single payment", ["Account", { option: account }], ["Amount", "500"]);
  await overtake(tab, "Review the payment", "review", () => does(tab, ["Amount", euros]));
  assert.is(await tab.page.locator(".confirmation").count(), 0, "the review of the old amount is open");
  await does(tab, "Review the payment");
  await shows(tab, `You received €${euros}`);
  await does(tab, "Book 1 payment");
  await tab.sees("You have booked 1 payment.");
}

async function adjustNextBill(tab: Tab): Promise<void> {
  await does(tab, "Balances");
  await tab.page.getByTitle(`Bills and payments of ${BUYER.account}`).click();
  await shows(tab, "Set off against: Bill 2");
  await does(
    tab,
    ["Amount including tax", "4,20"],
    ["Text on the bill", "<b>Wrong price"],
    "Review the adjustment",
  );
  await shows(tab, "The next bill changes by −€4.20");
  await does(tab, "Confirm and save");
  await shows(tab, "The next bill will show an adjustment of −€4.20: <b>Wrong price");
}

async function checkSettled(tab: Tab, gateway: MonthGateway): Promise<void> {
  const { url, pageId } = gateway;
  await does(tab, "Balances");
  await shows(tab, "All bills are paid.");
  await does(tab, "Check the accounts");
  await shows(tab, "are unassigned: −€480.00 booked on");
  const journal = Buffer.from(await download(tab, gateway, "Journal for an accountant"));
  assert.match(hledger(journal.toString(), "balance"), "Assets:Bank");
  await tab.go(`${url}/#/accounts/meters`);
  await tab.page.getByRole("heading", { name: "Readings" }).waitFor();
  await shows(tab, "Readings");
  // Chromium logs the requests that fail while a site's agent restarts.
  assert.equal(
    tab.faults.filter((fault) => !fault.includes("status of 503")),
    [],
  );
  assert.equal([...tab.requested], [url]);
  const [, peakKib] = /VmHWM:\s+(\d+)/.exec(await readFile(`/proc/${pageId}/status`, "utf8")) ?? [];
  assert.ok(Number(peakKib) < PAGE_MEMORY_KIB, `the web UI needed ${peakKib} KiB`);
  await tab.close();
}

/** Waits for a text, and checks its screen on a dark phone and on a light desktop. */
async function shows(tab: Tab, text: string): Promise<void> {
  await tab.sees(text);
  for (const look of [{ ...PHONE, scheme: "dark" } as const, DESK]) {
    await tab.look(look);
    assert.equal(await pageFlaws(tab), [], text);
  }
  // The runner ends a file after five minutes without output, and a busy machine needs longer for one journey.
  console.log(`checked: ${text}`);
}

async function download(tab: Tab, { directory }: MonthGateway, button: string): Promise<Uint8Array> {
  await does(tab, button);
  return readFile(await tab.saveDownload(directory));
}

/** Returns the first amount after a text, or 0 if the page lacks that text. */
async function centsAfter(tab: Tab, text: string): Promise<number> {
  const shown: string = await tab.evaluate("document.body.innerText");

  // Punctuation follows a name in a sentence, such as the note about late energy, and no label of an amount.
  return centsOfText(new RegExp(`${text}(?![,.])[^€]*?(−?€[\\d,.]+)`).exec(shown)?.[1]);
}
