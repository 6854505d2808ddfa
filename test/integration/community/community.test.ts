/** Bills a registered community from invented operators' files, with the commands that a treasurer uses. */

import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { appendFile, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { BILL_STYLE } from "../../../agent/app/accounts/bills/billStyle.ts";
import { planPayment } from "../../../agent/app/accounts/payments/planPayment.ts";
import { openCommunity } from "../../../agent/app/community/community.ts";
import { communityAccounting } from "../../../agent/app/community/communityAccounting.ts";
import { planOperatorImport } from "../../../agent/app/community/planOperatorImport.ts";
import { REPORT_START } from "../../../agent/app/estimate/report/reportStyle.ts";
import {
  ANNA_IN,
  ANNA_OUT,
  BEN_IN,
  MEMBERS,
  newBills,
  sharedDays,
  withCommunity,
} from "../../support/accounts/communityWorld.ts";
import { hledgerBalances } from "../../support/accounts/hledger.ts";
import { edaWorkbook, plainCsv, sdatXml } from "../../support/accounts/operatorFiles.ts";
import { savedIn } from "../../support/base/codePages.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { type CliRun, edso, NOW_MS, writeConfig } from "../../support/commands/cliWorld.ts";

const test = suite("a registered community");
const MARCH = ["2026-03-01", "2026-04-01"] as const;
const APRIL = ["2026-04-01", "2026-05-01"] as const;
const DAYS = ["2026-05-01", "2026-05-03"] as const;

type Fields = Readonly<Record<string, unknown>>;

const linesOf = (run: CliRun) =>
  newBills(run).map(({ account, figures }) => [
    account,
    ...figures.lines.map(
      ({ kind, wh, cents, forBill }) => `${kind} ${wh} ${cents}${forBill ? ` for ${forBill}` : ""}`,
    ),
  ]);
const refusal = (run: CliRun, code: string, cause: RegExp) => {
  assert.is(run.errorJson().code, code);
  assert.match(run.error, cause);
};
const totals = (from: string, to: string, benKwh: number) =>
  `point,from,to,bought,sold\n${ANNA_IN},${from},${to},0,\n${ANNA_OUT},${from},${to},,${benKwh}\n${BEN_IN},${from},${to},${benKwh},\n`;

test("bills have the operator's energy to the Wh across a clock change, and state their source", () =>
  withCommunity(async ({ load, bill, data, must }) => {
    const workbook = edaWorkbook(sharedDays(...MARCH));
    assert.equal((await load(workbook)).json().faults, []);
    // March has 31 × 96 − 4 = 2,972 quarter hours.
    const run = await bill(...MARCH);
    assert.equal(linesOf(run), [
      ["0001", "local 30909 618", "sold -105209 -1052"],
      ["0002", "local 74300 1486"],
    ]);
    const hash = createHash("sha256").update(workbook).digest("hex");
    assert.equal(newBills(run)[1]?.operator, {
      points: [{ point: BEN_IN, direction: "consumption", wh: 74_300 }],
      files: [{ name: "values", hash }],
      doubts: [],
    });
    assert.equal(await readFile(join(data, "accounts/operator", hash)), workbook);
    const text = execFileSync("pdftotext", [join(data, "../bills/all.pdf"), "-"], { encoding: "utf8" });
    for (const part of ["Bought from the community", `${BEN_IN}: 74.300 kWh`, hash])
      assert.ok(text.includes(part), part);
    assert.not.match(text, /Ledger|gateway/);
    assert.equal(newBills(await bill(...MARCH)), []);
    await must("community", "payment", "2", "--paid-in", "14.86", "--on", "2026-04-03", "--yes");
    assert.equal(hledgerBalances((await must("books", "journal")).out, "Assets"), {
      "Assets:Bank": "14.86 EUR",
      "Assets:Receivable:0001": "-4.34 EUR",
    });
    assert.equal((await must("books", "review", "--json")).json().findings, []);
  }));

test("a corrected file outdates the bills, and a correction or the next bill charges the difference once", async () => {
  for (const corrects of [true, false])
    await withCommunity(async ({ load, bill }) => {
      await load(totals(...MARCH, 100));
      await bill(...MARCH);
      const { files, changedBills } = (await load(totals(...MARCH, 110))).json();
      assert.equal(changedBills, [1, 2]);
      assert.equal(files[0].replaced[1], {
        point: BEN_IN,
        direction: "consumption",
        accounts: ["0002"],
        days: 31,
        changeWh: 10_000,
      });
      assert.equal(
        (await bill(...MARCH)).json().bills.map(({ standing }: Fields) => standing),
        ["outdated", "outdated"],
      );
      if (corrects)
        assert.equal(linesOf(await bill(...MARCH, "--correct"))[1], ["0002", "local 110000 2200"]);
      await load(totals(...APRIL, 50));
      const april = await bill(...APRIL);
      assert.equal(linesOf(april)[1], [
        "0002",
        "local 50000 1000",
        ...(corrects ? [] : ["local 10000 200 for 2"]),
      ]);
      await load(totals("2026-05-01", "2026-06-01", 5));
      assert.is(newBills(await bill("2026-05", "2026-06"))[1]?.figures.dueCents, 3_300);
    });
});

test("a file that is repeated, older or only provisional replaces nothing, unless it is forced", () =>
  withCommunity(async ({ load, bill }) => {
    const made = (day: number, milliWh: number, quality = 0) =>
      sdatXml({ ...sharedDays(...DAYS, milliWh, quality), createdMs: Date.UTC(2026, 4, day) });
    const outcome = async (...given: Parameters<typeof load>) => {
      const { changes, files } = (await load(...given)).json();
      return [changes, files[0].repeats, files[0].keptDays];
    };
    const benWh = async () => linesOf(await bill(...DAYS, "--draft"))[1]?.[1];
    assert.equal(await outcome(made(4, 20_000)), [true, null, 0]);
    assert.equal(await outcome(made(8, 30_000)), [true, null, 0]);
    assert.equal(await outcome(made(4, 20_000)), [false, 1, 0]);
    assert.equal(await outcome(made(6, 25_000)), [false, null, 2]);
    assert.equal(await outcome(made(9, 40_000, 2)), [false, null, 2]);
    assert.is(await benWh(), "local 5760 115");
    assert.equal(await outcome(made(4, 20_000), "--force"), [true, 1, 0]);
    assert.is(await benWh(), "local 3840 77");
    await load(sdatXml({ ...sharedDays(...DAYS), createdMs: Date.UTC(2026, 4, 10) }, { status: 1 }));
    refusal(await bill(...DAYS), "COMMUNITY_INCOMPLETE", /has no values from 2026-05-01 to 2026-05-02/);
  }));

test("a missing value is never zero, and never replaces a stored day", () =>
  withCommunity(async ({ load, bill }) => {
    const file = sharedDays(...DAYS);
    (file.series[2]!.shared as number[])[100] = Number.NaN;
    const { faults, files } = (await load(edaWorkbook(file))).json();
    assert.equal(faults, [
      `metering point ${BEN_IN} of account 0002 lacks values for consumption on 2026-05-02`,
    ]);
    assert.match(files[0].warnings.join(), "first on 2026-05-02. Those days are not imported");
    refusal(
      await bill(...DAYS),
      "COMMUNITY_INCOMPLETE",
      /account 0002 lacks values for consumption on 2026-05-02/,
    );
    await load(plainCsv(sharedDays(...DAYS)));
    await load(edaWorkbook(file, 2023));
    assert.equal(linesOf(await bill(...DAYS))[1], ["0002", "local 4800 96"]);
    refusal(await bill("2026-05-03 06:00", "2026-05-04"), "COMMUNITY_PERIOD", /whole days that have ended/);
  }));

test("energy of a point that no member holds prevents all bills, and a member pays only for its own days", () =>
  withCommunity(async ({ load, bill, members, data }) => {
    await appendFile(join(data, "bill.yaml"), "memberFee: 3.10\n");
    await load(plainCsv(sharedDays(...DAYS)));
    await members(MEMBERS.replace(`${BEN_IN};;`, `${BEN_IN};;2026-05-01`));
    refusal(
      await bill(...DAYS),
      "COMMUNITY_INCOMPLETE",
      /shared 2.400 kWh on 2026-05-02, but no member held it/,
    );
    await members(`name,point,first day\nCleo Example,${BEN_IN},2026-05-02\n`);
    assert.equal(linesOf(await bill(...DAYS)).slice(1), [
      ["0002", "local 2400 48", "member-fee 0 10"],
      ["0003", "local 2400 48", "member-fee 0 10"],
    ]);
  }));

test("provisional values and unequal purchases and sales are billed only if accepted, and the bills say so", () =>
  withCommunity(async ({ load, bill, accept, data }) => {
    const file = sharedDays(...DAYS, 25_000, 2);
    (file.series[1]!.shared as number[]).fill(50_000, 96);
    const { doubts, check } = (await load(edaWorkbook(file), "--report", join(data, "../check.html"))).json();
    assert.equal(
      doubts.map(({ kind }: Fields) => kind),
      ["provisional", "imbalance"],
    );
    assert.equal(
      check.findings.map(({ date, energyWh, amount }: Fields) => [date, energyWh, amount]),
      [["2026-05-02", 1_402, 0.28032]],
    );
    assert.match(await readFile(join(data, "../check.html"), "utf8"), "0001 Anna Example");
    const report = await readFile(join(data, "../check.html"), "utf8");
    const aBill = `${report.split("<style>")[0]}<style>${BILL_STYLE}</style>`;
    assert.equal([REPORT_START.test(report.slice(0, 32_768)), REPORT_START.test(aBill)], [true, false]);
    // Only the buyer waits, because the other member's energy is worth less than 1.00.
    assert.match((await bill(...DAYS)).error, "BILLS_WAIT");
    await accept(...DAYS);
    assert.equal(newBills(await bill(...DAYS))[0]?.operator?.doubts, ["provisional", "imbalance"]);
    assert.match(
      await readFile(join(data, "../bills/all.html"), "utf8"),
      /values are provisional.*purchases differ from its sales/,
    );
    assert.equal(newBills(await bill(...DAYS)), []);
  }));

test("files for single points and days are checked together, and one alone raises no alarm", () =>
  withCommunity(async ({ load, file, must }) => {
    const days = [sharedDays("2026-05-01", "2026-05-02"), sharedDays("2026-05-03", "2026-05-04")];
    (days[1]!.series[2]!.shared as number[]).fill(20_000);
    const parts = days.flatMap((day) => day.series.map((one) => sdatXml({ ...day, series: [one] })));
    const alone = (await load(parts[0]!, "--preview")).json();
    assert.equal(
      [alone.check, alone.notes],
      [
        null,
        ["the operator's figures are not checked, because the files lack 2 of the members' metering points"],
      ],
    );
    const paths = await Promise.all(parts.map((bytes, at) => file(`${at}.xml`, bytes)));
    const { check } = (await must("community", "import", ...paths, "--yes", "--json")).json();
    assert.equal(
      [check.findings.map(({ date }: Fields) => date), check.uncheckedIntervals],
      [["2026-05-03"], 96],
    );
  }));

test("a total for a month is never divided", () =>
  withCommunity(async ({ load, bill, data }) => {
    await load(totals(...MARCH, 100));
    refusal(
      await bill("2026-03-01", "2026-03-16"),
      "COMMUNITY_INCOMPLETE",
      /only a total from 2026-03-01 to 2026-03-31/,
    );
    refusal(
      await load(plainCsv(sharedDays("2026-03-02", "2026-03-03"))),
      "COMMUNITY_INCOMPLETE",
      /only a part of it/,
    );
    await appendFile(join(data, "bill.yaml"), "changes: [{ from: 2026-03-16, buyerPrice: 0.30 }]\n");
    refusal(await bill(...MARCH), "COMMUNITY_INCOMPLETE", /cannot be divided/);
    await load(plainCsv(sharedDays(...MARCH)));
    assert.equal(
      linesOf(await bill(...MARCH)).filter(([account]) => account === "0002"),
      [
        ["0002", "local 36000 720"],
        ["0002", "local 38300 1149"],
      ],
    );
  }));

test("a month that was left out is billed with the next, and an advance opens the first bill", () =>
  withCommunity(async ({ load, bill, must }) => {
    for (const month of [MARCH, APRIL, ["2026-05-01", "2026-06-01"]] as const)
      await load(totals(month[0], month[1], 100));
    await must("community", "payment", "2", "--paid-in", "5", "--on", "2026-02-20", "--yes");
    const balances = (run: CliRun) =>
      newBills(run).flatMap(({ account, figures }) =>
        account === "0002" ? `${figures.openingCents} ${figures.dueCents}` : [],
      );
    assert.equal(balances(await bill(...MARCH)), ["-500 1500"]);
    await must("community", "payment", "2", "--paid-in", "1", "--on", "2026-03-20", "--yes");
    assert.equal(balances(await bill("2026-05", "2026-06")), ["1500 3400", "3400 5400"]);
  }));

test("a list keeps its accounts, and its faults are named by line", () =>
  withCommunity(async ({ members, must }) => {
    const standings = async (list: string) =>
      (await members(list)).json().members.map(({ account, standing }: Fields) => `${account} ${standing}`);
    assert.equal(await standings(MEMBERS), ["0001 same", "0002 same"]);
    const grouped = BEN_IN.toLowerCase().replace(/.{4}/g, "$& ");
    assert.equal(
      await standings(`Vorname;Nachname;Zählpunkt;IBAN\nBen;Example;${grouped};AT611904300234573201\n`),
      ["0002 changed"],
    );
    const [, ben] = (await must("community", "members", "--json")).json().members;
    assert.equal(
      [ben.holdings[0].point, ben.address, ben.iban],
      [BEN_IN, "2 Oak Road, 1234 Exampletown", "AT611904300234573201"],
    );
    for (const [rows, cause] of [
      [`Ben Renamed;${BEN_IN};;;`, /belongs to account 0002 at the same time/],
      ["Cleo;8,59182E+17;;;", /has lost digits/],
      ["Cleo;X1;2026-02-01;2026-01-31;", /is before the first day/],
      [";X1;;;", /is empty/],
      ["Cleo;X1;;;1 Road\nCleo;X2;;;2 Road", /differs from line 2/],
    ] as const)
      refusal(await members(`name;point;first day;last day;address\n${rows}\n`), "TABLE_INVALID", cause);
    assert.is((await must("community", "members", "--json")).json().members.length, 2);
  }));

test("a list that drops a billed metering point gives no refund, and the next bills say why", () =>
  withCommunity(async ({ load, bill, members, must }) => {
    for (const month of [MARCH, APRIL]) await load(totals(month[0], month[1], 100));
    await bill(...MARCH);
    await members(`name,point,first day\nBen Example,${BEN_IN},2026-04-01\n`);
    const { out } = await must("bill", "--all", "--from", "2026-04", "--to", "2026-05", "--draft");
    assert.match(out, /bill 2 of account 0002 cannot be compared with its inputs, .* no member held it/);
    assert.equal(linesOf(await bill(...APRIL))[1], ["0002", "local 100000 2000"]);
  }));

test("of two writers that read the same accounts, the second is refused", () =>
  withCommunity(async ({ data, must }) => {
    const file = (kwh: number) => [{ name: "a.csv", bytes: Buffer.from(totals(...MARCH, kwh)) }];
    const planners = [
      (accounting) => planPayment(accounting, { account: "0002", date: "2026-04-01", amount: 1_000_000n }),
      (accounting, kwh) => planOperatorImport(accounting, file(kwh), { isForced: false }),
    ];
    for (const plan of planners) {
      const accounting = communityAccounting(await openCommunity(data, () => NOW_MS));
      const first = await plan(accounting, 1);
      const rival = await plan(accounting, 2);
      await first.commit(() => Promise.reject());
      assert.is(await rival.commit(() => Promise.reject()).catch(({ code }) => code), "COMMUNITY_BUSY");
    }
    assert.is((await must("books", "items", "--json")).json().accounts[1].balanceCents, -100);
  }));

test("a lost or damaged file of the accounts stops the bills", () =>
  withCommunity(async ({ data, load, bill }) => {
    await load(totals(...MARCH, 1));
    await load(totals(...MARCH, 2));
    const directory = join(data, "accounts/operator");
    for (const name of (await readdir(directory)).filter((one) => one.length === 64))
      await writeFile(join(directory, name), "[]");
    refusal(await bill(...MARCH), "CLI_FILE_UNREADABLE", /missing or damaged/);
    await rm(join(directory, "1.json"));
    refusal(await bill(...MARCH), "CLI_FILE_UNREADABLE", /1.json is missing/);
  }));

test("settings and options that cannot apply are refused", () =>
  withCommunity(async ({ data, run, load, bill }) => {
    assert.match((await run("community", "init", "--scheme", "at")).error, "COMMUNITY_EXISTS");
    await load(totals(...MARCH, 1));
    refusal(await bill(...MARCH, "--admin-key", "key.edso"), "CLI_USAGE", /signs nothing/);
    await writeFile(join(data, "bill.yaml"), "issuer: Oak\ncurrency: EUR\nbuyerPrice: 0.2\n");
    refusal(await bill(...MARCH), "COMMUNITY_NO_PRICE", /no sellerPrice from 2026-03-01/);
    await appendFile(join(data, "bill.yaml"), "timeZone: UTC\n");
    refusal(await bill(...MARCH), "CONFIG_INVALID", /does not apply to a community/);
  }));

test("a gateway's directory is no community, and does not become one", () =>
  withTemporaryDirectory(async (data) => {
    await writeConfig(data);
    assert.match((await edso(["community", "members", "--data", data])).error, "COMMUNITY_MISSING");
    assert.match(
      (await edso(["community", "init", "--scheme", "ch", "--data", data])).error,
      "COMMUNITY_EXISTS",
    );
    assert.match(
      (await edso(["community", "init", "--scheme", "other", "--data", join(data, "new")])).error,
      "add --time-zone and --currency",
    );
  }));

test("a list of members names its guessed encoding, and --encoding changes it", () =>
  withCommunity(async ({ data, must }) => {
    const list = join(data, "../members.csv");
    await writeFile(list, savedIn("windows-1250", `account;name;metering point\n2;Ben Dvořák;${BEN_IN}\n`));
    const members = (...options) => must("community", "members", list, "--yes", ...options);
    assert.match((await members()).error, /assumed to be windows-125[02], which gives Dvo.ák/);
    assert.match((await members("--encoding", "windows-1252")).out, "Ben Dvoøák");
    await members("--encoding", "windows-1250");
    assert.match((await must("community", "members")).out, "Ben Dvořák");
  }));

test.run();
