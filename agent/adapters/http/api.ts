/** The routes of the local API. Errors are returned as JSON with a stable error code. */

import type { RequestListener } from "node:http";
import { getRequestListener } from "@hono/node-server";
import { type Context, Hono } from "hono";
import { type SSEStreamingApi, streamSSE } from "hono/streaming";
import type { AgentView } from "../../api/agentView.ts";
import { type CommitEvent, ENDPOINTS, HEIGHT, SOCKET_ENDPOINTS, STREAMS } from "../../api/endpoints.ts";
import type { LedgerHistory } from "../../api/history.ts";
import type { JoiningView } from "../../api/joining.ts";
import type { RecoveryApi } from "../../api/recovery.ts";
import type { ProbeView } from "../../api/selftest.ts";
import type { VotesApi } from "../../api/votes.ts";
import { CODES } from "../../codes/codes.ts";
import { fromHex } from "../../core/bytes.ts";
import { decode, encode } from "../../core/codec.ts";
import { isAgentError } from "../../core/errors.ts";
import {
  MAX_TRANSACTION_BYTES,
  type SignedTransaction,
  signedTransaction,
} from "../../core/ledger/state/transaction.ts";
import { unpack } from "../../core/membership/enclosure.ts";
import type { Height } from "../../core/units.ts";
import type { LineLender } from "../../ports/commissioning.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Expose } from "../../ports/metrics.ts";
import type { CommitFeed } from "./commitFeed.ts";
import { headersFrom } from "./headersFrom.ts";
import { loanRoute } from "./lineLoans.ts";
import { pointersFrom } from "./pointersFrom.ts";
import { accepted, type Refused, RefusedCall, refuse, serveCall } from "./serveCall.ts";

/** Dependencies of the routes. */
export type ApiModules = {
  readonly view: AgentView;
  readonly lender: LineLender;
  readonly expose?: Expose | undefined;
  readonly probeHardware?: (() => Promise<ProbeView>) | undefined;
  readonly joining?: (() => Promise<JoiningView>) | undefined;
  readonly feed: CommitFeed;
  readonly logger: Logger;
  /** Maximum number of clients that may follow the commits at the same time. */
  readonly maxFollowers: number;
};

/** Returns the routes as a request listener for a Node.js HTTP server. */
export function apiListener(modules: ApiModules): RequestListener {
  return getRequestListener(createApi(modules).fetch, { overrideGlobalObjects: false });
}

const VIEW_ROUTES = [serveGrid, serveView, serveChanges, serveTreasurer, serveCopies, serveRestore];

/** Creates the routes of the local API. */
export function createApi(modules: ApiModules): Hono {
  const { view, logger } = modules;
  const api = new Hono();
  api.get("/healthz", (context) => context.json({ status: "ok" }));
  api.get("/readyz", async (context) => {
    const isReady = await view.status().then(
      () => true,
      () => false,
    );
    if (!isReady) {
      const message = CODES.API_NOT_READY.what;
      return refuse(context, { status: 503, code: "API_NOT_READY", message });
    }
    return context.json({ status: "ready" });
  });
  if (modules.expose !== undefined) api.get("/metrics", metricsRoute(modules.expose));
  if (modules.probeHardware !== undefined) serveProbe(api, modules.probeHardware);
  for (const serve of VIEW_ROUTES) serve(api, view);
  if (modules.joining !== undefined) serveCall(api, SOCKET_ENDPOINTS.joining, modules.joining);
  if (view.recovery !== undefined) serveRecovery(api, view.recovery);
  serveHistory(api, view.history);
  serveCall(api, ENDPOINTS.queuePrices, async (request) =>
    accepted(await view.prices.queuePrices(request), "the prices were not queued"),
  );
  serveRecords(api, view);
  serveUploads(api, view);
  serveSurplus(api, view);
  serveVotes(api, view.votes);
  serveCall(api, ENDPOINTS.headers, (from) => headersFrom(view, from));
  serveCall(api, ENDPOINTS.pointers, (from) => pointersFrom(view, from));
  api.on(STREAMS.commits.method, STREAMS.commits.path, commitsRoute(modules));
  api.on(STREAMS.lineLoan.method, STREAMS.lineLoan.path, loanRoute(modules));
  api.notFound((context) =>
    refuse(context, {
      status: 404,
      code: "API_NO_SUCH_ROUTE",
      message: `${context.req.path} is not a route of this API`,
    }),
  );
  api.onError((error, context) => {
    logger.error("api.request.failed", error, { path: context.req.path });
    const code = isAgentError(error) ? error.code : "API_INTERNAL";
    return refuse(context, { status: 500, code, message: error.message });
  });
  return api;
}

function metricsRoute(expose: Expose): (context: Context) => Promise<Response> {
  return async (context) => {
    const { contentType, text } = await expose(context.req.header("accept") ?? "");
    return context.body(text, 200, { "content-type": contentType });
  };
}

/** Requests that arrive during a test share its result, because two tests would slow each other down. */
function serveProbe(api: Hono, probeHardware: () => Promise<ProbeView>): void {
  let running: Promise<ProbeView> | undefined;
  serveCall(api, SOCKET_ENDPOINTS.probeHardware, () => {
    running ??= probeHardware().finally(() => {
      running = undefined;
    });
    return running;
  });
}

function serveGrid(api: Hono, { grid }: AgentView): void {
  const noEffect = "the request would have no effect";
  serveCall(api, ENDPOINTS.grid, () => grid.grid());
  serveCall(api, ENDPOINTS.placeOffer, async (offer) => accepted(await grid.placeOffer(offer), noEffect));
  serveCall(api, ENDPOINTS.placeCondition, async (asked) =>
    accepted(await grid.placeCondition(asked), noEffect),
  );
}

function serveChanges(api: Hono, { changes }: AgentView): void {
  serveCall(api, ENDPOINTS.changes, () => changes.settledList());
  serveCall(api, SOCKET_ENDPOINTS.withdrawChanges, () => changes.withdraw());
  serveCall(api, SOCKET_ENDPOINTS.submitChanges, async ({ transactions, replaces }) => {
    const files = transactions.map((hex) => unpack(fromHex(hex)));
    const batch = files.map(({ signed, enclosure }) => ({ signed: transactionOf(signed), enclosure }));
    return accepted(await changes.submit(batch, replaces), "the transactions were refused");
  });
  serveCall(api, ENDPOINTS.markChangesSeen, async ({ ids }) =>
    accepted(await changes.markSeen(ids), "nothing was dismissed"),
  );
}

function serveRestore(api: Hono, view: AgentView): void {
  serveCall(api, SOCKET_ENDPOINTS.continueAlone, async () => {
    accepted(await view.continueAlone(), "nothing has changed");
    return view.status();
  });
}

function serveRecovery(api: Hono, recovery: RecoveryApi): void {
  serveCall(api, SOCKET_ENDPOINTS.recovery, () => recovery.progress());
  serveCall(api, SOCKET_ENDPOINTS.recoveryReports, () => encode(recovery.reports()));
  serveCall(api, SOCKET_ENDPOINTS.submitRecovery, async (document) => {
    accepted(await recovery.submit(document), "the document was refused");
    return recovery.progress();
  });
  serveCall(api, SOCKET_ENDPOINTS.confirmRecovery, async ({ id }) => {
    accepted(await recovery.confirm(id), "nothing was confirmed");
    return recovery.progress();
  });
}

function serveTreasurer(api: Hono, { treasurer }: AgentView): void {
  serveCall(api, SOCKET_ENDPOINTS.treasurer, () => treasurer.view());
  serveCall(api, SOCKET_ENDPOINTS.recordAccounts, () => treasurer.record());
  serveCall(api, SOCKET_ENDPOINTS.copyHolders, (wanted) => treasurer.holders(wanted));
  serveCall(api, SOCKET_ENDPOINTS.copyBlock, (digest) => treasurer.copyBlock(digest));
}

function serveCopies(api: Hono, { copies }: AgentView): void {
  serveCall(api, SOCKET_ENDPOINTS.ownCopy, async () => copies.own());
  serveCall(api, SOCKET_ENDPOINTS.copyNow, () => copies.copyNow());
  serveCall(api, SOCKET_ENDPOINTS.copiedHomes, () => copies.homes());
  serveCall(api, SOCKET_ENDPOINTS.findCopy, (member) => copies.find(member));
  serveCall(api, SOCKET_ENDPOINTS.heldBlock, (asked) => copies.block(asked));
}

function serveRecords(api: Hono, view: AgentView): void {
  const records = async () => accepted(await view.records(), "this gateway stores no records");
  serveCall(api, ENDPOINTS.records, async () => (await records()).list());
  serveCall(api, ENDPOINTS.access, async () => (await records()).access());
  serveCall(api, ENDPOINTS.orderRecords, async (order) =>
    accepted(await (await records()).order(order), "the request would have no effect"),
  );
  serveCall(api, ENDPOINTS.askDesk, async (question) => (await records()).answer(question));
}

function serveUploads(api: Hono, view: AgentView): void {
  serveCall(api, ENDPOINTS.uploadConsent, async (asked) =>
    accepted(await view.uploadConsent(asked), "the consent was not changed"),
  );
  const files = async () => accepted(await view.uploadFiles(), "this gateway builds no uploads");
  serveCall(api, SOCKET_ENDPOINTS.buildUpload, async (request) =>
    accepted(await (await files()).build(request), "the upload was not built"),
  );
  serveCall(api, SOCKET_ENDPOINTS.takeAnswer, async (answer) =>
    accepted(await (await files()).take(answer), "the answer was refused"),
  );
}

function serveSurplus(api: Hono, { surplus }: AgentView): void {
  // The web UI names the device whose key it has checked.
  api.get(ENDPOINTS.surplus.path, (context) => context.json(surplus.advice(context.req.query("reader"))));
  serveCall(api, ENDPOINTS.surplusConsent, async (asked) =>
    accepted(await surplus.consent(asked), "the choice was not changed"),
  );
  serveCall(api, ENDPOINTS.surplusClaim, (asked) => accepted(surplus.claim(asked), "the claim was refused"));
  serveCall(api, ENDPOINTS.surplusWithdraw, ({ device }) => surplus.withdraw(device));
}

function serveHistory(api: Hono, history: LedgerHistory): void {
  serveCall(api, ENDPOINTS.stateAfter, history.stateAfter);
  serveCall(api, ENDPOINTS.changeAbove, history.changeAbove);
  serveCall(api, ENDPOINTS.volumes, history.volumes);
  serveCall(api, ENDPOINTS.volume, history.volume);
}

function serveVotes(api: Hono, votes: VotesApi): void {
  const noEffect = "the request would have no effect";
  serveCall(api, ENDPOINTS.votes, async () => accepted(await votes.votes(), "member voting is not enabled"));
  serveCall(api, ENDPOINTS.propose, async (asked) => accepted(await votes.propose(asked), noEffect));
  serveCall(api, ENDPOINTS.vote, async (asked) => accepted(await votes.vote(asked), noEffect));
}

function serveView(api: Hono, view: AgentView): void {
  const { governance, bids, money } = view;
  serveCall(api, ENDPOINTS.status, () => view.status());
  serveCall(api, ENDPOINTS.block, (at) => view.block(at));
  serveCall(api, ENDPOINTS.blocks, (range) => view.blocks(range));
  serveCall(api, ENDPOINTS.intervals, (at) => view.intervals(at));
  serveCall(api, ENDPOINTS.frames, (framesHash) => view.frames(framesHash));
  serveCall(api, ENDPOINTS.profile, (query) => view.profile(query));
  serveCall(api, ENDPOINTS.dso, () => governance.dso());
  serveCall(api, ENDPOINTS.charter, () => governance.charter());
  serveCall(api, ENDPOINTS.evidence, () => governance.evidence());
  serveCall(api, ENDPOINTS.castBallot, async ({ candidate }) => {
    const message = `there is no voter named ${candidate}`;
    return (
      (await governance.castBallot(candidate)) ?? refused({ status: 404, code: "API_NO_SUCH_VOTER", message })
    );
  });
  serveCall(api, ENDPOINTS.swapMeter, async (swap) =>
    accepted(await governance.swapMeter(swap), "the meter swap was refused"),
  );
  serveCall(api, ENDPOINTS.submit, async (bytes) => {
    const { signed, enclosure } = unpack(bytes);
    return accepted(
      await governance.take(transactionOf(signed), "refused", enclosure),
      "the transaction was refused",
    );
  });
  serveCall(api, ENDPOINTS.bids, () => bids.bids());
  serveCall(api, ENDPOINTS.placeBid, async (bid) =>
    accepted(await bids.placeBid(bid), "the bid would have no effect"),
  );
  serveCall(api, ENDPOINTS.policies, () => money.policies());
  serveCall(api, ENDPOINTS.tariff, async () => ({
    ...(await money.tariff()),
    ...(view.prices.hourlyPrices && { hourlyPrices: true as const }),
  }));
  serveCall(api, ENDPOINTS.accounts, () => money.accounts());
}

/** Decodes a transaction with the same checks as for one that arrives by gossip. */
function transactionOf(bytes: Uint8Array): SignedTransaction {
  const read = decode(bytes, signedTransaction, MAX_TRANSACTION_BYTES);
  if (read.kind === "accept") return read.value;
  return refused({ status: 400, code: read.code, message: "the request body is not a valid transaction" });
}

function refused(why: Refused): never {
  throw new RefusedCall(why);
}

/**
 * Streams the commits. A client gives the last height it has seen as `after` or, after a reconnect, as the id
 * of the last event.
 */
function commitsRoute({ feed, maxFollowers }: ApiModules): (context: Context) => Response {
  let followers = 0;
  return (context) => {
    const seen = context.req.header("last-event-id") ?? context.req.query("after");
    const after = seen === undefined ? null : HEIGHT.schema.safeParse({ height: seen }).data;
    if (after === undefined) return refuse(context, { status: 400, ...HEIGHT.refusal });
    if (followers >= maxFollowers) {
      const message = `${maxFollowers} clients are already following the commits`;
      return refuse(context, { status: 503, code: "API_TOO_MANY_FOLLOWERS", message });
    }
    followers += 1;
    return streamSSE(context, async (stream) => {
      const gone = new AbortController();
      stream.onAbort(() => gone.abort());
      try {
        await sendCommits(stream, feed, after, gone.signal);
      } finally {
        followers -= 1;
      }
    });
  };
}

async function sendCommits(
  stream: SSEStreamingApi,
  feed: CommitFeed,
  after: Height | null,
  signal: AbortSignal,
): Promise<void> {
  for await (const event of feed.follow(after, signal)) {
    switch (event.kind) {
      case "heartbeat":
        await stream.write(": alive\n\n");
        break;
      case "commit": {
        const { height: at, blockHash } = event;
        const data = JSON.stringify({ height: at, blockHash } satisfies CommitEvent);
        await stream.writeSSE({ event: "commit", id: String(event.height), data });
        break;
      }
      default:
        event satisfies never;
    }
  }
}
