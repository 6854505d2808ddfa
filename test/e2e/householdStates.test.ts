/** Tests the household dashboard in difficult states on the narrowest phone, with a fake agent and invented figures. */
import { readFile } from "node:fs/promises";
import { basename } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { HouseholdApi } from "../../agent/api/household/endpoints.ts";
import type { StatusView } from "../../agent/api/status.ts";
import type { TariffView } from "../../agent/api/tariff.ts";
import type { OwnBillsView } from "../../agent/app/accounts/delivery/ownBills.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { eventually } from "../support/base/until.ts";
import { Chromium, type Tab } from "../support/browser/chromium.ts";
import { type FakeHome, RUNNING, SILENT, SOLAR, withFakeHome } from "../support/browser/fakeHome.ts";
import { pageFlaws } from "../support/browser/pageFlaws.ts";
import { hashAt, healthWith, POLICIES, statusAt, TARIFF } from "../support/fakes/fakeAgentView.ts";
import { fakeDay, NAMED } from "../support/fakes/fakeDay.ts";
import { fakeStreet } from "../support/fakes/fakeStreet.ts";
import { surplusAdvice } from "../support/fakes/surplusAdvice.ts";

const SMALL_PHONE = { width: 320, height: 568 };
/** Matches error codes, and common English words that are not German words too. */
const ENGLISH = /\b(the|is|are|not|of|to|your|and|with|from|this|unit|meter|check|no|grid)\b|[a-z]+_[a-z]+/gi;
const MARKUP = "<img src=x onerror=alert(1)>";
const NAMES = [MARKUP, "\u202eשלום", "W".repeat(60), ...Array.from({ length: 197 }, (_, at) => `haus-${at}`)];
const LINE = {
  interval: RUNNING - 1,
  kind: "sold",
  receivedWh: 0,
  givenWh: 5,
  price: "-1",
  amount: "-1",
  fee: "0",
  carbon: "0",
  change: "-1",
  reason: null,
};
const FIGURES: Pick<HouseholdApi, "sums" | "street" | "lines"> = {
  sums: async (edges) => ({
    schema: "edso.household-sums/1",
    isComplete: true,
    periods: edges.slice(1).map((_, at) =>
      at === 0
        ? { intervals: 4, missing: 4, energyWh: {}, coins: {} }
        : {
            intervals: 4,
            missing: 0,
            energyWh: { ownUse: 900, toNeighbours: 70 * at },
            coins: { sold: "12600" },
          },
    ),
  }),
  street: async () => ({
    schema: "edso.household-street/1",
    isComplete: true,
    homes: NAMES.map((name, at) => ({
      name,
      gaveWh: at < 100 ? 900 - at : 0,
      gotWh: at < 100 ? 0 : 1_000 - at,
      isSilent: false,
    })),
    neighbours: NAMES.slice(1).map((name) => ({ name, isSilent: false })),
    tradedWh: 85_050,
    pairs: NAMES.slice(0, 100).map((from, at) => ({ from, to: NAMES[at + 100]!, wh: 900 - at })),
  }),
  lines: async () => ({
    schema: "edso.household-lines/1",
    before: null,
    lines: NAMES.slice(0, 3).map((counterparty, at) => ({ ...LINE, reference: `1-1-t${at}`, counterparty })),
  }),
};

const EUROS = { currency: "EUR", digits: 2 };
const BILLS: OwnBillsView = {
  ...EUROS,
  bills: [
    {
      number: 1,
      printedNumber: "1",
      hash: hashAt(1),
      state: "overdue",
      date: "2026-02-15",
      dueDate: "2026-02-15",
      ...EUROS,
      firstDay: "2026-01-01",
      lastDay: "2026-01-31",
      totalCents: 1_234,
      openCents: 1_234,
      rest: null,
    },
  ],
  transfer: {
    cents: 1_234,
    holder: "Kasse",
    iban: "DE89370400440532013000",
    bic: null,
    reference: "RF18",
    code: null,
    isPayeeChanged: true,
  },
  missing: 0,
  sender: null,
  receivedMs: 0,
  isBehind: false,
  isUnconfirmed: false,
};

const test = suite("the dashboard in difficult states");
let browser: Chromium;
test.before(async () => {
  browser = await Chromium.start();
});
test.after(() => browser.close());

test("it says what is missing, keeps the last figure with its age, and never uses the phone's clock", async () => {
  const neverRead = { ledger: statusAt(0).ledger, meters: [{ ...SILENT, state: "never-read" as const }] };
  const tab = await withHome(neverRead, "en-GB", async (tab, tell) => {
    await shows(tab, "Waiting for meter data", "first readings are settled, at about");
    assert.not.match(await tab.evaluate("document.body.innerText"), /\b0\sk?W/);
    const order = {
      interval: RUNNING,
      kind: "consumption",
      maxWh: 120,
      acknowledged: true,
      reason: null,
    } as const;
    const states: readonly [Partial<StatusView>, ...string[]][] = [
      [{}, "800W", "Measured 2 seconds ago", "5 minutes ago", "All OK"],
      [
        { meters: [SOLAR, SILENT], health: healthWith(["error", "METER_UNREADABLE"]) },
        "A meter is not providing readings",
        "Last known export",
        "800W",
      ],
      [
        {
          meters: [{ ...SOLAR, role: "grid", activePowerW: 300 }],
          health: healthWith(["info", "CLOCK_FROM_PEERS"]),
        },
        "Importing",
        "unknown",
        "using your neighbours’ time",
      ],
      [
        { curtailment: { orders: [order], actuators: [] } },
        "Please import at most 120",
        "Please wait with the oven",
      ],
      [
        { surplus: surplusAdvice({ unclaimedW: 1_200 }, [{ device: "constructor", reason: "queued" }]) },
        "1.2\u00a0kW to spare",
        "constructor",
        "Other devices are ahead of it.",
      ],
      [{ name: "dep2" }, "0.00 units of credit left"],
      [{ health: healthWith(["warning", "CHANGE_REFUSED"]) }, "change was refused", "List of changes"],
      [{ admission: { state: "accepted", at: null, code: null } }, "Accepted, not active yet"],
      [
        { clock: "unsynchronised", health: healthWith(["error", "CLOCK_NOT_SET"]) },
        "The clock is not synchronised",
      ],
    ];
    for (const [status, ...texts] of states) {
      tell(status);
      await shows(tab, ...texts);
    }
    await tab.press("What to do");
    await shows(tab, "Set the clock");
    await tab.press("Technical details");
    await shows(tab, "CLOCK_NOT_SET The clock has not been synchronised");
    await tab.press("Now");
  });
  await shows(tab, "No connection to your gateway", "Last known export");
  await tab.close();
});

test("200 homes whose names have markup, right-to-left text or 60 letters appear as text that fits, in German", async () => {
  const neighbours = NAMES.filter((_, at) => at !== 2).map((name) => ({ name, state: "connected" }));
  const first = { name: NAMES[2], neighbours, office: { dsoName: MARKUP, mandate: { kind: "term-end" } } };
  await withHome(first as unknown as Partial<StatusView>, "de-AT", async (tab) => {
    await shows(tab, "1,20", "an haus-99 verkauft", `${MARKUP} hat den Handel berechnet`, "195 weitere");
    for (const text of ["Nachbarn", "Alle 200 anzeigen"]) await tab.press(text);
    await shows(tab, MARKUP, "\u2068שלום\u2069", "haus-196");
    await tab.press("Konto");
    await shows(tab, `Verkauft an ${MARKUP}`);
    await tab.press("Monat");
    await shows(tab, "Tageswerte", "unbekannt");
    for (const text of ["Verlauf", "Jahr", "Als Tabelle"]) await tab.press(text);
    await shows(tab, "4 Messwerte sind nicht", "Dezember");
    assert.equal([await tab.evaluate("document.images.length"), tab.faults], [0, []]);
  });
});

test("a street without prices is a warning with a link to the form, and shows no amount", async () => {
  const policies = async () => ({ ...POLICIES, policies: [] });
  const act = async (tab: Tab) => {
    await shows(tab, "No prices are set", "Warning");
    assert.is(await tab.evaluate("document.querySelector('.notice a').hash"), "#/prices");
    await tab.press("Warning");
    await shows(tab, "No prices are set", "Set prices");
  };
  await withHome({ health: healthWith(["warning", "PRICES_NOT_SET"]) }, "en-GB", act, { policies });
});

test("History says that earlier days are still being fetched, but not for a day that the gateway has", async () => {
  const act = async (tab: Tab) => {
    await tab.evaluate("location.hash = '#/history/month/1'");
    await shows(tab, "still fetching earlier days");
    await tab.evaluate("location.hash = '#/history/day/0'");
    await shows(tab, "Self-consumption");
    await eventually(
      "the note has gone",
      async () => !String(await tab.evaluate("document.body.innerText")).includes("still fetching"),
    );
  };
  const room = {
    freeBytes: 2 ** 32,
    ledgerBytes: 1,
    statementsBytes: 0,
    heldDays: 2,
    keptDays: 400,
    yearsLeft: null,
  };
  await withHome({ ledger: { ...statusAt(300).ledger, base: 256 }, room }, "en-GB", act);
});

test("History and Money name a gap in the home's history, but only for a period that it touches", async () => {
  const act = async (tab: Tab) => {
    for (const screen of ["history", "money"]) {
      await tab.evaluate(`location.hash = '#/${screen}/day/3'`);
      await shows(tab, "Your gateway has no figures from");
      await tab.evaluate(`location.hash = '#/${screen}/day/0'`);
      await eventually(
        "the note has gone",
        async () => !String(await tab.evaluate("document.body.innerText")).includes("has no figures from"),
      );
    }
  };
  const sizes = { freeBytes: 2 ** 32, ledgerBytes: 1, statementsBytes: 1, yearsLeft: null };
  const gaps = [{ from: RUNNING - 5 * 96, to: RUNNING - 2 * 96 }];
  await withHome({ room: { ...sizes, heldDays: 2, keptDays: 60, gaps } }, "en-GB", act);
});

test("a German owner sees the neighbours in the picture, whole names, bills, and no English outside the details", async () => {
  const health = healthWith(
    ["error", "PEERS_TOO_FEW"],
    ["error", "LEDGER_STANDS"],
    ["error", "METER_UNREADABLE", "consumption, unit 1 of tcp://127.0.1.2:502"],
    ["error", "AMNESIA"],
    ["warning", "PEER_OFFLINE", "oak-3"],
    ["warning", "PEER_OFFLINE", "oak-1-sonnenhaus"],
    ["warning", "UPDATE_UNSIGNED"],
    ["info", "METER_WHOLE_KWH", "grid, unit 2"],
  );
  const act: FakeHome["act"] = async (tab, tell) => {
    const english = async () => String(await tab.evaluate("document.body.innerText")).match(ENGLISH);
    const all = (selector: string, field: string) =>
      tab.evaluate(`[...document.querySelectorAll("${selector}")].map((one) => one.${field})`);
    await shows(tab, "Strombezug", "Mühlweg", "Sonnenhaus", "Die Anteile gelten für");
    await tab.waitsFor("/Nachbarn100\\s%Netz0\\s%/.test(document.querySelector('.flow').textContent)");
    assert.equal(await all(".areas > a", "hash"), ["#/now", "#/settings"]);
    assert.equal([await english(), await all("a[href='#/accounts']", "hash")], [null, []]);
    await tab.page.route("**/page/v1/bills", (route) => route.fulfill({ json: BILLS }));
    const recovery = { lacksBackupCode: true, lacksSpareKey: true, treasury: null };
    await tab.page.route("**/page/v1/recovery", (route) => route.fulfill({ json: recovery }));
    await tab.press("Konto", ".tabs a");
    await shows(tab, "DE89 3704", "12,34");
    tell({ ...NAMED, health, voters: { total: 4, quorum: 3, connected: 2 } });
    await shows(tab, "Ein Zähler liefert keine Messwerte");
    for (const screen of ["Verlauf", "Nachbarn", "Konto", "Daten", "Status"]) {
      await tab.press(screen, ".tabs a");
      await tab.waitsFor("document.querySelector('main section, .bars, .parts') !== null");
      assert.is(await english(), null, screen);
    }
    await shows(
      tab,
      "Nicht erreichbar: Oak 3 und Oak 1 Sonnenhaus.",
      "Betroffen: Verbrauchszähler.",
      "noch keinen eigenen Sicherungscode",
      "Die Gemeinschaft hat keinen Ersatzschlüssel",
    );
    assert.equal(await all(".parts .bad h2", "innerText"), [
      "Ein Zähler liefert keine Messwerte",
      "Zu wenige Nachbarn sind online",
    ]);
    assert.equal(await all(".parts a:not([target])", "hash"), ["#/meters", "#/admin/recovery", "#/updates"]);
    assert.is(((await all(".parts a[target]", "hash")) as string[])[0], "#METER_UNREADABLE");
    await tab.press("Technische Details", ".bad + .bad summary");
    await shows(tab, "Als Folge: Die Abrechnung ist unterbrochen", "LEDGER_STANDS");
    assert.ok(await english(), "the check finds the English of the details");
  };
  const first = { ...NAMED, meters: [{ ...SOLAR, role: "consumption" as const, activePowerW: 2_000 }] };
  const day = fakeDay({ consumed: 500, fromNeighbours: 500 });
  await withFakeHome(browser, { look: SMALL_PHONE, language: "de-DE", isOwner: true, first, ...day, act });
});

for (const [language, title] of [
  ["en-GB", "Your home has left the street"],
  ["de-DE", "Ihr Haushalt hat die Gemeinschaft verlassen"],
] as const)
  test(`a home that has left is told so on every screen, and nothing about its street (${language})`, async () => {
    const act = async (tab: Tab) => {
      const homes = { hasLeft: true, displayNames: {} };
      await tab.page.route("**/admin/homes", (route) => route.fulfill({ json: homes }));
      const screens = {
        now: ".figure",
        history: ".bars",
        neighbours: ".head:last-child",
        money: "section",
        data: "section",
        health: ".parts li",
        admin: ".lead",
        "admin/invite": ".lead",
      };
      for (const [screen, part] of Object.entries(screens)) {
        // Without the reload, the previous screen could satisfy the waits.
        await tab.evaluate(`location.hash = "#/${screen}"`);
        await tab.page.reload();
        await tab.waitsFor(`document.querySelector("main ${part}") !== null`);
        await shows(tab, title);
        const text = await tab.evaluate("document.querySelector('main').innerText");
        assert.is(text.split(title).length, 2, screen);
        assert.not.match(
          text,
          /online|offline|\bDSO\b|catches up|of \d+ gateways|von \d+ Gateways|Invite|einladen/i,
          screen,
        );
      }
    };
    const { first } = fakeStreet(4, 3);
    const health = healthWith(["warning", "MEMBERSHIP_ENDED"]);
    const home = { look: SMALL_PHONE, language, isOwner: true, agent: {}, figures: FIGURES, act };
    await withFakeHome(browser, { ...home, first: { ...first, health } });
  });

test("a German CSV has German values, and a month's file is named after the month", async () => {
  const lines = [
    { ...LINE, kind: "payment", counterparty: null, reason: "2027-01-31, returned" },
    { ...LINE, kind: "payment", counterparty: null, reason: "Rückzahlung" },
    { ...LINE, counterparty: "oak-2", cause: "own-reading" },
  ].map((line, at) => ({ ...line, reference: `1-1-t${at}` }));
  const figures = { ...FIGURES, lines: async () => ({ before: null, lines }) } as never;
  const act = (tab: Tab) =>
    withTemporaryDirectory(async (directory) => {
      await tab.evaluate("location.hash = '#/money/month'");
      await tab.press("CSV herunterladen");
      const path = await tab.saveDownload(directory);
      const rows = (await readFile(path, "utf8"))
        .trim()
        .split(/\r?\n/)
        .slice(1)
        .map((row) => row.split(";"));
      assert.match(basename(path), /^edso-\d{4}-\d\d\.csv$/);
      assert.equal(
        rows.map((row) => [row[2], row[3], row.at(-1)]),
        [
          ["Verkauf an Nachbarn", "oak-2", "Ihr verspäteter Messwert"],
          ["Zahlung", "Rückzahlung", ""],
          ["Zahlung", "31.01.2027, Rückbuchung", ""],
        ],
      );
    });
  await withFakeHome(browser, { look: SMALL_PHONE, language: "de-DE", first: {}, agent: {}, figures, act });
});

test("an entry for a gap shows no closing reading, because the meter may have been replaced", async () => {
  const late = { from: RUNNING - 4, to: RUNNING, rule: "no-prices", parts: [], nettedWh: 0, excludedWh: 0 };
  const proof = (cause: string) => ({
    line: { ...LINE, reference: "1-1-c0", kind: "correction", counterparty: null, late: { ...late, cause } },
    meters: [{ role: "consumption", startWh: [11_000], endWh: [18_500] }],
    publicKeys: [],
  });
  const act = async (tab: Tab) => {
    await tab.page.route("**/proofs/*", (route) =>
      route.fulfill({ json: proof(route.request().url().split("/").at(-1)!) }),
    );
    await tab.evaluate("location.hash = '#/why/reported-late'");
    await shows(tab, "18.500", "your meters’ displays");
    await tab.evaluate("location.hash = '#/why/gap'");
    await shows(tab, "both the old and the new meter", "7.500");
    assert.not.match(await tab.evaluate("document.body.innerText"), /18\.500|displays/);
  };
  await withHome({}, "en-GB", act);
});

test("a day of 25 hours with negative prices has every hour in the chart and its table, in German", async () => {
  const midnight = Date.parse("2027-10-30T22:00Z") / 900_000;
  const steps = Array.from({ length: 196 }, (_, at) => ({
    from: midnight + at,
    to: midnight + at + 1,
    policyVersion: 2,
    trade: String(10_000 * (Math.floor(at / 4) - 5)),
    supplierSells: "320000",
    supplierBuys: "-60000",
    fee: "0",
  }));
  const tariff = async (): Promise<TariffView> => ({ ...TARIFF, currency: "EUR", steps });
  const act = async (tab: Tab) => {
    await tab.press("Als Tabelle");
    await shows(tab, "−0,02\u00a0€", "Aktueller Preis");
    const hours = await tab.evaluate(
      "[...document.querySelectorAll('.hours tbody th')].map((one) => one.innerText)",
    );
    assert.equal([hours.length, hours[2], hours[3]], [25, "02:00 MESZ–02:00 MEZ", "02:00 MEZ–03:00 MEZ"]);
    await tab.press("Morgen");
    await tab.evaluate(
      "document.querySelector('.prices').dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight' }))",
    );
    assert.is(
      await tab.evaluate("document.querySelector('.prices').ariaValueText"),
      "00:00–01:00, Unter Nachbarn 0,20\u00a0€, Netzbezug 0,32\u00a0€, Netzeinspeisung −0,06\u00a0€",
    );
    assert.not.match(await tab.evaluate("document.body.innerText"), /Einheiten|Ersparnis/);
  };
  await withHome({ now: "2027-10-31T11:00:00.000Z" }, "de-DE", act, { tariff });
});

for (const [sharing, language, now, money] of [
  [
    "unregistered",
    "en-GB",
    ["Would save", "so you saved nothing", "saves no money"],
    ["What you would save", "Balance if registered"],
  ],
  ["unregistered", "de-DE", ["Mögliche Ersparnis", "nichts gespart"], ["Kontostand, falls registriert"]],
  ["registered", "en-GB", ["Saved", "These figures are estimates"], ["Estimated balance", "€0.23", "€0.32"]],
] as const)
  test(`a street that is ${sharing} is told what its amounts mean (${language})`, async () => {
    const saving = sharing === "registered" ? { saved: "90000" } : { saved: "0", wouldSave: "90000" };
    const offLedger = { alone: "-320000", networkCharge: "-30000", ...saving };
    const hour = {
      intervals: 4,
      missing: 0,
      energyWh: { fromNeighbours: 1_000 },
      coins: { bought: "-200000" },
      offLedger,
    };
    const empty = { intervals: 0, missing: 0, energyWh: {}, coins: {} };
    const sums: HouseholdApi["sums"] = async (edges) => ({
      ...(await FIGURES.sums(edges)),
      periods: edges.slice(1).map((_, at) => (at === 0 ? hour : empty)),
    });
    const prices = { trade: "200000", supplierSells: "320000", supplierBuys: "80000", fee: "0" };
    const steps = [{ from: RUNNING - 96, to: RUNNING + 192, policyVersion: 1, ...prices }];
    const terms = { currency: "EUR", supplierPaidBy: "homes", sharing, networkCharge: "30000", steps };
    const act = async (tab: Tab) => {
      await shows(tab, ...now);
      await tab.evaluate("location.hash = '#/money'");
      await shows(tab, ...money);
      const text = String(await tab.evaluate("document.body.innerText"));
      assert.match(text, /0[.,]09/);
      assert.is(text.includes("Saved by sharing"), sharing === "registered");
    };
    const agent = { tariff: async () => ({ ...TARIFF, ...terms }) };
    await withFakeHome(browser, {
      look: SMALL_PHONE,
      language,
      first: {},
      agent,
      figures: { ...FIGURES, sums },
      act,
    });
  });

test("the reset leads a home that has left to its bills, and to a year's statement in one file", async () => {
  const limits: unknown[] = [];
  const lines: HouseholdApi["lines"] = (asked) => {
    limits.push(asked.limit);
    return FIGURES.lines(asked);
  };
  const act = async (tab: Tab) => {
    const preview = { name: "oak-1", obstacle: null, doubts: [], unsentReadings: 0 };
    await tab.page.route("**/v1/admin/reset", (route) => route.fulfill({ json: preview }));
    await tab.page.route("**/page/v1/bills", (route) => route.fulfill({ json: BILLS }));
    await tab.evaluate('location.hash = "#/admin/reset"');
    await tab.press("Download your");
    assert.is(await tab.evaluate("location.hash"), "#/money/year");
    await tab.waitsFor("document.querySelector('.own-bills a[download]') !== null");

    await tab.press("Download CSV");
    await withTemporaryDirectory(async (directory) => {
      const file = await tab.saveDownload(directory);
      assert.match(basename(file), /^edso-\d{4}\.csv$/);
      assert.is((await readFile(file, "utf8")).match(/^1-1-t\d,/gm)?.length, 3);
    });
    assert.equal(limits, [1_000]);
  };
  const first = { health: healthWith(["warning", "MEMBERSHIP_ENDED"]) };
  const home = { first, agent: {}, figures: { ...FIGURES, lines }, act };
  await withFakeHome(browser, { look: SMALL_PHONE, language: "en-GB", isOwner: true, ...home });
});

test.run();

async function shows(tab: Tab, ...texts: readonly string[]): Promise<void> {
  for (const text of texts) await tab.sees(text);
  assert.equal(await pageFlaws(tab), [], texts[0]);
}

/** Returns the tab after its gateway has stopped. */
function withHome(
  first: Partial<StatusView>,
  language: string,
  act: FakeHome["act"],
  agent: FakeHome["agent"] = {},
): Promise<Tab> {
  return withFakeHome(browser, { look: SMALL_PHONE, language, first, agent, figures: FIGURES, act });
}
