/** Draws what happens in the years of one street or site: its prices and rates, and the dates of its events. */
import type { Draw } from "../draw.ts";
import { addDays, dayOf, FIRST_DAY, firstIntervalOf, ZONES, type Zone } from "./calendar.ts";

export const KINDS = ["street", "site", "community"] as const;
export type Kind = (typeof KINDS)[number];

/** What a run can leave out, to narrow a fault down. */
export const FEATURES = [
  ...["prices", "tax", "member-fee", "currency", "time-zone", "moves", "late-energy", "invoices"],
  ...["corrections", "adjustments", "skipped-months", "pruning", "dead-card", "deputy"],
  ...["returns", "collective-bookings", "wrong-transfers", "mistakes", "kills"],
  ...["tariffs", "start"],
] as const;
export type Feature = (typeof FEATURES)[number];

/** The terms from a day on. Prices are in millionths of the currency per kWh, and include tax unless the plan says otherwise. */
export type Terms = {
  readonly from: string;
  readonly change: "start" | "prices" | "tax" | "currency" | "time-zone";
  readonly currency: "CZK" | "EUR";
  readonly zone: Zone;
  readonly supplierSells: number;
  readonly supplierBuys: number;
  readonly trade: number;
  readonly fee: number;
  /** What a flat pays per day. */
  readonly standing: number;
  /** The price of a site that bills by its registers. */
  readonly fixedPrice: number;
  /** What an account pays per month. */
  readonly memberFee: number;
  readonly taxPercent: number;
};

export type Event = { readonly on: string } & (
  | { readonly kind: "announce"; readonly terms: Terms }
  /** `first` is the first day without the old household. A site may record the move after that day. */
  | { readonly kind: "move"; readonly home: number; readonly first: string; readonly vacantDays: number }
  /** The meters are silent until `until`, and their catch-up reading arrives on `arrives`. */
  | { readonly kind: "outage"; readonly home: number; readonly until: string; readonly arrives: string }
  | { readonly kind: "invoice"; readonly from: string; readonly to: string }
  | { readonly kind: "bills"; readonly to: string }
  | {
      readonly kind:
        | "statement"
        | "correction"
        | "adjustment"
        | "reprint"
        | "backup"
        | "dead-card"
        | "deputy";
    }
);

export type Plan = {
  readonly kind: Kind;
  readonly isByRegisters: boolean;
  readonly keepDays: number;
  /** True if a community's prices per kWh exclude tax. */
  readonly isNet: boolean;
  readonly firstNumber: number;
  readonly terms: readonly Terms[];
  readonly events: readonly Event[];
  /** From this day on, nothing new goes wrong, so that the treasurer can settle everything. */
  readonly calmFrom: string;
  readonly lastDay: string;
  has(feature: Feature): boolean;
};

export const HOMES = 5;
/** The treasurer and the deputy live in the first two homes, and do not move. */
export const OFFICERS = 2;
export const CROWNS_PER_EURO = 25;
export const FLAT_RATE_PERCENT = 13;
/** A debit can return for eight weeks, and the month after that collects it again. */
const CALM_MONTHS = 4;

export function drawPlan(draw: Draw, kind: Kind, months: number, without: readonly Feature[]): Plan {
  const has = (feature: Feature) => !without.includes(feature);
  const terms = drawTerms(draw, kind, months, has);
  const events: Event[] = [
    ...terms.slice(1).map((one) => ({ kind: "announce", on: addDays(one.from, -8), terms: one }) as const),
    ...drawIncidents(draw, kind, months, terms),
    ...drawRoutine(draw, months, terms, has),
  ];
  const features: Partial<Record<Event["kind"], Feature>> = {
    move: "moves",
    outage: "late-energy",
    invoice: "invoices",
    correction: "corrections",
    adjustment: "adjustments",
    backup: "dead-card",
    "dead-card": "dead-card",
    deputy: "deputy",
  };
  return {
    kind,
    isByRegisters: kind === "site" && draw.chance(0.3),
    keepDays: has("pruning") ? draw.whole(150, 400) : 36_500,
    isNet: kind === "community" && has("tariffs") && draw.chance(0.5),
    firstNumber: kind === "community" && has("start") ? draw.whole(2, 20_000) : 1,
    terms,
    events: events.filter((event) => !without.some((feature) => feature === features[event.kind])),
    calmFrom: dayOf(months),
    lastDay: dayOf(months + CALM_MONTHS, 28),
    has,
  };
}

export function termsOn({ terms }: Pick<Plan, "terms">, date: string): Terms {
  return terms.findLast(({ from }) => from <= date) ?? (terms[0] as Terms);
}

/** Returns the first interval of a day, in the time zone that applies on that day. */
export function startOf(plan: Plan, date: string): number {
  return firstIntervalOf(date, termsOn(plan, date).zone);
}

function drawTerms(draw: Draw, kind: Kind, months: number, has: Plan["has"]): readonly Terms[] {
  const pricesIn = (currency: Terms["currency"]) => {
    const unit = currency === "EUR" ? 1_000 : 1_000 * CROWNS_PER_EURO;
    const price = (least: number, most: number) => unit * draw.whole(least, most);
    return {
      currency,
      supplierSells: price(280, 360),
      supplierBuys: price(60, 90),
      trade: price(150, 220),
      fee: price(0, 9),
      standing: kind === "site" ? 30 * price(5, 9) : 0,
      fixedPrice: price(250, 380),
      memberFee: has("member-fee") ? 10 * price(100, 300) : 0,
    };
  };
  const changes = new Map<number, Terms["change"]>();
  for (let year = 0; year < months / 12; year += 1)
    for (const change of ["prices", "tax"] as const)
      if (has(change)) changes.set(draw.whole(1, months - 1), change);
  if (draw.chance(0.7) && has("time-zone") && kind !== "community")
    changes.set(draw.whole(1, months - 1), "time-zone");
  if (draw.chance(0.6) && has("currency")) changes.set(draw.whole(2, Math.floor(months / 3)), "currency");
  let last: Terms = {
    ...pricesIn([...changes.values()].includes("currency") ? "CZK" : "EUR"),
    from: FIRST_DAY,
    change: "start",
    zone: ZONES[draw.whole(0, kind === "community" ? 0 : 1)] as Zone,
    taxPercent: 10,
  };
  const terms = [last];
  for (const [month, change] of [...changes].sort(([one], [other]) => one - other)) {
    const isMidMonth = (change === "prices" || change === "tax") && draw.chance(0.3);
    last = {
      ...last,
      from: dayOf(month, isMidMonth ? 16 : 1),
      change,
      ...(change === "prices" && pricesIn(last.currency)),
      ...(change === "currency" && pricesIn("EUR")),
      ...(change === "tax" && { taxPercent: last.taxPercent + draw.whole(1, 5) }),
      ...(change === "time-zone" && { zone: last.zone === ZONES[0] ? ZONES[1] : ZONES[0] }),
    };
    terms.push(last);
  }
  return terms;
}

/** A month has at most one move or outage, which is over before the next begins. */
function drawIncidents(draw: Draw, kind: Kind, months: number, terms: readonly Terms[]): readonly Event[] {
  const events: Event[] = [];
  const changesIn = (from: string, to: string) => terms.filter((one) => one.from > from && one.from <= to);
  const keeps = (from: string, to: string, ...changes: readonly Terms["change"][]) =>
    changesIn(from, to).every((one) => !changes.includes(one.change));
  for (let month = 0; month < months - 1; month += 1) {
    const first = dayOf(month, draw.whole(12, 22));
    const until = addDays(first, draw.whole(2, 4));
    const later = addDays(first, draw.whole(6, 18));
    if (draw.chance(0.2)) {
      const on =
        kind === "site" && draw.chance(0.5) && keeps(first, later, "currency", "time-zone")
          ? later
          : addDays(first, -1);
      const vacantDays = kind === "site" && draw.chance(0.5) ? 0 : draw.whole(2, 9);
      events.push({ kind: "move", on, home: draw.whole(OFFICERS, HOMES - 1), first, vacantDays });
    } else if (draw.chance(0.35) && changesIn(addDays(first, -1), later).length === 0)
      events.push({ kind: "outage", on: first, home: draw.whole(0, HOMES - 1), until, arrives: later });
    const from = dayOf(month - 2);
    const to = dayOf(month + 1);
    const on = dayOf(month + 2, 11);
    if (kind === "site" && month % 3 === 2 && on < dayOf(months) && keeps(from, on, "currency"))
      events.push({ kind: "invoice", on, from, to });
  }
  const lost = draw.whole(2, months - 1);
  const handedOver = draw.whole(2, months - 1);
  // The backup is of the gateway that has the accounts when its card dies.
  const saved = draw.whole(Math.max(lost - 3, handedOver <= lost ? handedOver : 1), lost);
  if (kind === "street")
    events.push({ kind: "deputy", on: dayOf(handedOver, 10) }, { kind: "backup", on: dayOf(saved, 10) });
  events.push(
    kind === "community"
      ? { kind: "deputy", on: dayOf(handedOver, 10) }
      : { kind: "dead-card", on: dayOf(lost, 10) },
  );
  return events;
}

function drawRoutine(
  draw: Draw,
  months: number,
  terms: readonly Terms[],
  has: Plan["has"],
): readonly Event[] {
  const events: Event[] = [];
  const lastCrowns = terms.find(({ change }) => change === "currency")?.from;
  // The treasurer imports the last statement in crowns while the accounts are still in crowns.
  if (lastCrowns !== undefined) events.push({ kind: "statement", on: addDays(lastCrowns, -2) });
  for (let month = 1; month <= months + CALM_MONTHS; month += 1) {
    const isCalm = month >= months;
    const on = dayOf(month, draw.whole(2, 5));
    if (!isCalm && draw.chance(0.08) && has("skipped-months")) continue;
    if (isCalm || draw.chance(0.8)) events.push({ kind: "statement", on });
    events.push({ kind: "bills", on, to: dayOf(month) });
    if (!isCalm && draw.chance(0.2)) events.push({ kind: "correction", on: dayOf(month, draw.whole(6, 25)) });
    if (!isCalm && draw.chance(0.15)) events.push({ kind: "adjustment", on: dayOf(month, 9) });
    if (draw.chance(0.1)) events.push({ kind: "reprint", on: dayOf(month, 7) });
    if (isCalm || draw.chance(0.4)) events.push({ kind: "statement", on: dayOf(month, isCalm ? 28 : 25) });
  }
  return events;
}
