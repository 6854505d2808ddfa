/**
 * Bills a community's month with an installed package on any operating system. It needs only Node.js.
 *
 * Usage: node test/support/accounts/installedMonth.ts PACKAGE_FOLDER
 *
 * @source docs/contributing/testing.md, "Windows and macOS"
 */
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { cp } from "node:fs/promises";
import { request } from "node:http";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { freePorts } from "../base/freePorts.ts";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";

const PROGRAM = resolve(process.argv[2] ?? ".", "dist/edso.js");
const DATA = "Grüne Straße";
const POINT = "AT001000000000000000000000000000";
const SETTINGS = [
  "issuer: Oak Road Community",
  "currency: EUR",
  "buyerPrice: 0.15",
  "sellerPrice: 0.11",
  "iban: AT611904300234573201",
  "creditorId: AT61ZZZ01234567890",
];
const MEMBERS = [
  "name;metering point;iban;mandate id;mandate date",
  `Anna Example;${POINT}1;DE89370400440532013000;M1;2025-01-01`,
  `Ben Example;${POINT}2;;;`,
  `Cäcilia Example;${POINT}3;DE02120300000000202051;;`,
];
/** Each day's kWh bought and sold, for each member. */
const DAILY_KWH = ["3.217,", "1.234,", ",4.451"];
/**
 * The bills of October in cents, which are calculated from the inputs without edso:
 *
 * - Anna buys 31 × 3.217 = 99.727 kWh at 0.15, which is 14.95905.
 * - Ben buys 31 × 1.234 = 38.254 kWh at 0.15, which is 5.7381.
 * - Cäcilia sells 31 × 4.451 = 137.981 kWh at 0.11, which is 15.17791.
 */
const BILLED = [1_496, 574, -1_518];

await withTemporaryDirectory(async (directory) => {
  const start = process.cwd();
  process.chdir(directory);
  try {
    const reference = issueBills();
    createSepaFiles();
    await whileServing(async (served) => {
      expect("open amounts in the web UI", await served(), BILLED);
      recordPayments(reference);
      expect("open amounts in the web UI after the payment", await served(), [1_496, 0, -1_518]);
    });
    checkJournal();
    await moveAccounts();
    estimate();
  } finally {
    // Windows cannot remove the working directory.
    process.chdir(start);
  }
});
console.log(`All figures are right on ${process.platform}.`);

/** Returns the payment reference of Ben's bill. */
function issueBills(): string {
  const day = (number: number) => new Date(Date.UTC(2025, 9, number)).toISOString().slice(0, 10);
  const rows = DAILY_KWH.flatMap((kwh, member) =>
    Array.from({ length: 31 }, (_, at) => `${POINT}${member + 1},${day(at + 1)},${day(at + 2)},${kwh}`),
  );
  edso("community init --scheme at");
  write(join(DATA, "bill.yaml"), SETTINGS);
  edso("community members --yes", write("members.csv", MEMBERS));
  edso("community import --yes", write("october.csv", ["point,from,to,bought,sold", ...rows]));
  const printed = JSON.parse(edso("bill --all --from 2025-10 --to 2025-11 --out bills --yes --json"));
  const bills: { bill: { figures: { dueCents: number }; terms: { reference: string } } }[] = printed.bills;
  expect(
    "bills",
    bills.map(({ bill }) => bill.figures.dueCents),
    BILLED,
  );
  assert.match(readFileSync("bills/all.pdf", "latin1"), /^%PDF.*%%EOF\s*$/s);
  return bills[1]?.bill.terms.reference ?? "";
}

function createSepaFiles(): void {
  for (const [kind, amount] of Object.entries({ debits: "14.96", payouts: "15.18" })) {
    edso(`sepa ${kind} --out ${kind}`);
    const xml = readdirSync(kind).map((name) => readFileSync(join(kind, name), "utf8"));
    expect(`SEPA ${kind}`, xml.join().match(/(?<=<InstdAmt Ccy="EUR">)[\d.]+/g), [amount]);
  }
}

/** Imports a bank file with a wrong amount, undoes that, and imports the right one. */
function recordPayments(reference: string): void {
  const today = new Date().toLocaleDateString("sv", { timeZone: "Europe/Vienna" });
  const pay = (amount: string) =>
    edso(
      "pay --yes",
      write("bank.csv", ["date,amount,name,reference", `${today},${amount},Ben Example,${reference}`]),
    );
  pay("5.00");
  expect("balances after a wrong bank file", balances(), [1_496, 74, -1_518]);
  edso(`books undo ${JSON.parse(edso("books history --json")).entries[0].number} --yes`);
  expect("balances after the undo", balances(), BILLED);
  pay("5.74");
}

function checkJournal(): void {
  edso("books journal --out edso.journal");
  const journal = readFileSync("edso.journal", "utf8");
  const sumOf = (account: string) =>
    [...journal.matchAll(RegExp(`^ +${account}\\S* +(-?\\d+)\\.(\\d\\d) EUR`, "gm"))].reduce(
      (sum, [, euros, cents]) => sum + Number(`${euros}${cents}`),
      0,
    );
  const sums = ["Assets:Bank", "Revenue:Sales", "Expenses:Purchases"].map(sumOf);
  expect("bank, sales and purchases in the journal", sums, [574, -(1_496 + 574), 1_518]);
}

async function moveAccounts(): Promise<void> {
  edso("community hand-over");
  await cp(DATA, "copy", { recursive: true });
  // The Finder of macOS leaves this file in the folders that it shows.
  write("copy/accounts/.DS_Store", []);
  run(["community", "take-over", "--data", "copy"]);
  expect("balances of the copy", balances("copy"), [1_496, 0, -1_518]);
}

/** The homes share 2 kWh and then 1 kWh. Each kWh saves them 0.30 − 0.08. */
function estimate(): void {
  const rows = [
    "start,a_used,a_made,b_used",
    "2025-10-01 12:00,1000,4000,2000",
    "2025-10-01 13:00,0,1000,4000",
  ];
  const prices = "--currency EUR --time-zone UTC --trade 0.18 --supplier-sells 0.30 --supplier-buys 0.08";
  const printed = run([
    "estimate",
    write("homes.csv", rows),
    ...`${prices} --out report.html --json`.split(" "),
  ]);
  expect("estimated saving", JSON.parse(printed).saving, 0.66);
}

/** Gives `use` a function that asks `edso community serve` for each member's open amount. */
async function whileServing(use: (served: () => Promise<unknown>) => Promise<void>): Promise<void> {
  const [port] = await freePorts(1);
  const words = [PROGRAM, "community", "serve", "--data", DATA, "--port", `${port}`];
  const server = spawn(process.execPath, words, { stdio: ["ignore", "pipe", "inherit"] });
  const ended = once(server, "exit");
  try {
    for await (const line of createInterface(server.stdout))
      if (line.startsWith("http")) return await use(await signIn(new URL(line)));
    assert.fail("`edso community serve` has printed no link");
  } finally {
    server.kill();
    await ended;
  }
}

async function signIn({ origin, hash }: URL): Promise<() => Promise<unknown>> {
  const headers = { origin, "content-type": "application/json", cookie: "" };
  // Wine 8 refuses the socket options that `fetch` and the default agent set to keep a connection alive.
  const ask = async (path: string, body?: object) => {
    const sent = request(`${origin}${path}`, { method: body ? "POST" : "GET", headers, agent: false });
    const [response] = await once(sent.end(JSON.stringify(body)), "response");
    assert.equal(response.statusCode, 200, path);
    headers.cookie = response.headers["set-cookie"]?.[0].split(";")[0] ?? headers.cookie;
    return text(response);
  };
  assert.match(await ask("/"), /<html/);
  assert.match(await ask("/manual/guides/community.html"), /registered community/);
  await ask("/page/v1/owner/sign-in", { code: hash.slice(1) });
  return async () => {
    let job = JSON.parse(await ask("/page/v1/accounts/state", {}));
    while (job.kind === "running") job = JSON.parse(await ask(`/page/v1/accounts/jobs/${job.id}`));
    assert.equal(job.kind, "done", JSON.stringify(job));
    return job.result.accounts.map(({ bill }: { bill: { openCents: number } }) => bill.openCents);
  };
}

function balances(data = DATA): readonly number[] {
  const { accounts } = JSON.parse(run(["books", "items", "--json", "--data", data]));
  return accounts.map(({ balanceCents }: { balanceCents: number }) => balanceCents);
}

function expect(what: string, actual: unknown, expected: unknown): void {
  console.log(`${what}: ${JSON.stringify(actual)}`);
  assert.deepEqual(actual, expected);
}

/** Writes lines as a Windows editor does, and returns the file's absolute path. */
function write(path: string, lines: readonly string[]): string {
  writeFileSync(path, lines.map((line) => `${line}\r\n`).join(""));
  return resolve(path);
}

function edso(line: string, ...files: readonly string[]): string {
  return run([...line.split(" "), ...files, "--data", DATA]);
}

function run(words: readonly string[]): string {
  return execFileSync(process.execPath, [PROGRAM, ...words], { encoding: "utf8", stdio: "pipe" });
}
