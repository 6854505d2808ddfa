/** `edso site move --file` with lists as property management programs export them. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { readTenants, type Tenant } from "../../../agent/config/stored/tenantsFile.ts";
import { listWorkbookOf } from "../../support/accounts/bankFiles.ts";
import { type BilledHouse, withBilledHouse } from "../../support/accounts/billedHouse.ts";

const OUT = "Wohnung;Konto;Mieter;Einzug;Auszug";

/** Returns the moves of the preview as `flat from account`, the column report, and any error. Nothing is signed. */
async function previewOf({ run, file }: BilledHouse, ...lines: string[]) {
  const { out, error } = await run(`site move --file ${await file(lines.join("\r\n"))}`, { answers: "n" });
  const rows = out.matchAll(
    /^(flat-\d) +(\d{4}-\d\d-\d\d(?: \d\d:\d\d)?) +(?:\d{4}|house).*? {2}(\d{4}|house)/gm,
  );
  return { moves: [...rows].map((row) => row.slice(1).join(" ")), error: error.replace(/\s+/g, " ") };
}

test("a flat is vacant from the day after the tenant's last day, unless the next tenant has it by then", () =>
  withBilledHouse(async (house) => {
    const movesOf = async (...lines: string[]) => (await previewOf(house, ...lines)).moves;
    const first = "Flat 1;41;Example Tenant A;01.01.2027;31.03.2027";
    const movedIn = "flat-1 2027-01-01 0041";
    const vacant = "flat-1 2027-04-01 house";
    assert.equal(await movesOf(OUT, first), [movedIn, vacant]);
    assert.equal(await movesOf("flat,account,from,to", "flat-1,41,2027-01-01,2027-03-31"), [movedIn, vacant]);
    assert.equal(await movesOf("flat,to,from,until", "flat-1,41,2027-01,2027-03"), [movedIn, vacant]);
    assert.equal(await movesOf(OUT, "Flat 1;1;;;31.03.2027"), [vacant]);
    assert.equal(await movesOf(OUT, "Flat 1;1;;;31.03.2027 14:15"), ["flat-1 2027-03-31 14:15 house"]);
    for (const day of ["2027-03-31", "2027-04-01"])
      assert.equal(await movesOf(OUT, `Flat 1;42;B;${day};`, first), [`flat-1 ${day} 0042`, movedIn]);
    assert.equal(await movesOf(OUT, first, "Flat 1;42;B;01.05.2027;"), [
      movedIn,
      "flat-1 2027-05-01 0042",
      vacant,
    ]);

    const path = await house.file(`${OUT}\n${first}\n`);
    await house.ok(`site move --file ${path}`);
    assert.match(await house.ok(`site move --file ${path}`), "no changes");

    const later = await previewOf(house, OUT, first.replace("31.03.", "01.04."));
    assert.match(later.error, /belongs to account house and not to 0041.*first vacant day/);
    assert.equal(await movesOf(OUT, "Flat 1;41;;01.04.2027;01.04.2027"), [
      "flat-1 2027-04-01 0041",
      "flat-1 2027-04-02 house",
    ]);
  }));

test("a row with only a last day stores the forwarding address, and drops no other cell in silence", () =>
  withBilledHouse(async (house) => {
    const headings = `${OUT};Adresse;Zählerstand`;
    const errorOf = async (row: string) => (await previewOf(house, headings, row)).error;
    await house.ok(`site move --file ${await house.file(`${headings}\nFlat 1;41;A;01.01.2027;;Altweg 1;`)}`);
    assert.match(await errorOf("Flat 1;41;B;;31.03.2027;;"), "account 0041 belongs to A, not to B");
    assert.match(await errorOf("Flat 1;41;A;;31.03.2027;;4711"), /register is the reading on a first day/);
    await house.ok(`site move --file ${await house.file(`${headings}\nFlat 1;41;A;;31.03.2027;Neuweg 2;`)}`);
    const tenants: Record<string, Tenant | undefined> = await readTenants(house.directory);
    assert.is(tenants["0041"]?.address, "Neuweg 2");
  }));

test("a last day that contradicts the list or the ledger is refused with its line", () =>
  withBilledHouse(async (house) => {
    const faults: readonly (readonly [string[], RegExp])[] = [
      [["Flat 1;41;A;01.04.2027;01.03.2027"], /2.*last day is before the first day/],
      [
        ["Flat 1;41;A;01.01.2027;31.03.2027", "Flat 1;42;B;15.03.2027;"],
        /belongs to account 0042 and not to 0041/,
      ],
      [["Flat 1;2;;;31.03.2027"], /belongs to account 0001 and not to 0002/],
      [["Flat 1;41;A;01.01.2027;unbefristet"], /"unbefristet" is not a valid date/],
    ];
    for (const [rows, message] of faults) {
      const { moves, error } = await previewOf(house, OUT, ...rows);
      assert.equal(moves, []);
      assert.match(error, message);
      assert.match(error, "TABLE_INVALID");
    }
  }));

test("names and addresses are joined from their columns and stay as written, and other columns are named", () =>
  withBilledHouse(async (house) => {
    const lists = [
      "Wohnung;Konto;Vorname;Name;Straße;PLZ;Ort;Einzug\nFlat 1;41;Example;Tenant;Musterweg 1;12345;Musterstadt;01.01.2027",
      "Wohnung;Konto;Mieter;Einzug;Adresse\nFlat 2;42;Example Tenant A;01.01.2027;Musterweg 12½, 12345 Musterstadt",
      "flat,account,from,Surname,First name,Street,House no,Town,Country\nflat-3,43,2027-01-01,Nuñez,Mª,Calle Uno,2º,Lugo,Spain",
    ];
    for (const list of lists) await house.ok(`site move --file ${await house.file(list)}`);
    const tenants: Record<string, Tenant | undefined> = await readTenants(house.directory);
    assert.equal(
      ["0041", "0042", "0043"].map((account) => `${tenants[account]?.name} | ${tenants[account]?.address}`),
      [
        "Example Tenant | Musterweg 1, 12345 Musterstadt",
        "Example Tenant A | Musterweg 12½, 12345 Musterstadt",
        "Mª Nuñez | Calle Uno 2º, Lugo, Spain",
      ],
    );
    const { error } = await previewOf(
      house,
      "Wohnung;Konto;Einzug;Kaution;Telefon",
      "Flat 1;44;01.02.2027;900;555",
    );
    assert.match(
      error,
      'columns read: "Wohnung" as flat, "Konto" as account, "Einzug" as first day columns ignored: "Kaution", "Telefon"',
    );
  }));

test("a list that changes only an address shows it, asks, and does not call it a move", () =>
  withBilledHouse(async ({ run, file, directory, past }) => {
    const addressOf = async () => Object.values(await readTenants(directory))[0]?.address;
    const path = await file("Wohnung;Konto;Einzug;Adresse\nFlat 1;1;29.03.2025;Neuweg 2\n");
    const declined = await run(`site move --file ${path}`, { answers: "n" });
    assert.match(declined.out, "new details: 0001 Jörg <b>, Neuweg 2");
    assert.not.match(declined.out, "flat-1");
    assert.match(declined.error, "BOOKS_UNCONFIRMED");
    assert.is(await addressOf(), "");
    assert.match((await run(`site move --file ${path}`)).out, "stored the details");
    assert.equal([await addressOf(), past.waiting.length], ["Neuweg 2", 1]);
    assert.match((await run(`site move --file ${path}`, { answers: "n" })).out, "no changes");
  }));

test("lists of tenants and of bank details are read from a workbook, and a fault names the sheet's row", () =>
  withBilledHouse(async ({ ok, run, file }) => {
    const listOf = (row: string) =>
      file(listWorkbookOf("Mieterliste", "", "Wohnung;Konto;Einzug;Mieter", "", row));
    const wrong = await run(`site move --file ${await listOf("Flat 9;41;01.01.2027;A")}`);
    assert.match(wrong.error, /\.csv:5\b.*no flat Flat 9/s);
    assert.match(
      await ok(`site move --file ${await listOf("Flat 3;41;01.01.2027;Mª Nuñez")}`),
      "0041 Mª Nuñez",
    );
    const banks = await file(listWorkbookOf("Konto;IBAN", "41;NL91ABNA0417164300"));
    assert.match(await ok(`sepa details --file ${banks}`), "NL91 ABNA 0417 1643 00");
  }));

test.run();
