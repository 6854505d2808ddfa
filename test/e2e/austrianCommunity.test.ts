/**
 * An Austrian treasurer gets from an operator's workbook to paid bills in a German browser, without a spreadsheet or
 * YAML. `EDSO_PROGRAM` names the `dist/edso.js` of an installed package, and `EDSO_KEEP` a folder for the PDFs.
 */
import { execFileSync } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { LocalTime } from "../../agent/input/localTime.ts";
import { openZip } from "../../agent/input/zipArchive.ts";
import { edaWorkbook } from "../support/accounts/operatorFiles.ts";
import { freePorts } from "../support/base/freePorts.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { Chromium } from "../support/browser/chromium.ts";
import { assertFlawless, serveCommunity } from "../support/browser/communityServer.ts";
import { DESK } from "../support/browser/pageFlaws.ts";
import { buildProgram } from "../support/processes/demoProcess.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";

/**
 * Each member's Wh in each of August's 2,976 quarter hours, and its bill in cents, which is calculated below. Buyers pay
 * 0.15 or 0.10, and sellers get 0.11, all without tax.
 */
const MEMBERS = [
  // 297.6 kWh × 0.15 × 1.2 = 53.568
  { holder: "Anna Beispiel", wh: 100, cents: 5_357, says: "20 %" },
  // 148.8 kWh × 0.10 × 1.2 = 17.856, after an opening balance of 5.00
  { holder: "Ben Beispiel", wh: 50, cents: 2_286, says: "Tarif Sozial" },
  // 59.52 kWh × 0.11 = 6.5472
  { holder: "Clara Beispiel", wh: -20, cents: -655, says: "nicht als Unternehmer" },
  // 148.8 kWh × 0.11 × 1.13 = 18.49584
  { holder: "Hof Beispiel", wh: -50, cents: -1_850, says: "Durchschnittssteuersatz" },
  // 238.08 kWh × 0.11 = 26.1888
  { holder: "Werk Beispiel", wh: -80, cents: -2_619, says: "Steuerschuldnerschaft des Leistungsempfängers" },
];

const DETAILS = [
  "Rechnungsangaben eingeben",
  ["Aussteller", "EEG Eichenweg\nEichenweg 1, 1234 Beispielort"],
  ["IBAN", "AT611904300234573201"],
  ["Preis für Bezug", "0,15"],
  ["Preis für Lieferung", "0,11"],
  ["Steuer auf diese Preise", { option: "netto" }],
  "Weitere Tarife",
  ["Name des Tarifs", "Sozial"],
  ["Sein Bezugspreis", "0,10"],
  "Steuer und Mitgliedsbeitrag",
  ["Steuersatz", "20"],
  ["pauschalierter Landwirte", "13"],
  ["Ihre Steuernummer", "ATU12345678"],
  "Umstieg von anderer Software",
  ["Erster Tag der Konten", "2026-08-01"],
  ["Nummer der ersten Rechnung", "R-0142"],
  "Speichern",
];

function workbook(members) {
  const each = (wh) => Array(2_976).fill(Math.abs(wh) * 1_000);
  const series = members.map((member) => ({
    point: `AT001${`${MEMBERS.indexOf(member) + 1}`.padStart(28, "0")}`,
    direction: member.wh > 0 ? "consumption" : "generation",
    holder: member.holder,
    metered: each(member.wh),
    shared: each(member.wh),
  }));
  return edaWorkbook({ startMs: new LocalTime("Europe/Vienna").instantOf("2026-08-01"), series });
}

function statusOf(name, option, number) {
  return [
    "Salden",
    name,
    ["Anschrift", "Eichenweg 9, 1234 Beispielort"],
    ["Steuerstatus", { option }],
    ["Gilt ab", "2026-08-01"],
    ["Steuernummer", number],
    "Speichern",
  ];
}

if (hasPrograms("an Austrian community in the browser", "chromium", "pdftotext"))
  test("two tariffs and three kinds of seller are billed from workbooks, and paid", () =>
    withTemporaryDirectory(async (directory) => {
      if (process.env.EDSO_PROGRAM === undefined) await buildProgram();
      const [port] = await freePorts(1);
      const browser = await Chromium.start("de-AT");
      const server = await serveCommunity(directory, port, process.env.EDSO_PROGRAM);
      const file = (name, content) =>
        writeFile(join(directory, name), content).then(() => join(directory, name));
      try {
        const tab = await browser.open(server.url, DESK);
        let count = 0;
        const does = async (seen, ...actions) => {
          count += actions.length;
          await tab.does(...actions);
          await tab.sees(seen);
          await assertFlawless(tab);
        };
        const files = [
          await file("bezug.xlsx", workbook(MEMBERS.slice(0, 2))),
          await file("lieferung.xlsx", workbook(MEMBERS.slice(2))),
        ];
        await does("Die Angaben sind gespeichert.", ...DETAILS);
        await does("Zählpunkte ohne Mitglied", "Netzbetreiber", [
          "Datei des Netzbetreibers",
          { file: files },
        ]);
        await does("Kein Tag weicht ab.", ["Tarif", { option: "Sozial", at: 1 }], "Diese Mitglieder anlegen");
        await tab.waitsFor("!document.body.innerText.includes('ohne Mitglied')");
        await does("Die Werte sind importiert.", "Werte importieren");
        await does(
          "Die Angaben sind gespeichert.",
          ...statusOf("Hof Beispiel", "Pauschalierte", "12 345/6789"),
        );
        await does("Die Angaben sind gespeichert.", ...statusOf("Werk Beispiel", "Reverse", "ATU87654321"));
        await does(
          "Anfangssaldo: 5",
          "Salden",
          "Ben Beispiel",
          "Zählpunkte",
          ["Anfangssaldo", "5"],
          "Mitglied prüfen",
        );
        await does("Sie haben 1 Mitglied gespeichert.", "1 Mitglied speichern");
        await does("kann abgerechnet werden", "Salden");
        await does(
          "Sie haben 5 Rechnungen ausgestellt.",
          "Vorschau der Rechnungen",
          "5 Rechnungen ausstellen",
        );
        await does(".zip", "ZIP mit je einem PDF");
        const zip = openZip(
          await readFile(await tab.saveDownload(directory)),
          2 ** 24,
          (text) => new Error(text),
        );
        const rows = [];
        for (const [at, { holder, cents, says }] of MEMBERS.entries()) {
          const name = `000${at + 1}-bill-${142 + at}.pdf`;
          const pdf = zip.get(name)();
          if (process.env.EDSO_KEEP) await writeFile(join(process.env.EDSO_KEEP, name), pdf);
          const text = execFileSync("pdftotext", ["-", "-"], { input: pdf, encoding: "utf8" }).replace(
            /\s+/g,
            " ",
          );
          const amount = (cents / 100).toFixed(2).replace(".", ",");
          for (const expected of [`R-0${142 + at}`, `${amount.replace("-", "")} €`, says])
            assert.match(text, expected);
          rows.push(`10.09.2026;${holder};Konto 000${at + 1};${amount}`);
        }
        const statement = await file("bank.csv", `Datum;Name;Verwendungszweck;Betrag\n${rows.join("\n")}\n`);
        await does("Ihre Entscheidung (3)", "Zahlungen", ["Kontoauszug", { file: statement }]);
        const answers = MEMBERS.slice(2).map(({ holder }) => [`Konto für ${holder}`, { option: holder }]);
        await does("5 Zahlungen buchen", ...answers);
        await does("Sie haben 5 Zahlungen gebucht.", "5 Zahlungen buchen");
        await does("Alle Rechnungen sind bezahlt.", "Salden");
        assert.equal([count, tab.faults.filter((fault) => !fault.includes("status of 401"))], [53, []]);
      } finally {
        await Promise.all([browser.close(), server.stop()]);
      }
    }));

test.run();
