/** Tests that every message of the accounts has a German text. */
import { fileURLToPath } from "node:url";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { notUndone } from "../../../../../agent/app/accounts/history/historyError.ts";
import { parseMemberList } from "../../../../../agent/app/community/memberList.ts";
import { Turns } from "../../../../../agent/base/turns.ts";
import { FileError } from "../../../../../agent/files/fileError.ts";
import { msg } from "../../../../../agent/input/message.ts";
import { refusalOf } from "../../../../../agent/web/accounts/accountsError.ts";
import { inLanguage } from "../../../../../agent/web/accounts/language.ts";
import { de } from "../../../../../agent/web/accounts/texts/de.ts";
import { literals } from "../../../../support/sources/literals.ts";
import { readRepository } from "../../../../support/sources/readRepository.ts";

const OF_ACCOUNTS = /^agent\/(app\/(accounts|community|operator)|input|web\/(accounts|community))\/.*\.ts$/;
/** The files and top-level declarations whose words need no `msg`. */
const EXEMPT = {
  "have their own translations":
    /Messages\.ts|(mail|report)Texts\.ts|\/texts\/| (OBSTACLES|FAULTS|MEANINGS)$/,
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
  number: /\b(kwhText|amountText|shortCoins|coinsText|toFixed|taxPercent)\b/,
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
      assert.ok(value !== undefined && isKnown && format === needed, `value ${at} of "${text}"`);
    }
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
