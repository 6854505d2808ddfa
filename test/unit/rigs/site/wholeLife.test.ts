/** Three days of a site pass the whole-life test, and each of its checks notices a wrong figure. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { drawPlan } from "../../../rigs/life/site/plan.ts";
import type { Books, Line, Records, Sighting } from "../../../rigs/life/site/records.ts";
import { violationsOf } from "../../../rigs/life/site/siteLife.ts";
import { runPlan } from "../../../rigs/life/site/siteRun.ts";
import { DAY_MS, HOUR_MS } from "../../../rigs/life/site/time.ts";

const test = suite("the whole life of a site");
const plan = drawPlan(965, 3);
const { truth, records } = await runPlan(plan);
const { books, sightings } = records;

const withBooks = (changes: Partial<Books>): Records => ({ ...records, books: { ...books, ...changes } });
const raised = <Key>(map: ReadonlyMap<Key, number>, key: Key) =>
  new Map(map).set(key, (map.get(key) ?? 0) + 1);

/** Replaces the tenants' line with the most energy, among the late or the timely ones. */
function withLine(isLate: boolean, change: (line: Line) => Partial<Line> | null): Records {
  const [line] = books.lines
    .filter((one) => one.tenant !== 0 && (isLate ? one.lateSpan !== null : truth.isAllRead(one)))
    .sort((one, other) => other.wh - one.wh);
  const changes = change(line!);
  const others = books.lines.filter((one) => one !== line);
  return withBooks({ lines: changes === null ? others : [...others, { ...line!, ...changes }] });
}

/** Changes the last sighting, which is shortly after midnight. */
function withSighting(change: (last: Sighting) => Partial<Sighting>): Records {
  const last = sightings.at(-1)!;
  return { ...records, sightings: [...sightings, { ...last, ...change(last) }] };
}

function withSupplierCost(isOutage: boolean, extra: number): Records {
  const isPicked = (one: Books["supplier"][number]) =>
    isOutage ? one.toMs - one.fromMs > HOUR_MS && !truth.isMisdated(one) : one.toMs === plan.endMs;
  const line = books.supplier.find(isPicked)!;
  return withBooks({ supplier: [...books.supplier, { ...line, wh: 0, cost: extra }] });
}

const WRONG_FIGURES: Record<string, () => Records> = {
  "point-energy": () => withLine(false, ({ wh }) => ({ wh: wh + 300 })),
  "tenancy-energy": () => withLine(true, () => ({ tenant: 0 })),
  coverage: () => withLine(false, () => null),
  "settled-in-time": () => withLine(false, (line) => ({ lateSpan: line })),
  losses: () => withLine(false, () => ({ lossWh: 2_000 })),
  "supplier-energy": () =>
    withBooks({ supplier: [...books.supplier, { ...books.supplier.at(-1)!, wh: 1_000 }] }),
  price: () => withLine(false, ({ cost }) => ({ cost: 2 * cost })),
  "late-price": () => withLine(true, () => ({ cost: 0 })),
  "paid-for-silence": () => withLine(true, () => ({ cost: -1_000 })),
  "supplier-price": () => withSupplierCost(false, 300_000),
  "house-silence": () => withSupplierCost(true, -3_000_000),
  "standing-charge": () => withBooks({ standing: raised(books.standing, 1) }),
  balance: () => withBooks({ balances: raised(books.balances, 1) }),
  "unheld-account": () => withBooks({ otherBalances: raised(books.otherBalances, "main") }),
  "ledger-ahead": () => withSighting(({ atMs }) => ({ closedUntilMs: atMs + 1 })),
  "ledger-stalled": () => withSighting(({ atMs }) => ({ closedUntilMs: atMs - HOUR_MS })),
  pruning: () => withSighting(({ atMs }) => ({ prunedUntilMs: atMs - 9 * DAY_MS })),
  cut: () => withSighting(() => ({ cut: ["flat-1"] })),
};

test("has no violation through power cuts, wrong clocks, silences, a swap and a move", () => {
  const kinds = new Set(plan.incidents.map(({ kind }) => kind));
  assert.equal([...kinds].sort(), ["move", "power-cut", "silence", "swap", "wrong-clock"]);
  assert.equal(violationsOf(truth, records), []);
});

for (const [name, planted] of Object.entries(WRONG_FIGURES))
  test(`notices a wrong figure with the check ${name}`, () => {
    assert.ok(violationsOf(truth, planted()).some(({ check }) => check === name));
  });

test.run();
