/**
 * The routes of the accounts screens. All of them need the owner's session.
 *
 * @source docs/reference/web-ui.md, "Accounts"
 */

import { type Context, Hono } from "hono";
import * as z from "zod";
import type { Accounting, NamedFile } from "../../app/accounts/accounting.ts";
import { recentDifferences } from "../../app/accounts/bills/differenceTexts.ts";
import { planLastBill } from "../../app/accounts/bills/planLastBill.ts";
import { listBankRows } from "../../app/accounts/books/listBankRows.ts";
import { accountItemsViews } from "../../app/accounts/books/readBooks.ts";
import { reviewBooks } from "../../app/accounts/books/reviewBooks.ts";
import { listHistory } from "../../app/accounts/history/listHistory.ts";
import { changeMailServer } from "../../app/accounts/mail/mailServer.ts";
import { replaceTenantCode } from "../../app/accounts/recipients.ts";
import { cancelSepaFile } from "../../app/accounts/sepa/sepaFile.ts";
import { clientOf } from "../clients.ts";
import { limitBody, ownPageOnly, refuse, withValidBody } from "../guards.ts";
import { AccountsError } from "./accountsError.ts";
import type { AccountsHost } from "./accountsHost.ts";
import {
  accountRequest,
  batchRequest,
  changeRequest,
  commitRequest,
  downloadRequest,
  historyRequest,
  lastBillRequest,
  mailServerRequest,
  mailTestRequest,
  rowsRequest,
} from "./accountsRequests.ts";
import { accountsState, assertTreasurer, existingAccount } from "./accountsState.ts";
import type { AccountsState, Download, LastBillAnswer, Review } from "./accountsViews.ts";
import { Changes } from "./changes.ts";
import { prepareDownload } from "./downloads.ts";
import { inPercent, Jobs, type Report } from "./jobs.ts";
import { inLanguage, withAccountNames } from "./language.ts";
import { testMail } from "./mailRequests.ts";
import type { Uploads } from "./plannedChange.ts";
import { serveUpload } from "./uploads.ts";

/** Enough for the answers to a few thousand questions about a bank file. */
const MAX_REQUEST_BYTES = 262_144;

export function accountsRoutes(given: AccountsHost, base: string): Hono {
  const host: AccountsHost = {
    ...given,
    take: (report, act) => given.take(report, (open) => withAccountNames(open, () => act(open))),
  };
  const app = new Hono().basePath(base);
  const jobs = new Jobs(host.logger);
  // This comes first, so that nobody else can make the server read a large body.
  app.use(async (context, next) =>
    (await host.isOwner(context)) ? next() : refuse(context, 401, "PAGE_NOT_SIGNED_IN"),
  );
  app.use((context, next) => inLanguage(context.req.query("language"), next));
  const sources = { upload: serveUpload(app, host) };
  app.use(ownPageOnly(), limitBody(MAX_REQUEST_BYTES));
  app.get("/jobs/:id", async (context) => context.json(await jobs.view(context.req.param("id"))));
  app.get("/files/:id", (context) => attachment(context, jobs.files.get(context.req.param("id"))));
  serveJobs(app, host, jobs, sources);
  serveMailServer(app, asTreasurersHost(host), jobs);
  serveTenantCode(app, asTreasurersHost(host), jobs);
  app.notFound((context) => refuse(context, 404, "PAGE_NO_SUCH_ROUTE"));
  return app.onError((error) => Promise.reject(error));
}

function serveJobs(app: Hono, host: AccountsHost, jobs: Jobs, sources: Uploads): void {
  const changes = new Changes(host, sources);
  const serve = <Asked>(
    name: string,
    schema: z.ZodType<Asked>,
    work: (asked: Asked, report: Report, id: string) => Promise<unknown>,
  ) =>
    app.post(
      name,
      withValidBody(schema, async (context, asked) =>
        context.json(await jobs.start((report, id) => work(asked, report, id))),
      ),
    );
  const read = asTreasurersHost(host).take;
  const stateOf = stateReader(host, changes);
  serve("/state", z.object({}), (_, report) => stateOf(report));
  serve("/review", changeRequest, async (change, report): Promise<Review> => {
    const { commit: _, ...review } = await changes.plan(change, report);
    return review;
  });
  serve("/download", downloadRequest, async (asked, report, id): Promise<Download> => {
    const write = await read(report, (open) => prepareDownload(open, asked, sources, report));
    report({ stage: "writing", percent: null });
    const { name, bytes, warnings } = await write(inPercent(report, "writing"));
    jobs.files.set(id, { name, bytes }, bytes.length);
    return { name, warnings };
  });
  serve("/items", accountRequest, ({ account }, report) =>
    read(report, async (open) => (await accountItemsViews(open, [existingAccount(open, account)]))[0]),
  );
  serve("/history", historyRequest, ({ count }, report) => read(report, (open) => listHistory(open, count)));
  serve("/bank-rows", rowsRequest, (asked, report) => read(report, (open) => listBankRows(open, asked)));
  serve("/findings", z.object({}), (_, report) => read(report, reviewBooks));
  serve("/differences", z.object({}), (_, report) => read(report, recentDifferences));
  serve("/sepa-cancel", batchRequest, ({ id }, report) =>
    read(report, async (open) => void (await cancelSepaFile(open, id))),
  );
  serve("/last-bill", lastBillRequest, (asked, report) => read(report, (open) => nameLastBill(open, asked)));
  serve("/mail-test", mailTestRequest, ({ to }, report) => testMail(host, report, to));
  serveCommit(app, jobs, changes);
}

async function nameLastBill(
  accounting: Accounting,
  { lastBill, next }: z.infer<typeof lastBillRequest>,
): Promise<LastBillAnswer> {
  const { preview, commit } = await planLastBill(accounting, lastBill);
  const isConfirmed = preview.next === next;
  if (isConfirmed) await commit();
  return { ...preview, isSaved: isConfirmed };
}

/** Returns the host for the jobs that only the treasurer may run. Any write would make a gateway the first treasurer's. */
function asTreasurersHost(host: AccountsHost): AccountsHost {
  return {
    ...host,
    take: (report, act) => host.take(report, (open) => assertTreasurer(open).then(() => act(open))),
  };
}

/** Open screens ask for the state twice a minute, so it is kept for as long as the host's version stays the same. */
function stateReader(host: AccountsHost, changes: Changes): (report: Report) => Promise<AccountsState> {
  let kept: { readonly version: string; readonly state: Awaited<ReturnType<typeof accountsState>> } | null =
    null;
  return async (report) => {
    const changing = changes.progress;
    const signer = (await host.proofs?.signer()) ?? "key-file";
    const version = await host.version();
    const state = kept?.version === version ? kept.state : await host.take(report, accountsState);
    // Damage is described in the language of the request, and may be repaired within a folder.
    kept = version === null || state.damage.length > 0 ? null : { version, state };
    return { ...state, changing, signer, maxUploadBytes: host.maxUploadBytes };
  };
}

/** The mail server receives every bill, so a change of it needs the owner's password. */
function serveMailServer(app: Hono, { proofs, take }: AccountsHost, jobs: Jobs): void {
  app.post(
    "/mail-server",
    withValidBody(mailServerRequest, async (context, { server, mailPassword, password }) => {
      if (proofs !== null && password === undefined) throw new AccountsError("PAGE_PASSWORD_WRONG");
      const typed = (await proofs?.confirmedSecret(context, "mailPassword")) ?? mailPassword;
      const audit = proofs?.auditOf(context);
      const change = async (report: Report) => {
        const stored = await take(report, (open) => changeMailServer(open, server, typed));
        await audit?.({ action: "mail-server-changed", subject: stored?.host ?? "" });
      };
      return context.json(await jobs.start(change));
    }),
  );
}

function serveTenantCode(app: Hono, { proofs, take }: AccountsHost, jobs: Jobs): void {
  app.post(
    "/tenant-code",
    withValidBody(accountRequest, async (context, { account }) => {
      const audit = proofs?.auditOf(context);
      const replace = (report: Report) =>
        take(report, (open) => replaceTenantCode(open, existingAccount(open, account), audit));
      return context.json(await jobs.start(replace));
    }),
  );
}

function serveCommit(app: Hono, jobs: Jobs, changes: Changes): void {
  app.post(
    "/commit",
    withValidBody(commitRequest, async (context, asked) =>
      context.json(
        await jobs.start((report) => changes.commit(asked, clientOf(context), report), asked.attempt),
      ),
    ),
  );
}

function attachment(context: Context, file: NamedFile | undefined): Response {
  if (file === undefined) throw new AccountsError("PAGE_JOB_GONE");
  context.header("content-type", "application/octet-stream");
  context.header("content-disposition", `attachment; filename="${file.name.replace(/[^\w.-]/g, "_")}"`);
  return context.body(Uint8Array.from(file.bytes));
}
