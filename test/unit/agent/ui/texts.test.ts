/** Tests that German pages have no English, and that households meet no technical terms. */

import { fileURLToPath } from "node:url";
import { register } from "tsx/esm/api";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { OFF_LEDGER_TEXT } from "../../../../agent/app/accounts/books/reservedTexts.ts";
import { datedReason } from "../../../../agent/app/accounts/street/streetPayments.ts";
import { contentOf } from "../../../../agent/web/changes/changeViews.ts";
import { modelNames } from "../../../../agent/web/modelNames.ts";
import { makerAndModel } from "../../../../agent/web/seenMeters.ts";
import { METER_KINDS } from "../../../../drivers/registry.ts";
import { literals } from "../../../support/sources/literals.ts";
import { readRepository } from "../../../support/sources/readRepository.ts";

const ROOT = new URL("../../../../", import.meta.url);
const TABLE = /\/texts\/|\/(texts|siteMessages|bestTimeTexts|verifierTexts)\.ts$/;
/** Frequent English words that German does not have. */
const ENGLISH =
  /\b(the|this|that|is|are|has|have|be|not|no|cannot|and|or|of|to|for|from|with|by|on|at|it|you|your|again|please|street|price|bill|save|failed)\b/i;
const DECIMAL_POINT = /(?<![\w.])\d+\.\d\d?(?!\.?\d)/;
const TECHNICAL = /\bbl[oö]ck(s|en?)?\b|GridAdmin|load profile|Lastprofil|Lastgang/i;
/** The German entry of a call of `translated`, in one line or with its indented lines. */
const GERMAN_ENTRY = /^( +)de: .*(\n\1 .*)*|\bde: ".*?"/gm;
const GERMAN_FILE = /^agent\/(ui\/.*texts\/de|web\/.*german)/;
const COMMAND_OR_PATH = /„(sudo|edso) .*?“|\S+\/\S+|\S+\.yaml/g;

const test = suite("the texts of the web UI");
const all = [...readRepository(fileURLToPath(ROOT))];
const sources = all.filter(([path]) => path.startsWith("agent/ui/"));
const tables = sources.filter(([path]) => TABLE.test(path));

test("every table has the same keys in both languages, and no sentence in common", async () => {
  // The runner does not bundle these imports, and Node cannot load JSX itself.
  const typescript = register({ namespace: "texts" });
  const faults: string[] = [];
  for (const [path] of tables.filter(([path]) => /\/texts(\/en\w*)?\.ts$/.test(path))) {
    const english = await typescript.import(new URL(path, ROOT).href, import.meta.url);
    const german = await typescript.import(
      new URL(path.replace("/texts/en", "/texts/de"), ROOT).href,
      import.meta.url,
    );
    for (const name of Object.keys(english).filter((name) => name.startsWith("en")))
      faults.push(...differences(english[name], german[name.replace("en", "de")], path));
  }
  // The keys of `meanings` are their own English texts.
  assert.equal(
    faults.filter((place) => !place.includes(" moves meanings ")),
    [],
  );
});

test("no German text, in any branch of a function, has an English word or a decimal point", () => {
  const german = [
    ...all.filter(([path]) => GERMAN_FILE.test(path)).flatMap(([, text]) => textsIn(text)),
    ...tables.flatMap(([, text]) => textsIn(text)).filter(({ owner }) => /^(de$|german)/i.test(owner)),
    ...sources.flatMap(([, text]) => text.match(GERMAN_ENTRY) ?? []).flatMap(textsIn),
  ].map(({ text }) => text.replace(COMMAND_OR_PATH, ""));
  assert.ok(german.length > 2_000);
  assert.equal(
    german.filter((text) => ENGLISH.test(text) || DECIMAL_POINT.test(text)),
    [],
  );
});

test("no screen marks a passage as English, or formats a number without the locale", () => {
  const forbidden =
    /(?<!<(q|code)\b[^>]*) lang=(?!\{other\})|\?\? (says|what)\b|\.toFixed\(|(toLocale\w*String|Intl\.NumberFormat)\((?!locale|language|"(de|en)")/;
  assert.equal(
    sources.flatMap(([path, text]) => (forbidden.test(text) ? path : [])),
    [],
  );
});

test("only the wizard's folded details have a technical term", () => {
  const technical = sources
    .filter(([path]) => !path.includes("/verifier/"))
    .flatMap(([, text]) => text.replace(/\/\*.*?\*\//gs, "").split("\n"))
    .filter((line) => !/^ *(import |\/\/|(noBlock|blocks):)/.test(line))
    .flatMap((line) => line.match(/".*?"|`.*`|>[^<{]+</g) ?? [])
    .filter((text) => TECHNICAL.test(text));
  assert.equal(technical, []);
});

test("German texts have one word for the street, the ledger, the supplier and late energy", () => {
  const other = /(die|der|dieser|Ihrer?) Straße|\bLedgers?\b(?!-ID)|[Vv]ersorger|[Nn]achberechn|Kreditrahmen/;
  const german = all
    .filter(([path]) => /^agent\/(ui|web)\/.*texts\/de/.test(path))
    .flatMap(([, text]) => textsIn(text));
  assert.equal(
    german.map(({ text }) => text.replace(COMMAND_OR_PATH, "")).filter((text) => other.test(text)),
    [],
  );
});

test("the German name of a meter model keeps no English word in lower case", () => {
  const words = (text: string): readonly string[] => text.match(/\b[a-z]{2,}\b/g) ?? [];
  const kept = METER_KINDS.flatMap(({ id }) => {
    const { en, de } = modelNames(makerAndModel(id, METER_KINDS));
    return words(de).filter((word) => word !== "in" && words(en).includes(word));
  });
  assert.equal(kept, []);
});

test("a rare change has a description in each language", () => {
  const street = { names: new Map([["a", "Oak 1"]]) };
  const { description } = contentOf({ kind: "issue", to: "a", amount: 1_500_000n }, "issue", street);
  assert.equal(description, { en: "issue", de: "Gutschrift über 1,50 für Oak 1" });
});

test("the reasons that edso gives to payments are translated, and those of users are not", async () => {
  // Node's own navigator has the machine's language.
  Object.defineProperty(globalThis, "navigator", { value: { language: "en-GB" }, configurable: true });
  const { germanReason } = await import("../../../../agent/ui/paymentReason.ts");
  assert.equal([OFF_LEDGER_TEXT, datedReason("2027-01-31", true), "Key, returned"].map(germanReason), [
    "Außerhalb des Kontobuchs abgerechnet",
    "31.01.2027, Rückbuchung",
    "Key, returned",
  ]);
});

test.run();

/** Returns a source's literals without its quoted keys. */
function textsIn(source: string) {
  return literals(source.replace(/"[\w -]+":/g, "key:"));
}

/** Lists the keys that one language lacks, and those whose text of three or more words is not translated. */
function differences(english: unknown, german: unknown, place: string): readonly string[] {
  if (typeof english !== typeof german) return [place];
  if (typeof english === "string")
    return english === german && /[a-z] [a-z]+ [a-z]/.test(english) ? [place] : [];
  if (typeof english !== "object") return [];
  return Object.keys({ ...english, ...german }).flatMap((key) =>
    differences(english[key], german[key], `${place} ${key}`),
  );
}
