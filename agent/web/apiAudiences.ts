/**
 * Says who may use each route of the API on the web UI's port. A route that is not listed here is served to nobody.
 *
 * @source docs/reference/api.md, "Access rights"
 */
import { ENDPOINTS } from "../api/endpoints.ts";
import { HOUSEHOLD_ENDPOINTS, HOUSEHOLD_EVENTS } from "../api/household/endpoints.ts";

/**
 * The widest group that may use a route. Each group includes those below it.
 *
 * - `site-guests`: The response shows the own home or totals, and never a flat, so even a site's guests may read it.
 * - `guests`: It shows the own home, its trades or the street's totals. On a site, the other homes are flats.
 * - `household`: It is private to the household, or says more about a neighbour than its name and presence.
 * - `street-keys`: It has the energy or money of other homes, so it needs an API key for the whole street.
 */
export type Audience = "site-guests" | "guests" | "household" | "street-keys";

const ROUTES = {
  ...ENDPOINTS,
  ...HOUSEHOLD_ENDPOINTS,
  events: { method: "GET", path: HOUSEHOLD_EVENTS.path },
  metrics: { method: "GET", path: "/metrics" },
} as const;

const AUDIENCES: Readonly<Record<keyof typeof ROUTES, Audience>> = {
  now: "site-guests",
  events: "site-guests",
  prices: "site-guests",
  sums: "site-guests",
  balance: "site-guests",

  street: "guests",
  lines: "guests",
  proof: "guests",
  forecast: "guests",
  rates: "guests",
  tariff: "guests",
  surplus: "guests",
  metrics: "guests",
  dso: "guests",
  frames: "guests",
  volumes: "guests",
  headers: "guests",
  pointers: "guests",
  changeAbove: "guests",

  // These show the neighbours' IP addresses, outages, votes and credit limits, and which homes are critical.
  status: "household",
  charter: "household",
  votes: "household",
  policies: "household",
  evidence: "household",
  // These show what happens inside the home, and who has read that.
  profile: "household",
  records: "household",
  access: "household",
  // These act for the household, and also need the right to make changes.
  orderRecords: "household",
  askDesk: "household",
  castBallot: "household",
  swapMeter: "household",
  submit: "household",
  placeOffer: "household",
  placeCondition: "household",
  surplusConsent: "household",
  surplusClaim: "household",
  surplusWithdraw: "household",
  uploadConsent: "household",
  placeBid: "household",
  propose: "household",
  vote: "household",
  queuePrices: "household",

  block: "street-keys",
  blocks: "street-keys",
  intervals: "street-keys",
  stateAfter: "street-keys",
  accounts: "street-keys",
  bids: "street-keys",
  grid: "street-keys",
  // A statement archive has the whole state at both of its ends, with every home's registers and balance.
  volume: "street-keys",
  // Both answer with the signed changes, which on a treasurer's gateway include the neighbours' payments.
  changes: "street-keys",
  markChangesSeen: "street-keys",
};

const MATCHERS = Object.entries(ROUTES).map(([name, { method, path }]) => ({
  method,
  // A URL parser reads a backslash as a slash, so a parameter must not contain either.
  pattern: new RegExp(`^${path.replace(/:\w+/g, String.raw`[^/\\]+`)}$`),
  audience: AUDIENCES[name as keyof typeof ROUTES],
}));

/** Returns the audience of a request, or null if its route is not listed. */
export function audienceOf(method: string, path: string): Audience | null {
  const wanted = method === "HEAD" ? "GET" : method;
  return MATCHERS.find((route) => route.method === wanted && route.pattern.test(path))?.audience ?? null;
}
