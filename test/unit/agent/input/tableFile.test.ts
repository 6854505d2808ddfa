import { test } from "uvu";
import * as assert from "uvu/assert";
import { columnLines } from "../../../../agent/input/columnReport.ts";
import type { ConfigError } from "../../../../agent/input/configError.ts";
import { parseTable, tableText } from "../../../../agent/input/tableFile.ts";
import { savedIn } from "../../../support/base/codePages.ts";

const HEADINGS = { name: ["mieter"], account: ["konto", "to"], until: ["to"] };
const parsed = (text: string) => parseTable("t.csv", Buffer.from(text), HEADINGS, ["name"]);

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

test("lists of Western and Central European names are read in their code page, with the euro sign", () => {
  for (const [codePage, names] of [
    ["windows-1252", "Jürgen Müller,Hauptstraße 3"],
    ["windows-1252", "Hélène Lefèvre,François Noël,Chloé Bègue"],
    ["windows-1252", "João Simões,Inês Gonçalves"],
    ["windows-1252", "Søren Bjørn,Åse Sæther"],
    ["windows-1250", "Jiří Dvořák,Věra Černá"],
    ["windows-1250", "Łukasz Wójcik,Małgorzata Dąbrowska"],
    ["windows-1250", "Győző Tóth,Lőrinc Szűcs"],
  ] as const) {
    const text = `name;amount\n${names.replaceAll(",", ";12,50 €\n")};1 €`;
    assert.is(tableText("t.csv", savedIn(codePage, text)), text);
  }
});

test("Unicode is read with and without a byte-order mark", () => {
  const text = "name;konto\nJiří Müller;1";
  for (const marked of [text, `\ufeff${text}`]) {
    const wide = () => Buffer.from(marked, "utf16le");
    for (const bytes of [Buffer.from(marked), wide(), wide().swap16()])
      assert.is(tableText("t.csv", bytes), text);
  }
});

const NAMES = [
  ["utf-8", "Jiří Müller\n"],
  ["windows-1252", "João Simões\nInês Gonçalves\n"],
  ["windows-1250", "Jiří Dvořák\nVěra Černá\n"],
] as const;
const SURROUNDINGS = {
  "far down in a large file": ["name;1\n".repeat(50_000), ""],
  "below a title that begins like a bitmap": ["BMW estate\n", ""],
  "below a heading that begins like a Windows program": ["MZ number\n", ""],
  "before the end-of-file character of DOS": ["name\n", "\u001a"],
};

for (const [where, [before, after]] of Object.entries(SURROUNDINGS))
  test(`names keep their accents ${where}`, () => {
    for (const [encoding, names] of NAMES) {
      const text = before + names + after;
      const bytes = encoding === "utf-8" ? Buffer.from(text) : savedIn(encoding, text);
      assert.ok(tableText("t.csv", bytes) === before + names, encoding);
    }
  });

test("a byte-order mark holds for a file to which a row in a code page was added", () => {
  const bytes = Buffer.concat([Buffer.from("\ufeffname\nJürgen\n"), savedIn("windows-1252", "Käthe")]);
  assert.is(tableText("t.csv", bytes), "name\nJürgen\nK\ufffdthe");
});

test("the report names a guessed encoding, with the words that would be different in the other", () => {
  const list = savedIn("windows-1250", "name\nMichał Wałęsa\nAnna Müller\nMichał Dąbrowski\n");
  assert.is(
    columnLines(parseTable("t.csv", list, HEADINGS, ["name"])).at(-1),
    "encoding: assumed to be windows-1250, which gives Michał, Wałęsa, Dąbrowski; " +
      "if that is misspelt, use --encoding windows-1252",
  );
  assert.is(parsed("name\nMichał\n").guessedEncoding, null);
});

test.run();
