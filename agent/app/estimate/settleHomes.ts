/**
 * Runs the street's market, or a grid operator's scheme, over the homes' past energy, and compares each home's
 * cost with its cost at the supplier's prices alone.
 */

import type { BalanceInput } from "../../core/market/balance.ts";
import { stepAt } from "../../core/market/policy.ts";
import { type MemberPosition, positionOf } from "../../core/market/position.ts";
import { policiesOver } from "../../core/market/runOn.ts";
import { costOf, type Settlement, settle, type Tariff, worthOf } from "../../core/market/settle.ts";
import { byMemberId, tieOrder } from "../../core/market/tieOrder.ts";
import { type Source, type TradedInterval, tradeInterval } from "../../core/market/tradeInterval.ts";
import { type MemberId, memberIdFromBytes } from "../../core/membership/address.ts";
import type { Policy } from "../../core/membership/policy.ts";
import { type IntervalIndex, intervalIndex, type Wh, wh } from "../../core/units.ts";
import { dateAt } from "../../input/calendar.ts";
import type { LocalTime } from "../../input/localTime.ts";
import { EstimateError } from "./estimateError.ts";
import type { Home } from "./meterData/homes.ts";
import { type Span, valueAt } from "./meterData/series.ts";
import {
  type HomeEnergy,
  type IntervalSettler,
  type Registration,
  schemeSettler,
} from "./settleUnderScheme.ts";
import { addTo, emptyTally, sumOf, type Tally } from "./tally.ts";

/** The intervals that are settled between two reports of progress. */
const BATCH_INTERVALS = 96;
const MILLI_WH_PER_WH = 1_000;
/** Converting a number to a `bigint` is slow, so the usual amounts of an interval are converted once. */
const USUAL_WH = Array.from({ length: 4_096 }, (_, amount) => wh(BigInt(amount)));
const ADDRESS_BYTES = 20;
/** A real street draws its seed at random. An estimate has none, so that its result can be repeated. */
const NO_SEED = new Uint8Array();

/** The street that the homes would have formed. */
export type Street = {
  readonly homes: readonly Home[];
  readonly period: Span;
  readonly intervalMs: number;
  readonly time: LocalTime;
  /** They must cover the period. */
  readonly policies: readonly Policy[];
  /** What a buyer pays the grid operator for each shared kWh, in micro-units. */
  readonly networkCharge: bigint;
  /** Null if the street's own market decides who shares. */
  readonly registration: Registration | null;
};

/** One home's sums, by local month. */
export type HomeTallies = { readonly home: Home; readonly months: Map<string, Tally>; readonly gaps: Span[] };

/** The sums of all homes by local day and by hour of the day, and the sums of each home. */
export type Tallies = {
  readonly days: Map<string, Tally>;
  readonly hours: Map<number, Tally>;
  readonly homes: readonly HomeTallies[];
};

type Member = {
  readonly member: MemberId;
  /** The index of the member's home. */
  readonly at: number;
  /** The fractions of a Wh that are carried to the next interval, as in a meter's counter. */
  readonly used: Carry;
  readonly made: Carry;
};

type Carry = { milliWh: number };

/** The sums of each home during one hour of a local day. No interval of an estimate is longer than an hour. */
type Hour = { readonly date: string; readonly hour: number; readonly own: readonly Tally[] };

/** Settles the period. It yields the number of finished intervals regularly, and returns the sums. */
export function* settleHomes(street: Street): Generator<number, Tallies> {
  const { period, intervalMs, time, registration } = street;
  const homes = street.homes.map((home): HomeTallies => ({ home, months: new Map(), gaps: [] }));
  const settler =
    registration === null
      ? marketSettler(street)
      : schemeSettler(street.homes, registration, street.networkCharge);
  const tallies: Tallies = { days: new Map(), hours: new Map(), homes };
  const deployed = street.policies.map((policy) => ({ policy }));
  let open: Hour | null = null;
  const settleOne = (interval: IntervalIndex, policy: Policy) => {
    const hour = Math.floor(time.at(interval * intervalMs).minuteOfDay / 60);
    if (open?.hour !== hour) {
      if (open !== null) addHour(tallies, open);
      open = { date: dateAt(time, interval * intervalMs), hour, own: homes.map(emptyTally) };
    }
    const energies = homes.map((home) => energyOf(home, interval));
    settler(energies, interval, policy, open.own);
  };
  for (let first = period.from; first < period.to; first += BATCH_INTERVALS) {
    const end = Math.min(first + BATCH_INTERVALS, period.to);
    for (const policy of policiesOver(deployed, intervalIndex(first), intervalIndex(end - 1), intervalMs))
      for (let interval = Math.max(first, policy.from); interval < Math.min(end, policy.to); interval += 1)
        settleOne(intervalIndex(interval), policy);
    yield end - period.from;
  }
  if (open !== null) addHour(tallies, open);
  return tallies;
}

function addHour({ days, hours, homes }: Tallies, { date, hour, own }: Hour): void {
  const all = sumOf(own);
  const month = date.slice(0, 7);
  addTo(days, date, all);
  addTo(hours, hour, all);
  homes.forEach(({ months }, at) => {
    addTo(months, month, own[at] ?? emptyTally());
  });
}

/** Takes a home's energy for an interval, and records a gap if it has none. */
function energyOf({ home, gaps }: HomeTallies, interval: number): HomeEnergy {
  const used = home.used === null ? 0 : valueAt(home.used, interval);
  const made = home.made === null ? 0 : valueAt(home.made, interval);
  if (!Number.isNaN(used + made)) return { used, made };
  const from = gaps.at(-1)?.to === interval ? (gaps.pop()?.from ?? interval) : interval;
  gaps.push({ from, to: interval + 1 });
  return null;
}

function marketSettler({ homes, networkCharge }: Street): IntervalSettler {
  // The order of the files must not decide who gets a leftover Wh.
  const names = homes.map(({ name }) => name).sort();
  const members = homes
    .map(
      ({ name }, at): Member => ({
        member: idOf(names.indexOf(name)),
        at,
        used: { milliWh: 0 },
        made: { milliWh: 0 },
      }),
    )
    .sort(byMemberId);
  const homeAt = new Map(members.map(({ member, at }) => [member, at]));
  const order = tieOrder(NO_SEED, [...homeAt.keys()]);
  return (energies, interval, policy, own) => {
    const tallyOf = (member: MemberId) => own[homeAt.get(member) ?? -1] ?? emptyTally();
    const step = stepAt(policy, interval);
    const input = inputOf(members, energies, order, interval, (at, position) =>
      addEnergy(own[at] ?? emptyTally(), position, step),
    );
    settleInterval(input, policy, networkCharge, tallyOf);
  };
}

/** The market identifies members by address. These addresses have no private key, and nothing is signed. */
function idOf(place: number): MemberId {
  const id = memberIdFromBytes(new Uint8Array(ADDRESS_BYTES).fill(place));
  // V8 interns the name of a property, and the market's maps compare interned strings without reading them.
  return Object.keys({ [id]: null })[0] as MemberId;
}

function inputOf(
  members: readonly Member[],
  energies: readonly HomeEnergy[],
  order: readonly MemberId[],
  interval: IntervalIndex,
  onPosition: (at: number, position: MemberPosition) => void,
): BalanceInput {
  const positions = [] as MemberPosition[];
  const missing = [] as { member: MemberId; reason: string }[];
  for (const { member, at, used, made } of members) {
    const energy = energies[at] ?? null;
    if (energy === null) missing.push({ member, reason: "no data" });
    else {
      const position = positionOf({
        member,
        consumed: wholeWh(used, energy.used),
        generated: wholeWh(made, energy.made),
      });
      positions.push(position);
      onPosition(at, position);
    }
  }
  return {
    interval,
    positions,
    missing,
    tieOrder: order,
    mode: "grid-tied",
    standingOrders: [],
    feedInLimit: null,
    ineligible: new Set(),
    physicalFlows: true,
  };
}

function wholeWh(carry: Carry, milliWh: number): Wh {
  const due = carry.milliWh + milliWh;
  const whole = Math.floor(due / MILLI_WH_PER_WH);
  carry.milliWh = due - whole * MILLI_WH_PER_WH;
  return USUAL_WH[whole] ?? wh(BigInt(whole));
}

/** Trades and settles one interval, and adds each member's trades and costs to its tally. */
function settleInterval(
  input: BalanceInput,
  policy: Policy,
  networkCharge: bigint,
  tallyOf: (member: MemberId) => Tally,
): void {
  const sources = new Map<MemberId, Source>();
  for (const { member, generated, position } of input.positions)
    if (position > 0n) sources.set(member, { area: "", generated: [["solar", generated]] });
  const traded = tradeInterval({ input, policy, bids: [], sources });
  const settlement = settle({
    outcome: traded.outcome,
    price: traded.price,
    fuels: traded.fuels,
    policy,
    ineligible: [],
    paidBy: policy.tariff?.supplierPaidBy ?? null,
  });
  if (settlement === null)
    throw new EstimateError("ESTIMATE_TOO_LARGE", {
      why: "the cost of one interval is larger than a ledger can hold",
      fix: "check the prices and the unit of the meter data",
    });
  addCosts(traded, settlement, networkCharge, tallyOf);
}

/** Adds a member's energy, and its cost at the supplier's prices alone. */
function addEnergy(tally: Tally, { generated, consumed, position }: MemberPosition, prices: Tariff): void {
  tally.used += consumed;
  tally.made += generated;
  if (position < 0n) {
    tally.deficit -= position;
    tally.costAlone += costOf(consumed - generated, prices.supplierSells);
  } else {
    tally.excess += position;
    tally.costAlone -= worthOf(position, prices.supplierBuys);
  }
}

function addCosts(
  { outcome }: TradedInterval,
  settlement: Settlement,
  networkCharge: bigint,
  tallyOf: (member: MemberId) => Tally,
): void {
  outcome.trades.forEach((trade, index) => {
    const { paid = 0n, received = 0n, fee = 0n, carbon = 0n } = settlement.trades[index] ?? {};
    const charge = costOf(trade.wh, networkCharge);
    const owed = paid + fee + carbon;
    const buyer = tallyOf(trade.to);
    buyer.cost += owed + charge;
    buyer.owed += owed;
    buyer.fees += fee + carbon;
    buyer.networkCharges += charge;
    buyer.bought += trade.wh;
    const seller = tallyOf(trade.from);
    seller.cost -= received;
    seller.owed -= received;
    seller.sold += trade.wh;
  });
  outcome.residuals.forEach((residual, index) => {
    // The entry's amount is 0 if the home pays its own supplier, but the home still pays that price.
    const { price = 0n, amount = 0n, carbon = 0n } = settlement.residuals[index] ?? {};
    const tally = tallyOf(residual.member);
    tally.cost +=
      residual.kind === "fed-in" ? carbon - worthOf(residual.wh, price) : carbon + costOf(residual.wh, price);
    tally.owed += residual.kind === "fed-in" ? carbon - amount : carbon + amount;
    tally.fees += carbon;
  });
}
