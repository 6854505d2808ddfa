import { test } from "uvu";
import * as assert from "uvu/assert";
import { columnLines } from "../../../../agent/input/columnReport.ts";
import type { ConfigError } from "../../../../agent/input/configError.ts";
import { parseTable, tableText } from "../../../../agent/input/tableFile.ts";

const HEADINGS = { name: ["mieter"], account: ["konto", "to"], until: ["to"] };
const parsed = (text: string) => parseTable("t.csv", Buffer.from(text), HEADINGS, ["name"]);

/** Encodes text as a Windows program would, by looking each character up in the code page. */
function saved(text: string, codePage: string): Uint8Array {
  const all = Uint8Array.from({ length: 256 }, (_, byte) => byte);
  const characters = [...new TextDecoder(codePage).decode(all, { stream: true })];
  return Uint8Array.from(text, (character) => {
    assert.ok(characters.includes(character), `${codePage} has no ${character}`);
    return characters.indexOf(character);
  });
}

test("names and addresses stay as written, while numbers lose their look-alike characters", () => {
  const names = [
    "Musterweg 12½",
    "Calle Mayor 2º",
    "Ĳsselstraat 3ª",
    "ﬁrst ﬂoor",
    "علی\u200cرضا",
    "=1+1 <b>",
  ];
  const { rows } = parsed(`name;konto\n${names.map((name) => `\u200b${name} ;４１`).join("\n")}`);
  assert.equal(
    rows.map(({ written }) => written.name),
    names,
  );
  assert.is(rows[0]?.cells.account, "41");
});

test("the report names every column, also one that has values but no heading", () => {
  const table = parsed("Mieter;Telefon;;Konto;\nA;555;note;41;\n");
  assert.equal(columnLines(table), [
    'columns read: "Mieter" as name, "Konto" as account',
    'columns ignored: "Telefon", "column 3"',
  ]);
});

test("a heading in the report is short and has no control characters", () => {
  const [, long] = parsed(`name;\u001b[2J${"x".repeat(99)}\nA;b\n`).columns;
  assert.is(long?.heading, `[2J${"x".repeat(37)}…`);
});

test("a heading with two meanings takes the one that no other heading has", () => {
  const readAs = (header: string) => parsed(`${header}\n`).columns.map((column) => column.readAs);
  assert.equal(readAs("name;to"), ["name", "account"]);
  assert.equal(readAs("name;to;konto"), ["name", "until", "account"]);
});

test("two columns for one value are refused with their places", () => {
  assert.throws(
    () => parsed("konto;name;Mieter\n"),
    ({ faults }: ConfigError) => faults[0]?.fix === "rename column 2 or column 3",
  );
});

test("a single Central European name is enough to read a file as Windows-1250", () => {
  const names = `Michał Wałęsa Kamiński Łódź Śliwa Dąbrowska Żółć Dvořák Jiří Čech Kovač Němec Růžička Šťastný Ľubomír
    Petrović Đorđević Erdős Győr Ştefănescu Niţă`;
  for (const name of names.split(/\s+/)) {
    const text = `Müller;${name};12,50 €`;
    assert.is(tableText("t.csv", saved(text, "windows-1250")), text);
  }
});

test("Western European names, fractions and the euro sign are read as Windows-1252", () => {
  const names = `Müller Hélène Lefèvre Rivière François Søren Bjørn Åse Ærø Muñoz João Gonçalves Simões Niccolò Città
    Þórður Noël Œuvre 12½ 2º Nº m³ £5 Šimek`;
  for (const name of names.split(/\s+/)) {
    const text = `${name};12,50 €`;
    assert.is(tableText("t.csv", saved(text, "windows-1252")), text);
  }
});

test("the report says when the encoding is a guess", () => {
  const table = parseTable("t.csv", saved("name\nMichał\n", "windows-1250"), HEADINGS, ["name"]);
  assert.match(columnLines(table).join("\n"), "assumed to be windows-1250");
  assert.is(parsed("name\nMichał\n").guessedEncoding, null);
});

test.run();
