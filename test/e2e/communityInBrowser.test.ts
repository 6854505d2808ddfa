/** Follows docs/guides/community.md in Chromium, with the built program and no gateway. */

import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openZip } from "../../agent/input/zipArchive.ts";
import { MEMBERS, sharedDays } from "../support/accounts/communityWorld.ts";
import { edaWorkbook } from "../support/accounts/operatorFiles.ts";
import { savedIn } from "../support/base/codePages.ts";
import { freePorts } from "../support/base/freePorts.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { type Action, Chromium, type Tab } from "../support/browser/chromium.ts";
import { assertFlawless, serveCommunity } from "../support/browser/communityServer.ts";
import { transfersIn } from "../support/browser/month/bankFile.ts";
import { DESK, PHONE } from "../support/browser/pageFlaws.ts";
import { MAIL_LOGIN, type MailServer, withMailServer } from "../support/network/mailServer.ts";
import { buildProgram } from "../support/processes/demoProcess.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";

const test = suite("a community in the browser");
const AUGUST = ["2026-08-01", "2026-09-01"] as const;
const CZECH_MEMBERS = MEMBERS.replace("Ben Example", "Ben Dvořák");

if (hasPrograms("a community in the browser", "chromium", "pdftotext"))
  test("a treasurer gets from a list of members to paid bills, and corrects them after a restart", () =>
    withTemporaryDirectory(async (directory) => {
      await buildProgram();
      const [port] = await freePorts(1);
      const browser = await Chromium.start();
      const file = async (name: string, content: string | Uint8Array) => {
        await writeFile(join(directory, name), content);
        return { file: join(directory, name) };
      };
      let server = await serveCommunity(directory, port!);
      try {
        const tab = await browser.open(server.url, DESK);
        let count = 0;
        const does = async (seen: string, ...actions: readonly Action[]) => {
          count += actions.length;
          await tab.does(...actions);
          await tab.sees(seen);
          await assertFlawless(tab);
        };
        await does(
          "The details are saved.",
          "Enter the billing details",
          ["Issuer", "Oak Road Community\n1 Oak Road, 1234 Exampletown"],
          ["Language of the bills", { option: "English" }],
          ["Price that buyers pay", "0,20"],
          ["Price that sellers receive", "0.10"],
          "Save",
        );
        await does("Ben Example", "Balances", "Import a list", [
          "List of members",
          await file("members.csv", MEMBERS),
        ]);
        await correctEncoding(tab, await file("ansi.csv", savedIn("windows-1250", CZECH_MEMBERS)));
        await tab.does(["List of members", await file("members.csv", MEMBERS)]);
        await tab.sees("Ben Example");
        await does("You have stored 2 members.", "Store 2 members");
        await does("No day differs.", "Operator", [
          "Grid operator’s file",
          await file("august.xlsx", edaWorkbook(sharedDays(...AUGUST))),
        ]);
        await does("The values are imported.", "Import the values");
        await does("allocated purchases of 105.350", "Preview the bills");
        await does("You have issued 2 bills.", "Issue 2 bills");
        await does("has started", "ZIP with a PDF for each");
        const zip = await tab.saveDownload(directory);
        const transfers = transfersIn(openZip(await readFile(zip), 2 ** 24, (message) => new Error(message)));
        assert.equal(
          transfers.map(({ cents }) => cents),
          [-435, 1_488],
        );
        const rows = transfers.map(
          ({ name, reference, cents }) => `2026-09-10,${name},${reference},${cents / 100}`,
        );
        await does("Only the name matches.", "Payments", [
          "Bank statement",
          await file("bank.csv", `date,name,reference,amount\n${rows.join("\n")}\n`),
        ]);
        await does("Book 2 payments", ["Account for Anna Example", { option: "0001" }]);
        await does("You have booked 2 payments.", "Book 2 payments");
        await does("All bills are paid.", "Balances");
        assert.is(count, 21);
        await does("Record it for this account instead", "No. 2", "Undo");
        await does("A payment of €14.88 from account 0001 (Anna Example)", [
          "Record it for this account instead",
          { option: "0001" },
        ]);
        await does("corrected payments", "Undo");
        await does("A payment of €14.88 from account 0002 (Ben Example)", "Undo");
        await does("undone by no.", "Undo");
        await does("All bills are paid.", "Balances");
        await withMailServer((mail) => sendBill(tab, mail));

        await server.stop();
        server = await serveCommunity(directory, port!);
        await Promise.all([tab.page.waitForResponse("**/owner/sign-in"), tab.go(server.url)]);
        const corrected = sharedDays(...AUGUST);
        (corrected.series[2]!.shared as number[]).fill(0, 96, 192);
        await does("The figures differ on 1 day, and €0.48 is at stake.", "Operator", [
          "Grid operator’s file",
          await file("corrected.xlsx", edaWorkbook(corrected)),
        ]);
        await tab.sees("The values of these issued bills change: 2.");
        const bar = "getComputedStyle(document.querySelectorAll('.differences rect')[1])";
        assert.equal(await tab.evaluate(`[${bar}.height, ${bar}.fill]`), ["100px", "rgb(168, 48, 26)"]);
        await tab.press("Report for the operator");
        assert.match(await readFile(await tab.saveDownload(directory), "utf8"), "0002 Ben Example");
        await does("of 1 issued bill have changed", "Import the values", "Preview the bills");
        assert.equal(await tab.page.getByRole("button", { name: /correct|replace/i }).count(), 1);
        await does("for your decision", "Correct the bills from");
        await tab.does(["Period", { option: "Another period" }], ["Period", { option: "August" }]);
        await tab.sees(
          "Bill 2 of account 0002 (Ben Example) no longer matches its inputs: its total changes by −€0.48",
        );
        await does("for your decision", "Correct the bills from");
        assert.is(await tab.page.getByLabel("Last day").inputValue(), "2026-08-31");
        await does("replaces no. 2", "Save the decision");
        await does("You have issued 1 bill.", "Issue 1 bill");
        await does("to pay out", "Balances");
        await tab.sees("0.48");
        await does("is no longer charged", "No. 3", "Cancel this bill");
        await does("Bill 3 is cancelled", "Undo");
        await does("14.88", "Balances");
        await does("is cancelled, so its time is not charged", "Bills");
        await does(
          "enter their first day and save again",
          "Details",
          ["Price that buyers pay", "0.30"],
          "Save",
        );
        await splitRowAndCloseYear(
          does,
          await file("sum.csv", "date,name,reference,amount\n2026-09-20,,Sum,93\n"),
        );
        assert.equal(
          tab.faults.filter((fault) => !/ERR_CONNECTION|status of 401/.test(fault)),
          [],
        );

        const stranger = await browser.open(`http://127.0.0.1:${port}/#${"0".repeat(32)}`, PHONE);
        await stranger.does(["Access code", "wrong"], "Sign in");
        await stranger.sees("This code is not valid.");
        const state = "fetch('/page/v1/accounts/state', { method: 'POST' }).then(({ status }) => status)";
        assert.is(await stranger.evaluate(state), 401);
      } finally {
        await Promise.all([browser.close(), server.stop()]);
      }
    }));

async function splitRowAndCloseYear(does, statement): Promise<void> {
  await does("No account matches.", "Payments", ["Bank statement", statement]);
  await does("The rows are stored.", "Keep the rows");
  await does("are unassigned: €93.00", "Balances", "Check the accounts");
  await does("€93.00 is unassigned.", "Bank rows");
  await does("The row of €93.00", "Assign", ["Account", { option: "0001" }], ["Amount", "62,00"]);
  await does("2026 belongs to no account", "Review the assignment");
  await does(
    "A payment of €31.00 from account 0002 (Ben Example)",
    "Add an account",
    ["Account 2", { option: "0002" }],
    "Review the assignment",
  );
  await does("No row is unassigned.", "Assign");
  await does("will no longer change", "Balances", "Close a year", "Review the closing");
  await does("closed the year", "Save");
}

async function sendBill(tab: Tab, { port, received }: MailServer): Promise<void> {
  await tab.does("Balances", "Ben Example", ["E-mail", "ben@example.org"], "Save");
  await tab.sees("The details are saved.");
  await tab.does(
    "Details",
    "Mail server",
    ["Sender’s address", "bills@example.org"],
    ["Server", "127.0.0.1"],
  );
  await tab.does(
    ["Port", `${port}`],
    ["User name", MAIL_LOGIN.user],
    ["Password of the mailbox", MAIL_LOGIN.password],
    "Save",
  );
  await tab.sees("Send a test e-mail");
  await tab.does("Bills", "Send by e-mail", "Send 1 e-mail");
  await tab.sees("has accepted 1 e-mail");
  assert.equal(
    received.map(({ recipients, attachments }) => `${recipients} ${attachments[0]?.filename}`),
    ["ben@example.org 0002-bill-2.pdf"],
  );
}

async function correctEncoding(tab: Tab, list: { readonly file: string }): Promise<void> {
  await tab.does(["List of members", list]);
  await tab.sees("Choose another if these words are misspelt: Dvo");
  await assertFlawless(tab);
  await tab.does(["Encoding of the file", { option: "Central European" }]);
  await tab.sees("0002 · Ben Dvořák");
  await tab.does(["Encoding of the file", { option: "Western European" }]);
  await tab.sees("0002 · Ben Dvoøák");
}

test.run();
