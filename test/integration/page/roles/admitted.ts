/** Lists every route of the web UI with the roles that get past its guards. */

import { ADMITTED as ADMIN } from "./admin.ts";
import { ADMITTED as BILLS } from "./bills.ts";
import { ADMITTED as METERS } from "./meters.ts";
import { ADMITTED as RECOVERY } from "./recovery.ts";
import { ADMITTED as SETTINGS } from "./settings.ts";
import { ADMITTED as UPDATES } from "./updates.ts";
import { ADMITTED as WIFI } from "./wifi.ts";

/** A `viewer` is a stranger while the owner allows viewing without a password. */
export const ROLES = [
  "stranger",
  "viewer",
  "light",
  "device",
  "home",
  "look",
  "change",
  "tenant",
  "setup",
  "owner",
] as const;
export type Role = (typeof ROLES)[number];

/** The routes by the roles that get past their guards. */
const ADMITTED: Readonly<Record<string, string>> = {
  anybody: `
    GET /api/v1/openapi.json, GET /healthz, GET /manual/*, GET /page/v1/owner, GET /page/v1/site/bill.css
    GET /page/v1/site/visitor, GET /page/v1/state, GET /readyz, POST /page/v1/owner/claim
    POST /page/v1/owner/sign-in, POST /page/v1/owner/sign-out, POST /page/v1/session
    POST /page/v1/site/sign-in, POST /page/v1/site/sign-out`,
  "viewer device home look change owner": `
    GET /api/v1/household/rates, GET /api/v1/surplus`,
  "viewer light home look change owner": `
    GET /api/v1/headers/{height}, GET /api/v1/pointers/{height}, GET /api/v1/trail/{height}`,
  "viewer home look change owner": `
    GET /api/v1/dso, GET /api/v1/frames/{hash}, GET /api/v1/household/events, GET /api/v1/household/forecast
    GET /api/v1/household/lines, GET /api/v1/household/now, GET /api/v1/household/prices
    GET /api/v1/household/proofs/{reference}, GET /api/v1/household/street, GET /api/v1/household/sums
    GET /api/v1/tariff, GET /api/v1/volumes, GET /metrics
    GET /api/v1/household/balance`,
  "device change owner": `
    POST /api/v1/surplus/claim, POST /api/v1/surplus/withdraw`,
  "home look change owner": `
    GET /api/v1/access, GET /api/v1/charter, GET /api/v1/evidence, GET /api/v1/policy
    GET /api/v1/profile, GET /api/v1/records, GET /api/v1/status, GET /api/v1/votes`,
  "look change": `
    GET /api/v1/accounts, GET /api/v1/bids, GET /api/v1/blocks, GET /api/v1/blocks/{height}, GET /api/v1/grid
    GET /api/v1/intervals/{height}, GET /api/v1/states/{height}, GET /api/v1/volumes/{height}
    GET /api/v1/changes`,
  change: `
    POST /api/v1/changes/seen`,
  "change owner": `
    POST /api/v1/ballot, POST /api/v1/bid, POST /api/v1/condition
    POST /api/v1/meters/swap, POST /api/v1/offer, POST /api/v1/prices, POST /api/v1/proposal
    POST /api/v1/records/desk, POST /api/v1/records/orders, POST /api/v1/surplus/consent
    POST /api/v1/region/consent, POST /api/v1/transactions, POST /api/v1/vote`,
  "setup owner": `
    GET /page/v1/changes, GET /page/v1/gateway, GET /page/v1/prices, POST /page/v1/changes/dismiss
    POST /page/v1/changes/review, POST /page/v1/changes/sign, POST /page/v1/gateway
    POST /page/v1/gateway/clock, POST /page/v1/prices/preview, POST /page/v1/prices/sign`,
  "tenant owner": `
    GET /page/v1/site/accounts/:account, GET /page/v1/site/accounts/:account/best-time
    GET /page/v1/site/accounts/:account/uploads
    GET /page/v1/site/accounts/:account/bill, GET /page/v1/site/accounts/:account/bill.pdf
    GET /page/v1/site/accounts/:account/day, GET /page/v1/site/accounts/:account/proof`,
  "viewer owner": `
    GET /page/v1/site/totals`,
  owner: `
    GET /page/v1/accounts/files/:id, GET /page/v1/accounts/jobs/:id, GET /page/v1/owner/access
    GET /page/v1/site/accounts, POST /page/v1/accounts/commit, POST /page/v1/accounts/download
    POST /page/v1/accounts/findings, POST /page/v1/accounts/items, POST /page/v1/accounts/review
    POST /page/v1/accounts/history, POST /page/v1/accounts/bank-rows, POST /page/v1/accounts/differences
    POST /page/v1/accounts/last-bill
    POST /page/v1/accounts/sepa-cancel, POST /page/v1/accounts/state, POST /page/v1/accounts/tenant-code
    POST /page/v1/accounts/upload, POST /page/v1/owner/choices, POST /page/v1/owner/keys
    POST /page/v1/owner/keys/remove, POST /page/v1/owner/password, POST /page/v1/owner/recovery-code
    POST /page/v1/owner/sessions/end, GET /page/v1/owner/parties
    POST /page/v1/owner/parties/measurements, POST /page/v1/owner/parties/remove-installer
    POST /page/v1/owner/parties/reports
    POST /page/v1/owner/parties/logins, POST /page/v1/https/certificate, POST /page/v1/owner/keys/http`,
  setup: `
    POST /page/v1/household/name
    GET /page/v1/street/key, POST /page/v1/household, POST /page/v1/household/port, POST /page/v1/scan
    POST /page/v1/scan/login
    POST /page/v1/scan/key, POST /page/v1/scan/stop, POST /page/v1/street/accept, POST /page/v1/street/admit
    POST /page/v1/street/begin, POST /page/v1/street/confirm, POST /page/v1/street/invite
    POST /page/v1/street/join, POST /page/v1/street/key/saved, POST /page/v1/street/leave
    POST /page/v1/street/terms`,
};

/** Each route with its roles, which are separated by spaces. */
export const ROLES_BY_ROUTE: ReadonlyMap<string, string> = new Map(
  [ADMITTED, ADMIN, BILLS, METERS, RECOVERY, SETTINGS, UPDATES, WIFI]
    .flatMap(Object.entries<string>)
    .flatMap(([roles, routes]) =>
      routes
        .trim()
        .split(/\s*[,\n]\s*/)
        .map((route) => [route, roles === "anybody" ? ROLES.join(" ") : roles]),
    ),
);

export const KNOWN_ROUTES: readonly string[] = [...ROLES_BY_ROUTE.keys()].sort();

export function admittedTo(role: Role): readonly string[] {
  return KNOWN_ROUTES.filter((route) => ROLES_BY_ROUTE.get(route)?.split(" ").includes(role));
}
