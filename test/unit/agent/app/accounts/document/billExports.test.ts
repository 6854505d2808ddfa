/** The files that are made from a run of bills, and the archive that holds them. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { documentOf } from "../../../../../../agent/app/accounts/bills/documentOf.ts";
import { billExports, separatorOf } from "../../../../../../agent/app/accounts/document/billExports.ts";
import { zipFile } from "../../../../../../agent/app/accounts/document/zipFile.ts";
import { openZip } from "../../../../../../agent/input/zipArchive.ts";
import { monthlyBill } from "../../../../../support/accounts/inventedBooks.ts";

const FEBRUARY = documentOf(monthlyBill(2, 6_150));
const billOf = (more) => ({ ...FEBRUARY, terms: null, ...more });
const named = (name) => ({ letter: { ...FEBRUARY.letter, name } });
const NOBODY = { tenants: {}, bankDetails: {} };
const LOST = { replaces: { number: "1", document: null } };
const contentsOf = ({ files }) => Object.fromEntries(files.map(({ name, content }) => [name, content]));

test("each bill has its own files, and the lists name the issued bills", async () => {
  const bills = [
    billOf({ paymentsSince: [{ kind: "payment", atMs: FEBRUARY.toMs, cents: -150 }] }),
    billOf({ account: "0002", number: null, ...named("Ben Sample"), ...LOST }),
    billOf({ account: "0000", number: "3", isInternal: true, ...named("House"), ...LOST }),
  ];
  const details = { "0001": { email: "ada@example.org" } };
  const exported = await billExports(bills, { tenants: { "0001": {} }, bankDetails: details }, ";", [
    billOf({ number: "1" }),
  ]);
  const contents = contentsOf(exported);
  const pages = ["0001-bill-2", "0002-draft-2027-02-01", "0000-bill-3", "all"];
  assert.equal(Object.keys(contents), [
    ...pages.flatMap((name) => [`${name}.pdf`, `${name}.html`]),
    ...["bookkeeping.csv", "recipients.csv"],
  ]);
  const namesOn = (page) => ["Ada", "Ben"].filter((name) => contents[`${page}.html`].includes(`${name} S`));
  assert.equal(pages.map(namesOn), [["Ada"], ["Ben"], [], ["Ada", "Ben"]]);
  assert.equal(contents["recipients.csv"].split("\r\n"), [
    "\ufeffaccount;name;address;e-mail;number;open;file",
    "0001;Ada Specimen;1 Oak Road;ada@example.org;2;60,00;0001-bill-2.pdf",
    "",
  ]);
  assert.equal(contents["bookkeeping.csv"].match(/\d+;(bill|internal)/g), ["1;bill", "2;bill", "3;internal"]);
  assert.equal(exported.warnings, [], "a draft and an internal statement reverse nothing");
});

test("drafts have no lists, and a warning names the first eight characters that the PDF cannot show", async () => {
  const exported = await billExports([billOf({ number: null, ...named("一二三四五六七八九十") })], NOBODY);
  assert.equal(
    Object.keys(contentsOf(exported)).filter((name) => name.endsWith(".csv")),
    [],
  );
  assert.match(
    exported.warnings.join(),
    /^0001-draft.*box for 一 \(U\+4E00\), .* 八 \(U\+516B\) and 2 more, which/,
  );
});

test("the correction of a lost bill warns that its reversal has no amounts", async () => {
  const style = { ...FEBRUARY.style, language: "de" };
  const exported = await billExports([billOf({ ...LOST, style, ...named("\u0378 א") })], NOBODY);
  const [characters, lost] = exported.warnings;
  assert.match(characters, "box for U+0378, א (U+05D0), which");
  assert.match(lost, "the copy of bill 1 is lost");
  assert.match(contentsOf(exported)["recipients.csv"], "account;name");
});

test("only German bills have a semicolon as their separator", () => {
  assert.equal([{ language: "de" }, { language: "en" }, undefined].map(separatorOf), [";", ",", ","]);
});

test("an archive gives back its files", () => {
  const files = [
    { name: "ä.csv", content: "Jörg" },
    { name: "b.pdf", content: Uint8Array.of(65, 66) },
  ];
  const unpacked = [...openZip(zipFile(files, "2027-01-31"), 1_000, Error)];
  assert.equal(
    unpacked.map(([name, unpack]) => `${name} ${Buffer.from(unpack())}`),
    ["ä.csv Jörg", "b.pdf AB"],
  );
});

test("an archive is not compressed, and has its day and the standard check value of CRC-32", () => {
  // The local header's fields are UTF-8 names, no compression, 12:00 and the date, which is 47 * 512 + 1 * 32 + 31.
  // The checksum and both sizes follow.
  const zip = Buffer.from(zipFile([{ name: "a", content: "123456789" }], "2027-01-31"));
  assert.is(zip.toString("hex", 6, 26), "0008 0000 0060 3f5e 2639f4cb 09000000 09000000".replaceAll(" ", ""));
});

test.run();
