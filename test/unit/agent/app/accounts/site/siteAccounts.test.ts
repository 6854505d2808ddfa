/** How a site's accounts are built and queried, and how typed values are checked against them. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import {
  ALL_TIME,
  accountsOf,
  daysIn,
  localText,
  pointName,
  settledPart,
  siteAccountsOf,
  staysIn,
  summariesIn,
  withSteps,
} from "../../../../../../agent/app/accounts/site/siteAccounts.ts";
import {
  intervalOf,
  knownAccount,
  parseTenantText,
  settledWhole,
} from "../../../../../../agent/app/accounts/site/typedValues.ts";
import {
  FLAT_1,
  FLAT_2,
  HOUR_MS,
  hourAt,
  inventedSite,
  posting,
  summary,
  tenancy,
} from "../../../../../support/accounts/inventedSite.ts";
import { failsWith } from "../../../../../support/base/failure.ts";

const spans = (periods) => periods.map(({ from, to }) => `${from}..${to}`).join(" ");
const built = (...summaries) => siteAccountsOf({ context: { genesis: {} } }, {}, summaries);
const openingOf = (names, tenancies = []) => ({ points: names.map((name) => ({ name })), tenancies });

test("the accounts go back to the start only if the first summary opens without metering points", async () => {
  const events = [{ kind: "listing", points: [{ name: "flat-2" }] }];
  const later = built(summary(24, 48, { opening: openingOf(["flat-1"]) }), summary(48, 72, { events }));
  assert.equal([later.since, [...later.points.keys()]], [24, [FLAT_1, FLAT_2]]);
  assert.equal(later.events[0], { kind: "listing", height: 0, at: 0, points: [{ name: "flat-1" }] });
  assert.equal([pointName(later, FLAT_2), pointName(later, "unknown")], ["flat-2", "unknown"]);
  assert.is(built(summary(24, 48, { opening: openingOf([]) })).since, 0);
  await failsWith(() => built(), "BOOKS_GONE");
  await failsWith(() => built(summary(24, 48)), "BOOKS_GONE");
});

test("a move from before the accounts begin takes effect from its block, and its postings become transfers", () => {
  const move = (sequence, from) => ({
    kind: "tenancy",
    ...tenancy(FLAT_1, "0002", from),
    sequence,
    takenAt: 30,
  });
  const booked = (sequence, reason) => ({ ...posting(reason, "0002", "house", 1, 30), sequence });
  const events = [
    move(1, 23),
    move(1, 40),
    booked(1, "move"),
    booked(1, "payment"),
    move(2, 24),
    booked(2, "move"),
  ];
  const opening = openingOf(["flat-1"], [tenancy(FLAT_1, "0001", 5)]);
  const accounts = built(summary(24, 48, { opening, events }));
  assert.equal(
    accounts.tenancies.map(({ from }) => from),
    [5, 24, 30, 40],
  );
  assert.equal(
    accounts.events.flatMap(({ reason }) => reason ?? []),
    ["other", "payment", "move"],
  );
});

test("steps that wait for a block count as events of the next block", () => {
  const move = tenancy(FLAT_1, "0001", 7);
  const { events, tenancies } = withSteps(inventedSite(), [{ kind: "tenancy", ...move }]);
  assert.equal(events, [{ kind: "tenancy", ...move, height: 51, takenAt: 100, sequence: 0 }]);
  assert.equal(tenancies, [move]);
});

test("a merged summary is decoded only where a period or a move cuts it, or where days are wanted", () => {
  const merged = summary(0, 72, { days: () => [summary(0, 24), summary(24, 48), summary(48, 72)] });
  const site = (...starts) =>
    inventedSite({
      summaries: [merged, summary(72, 96)],
      tenancies: starts.map((at) => tenancy(FLAT_1, "0001", at)),
    });
  assert.is(spans(summariesIn(site(0, 72, 80), ALL_TIME)), "0..72 72..96");
  assert.is(spans(summariesIn(site(24), { from: 0, to: 72 })), "0..24 24..48 48..72");
  assert.is(spans(summariesIn(site(), { from: 0, to: 48 })), "0..24 24..48");
  assert.is(spans(summariesIn(site(), { from: 48, to: 96 })), "48..72 72..96");
  assert.is(spans(daysIn(site(), { from: 0, to: 72 })), "0..24 24..48 48..72");
  const outside = (from, to) => summary(from, to, { days: () => assert.unreachable("decoded") });
  const summaries = [outside(0, 24), summary(24, 48), outside(48, 72)];
  assert.is(spans(daysIn({ summaries }, { from: 24, to: 48 })), "24..48");
});

test("a stay lasts until another account has the flat, and is clipped to the period", () => {
  const tenancies = [
    tenancy(FLAT_1, "0001", 10),
    tenancy(FLAT_1, "0001", 15),
    tenancy(FLAT_1, "house", 20),
    tenancy(FLAT_1, "0002", 30),
    tenancy(FLAT_2, "0002", 5),
    tenancy(FLAT_2, "0002", 35),
  ];
  const stays = (from, to) => staysIn({ tenancies }, { from, to });
  assert.equal(stays(0, 40), [
    { point: FLAT_1, account: "0001", from: 10, to: 20 },
    { point: FLAT_1, account: "0002", from: 30, to: 40 },
    { point: FLAT_2, account: "0002", from: 5, to: 40 },
  ]);
  assert.equal([spans(stays(12, 18)), spans(stays(20, 30))], ["12..18 12..18", "20..30"]);
});

test("an account exists if it has a tenancy, a bill or a balance", async () => {
  const siteAccounts = inventedSite({
    tenancies: [tenancy(FLAT_1, "10000", 0), tenancy(FLAT_1, "house", 5), tenancy(FLAT_2, "0002", 0)],
    events: [{ kind: "bill", account: "9999" }],
    state: { money: { accounts: new Map(["0002", "supplier", "0001"].map((account) => [account, 1n])) } },
  });
  assert.equal(accountsOf(siteAccounts), ["0001", "0002", "9999", "10000", "house"]);
  assert.is(knownAccount({ siteAccounts }, "2"), "0002");
  for (const text of ["3", "supplier"])
    await failsWith(() => knownAccount({ siteAccounts }, text), "ACCOUNT_UNKNOWN");
});

test("a period can be billed if it ends within the settled time", async () => {
  const site = inventedSite({ summaries: [summary(24, 48), summary(48, 100)] });
  const parts = [
    [site, ALL_TIME],
    [site, { from: 30, to: 40 }],
    [inventedSite(), ALL_TIME],
  ];
  assert.is(spans(parts.map((asked) => settledPart(...asked))), "24..100 30..40 0..100");
  for (const to of [25, 100]) assert.equal(settledWhole(site, { from: 0, to }), { from: 0, to });
  for (const to of [24, 101]) {
    const { detail } = await failsWith(() => settledWhole(site, { from: 0, to }), "BILL_NOT_SETTLED");
    assert.match(detail.why, /from 1970-01-02 to 1970-01-05 04:00$/);
  }
});

test("a typed time must start an interval, and lie at most three years ahead", () => {
  const now = hourAt("2027-03-01");
  const site = inventedSite({ state: { nextInterval: now } });
  const read = (text) => intervalOf(site, text, now * HOUR_MS);
  const latest = now + 3 * 366 * 24;
  const accepted = { "2027-03": now, yesterday: now - 24, "2027-03-01 06:00": now + 6, "1970-01-01": 0 };
  for (const [text, value] of Object.entries(accepted)) assert.equal(read(text), { value }, text);
  assert.equal(read(localText(site, latest)), { value: latest });
  for (const text of [localText(site, latest + 1), "1970-01-01T00:00+01:00"])
    assert.match(read(text).message, "too far");
  assert.equal(read("2027-03-01 06:10"), {
    message: "no interval starts at 2027-03-01 06:10",
    fix: "use 2027-03-01 07:00",
  });
  assert.match(read("2027-03-01 25:00").message, "not a valid time");
});

test("a day or a month whose midnight lies within an interval begins with the next interval", () => {
  const now = hourAt("2027-03-01");
  const time = { instantOf: () => (now - 5.5) * HOUR_MS };
  const site = inventedSite({ time, state: { nextInterval: now } });
  for (const text of ["2027-03", "2027-03-01"]) assert.equal(intervalOf(site, text, 0), { value: now - 5 });
});

test("a tenant's text becomes one line of at most 160 characters", () => {
  assert.equal(parseTenantText(" Jo\u0308rg  Meier \n Ulm "), { value: "Jörg Meier, Ulm" });
  assert.match(parseTenantText("x".repeat(161)).message, "too long");
});

test.run();
