/** Invented members in the layout that database/excel.go of eegfaktura-backend exports (commit 91e0ff1). */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { planMembers } from "../../../../../agent/app/community/planMembers.ts";
import { readBankDetails } from "../../../../../agent/config/stored/bankDetailsFile.ts";
import { withOakRoad } from "../../../../support/accounts/inventedCommunity.ts";
import { sheetsWorkbook } from "../../../../support/accounts/operatorFiles.ts";

const HEADINGS =
  "Mit. Nr.|Name 1|Name 2|Titel|Status|Mitglied seit.|E-Mail|Telefonnummer|SteuerNr.|Ust.|IBAN.|Kontoinhaber|Bankname|DebitType|Mandat-Ref.|Mandat-Dat.|PLZ|Ort|Straße|HausNr.||EEG-Role|teilnahme als|Status|Mitgliedstarif|Zählpunkt|ZP-Status|ZpNr.|Zählpunktname|registriert|Bezugsrichtung|Teilnahme Fkt.|WechselrichterNr.|PLZ|Ort|Straße|HausNr.|aktiviert|deaktiviert|Zp. Tarifname|Umspannwerk".split(
    "|",
  );
const IBAN = "AT611904300234573201";
const ANNA = {
  "Mit. Nr.": "007",
  "Name 1": "Anna",
  "Name 2": "Example",
  "IBAN.": IBAN,
  "teilnahme als": "Privat",
  DebitType: "CORE",
  "Mandat-Ref.": "M-7",
  "Mandat-Dat.": "2026-01-05",
  PLZ: "1234",
  Ort: "Exampletown",
  Straße: "Oak Road",
  "HausNr.": "1",
  Zählpunkt: "AT7",
  "ZP-Status": "ACTIVE",
  Bezugsrichtung: "CONSUMPTION",
  aktiviert: "2026-02-01",
  deaktiviert: "2999-12-31",
};
const FARM = {
  ...ANNA,
  "Mit. Nr.": "8",
  "Name 1": "Oak Farm",
  "Name 2": "",
  "teilnahme als": "Business",
  "SteuerNr.": "12 345/6789",
  DebitType: "NONE",
  "Mandat-Dat.": "0001-01-01",
  Zählpunkt: "AT8",
  Bezugsrichtung: "GENERATION",
  "ZP-Status": "INACTIVE",
  deaktiviert: "2026-09-30",
  "Zp. Tarifname": "Farm 2026",
};

/** The second address is that of the metering point. */
function exported(...members) {
  const cellsOf = (one) =>
    HEADINGS.map((heading, at) => (HEADINGS.indexOf(heading) < at ? "9" : (one[heading] ?? "")));
  const sheets = {
    RC100001: [["EEG"], ["Kurzname"], ["Oak"]],
    Mitglieder: [HEADINGS, ...members.map(cellsOf)],
  };
  return { name: "export.xlsx", bytes: sheetsWorkbook(sheets) };
}

async function imported(world, file) {
  const { preview, commit } = await planMembers(await world.open(), file);
  await commit();
  return preview;
}

test("the export gives the members, their days, their tariffs and their usable mandates", () =>
  withOakRoad(async (world) => {
    const pending = { ...ANNA, Zählpunkt: "AT9", "ZP-Status": "PENDING", aktiviert: "", deaktiviert: "" };
    const { members, notes, report } = await imported(world, exported(ANNA, pending, FARM));
    const since = { from: "2026-02-01" };
    assert.equal(
      members.map(({ account, name, address, holdings }) => [account, name, address, ...holdings]),
      [
        [
          "0007",
          "Anna Example",
          "Oak Road 1, 1234 Exampletown",
          { point: "AT7", direction: "consumption", ...since, to: null },
        ],
        [
          "0008",
          "Oak Farm",
          "Oak Road 1, 1234 Exampletown",
          { point: "AT8", direction: "generation", ...since, to: "2026-10-01", tariff: "Farm 2026" },
        ],
      ],
    );
    const details = Object.values(await readBankDetails(world.data));
    assert.equal(
      details.map(({ iban, mandateId, taxNumber }) => [iban, mandateId, taxNumber]),
      [
        [IBAN, "M-7", ""],
        [IBAN, "", "12 345/6789"],
      ],
    );
    assert.match(notes.join(), /line 3 is left out.*line 4 is a business.*Farm 2026 has no prices/);
    assert.equal(
      report.columns.flatMap(({ heading, readAs }) => (heading === "PLZ" ? [readAs] : [])),
      ["postcode", null],
    );
  }));

test("numbers with letters and mandates that edso cannot use are left out with a note", () =>
  withOakRoad(async (world) => {
    world.setMembers();
    const file = exported({ ...ANNA, DebitType: "B2B" }, { ...FARM, "Mit. Nr.": "M-8", DebitType: "CORE" });
    const { members, notes } = await imported(world, file);
    assert.equal(
      members.map(({ account }) => account),
      ["0001", "0002"],
    );
    assert.match(notes.join(), /line 3 is not a plain number.*mandate in line 2, 3 is left out/);
    assert.not(Object.values(await readBankDetails(world.data)).some(({ mandateId }) => mandateId));
  }));

test("a number that two members have, and a second e-mail address, are left out with a note", () =>
  withOakRoad(async (world) => {
    world.setMembers();
    const file = exported({ ...ANNA, "E-Mail": "a@example.org;b@example.org" }, { ...FARM, "Mit. Nr.": "7" });
    const { members, notes } = await imported(world, file);
    assert.equal([members.length, (await readBankDetails(world.data))["0001"].email], [2, "a@example.org"]);
    assert.match(notes.join(), /line 3 is not a plain number or is used twice.*addresses in line 2/);
  }));

test("a list without a column for tariffs keeps the stored ones, and an empty cell in that column removes one", () =>
  withOakRoad(async (world) => {
    await imported(world, exported(FARM));
    world.setSettings({ tariffs: { Other: {} } });
    const tariffAfter = async (text) =>
      (await imported(world, { name: "list.csv", bytes: Buffer.from(text) })).members[0].holdings[0].tariff;
    assert.is(await tariffAfter("name;point\nOak Farm;AT8\n"), "Farm 2026");
    assert.is(await tariffAfter("name;point;tariff\nOak Farm;AT8;\n"), undefined);
    await tariffAfter(
      "name;point;from;until;tariff\nOak Farm;AT8;;2026-10-31;\nOak Farm;AT8;2026-11-01;;Other\n",
    );
    const refused = await tariffAfter("name;point\nOak Farm;AT8\n").catch(({ faults }) => faults[0].message);
    assert.is(refused, "AT8 has several tariffs in this time");
  }));

test("a list for release 0.3.0 keeps its meaning, although it has headings that are read elsewhere", () =>
  withOakRoad(async (world) => {
    const text = `Name;Zählpunkt;Mitgliedsnr;Name 1;Name 2;Aktiviert;Zählpunktstatus;USt.;Tarif;Anfangssaldo
      Cem;AT5;1;a;b;ja;aktiv;20%;Haushalt;5`;
    world.setMembers();
    const { members, notes } = await imported(world, { name: "list.csv", bytes: Buffer.from(text) });
    assert.equal(
      members.map(({ name, holdings, openingBalance }) => [name, holdings, openingBalance]),
      [["Cem", [{ point: "AT5", direction: null, from: null, to: null }], undefined]],
    );
    assert.match(notes.join(), /tariffs is not read.*opening balances is not read/);
  }));

test.run();
