/** The English texts of the region's web UI. The other languages have the same shape. */
import { enReports } from "./enReports.ts";
import { enSteering } from "./enSteering.ts";
import { enStreets } from "./enStreets.ts";

// biome-ignore format: one text per line
export const en = {
  ...enStreets,
  ...enReports,
  ...enSteering,
  title: "Region",
  pages: "Pages",
  screens: { streets: "Streets", deployments: "Deployments", energy: "Energy", load: "Load", requests: "Feed-in", exchange: "Exchange", log: "Access log" },
  roles: { "grid-admin": "GridAdmin", regulator: "Regulator", supplier: "Supplier" },
  signOut: "Sign out",
  signIn: {
    title: "Sign in",
    lead: "Your login decides which role and which areas you see.",
    token: "Token",
    hint: "You get the token from the operator of this service.",
    expired: "Your session has ended. Sign in again to return to this view.",
  },
  unknownScreen: { title: "Page not found", text: "This page does not exist, or it belongs to another role." },
  foot: (zone: string, now: string) => `Times are in the time zone ${zone}, where it is now ${now}.`,
  loading: "Loading …",
  retry: "Try again",
  outdated: "The figures below may be out of date.",
  failures: {
    lost: "The service does not answer. Check your connection.",
    other: (why: string) => `The request failed: ${why}`,
    codes: {
      REGION_LOGIN_NEEDED: "This token is not valid. Check it, or ask the operator for a new one.",
      REGION_LOGIN_LOCKED: "Too many invalid tokens came from your address. Wait a minute, then try again.",
      REGION_AREA_FORBIDDEN: "Your login may not see this area. Choose one of your own areas.",
      REGION_ROLE_FORBIDDEN: "Your role may not see this.",
      REGION_AREA_UNKNOWN: "No street is in this area. Choose another area.",
      DEPLOYMENT_UNKNOWN: "The region has no such deployment.",
      REGION_STREET_UNKNOWN: "The region has no such street.",
    } as Readonly<Record<string, string>>,
  },
  street: "Street",
  area: "Area",
  areas: "Areas",
  allAreas: "All areas",
  byArea: "By area",
  byStreet: "By street",
  state: "State",
  allStates: "All states",
  of: (some: string, all: string) => `${some} of ${all}`,
  period: "Period",
  periods: { twoDays: "2 days", week: "Week", month: "Month", year: "Year" },
  steps: { back: "Previous period", next: "Next period" },
  date: "Go to a date",
  csvOf: (title: string) => ` file of “${title}”`,
  list: {
    search: "Search for a street",
    noMatch: "No street matches.",
    rows: (first: string, last: string, all: string) => `${first}–${last} of ${all}`,
    pages: (title: string) => `Pages of “${title}”`,
    back: "Previous page",
    next: "Next page",
  },
  chart: {
    asTable: "Show as a table",
    arrows: "Use the left and right arrow keys to read the values.",
    partial: "Incomplete data",
    gap: "No data",
    time: "Time",
    from: "From",
    to: "To",
    low: "lowest",
    high: "highest",
  },
};

export type Texts = typeof en;
