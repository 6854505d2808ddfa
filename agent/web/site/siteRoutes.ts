/**
 * The read-only routes of the site's web UI. A tenant code gives access to one account, and the owner's
 * password to all.
 */

import { type Context, Hono } from "hono";
import * as z from "zod";
import type { UploadFactsView } from "../../api/uploadNotices.ts";
import { billLostError, loadBill } from "../../app/accounts/bills/billFiles.ts";
import { BILL_STYLE } from "../../app/accounts/bills/billStyle.ts";
import { documentOf } from "../../app/accounts/bills/documentOf.ts";
import { loadBillDocument } from "../../app/accounts/bills/siteDocuments.ts";
import { billFileName } from "../../app/accounts/document/billExports.ts";
import { billHtml } from "../../app/accounts/document/billHtml.ts";
import { issuedEntries } from "../../app/accounts/site/lastIssued.ts";
import { readTenants } from "../../config/stored/tenantsFile.ts";
import { toHex } from "../../core/bytes.ts";
import { isAgentError } from "../../core/errors.ts";
import { HOUSE, readSiteAccount, type SiteAccount } from "../../core/market/siteAccount.ts";
import { isMemberId, type MemberId } from "../../core/membership/address.ts";
import { intervalIndex } from "../../core/units.ts";
import { signInByCode } from "../access/codeSignIn.ts";
import { endSession, sessionOf } from "../access/cookies.ts";
import { auditOf, isOwner, visitorOf } from "../access/visitors.ts";
import { refuse, withValidBody } from "../guards.ts";
import type { HouseholdModules } from "../householdModules.ts";
import { Lockout } from "../lockout.ts";
import type { PageParts } from "../pageParts.ts";
import { signInRequest } from "../requestSchemas.ts";
import { bestTimeView } from "./bestTime.ts";
import { proofOfRow } from "./intervalRows.ts";
import {
  accountPageView,
  dayView,
  housePageView,
  type OpenAccounts,
  type SiteQueries,
  totalsView,
} from "./siteQueries.ts";
import type { SiteVisitor } from "./siteViews.ts";

const STYLE_PATH = "/page/v1/site/bill.css";

const tenantSignInRequest = signInRequest.extend({ account: z.string().max(16) });
const periodQuery = z.object({
  period: z
    .string()
    .regex(/^2\d{3}(-(0[1-9]|1[0-2]))?$/)
    .optional(),
});
const dayQuery = z.object({ date: z.iso.date().startsWith("2") });
const whole = z.coerce.number().int().min(0);
const intervalQuery = z.object({
  point: z.custom<MemberId>((text) => isMemberId(String(text))),
  height: whole,
  from: whole.transform(intervalIndex),
});

export function siteRoutes(parts: PageParts, queries: SiteQueries, base: string): Hono {
  const { site, household } = parts.modules;
  const app = new Hono().basePath(base);
  const serve = <Asked>(
    path: string,
    schema: z.ZodType<Asked>,
    look: (open: OpenAccounts, account: SiteAccount, asked: Asked) => Promise<object | string | null>,
  ) =>
    app.get(path, async (context) => {
      const visitor = await siteVisitorOf(context, parts);
      const asked = schema.safeParse(context.req.query());
      const account = readSiteAccount(context.req.param("account") ?? HOUSE);
      if (visitor === null) return refuse(context, 401, "PAGE_NOT_SIGNED_IN");
      if (account === null || !asked.success) return refuse(context, 400, "PAGE_BAD_REQUEST");
      const view =
        (visitor.account ?? account) === account
          ? await queries.with((open) => look(open, account, asked.data))
          : null;
      if (view === null) return refuse(context, 403, "ACCOUNT_NOT_YOURS");
      if (view instanceof Response) return view;
      return typeof view === "string" ? context.html(view) : context.json(view);
    });
  serveSignIn(app, parts);
  serveTotals(app, parts, queries);
  app.get("/bill.css", (context) => context.body(BILL_STYLE, 200, { "content-type": "text/css" }));
  serve("/accounts", periodQuery, (open, _, { period }) => housePageView(open, period));
  serve("/accounts/:account", periodQuery, (open, account, { period }) =>
    accountPageView(open, account, period),
  );
  serve("/accounts/:account/day", dayQuery, (open, account, { date }) => dayView(open, account, date));
  serve("/accounts/:account/best-time", z.object({}), (open, account) =>
    bestTimeView(household, open, account),
  );
  serve("/accounts/:account/uploads", z.object({}), () => uploadFactsView(household));
  serve("/accounts/:account/bill", z.object({ number: whole }), issuedPage);
  serve("/accounts/:account/bill.pdf", z.object({ number: whole }), issuedPdf);
  serve("/accounts/:account/proof", intervalQuery, async (open, account, asked) => {
    const proven = await proofOfRow(open.keeper, open.siteAccounts, account, asked);
    return proven && { ...proven, genesis: toHex(await site.genesisFile()) };
  });
  app.notFound((context) => refuse(context, 404, "PAGE_NO_SUCH_ROUTE"));
  return app.onError(refuseWithCode);
}

/** Error details can contain paths and other accounts' balances, so only the error code is sent. */
function refuseWithCode(error: Error, context: Context): Response | Promise<Response> {
  return isAgentError(error) ? refuse(context, 409, error.code) : Promise.reject(error);
}

/** Registers the only route that the owner can open to visitors without a password. */
function serveTotals(app: Hono, parts: PageParts, queries: SiteQueries): void {
  app.get("/totals", async (context) => {
    const visitor = await visitorOf(context, parts);
    const asked = periodQuery.safeParse(context.req.query());
    if (visitor === null) return refuse(context, 401, "PAGE_NOT_SIGNED_IN");
    if (!asked.success) return refuse(context, 400, "PAGE_BAD_REQUEST");
    return context.json(await queries.with((open) => totalsView(open, asked.data.period)));
  });
}

/**
 * Registers the tenant sign-in routes. Each account has its own lockout, so that one tenant's failed attempts
 * do not lock out the others.
 */
function serveSignIn(app: Hono, parts: PageParts): void {
  const lockouts = new Map<SiteAccount | undefined, Lockout>();
  app.get("/visitor", async (context) => context.json(await siteVisitorOf(context, parts)));
  app.post(
    "/sign-in",
    withValidBody(tenantSignInRequest, async (context, asked) => {
      const tenant = await tenantOf(parts, asked.account.trim());
      const lockout = lockouts.get(tenant?.account) ?? new Lockout(() => performance.now());
      lockouts.set(tenant?.account, lockout);
      const attempt = {
        typed: await parts.secrets.field(context, "password"),
        code: tenant?.code ?? null,
        lockout,
      };
      const refusal = await signInByCode(context, parts, {
        role: "tenant",
        account: tenant?.account,
        ...attempt,
      });
      return refusal ?? context.json(null);
    }),
  );
  app.post("/sign-out", async (context) => {
    const ended = await endSession(context, parts.sessions, "tenant");
    if (ended)
      await auditOf(context, parts)({ action: "signed-out", role: "tenant", subject: ended.account });
    return context.json(null);
  });
}

async function issuedPage(
  { siteAccounts, keeper }: OpenAccounts,
  account: SiteAccount,
  { number }: { readonly number: number },
) {
  const entry = issuedEntries({ siteAccounts, keeper }).find(
    (one) => one.number === number && one.account === account,
  );
  if (entry === undefined) return null;
  const bill = await loadBill(keeper.place.dataDirectory, entry);
  if (bill === null) throw billLostError(entry);
  return billHtml([documentOf(bill)], STYLE_PATH);
}

async function issuedPdf(
  { siteAccounts, keeper }: OpenAccounts,
  account: SiteAccount,
  { number }: { readonly number: number },
): Promise<Response | null> {
  const entry = issuedEntries({ siteAccounts, keeper }).find(
    (one) => one.number === number && one.account === account,
  );
  if (entry === undefined) return null;
  const bill = await loadBillDocument(keeper.place.dataDirectory, siteAccounts, entry);
  const { bytes } = await (await import("../../app/accounts/document/billPdf.ts")).billPdf([bill]);
  const disposition = `attachment; filename="${billFileName(bill)}.pdf"`;
  return new Response(Uint8Array.from(bytes), {
    headers: { "content-type": "application/pdf", "content-disposition": disposition },
  });
}

async function siteVisitorOf(context: Context, parts: PageParts): Promise<SiteVisitor | null> {
  if (await isOwner(context, parts)) return { account: null };
  const session = await sessionOf(context, parts.sessions, "tenant");
  const tenant = session && (await tenantOf(parts, session.account ?? ""));
  return tenant && parts.sessions.isFor(session, tenant.code) ? { account: tenant.account } : null;
}

async function tenantOf({ modules }: PageParts, number: string) {
  const account = readSiteAccount(number);
  const code = account && (await readTenants(modules.dataDirectory))[account]?.code;
  return account && code ? { account, code } : null;
}

/** Collects what a tenant sees of the site's uploads. It has no figures. */
async function uploadFactsView(household: Pick<HouseholdModules, "now">): Promise<UploadFactsView> {
  const {
    recipients = [],
    isForbidden = false,
    isDelegated = false,
  } = (await household.now()).home?.uploads ?? {};
  return { isForbidden, isDelegated, recipients: recipients.map(({ withheld: _, ...told }) => told) };
}
