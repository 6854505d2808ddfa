/** How energy, charges and payments are assigned to a site's accounts, and which balances follow from them. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import {
  balancesBefore,
  bookingOf,
  ledgerBalances,
  moveBookings,
} from "../../../../../../agent/app/accounts/site/balances.ts";
import { sumOfKinds, usageOf } from "../../../../../../agent/app/accounts/site/usage.ts";
import { LocalTime } from "../../../../../../agent/input/localTime.ts";
import {
  FLAT_1,
  FLAT_2,
  hourAt,
  inventedSite,
  MAIN,
  outage,
  posting,
  sum,
  summary,
  tenancy,
} from "../../../../../support/accounts/inventedSite.ts";

const TENANCIES = [tenancy(FLAT_1, "0001", 0), tenancy(FLAT_1, "0002", 24, 130n)];
const DAYS = { from: 0, to: 48 };

const nonZero = (balances) => Object.fromEntries([...balances].filter(([, amount]) => amount !== 0n));
const itemsOf = (usage, account) =>
  usage.of(account).items.map(({ kind, wh, amount }) => `${kind} ${wh} ${amount}`);
const usageWith = (events, period = DAYS) => usageOf(inventedSite({ tenancies: TENANCIES, events }), period);

/** The ledger has charged account 1 for both days, and knew nothing of the move. */
const lateMove = (...events) =>
  inventedSite({
    balances: [["0001", 500n]],
    tenancies: TENANCIES,
    events,
    summaries: [
      summary(0, 24, {
        charged: { [FLAT_1]: [-30n, -4n] },
        posted: { "0001": -30n, house: 4n, supplier: 26n },
      }),
      summary(24, 48, {
        charged: { [FLAT_1]: [-50n, -4n] },
        posted: { "0001": -50n, house: 4n, fees: undefined },
      }),
    ],
  });

test("the ledger's balances follow the postings, and the true balances follow the tenants", () => {
  const site = lateMove(posting("payment", "cash", "0001", 7, 24), posting("move", "house", "0001", 50, 1));
  assert.equal(nonZero(ledgerBalances(site)), { "0001": 477n, house: -42n, supplier: 26n });
  assert.equal(nonZero(balancesBefore(site, 24)), { "0001": 470n, house: 4n });
  assert.equal(nonZero(balancesBefore(site, 48)), { "0001": 477n, "0002": -50n, house: 8n });
});

test("a late move is corrected through the house, and only once", () => {
  const corrections = [posting("move", "house", "0001", 50, 100), posting("move", "0002", "house", 50, 100)];
  assert.equal(moveBookings(lateMove()), corrections);
  assert.equal(moveBookings(lateMove(...corrections)), []);
  const strayCharge = inventedSite({ summaries: [summary(0, 24, { posted: { "0003": -1n } })] });
  assert.equal(moveBookings(strayCharge), [posting("move", "house", "0003", 1, 100)]);
});

test("nothing is posted for a zero amount, or from an account to itself", () => {
  assert.equal(bookingOf("other", ["0001", "house"], 0n, 5), []);
  assert.equal(bookingOf("other", ["house", "house"], 3n, 5), []);
});

test("each tenant's share of late energy counts from the share's last interval", () => {
  const before = (to, more) =>
    nonZero(balancesBefore(inventedSite({ tenancies: TENANCIES, events: [outage(20, 30, more)] }), to));
  assert.equal(
    [before(23), before(24), before(30)],
    [{}, { "0001": -300n }, { "0001": -300n, "0002": -700n }],
  );
  assert.equal(before(24, { against: "house" }), { "0001": -300n, house: 300n });
  assert.equal(before(30, { point: "a household" }), {});
});

test("a day's totals go to the holder of each point, and its standing charges to the house", () => {
  const run = { from: 25, to: 48, start: [1n], end: [6n] };
  const prices = { 6: sum(5, -30) };
  const tallies = {
    [FLAT_1]: {
      sums: { local: sum(5, -30), standing: sum(0, -4) },
      runs: [run],
      prices: { local: prices },
      standingIntervals: 20,
    },
    [FLAT_2]: { sums: { supplier: sum(2, -9) } },
  };
  const summaries = [lateMove().summaries[0], summary(24, 48, { tallies, posted: { supplier: 9n } })];
  const usage = usageOf(inventedSite({ tenancies: TENANCIES, summaries }), { from: 24, to: 48 });
  const day = { at: 24, point: FLAT_1, first: 25, last: 48, intervals: 20 };
  assert.equal(usage.of("0002"), {
    items: [
      { ...day, kind: "local", ...sum(5, -30), prices },
      { ...day, kind: "standing", ...sum(0, -4), prices: undefined },
    ],
    runs: [{ ...run, point: FLAT_1, since: 25 }],
  });
  assert.equal(
    ["0001", "house", "supplier", "fees"].map((account) => itemsOf(usage, account)),
    [[], ["supplier 2 -9", "standing 0 4"], ["other 0 9"], ["other 0 0"]],
  );
  assert.equal([usage.of("house").items[0].intervals, usage.opening.get("0001")], [24, -30n]);
  assert.equal(sumOfKinds(usage.of("0002").items, "local", "late"), sum(5, -30));
});

test("usage is listed by day, unless months are asked for", () => {
  const site = inventedSite({
    summaries: [summary(0, 48, { days: () => [summary(0, 24), summary(24, 48)] })],
  });
  const starts = (unit) =>
    usageOf(site, DAYS, unit)
      .of("house")
      .items.map(({ at }) => at);
  assert.equal([starts(), starts("month")], [[0, 24], [0]]);
});

test("late energy is divided at a move, and only an undivided share keeps its sold part", () => {
  const sold = sum(-1, 2);
  const usage = usageWith([outage(20, 30, { sold }), outage(40, 44, { sold })]);
  assert.equal(itemsOf(usage, "0001"), ["late 30 -300", "metered 30 0"]);
  assert.equal(itemsOf(usage, "supplier"), ["late -30 300", "late -70 700", "late -100 1000"]);
  assert.equal(usage.of("0002").runs[0], {
    point: FLAT_1,
    since: 20,
    from: 24,
    to: 30,
    start: [130n],
    end: [200n],
  });
  const pricesOf = (of, account) =>
    of(account)
      .items.filter(({ kind }) => kind === "late")
      .map(({ prices }) => prices);
  assert.equal(
    [pricesOf(usage.of, "0001"), pricesOf(usage.of, "0002")],
    [[undefined], [undefined, { sold }]],
  );
  assert.equal(pricesOf(usageWith([outage(40, 44)]).of, "0002"), [undefined]);
});

test("the other side of late energy depends on its counterparty and on its metering point", () => {
  for (const [more, account, items] of [
    [{}, "house", []],
    [{ against: "house" }, "house", ["late -100 1000", "gap -100 0"]],
    [{ against: "quarantined" }, "quarantined", []],
    [{ point: MAIN }, "house", ["late 100 -1000", "gap 100 0"]],
    [{ point: "a household" }, "house", []],
  ])
    assert.equal(itemsOf(usageWith([outage(2, 4, more)]), account), items, JSON.stringify(more));
});

test("postings count in the period of their date, and corrections for moves do not count", () => {
  const usage = usageWith([
    posting("payment", "cash", "0001", 7, 0),
    posting("other", "0001", "house", 2, 47),
    posting("payment", "cash", "0001", 8, 48),
    posting("move", "house", "0001", 9, 5),
  ]);
  assert.equal(
    [itemsOf(usage, "0001"), itemsOf(usage, "house")],
    [["payment 0 7", "transfer 0 -2"], ["transfer 0 2"]],
  );
});

test("a tariff posting is a standing charge only in the first interval of a day on which the clocks change", () => {
  const midnight = hourAt("2027-03-27 23:00");
  const dated = [
    ["tariff", 0],
    ["tariff", 1],
    ["tariff", -24],
    ["supplier", 0],
  ];
  const events = dated.map(([reason, hours]) => posting(reason, "0001", "house", 1, midnight + hours));
  const site = inventedSite({ time: new LocalTime("Europe/Berlin"), events });
  const { items } = usageOf(site, { from: 0, to: midnight + 48 }).of("0001");
  assert.equal(
    items.map(({ kind }) => kind),
    ["standing", "tariff", "tariff", "difference"],
  );
});

test.run();
