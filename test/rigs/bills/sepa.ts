/**
 * Issues bills and SEPA files on a site and a street, and checks them with programs that share no code with edso: xmllint for
 * the ISO 20022 schemas, and poppler and zbarimg for the PDF and its QR code.
 */
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import type { Bill, BillsView } from "../../../agent/api/printed/bills.ts";
import type { SepaPlanView } from "../../../agent/api/printed/sepa.ts";
import { type BilledHouse, HOUR_MS, withBilledHouse } from "../../support/accounts/billedHouse.ts";
import { type BilledStreet, withBilledStreet } from "../../support/accounts/billedStreet.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { parseFlags, runRig, type Totals, UsageError } from "../rig.ts";
import { Screenshots } from "../screenshots/screenshots.ts";

type Options = { readonly schemas: string; readonly pictures: Screenshots | null };
type Commands = Awaited<ReturnType<typeof commandsOn>>;
type Check = readonly [what: string, holds: boolean];

const SCHEMAS = { debits: "pain.008.001.08.xsd", payouts: "pain.001.001.09.xsd" } as const;
const PERIOD = ["--from", "2026-03-01", "--to", "2026-03-06", "--json"];
const ADDRESS = ["--address", "2 Example Street, 12345 Exampletown"];
/** The bank details are published examples. The names test the character sets of the QR code and of SEPA. */
const PAYEE = { name: "Hausverwaltung Grünweg", iban: "DE89370400440532013000" };
const DEBTOR = ["--holder", "Łukasz & <Söhne>", "--iban", "AT611904300234573201"];
/** The settings that follow the issuer's name. */
const BILL_YAML = `  1 Example Street, 12345 Exampletown
  office@energy.example
currency: EUR
taxPercent: { usual: 19 }
taxNumber: DE123456789
iban: ${PAYEE.iban}
creditorId: DE98ZZZ09999999999
footer: This is a demonstration. The bank details are published examples, so do not pay.
`;

process.exitCode = await runRig({
  name: "sepa",
  usage: "npm run rig -- sepa --schemas DIR [--pictures DIR]",
  read: (args): Options => {
    const options = { schemas: { type: "string" }, pictures: { type: "string" } } as const;
    const { schemas, pictures } = parseFlags({ args: [...args], options }).values;
    const names = Object.values(SCHEMAS);
    if (schemas === undefined || !names.every((name) => existsSync(join(schemas, name))))
      throw new UsageError(`--schemas must name a directory with ${names.join(" and ")}`);
    return { schemas, pictures: pictures === undefined ? null : new Screenshots(pictures) };
  },
  run,
});

async function run(options: Options): Promise<Totals> {
  const checks: Check[] = [];
  const onSite = async (house: BilledHouse) => void checks.push(...(await siteChecks(house, options)));
  await withBilledHouse(onSite, { firstDay: "2026-03-01", intervalMs: HOUR_MS });
  const onStreet = (solarPeakW: number, checksOf: typeof streetChecks) =>
    withTemporaryDirectory((directory) =>
      withBilledStreet({ from: "2026-03-01", until: "2026-03-06", solarPeakW }, async (street) => {
        checks.push(...(await checksOf(await commandsOn(street, directory), directory, options)));
      }),
    );
  await onStreet(10_000, streetChecks);
  await onStreet(4_000, prosumerChecks);
  for (const [what, holds] of checks) console.log(`${holds ? "ok  " : "FAIL"}  ${what}`);
  const passed = checks.filter(([, holds]) => holds).length;
  return { passed, failed: checks.length - passed, what: "checks" };
}

/** Account 1 of the site pays by transfer, and account 2 by direct debit. */
async function siteChecks(house: BilledHouse, { schemas, pictures }: Options): Promise<readonly Check[]> {
  const { ok, until, file, directory } = house;
  await writeFile(
    join(directory, "bill.yaml"),
    `issuer: |\n  ${PAYEE.name}\n${BILL_YAML}timeZone: Europe/Berlin\n`,
  );
  await ok(["site", "tenant", "1", "--name", "Tenant 1", ...ADDRESS]);
  await until("2026-03-06 01:00");
  await ok(`site pay ${await file("date,account,amount\n2026-03-03,0001,5.00\n2026-03-09,0001,2.50\n")}`);
  await ok(["sepa", "details", "2", ...DEBTOR, "--mandate-id", "M-2", "--mandate-date", "2026-02-20"]);
  const { bills }: BillsView = JSON.parse(
    await ok(["bill", "1", "2", ...PERIOD, "--yes", "--out", directory]),
  );
  const [transfer, debit] = bills.map(({ bill }) => bill);
  if (!transfer || !debit) throw new Error("fewer than two bills were issued");
  await pictures?.takePdf(pdfOf(directory, transfer), "bill-pdf");
  return [
    ...(await sepaChecks(
      await ok(`sepa debits --json --out ${directory}`),
      debit,
      join(schemas, SCHEMAS.debits),
    )),
    ...codeChecks(pdfOf(directory, transfer)),
    ["a bill that is collected by direct debit has no QR code", scanned(pdfOf(directory, debit)) === ""],
  ];
}

/** Names the street's issuer, and returns functions that run commands which must succeed. */
async function commandsOn(street: BilledStreet, directory: string) {
  const edso = await street.serve(directory);
  const ok = async (...args: readonly string[]) => {
    const { exit, out, error } = await edso(args);
    if (exit !== 0) throw new Error(`${args.join(" ")}: ${error}`);
    return out;
  };
  const billsOf = async (...args: readonly string[]) =>
    (JSON.parse(await ok("bill", ...args, ...PERIOD)) as BillsView).bills.map(({ bill }) => bill);
  await writeFile(join(directory, "bill.yaml"), `issuer: |\n  Example Street Association\n${BILL_YAML}`);
  return { ok, billsOf };
}

/** A taxable household with a small solar plant buys more than it sells. */
async function prosumerChecks(
  { ok, billsOf }: Commands,
  directory: string,
  { pictures }: Options,
): Promise<readonly Check[]> {
  const status = ["--tax-status", "taxable", "--tax-from", "2026-01-01", "--tax-number", "DE987654321"];
  await ok("street", "recipient", "3", "--name", "Solar Workshop", ...ADDRESS);
  await ok("sepa", "details", "3", ...status);
  const [bill] = await billsOf("3", "--yes", "--out", directory);
  if (!bill) throw new Error("no prosumer's bill was issued");
  for (const page of [1, 2])
    await pictures?.takePdf(pdfOf(directory, bill), `prosumer-bill-${page}-pdf`, page);
  const text = output("pdftotext", pdfOf(directory, bill), "-");
  const words = ["Self-billing", "DE123456789", "DE987654321"];
  return [[`a prosumer's bill states ${words.join(", ")}`, words.every((word) => text.includes(word))]];
}

/** The household of the street that earned the most gets its credit paid out. */
async function streetChecks(
  { ok, billsOf }: Commands,
  directory: string,
  { schemas, pictures }: Options,
): Promise<readonly Check[]> {
  const drafts = await billsOf("--all", "--draft");
  const account =
    drafts.toSorted((one, other) => one.figures.dueCents - other.figures.dueCents)[0]?.account ?? "";
  await ok("street", "recipient", account, "--name", "Solar Household", ...ADDRESS);
  await ok("sepa", "details", account, "--iban", "NL91ABNA0417164300");
  const [credit] = await billsOf(account, "--yes", "--out", directory);
  if (!credit) throw new Error("no credit note was issued");
  await pictures?.takePdf(pdfOf(directory, credit), "credit-note-pdf");
  return [
    ...(await sepaChecks(
      await ok("sepa", "payouts", "--json", "--out", directory),
      credit,
      join(schemas, SCHEMAS.payouts),
    )),
    ["a credit note has no QR code", scanned(pdfOf(directory, credit)) === ""],
  ];
}

function pdfOf(directory: string, { account, number }: Bill): string {
  return join(directory, `${account}-bill-${number}.pdf`);
}

/** @param printed the JSON output of the command that wrote the file */
async function sepaChecks(printed: string, { figures }: Bill, schema: string): Promise<readonly Check[]> {
  const path = (JSON.parse(printed) as SepaPlanView).file ?? "";
  const validation = (xml: string) =>
    spawnSync("xmllint", ["--nonet", "--noout", "--schema", schema, xml], { encoding: "utf8" });
  const { status, stderr } = validation(path);
  if (status !== 0) console.error(stderr);
  const broken = `${path}.broken`;
  await writeFile(broken, (await readFile(path, "utf8")).replace(/<PmtMtd>.*/, ""));
  const amount = output("xmllint", "--xpath", "string(//*[local-name()='InstdAmt'])", path).trim();
  return [
    [`${basename(path)} is valid by ${basename(schema)}`, status === 0],
    [
      "the same file without its payment method is invalid",
      validation(broken).stderr.includes("fails to validate"),
    ],
    [
      `its order of ${amount} is the bill's balance`,
      Math.round(100 * Number(amount)) === Math.abs(figures.dueCents),
    ],
  ];
}

/** Compares the QR code with the text that is printed beside it. @source EPC069-12 for the order of the lines */
function codeChecks(pdf: string): readonly Check[] {
  const text = output("pdftotext", "-layout", pdf, "-");
  const printed = (pattern: RegExp) => pattern.exec(text)?.[1]?.replaceAll(" ", "") ?? "missing";
  const amount = printed(/Amount due +€(\S+)/);
  const reference = printed(/Payment reference +(RF[\d ]+)/);
  const expected = ["BCD", "002", "1", "SCT", "", PAYEE.name, PAYEE.iban, `EUR${amount}`, "", reference];
  const code = scanned(pdf);
  // ISO 11649 moves the first four characters to the end, and counts R as 27 and F as 15.
  const isReference =
    /^RF\d+$/.test(reference) && BigInt(`${reference.slice(4)}2715${reference.slice(2, 4)}`) % 97n === 1n;
  return [
    [`the QR code matches the printed bill: ${JSON.stringify(code)}`, code === expected.join("\n")],
    ["the printed IBAN is the issuer's", printed(/IBAN +(DE[\d ]+)/) === PAYEE.iban],
    ["the reference has valid check digits", isReference],
  ];
}

/** Returns the content of the QR code on a PDF's first page, or an empty text if there is none. */
function scanned(pdf: string): string {
  output("pdftoppm", "-png", "-singlefile", "-r", "150", pdf, pdf);
  const options = ["--quiet", "--nodbus", "--raw", "--oneshot", "-Sdisable", "-Sqrcode.enable", "-Sbinary"];
  return spawnSync("zbarimg", [...options, `${pdf}.png`], { encoding: "utf8" }).stdout;
}

function output(program: string, ...args: readonly string[]): string {
  return execFileSync(program, args, { encoding: "utf8" });
}
