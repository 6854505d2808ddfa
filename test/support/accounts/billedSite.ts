/** The daily summaries, events and issued bills of a site in 2027, for tests that need no ledger. An interval is an hour. */
import { billLostError } from "../../../agent/app/accounts/bills/billFiles.ts";
import { issuedSeries } from "../../../agent/app/accounts/bills/issuedSeries.ts";
import { siteAccountsOf } from "../../../agent/app/accounts/site/siteAccounts.ts";
import { sumOf } from "../../../agent/app/accounts/site/tally.ts";
import { meteringPointIdOf as idOf } from "../../../agent/core/membership/meteringPoints.ts";
import { holderAt, withTenancy } from "../../../agent/core/site/tenancy.ts";
import { LocalTime } from "../../../agent/input/localTime.ts";

export const HOUR_MS = 3_600_000;

const KEYS = { gridAdminKey: "", regulatorKey: "", seed: "", members: [], contracts: [], policies: [] };
const TERMS = { intervalMs: HOUR_MS, firstInterval: 0, timeLapse: 1, mode: "connected", termMax: 1 };
const GENESIS = { microgridId: "elm-house", ...TERMS, ...KEYS };
const KINDS = { main: "main", roof: "plant", stairs: "common" };
const ROLES = { main: "grid", roof: "generation" };
const POINTS = ["main", "flat-10", "flat-1", "flat-2", "roof", "stairs"].map((name) => ({
  name,
  kind: KINDS[name] ?? "flat",
  meters: [{ serial: name.toUpperCase(), role: ROLES[name] ?? "consumption" }],
}));

/** Returns an interval in UTC. Day 1 is 1 January 2027. */
export const at = (day, hour = 0) => Date.UTC(2027, 0, day, hour) / HOUR_MS;
export const days = (first, last = first) => ({ from: at(first), to: at(last + 1) });

/** The cents are positive for a charge. */
export const sum = (wh, cents = 0) => ({ wh: BigInt(wh), amount: BigInt(Math.round(-cents * 10_000)) });

export function move(name, account, from, more = {}) {
  return { kind: "tenancy", point: idOf(name), account, from, register: null, ...more };
}

export function posting(reason, from, to, cents, interval) {
  return { kind: "book", reason, from, to, amount: BigInt(cents * 10_000), at: interval, height: 3 };
}

/** Returns late energy of the first flat, for an outage of one day. */
export function lateEnergy(day, wh, cents, more = {}) {
  const event = { kind: "late", point: idOf("flat-1"), against: "supplier", start: [], end: [], height: 3 };
  return { ...event, ...days(day), ...sum(wh, cents), ...more };
}

/**
 * Returns a site's accounts at height 10. Unless `moves` says otherwise, account 0001 has always had flat 1, and
 * account 0002 flat 2.
 *
 * @param summaries each has its period, and in `used` the sums, `prices` and `runs` of the metering points by name
 */
export function siteOf(summaries, { events = [], moves = null, timeZone = "UTC", state = {} } = {}) {
  const tenancies = (moves ?? [move("flat-1", "0001", 0), move("flat-2", "0002", 0)]).reduce(withTenancy, []);
  const [first, ...others] = summaries.map((one) => summaryOf(one, tenancies));
  const head = { height: 10, head: "head", nextInterval: summaries.at(-1).to, pendingChange: null };
  return siteAccountsOf(
    { context: { genesis: GENESIS }, time: new LocalTime(timeZone) },
    {
      ...head,
      members: new Map(POINTS.map(({ name }) => [idOf(name), { coverage: { gaps: [] } }])),
      money: { accounts: new Map() },
      roster: { points: POINTS },
      ...state,
    },
    [{ ...first, events, opening: { balances: [], tenancies, points: POINTS } }, ...others],
  );
}

/** Returns the ledger of a site that has only its daily summaries left. */
export function prunedLedger({ genesis, state }) {
  const head = { ...state, policies: [] };
  return { context: { genesis }, base: head, head };
}

/** Returns issued bills that are read from memory. The files of the numbers in `lost` are missing. */
export function seriesOf(bills, lost = []) {
  const entries = bills.map(({ number, account, corrects, figures }) => {
    return { number, account, corrects, from: figures.fromMs / HOUR_MS, to: figures.toMs / HOUR_MS };
  });
  const find = ({ number }) => bills.find((bill) => bill.number === number && !lost.includes(number)) ?? null;
  return {
    ...issuedSeries("", entries, HOUR_MS),
    load: async (entry) => find(entry),
    recent: async (own) => (own.every(find) ? own.map(find) : Promise.reject(billLostError(own.at(-1)))),
  };
}

function summaryOf({ used = {}, posted: named = {}, ...more }, tenancies) {
  const tallies = {};
  const charged = {};
  const posted = { ...named };
  for (const [name, { prices, runs = [], ...sums }] of Object.entries(used)) {
    const point = idOf(name);
    const { amount } = sumOf(Object.values(sums));
    const standing = sums.standing?.amount ?? 0n;
    const holder = holderAt(tenancies, point, more.from);
    tallies[point] = { sums, prices, runs };
    charged[point] = [amount, standing];
    posted[holder] = (posted[holder] ?? 0n) + amount;
    posted.house = (posted.house ?? 0n) - standing;
  }
  return { first: 1, last: 2, carry: null, events: [], charged, posted, tallies: () => tallies, ...more };
}
