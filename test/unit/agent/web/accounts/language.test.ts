/** Tests that every message of the accounts has a German text. */
import { fileURLToPath } from "node:url";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { detailTexts } from "../../../../../agent/app/accounts/history/entryTexts.ts";
import { notUndone } from "../../../../../agent/app/accounts/history/historyError.ts";
import { parseMemberList } from "../../../../../agent/app/community/memberList.ts";
import { Turns } from "../../../../../agent/base/turns.ts";
import { billingDetailsOf } from "../../../../../agent/config/policy/billingDetails.ts";
import { parseBillSettings } from "../../../../../agent/config/policy/billSettings.ts";
import { FileError } from "../../../../../agent/files/fileError.ts";
import { msg } from "../../../../../agent/input/message.ts";
import { refusalOf } from "../../../../../agent/web/accounts/accountsError.ts";
import { inLanguage, withAccountNames } from "../../../../../agent/web/accounts/language.ts";
import { de } from "../../../../../agent/web/accounts/texts/de.ts";
import { en } from "../../../../../agent/web/accounts/texts/en.ts";
import { literals } from "../../../../support/sources/literals.ts";
import { readRepository } from "../../../../support/sources/readRepository.ts";

const OF_ACCOUNTS = /^agent\/(app\/(accounts|community|operator)|input|web\/(accounts|community))\/.*\.ts$/;
/** The files and top-level declarations whose words need no `msg`. */
const EXEMPT = {
  "have their own translations":
    /(Messages|BillingLabels)\.ts|(mail|report)Texts\.ts|\/texts\/| (OBSTACLES|FAULTS|MEANINGS)$/,
  "are looked for in files": /\/(cellWords|headings|purposeWords)\.ts|HEADINGS$/,
  "are written to files":
    /\/(bankEntries|billCsv|billStyle|billHtml|bookkeepingCsv|journalEntries|journalOf|postings|sepaXml|reportHtml)\.ts| (OFF_LEDGER_TEXT|REVERSAL_TEXT|UNDATED_REASON|BANK_CHARGES)$/,
  "are quoted as a mail server's reply": /\/smtpSession\.ts/,
  "are commands to type": /Command$/,
  "reach only commands":
    /\/reasonText\.ts| (OPTION_ADVICE|UNGUARDED|columnLines|createCommunity|encodingLine|timeZoneFix)$/,
  "are replaced by the text of their code":
    /\/(boundedFile|fileKind|numberTypo|oddCharacter|syntaxFault|yamlSource|takeOver|storedAccounts)\.ts| readPrice$/,
};
/** Keys, commands, and parts that the German texts leave out. */
const NOT_SHOWN = new Set([
  "last day",
  "basis: registers, price: {0}",
  "edso sepa cancel {0} {1}",
  "`edso books adjust {0}`",
  "--accept {0}",
  " and no ",
  "no currency",
  "this scheme",
  "{0} of account {1} on {2}",
]);
const PROSE = /\b[A-Za-z][a-z]*,? [a-z]{2}|[a-z]{2} \{\d|\} [a-z]{2}/;
/** Matches the code of a value that needs each format. */
const NEEDS_FORMAT = {
  // These functions have already formatted an amount.
  "": /\b(amountText|signedAmountText|msgMoney)\b/,
  number: /\b(kwhText|shortCoins|coinsText|toFixed|taxPercent)\b/,
  day: /\b(dateOfDay|localText|laterDate|dateAt|date|day)\b/,
};

const test = suite("the language of messages");
const sources = [...readRepository(fileURLToPath(new URL("../../../../..", import.meta.url)))];
const found = sources
  .filter(([path, text]) => OF_ACCOUNTS.test(path) || (path.startsWith("agent/") && text.includes("msg`")))
  .flatMap(([path, text]) => literals(text).map((one) => ({ ...one, path })));
const messages = found.filter(({ before }) => before === "msg");

test("every sentence in the accounts' code is a message", () => {
  const plain = found
    .filter(({ path, before, text }) => OF_ACCOUNTS.test(path) && before !== "msg" && PROSE.test(text))
    .filter(({ path, owner }) => !Object.values(EXEMPT).some((place) => place.test(`${path} ${owner}`)));
  assert.equal(
    plain.flatMap(({ path, text }) => (NOT_SHOWN.has(text) ? [] : `${path}: ${text}`)),
    [],
  );
});

test("every message has a German text, and every German text has a message", () => {
  const used = new Set(messages.map(({ text }) => text));
  assert.equal(
    [...used].filter((text) => !de.messages.has(text)),
    [],
  );
  assert.equal(
    [...de.messages.keys()].filter((text) => !used.has(text)),
    [],
  );
});

test("German texts use only the values of their message, and format its decimals and days", () => {
  for (const { text, values } of messages)
    for (const [, at, format] of de.messages.get(text)?.matchAll(/\{(\d):?(\w+)?\}/g) ?? []) {
      const value = values[Number(at)];
      const [needed = format] = Object.entries(NEEDS_FORMAT).find(([, code]) => code.test(`${value}`)) ?? [];
      const isKnown = format === undefined || format in de.formats;
      assert.ok(
        value !== undefined && isKnown && (format ?? "") === (needed ?? ""),
        `value ${at} of "${text}"`,
      );
    }
});

test("no screen's message names a setting's key or its file", () => {
  const namesSetting = /`[a-z-]+([A-Z]\w+)?`|\b[a-z]{2,}[A-Z][a-z]+\b|bill\.yaml/;
  const naming = [en, de].flatMap((language) =>
    messages.flatMap(({ text, values }) => {
      const shown = language.messages.get(text) ?? text;
      const namesFile = values.some(
        (code, at) => code.includes("BILL_FILE_NAME") && shown.includes(`{${at}}`),
      );
      return namesFile || namesSetting.test(shown) ? shown : [];
    }),
  );
  assert.equal(naming, []);
  assert.equal(
    [...en.messages.keys()].filter((text) => !de.messages.has(text)),
    [],
  );
});

const SETTINGS = parseBillSettings(
  "currency: EUR\nchanges: [{ from: 2026-01-01, formerCurrency: BGN, exchangeRate: 1.95583 }]",
  "bill.yaml",
  null,
);

/** Returns the history's sentences for a change in a street whose account 0002 has no recipient's name. */
async function detailsIn(locale, action) {
  const households = [
    { account: "0001", name: "oak-7" },
    { account: "0002", name: "hill-farm" },
  ];
  const tenants = { "0001": { name: "Ada {1}" } };
  const accounting = {
    kind: "street",
    street: { households },
    tenants,
    settings: { ...SETTINGS, digits: 2 },
  };
  const texts = await inLanguage(locale, () =>
    withAccountNames(accounting, () => detailTexts(accounting, action, "2026-09-30")),
  );
  return texts.map((text) => text.replaceAll("\u00a0", " "));
}

test("a screen gets names, days in its locale and the currency of each day, and a command gets none", async () => {
  const action = {
    kind: "reversal",
    reversed: [{ account: "0001", date: "2026-03-05", microCoins: "1234500000" }],
    bookings: [{ account: "0002", date: "2025-12-30", microCoins: "-5550000" }],
  };
  assert.equal(await detailsIn("en-US", action), [
    "the payment of €1,234.50 from account 0001 (Ada {1}) on Mar 5, 2026 is reversed",
    "a payment of BGN 5.55 to account 0002 (hill-farm) on Dec 30, 2025 is recorded",
  ]);
  assert.equal(await detailsIn("de-DE", action), [
    "die Zahlung über 1.234,50 € von Konto 0001 (Ada {1}) am 05.03.2026 wird storniert",
    "eine Zahlung über 5,55 BGN an Konto 0002 (hill-farm) am 30.12.2025 wird gebucht",
  ]);
  assert.equal(await detailsIn(undefined, action), [
    "reversed: 1234.50 from account 0001 on 2026-03-05",
    "recorded: 5.55 to account 0002 on 2025-12-30",
  ]);
});

test("a screen names each changed detail and its choices as the form does", async () => {
  const before = { buyerPrice: "0.14", netPrices: "false", street: "", changeFrom: "" };
  const after = { buyerPrice: "0,1625", netPrices: "true", street: "Oak Lane 1.5", changeFrom: "2026-03-01" };
  const action = { kind: "settings", values: [{ before, after }] };
  assert.equal(await detailsIn("en-GB", action), [
    'Price that buyers pay: from "€0.14" to "€0.1625"',
    'Tax on these prices: from "is included" to "is added"',
    'Street and number: from nothing to "Oak Lane 1.5"',
    'First day of the new price, rate or fee: from nothing to "1 Mar 2026"',
  ]);
  assert.equal((await detailsIn("de", action)).slice(0, 3), [
    'Preis für Bezug: vorher "0,14 €", jetzt "0,1625 €"',
    'Steuer auf diese Preise: vorher "ist enthalten (brutto)", jetzt "kommt hinzu (netto)"',
    'Straße und Hausnummer: vorher leer, jetzt "Oak Lane 1.5"',
  ]);

  for (const key of Object.keys(billingDetailsOf(SETTINGS, "2026-09-30")))
    assert.ok(en.labels.has(key) && de.formats.label(key) !== key, key);
});

test("no message is a constant, which would keep the language of the request that loads it", () => {
  assert.equal(
    messages.filter(({ isConstant }) => isConstant),
    [],
  );
});

test("requests that wait in one queue keep their own languages", async () => {
  const turns = new Turns();
  const word = async () => msg`the members bought ${"10.902"} kWh, but sold ${"{0}"} kWh`;
  const english = "the members bought 10.902 kWh, but sold {0} kWh";
  const german = "die Mitglieder bezogen 10,902 kWh, lieferten aber {0} kWh";
  let release = () => {};
  const held = new Promise<void>((done) => {
    release = done;
  });
  void turns.take(() => held);
  const texts: Promise<string>[] = [];
  for (const language of ["de", undefined, "de", "fr"])
    await inLanguage(language, () => texts.push(turns.take(word)));
  release();
  assert.equal(await Promise.all(texts), [german, english, german, english]);
});

test("a refusal says whether it is translated, and names columns in German", () =>
  inLanguage("de", async () => {
    const list = { name: "members.csv", bytes: Buffer.from("Name\nAda\n") };
    const { detail } = refusalOf(
      await parseMemberList(list, { tenants: {}, settings: { changes: [] } }).catch((error) => error),
    );
    assert.ok(detail.isTranslated);
    assert.match(JSON.stringify(detail.faults), "hat keine Spalte Zählpunkt");
    assert.ok(refusalOf(notUndone("")).detail.isTranslated);
    assert.not.ok(refusalOf(new FileError("CLI_FILE_UNREADABLE", { why: "damaged" })).detail.isTranslated);
  }));

test.run();
