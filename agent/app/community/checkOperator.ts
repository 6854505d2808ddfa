/**
 * Reconciles the files of an import with the scheme's rule and with the members' gateways.
 *
 * @source docs/reference/schemes.md, "Reconciliation"
 */

import { existsSync } from "node:fs";
import { join } from "node:path";
import type { ReconciliationView } from "../../api/printed/reconciliation.ts";
import { withPauses } from "../../base/pausable.ts";
import { settingsOn } from "../../config/policy/datedSettings.ts";
import { SHARES_FILE } from "../../config/stored/communityFile.ts";
import { microCoinsOf } from "../../core/market/coins.ts";
import type { SiteAccount } from "../../core/market/siteAccount.ts";
import { DAY_MS, HOUR_MS } from "../../core/units.ts";
import { msg } from "../../input/message.ts";
import type { OpenLedger, Progress, StateSource } from "../ledger/source.ts";
import type { PointSeries } from "../operator/operatorFile.ts";
import { joinSeries } from "../operator/reconcile/joinSeries.ts";
import { reconcile } from "../operator/reconcile/reconcile.ts";
import { reconciliationHtml } from "../operator/reconcile/reportHtml.ts";
import { readSignedReadings, type StreetReadings } from "../operator/reconcile/signedReadings.ts";
import { longestIntervalMs } from "../operator/reconcile/steps.ts";
import { readAgreement } from "../operator/schemes/readAgreement.ts";
import { SCHEMES, type Scheme } from "../operator/schemes/schemes.ts";
import { virtualPoints } from "../operator/virtualPoints.ts";
import type { Community } from "./community.ts";
import { type DaySpan, dateOfDay, overlaps } from "./days.ts";
import { heldDays } from "./memberEnergy.ts";

/** `check` is null if the files cannot be checked. The notes say what was left out, and why. */
export type OperatorCheck = { readonly check: ReconciliationView | null; readonly notes: string[] };

/** Without a known rule, edso can only compare purchases with sales, as for fixed shares that it does not have. */
const UNKNOWN_RULE: Scheme = { ...SCHEMES.ch, country: "this scheme", rule: "fixed" };

/**
 * Checks the series of some files, oldest file first.
 *
 * @param ledger the ledger of the street whose gateways the members name
 * @throws ConfigError `TABLE_INVALID` for the file of shares; as `readSignedReadings`
 */
export async function checkOperator(
  community: Community,
  read: readonly PointSeries[],
  span: DaySpan,
  ledger?: OpenLedger<StateSource>,
  onProgress?: Progress,
): Promise<OperatorCheck> {
  const { settings, time, tenants } = community;
  const series = await withPauses(joinSeries(read));
  const members = Object.entries(community.members).flatMap(([account, { holdings, gateway }]) => {
    const points = holdings.filter((one) => overlaps(heldDays(one), span)).map(({ point }) => point);
    const name = `${account} ${tenants[account as SiteAccount]?.name ?? ""}`.trim();
    return points.length === 0 ? [] : { name, gateway, points: [...new Set(points)] };
  });
  const listed = new Set(series.map(({ point }) => point));
  const lacking = members.flatMap(({ points }) => points).filter((point) => !listed.has(point));
  if (read.length === 0) return { check: null, notes: [] };
  const unchecked = (cause: string) => ({
    check: null,
    notes: [msg`the operator's figures are not checked, because ${cause}`],
  });
  if (lacking.length > 0)
    return unchecked(msg`the files lack ${lacking.length} of the members' metering points`);
  if (series.some((one) => longestIntervalMs(one) > DAY_MS + HOUR_MS))
    return unchecked(msg`the files have totals of several days`);
  const [, scheme = UNKNOWN_RULE] = Object.entries(SCHEMES).find(([name]) => name === community.scheme) ?? [];
  const shares = await sharesOf(community, scheme, listed);
  const gateways = members.flatMap(({ gateway }) => gateway ?? []);
  const period = { fromMs: time.instantOf(dateOfDay(span.from)), toMs: time.instantOf(dateOfDay(span.to)) };
  const signed = ledger && (await readSignedReadings(ledger, gateways, period));
  const repeated = new Set(virtualPoints(series).map(({ meter }) => meter));
  const checking = reconcile({
    series: series.filter((one) => !repeated.has(one)),
    scheme,
    shares,
    members,
    timeZone: time.zone,
    currency: settings.currency,
    ...(signed && { readings: signed.readings }),
    priceAt: buyerPrices(community, span),
  });
  const check = await withPauses(checking, onProgress);
  return { check, notes: notesOn(community, check, scheme, signed) };
}

function notesOn(
  { time, settings }: Community,
  check: ReconciliationView,
  scheme: Scheme,
  signed: StreetReadings | undefined,
): string[] {
  const gateways = check.members.flatMap(({ gateway }) => gateway ?? []);
  const unknown = gateways.filter((name) => signed && !signed.readings.has(name));

  // Each note names a comparison that was not made, so that a report without findings does not promise too much.
  const notes = [
    check.rule === "no-shares" &&
      scheme.fixed !== null &&
      msg`the rule is not recomputed, because the community's directory has no ${SHARES_FILE}`,
    !signed && gateways.length > 0 && msg`the members' signed readings are compared only on a gateway`,
    signed &&
      gateways.length === 0 &&
      msg`no member has a gateway; add the column gateway to the list of members`,
    unknown.length > 0 && msg`the street has no gateway ${unknown.join(", ")}`,
    signed?.prunedUntilMs != null &&
      msg`the ledger has no readings before ${time.textOf(signed.prunedUntilMs)}`,
    settingsOn(settings, check.days[0]?.date ?? "").buyerPrice === undefined &&
      msg`the money at stake is 0, because no buyerPrice is set`,
  ];

  return notes.filter((note) => typeof note === "string");
}

/** Writes the report for the operator in the language of the bills. */
export function operatorReport({ name, settings }: Community, check: ReconciliationView): string {
  return reconciliationHtml(check, name, settings.language);
}

/** The file may also name the points of former members. */
async function sharesOf({ dataDirectory, members }: Community, scheme: Scheme, listed: ReadonlySet<string>) {
  const path = join(dataDirectory, SHARES_FILE);
  const held = Object.values(members).flatMap(({ holdings }) => holdings.map(({ point }) => point));
  return existsSync(path) ? (await readAgreement(path, scheme, [...listed, ...held])).shares : [];
}

function buyerPrices({ settings, time }: Community, span: DaySpan): (atMs: number) => bigint {
  const prices = [
    dateOfDay(span.from),
    ...settings.changes.map(({ from }) => from).filter((day) => day > dateOfDay(span.from)),
  ].map((day) => ({
    fromMs: time.instantOf(day),
    price: microCoinsOf(settingsOn(settings, day).buyerPrice ?? "0"),
  }));
  return (atMs) => prices.findLast(({ fromMs }) => fromMs <= atMs)?.price ?? 0n;
}
