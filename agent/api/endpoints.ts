/**
 * Declares every endpoint of the local API. The server and the client are both built from this table. Access
 * is controlled by the permissions of the socket, which only the agent's user and group can open.
 */

import * as z from "zod";
import type { Hash } from "../core/hash.ts";
import { MAX_TRANSACTION_BYTES } from "../core/ledger/state/transaction.ts";
import { type Height, height } from "../core/units.ts";
import type { ArchiveRange } from "../ports/archiveStore.ts";
import type { FrameSet } from "../ports/frameStore.ts";
import type { StoredBlock, StoredChange } from "../ports/ledgerStore.ts";
import type { ProfileQuery, ProfileSample } from "../ports/profileStore.ts";
import { BID, type BidRequest, type BidsView } from "./bids.ts";
import { BLOCK_RANGE, type BlockRange, STORED_BLOCK, STORED_BLOCKS } from "./blocks.ts";
import { CHANGE_ENDPOINTS, CHANGE_SOCKET_ENDPOINTS, STORING_PATIENCE_MS } from "./changes.ts";
import { hash, type InferReadonly } from "./commonSchemas.ts";
import { COPY_ENDPOINTS } from "./copies.ts";
import {
  type Endpoint,
  jsonListResponse,
  jsonResponse,
  type RequestOf,
  type ResponseOf,
  type UrlRequestFormat,
} from "./endpoint.ts";
import { FRAMES, FRAMES_HASH } from "./frames.ts";
import {
  BALLOT,
  type BallotRequest,
  type DsoView,
  type EvidenceView,
  SWAP,
  type SwapRequest,
  type TransactionView,
} from "./governance.ts";
import { GRID_ENDPOINTS } from "./grid.ts";
import { ARCHIVE_RANGES, cborResponse, STORED_CHANGE } from "./history.ts";
import type { IntervalView } from "./interval.ts";
import { JOINING } from "./joining.ts";
import type { AccountsView, PoliciesView } from "./money.ts";
import { QUEUE_PRICES } from "./priceQueue.ts";
import { PROFILE, PROFILE_QUERY } from "./profile.ts";
import { RECORD_ENDPOINTS } from "./recordEndpoints.ts";
import { RECOVERY_ENDPOINTS } from "./recovery.ts";
import { BUILD_UPLOAD, TAKE_ANSWER } from "./region.ts";
import type { ProbeView } from "./selftest.ts";
import type { StatusView } from "./status.ts";
import { STATUS_PATH, STATUS_SCHEMA } from "./statusEndpoint.ts";
import type { StreetInfoView } from "./streetInfo.ts";
import { SURPLUS_ENDPOINTS } from "./surplus.ts";
import type { TariffView } from "./tariff.ts";
import { TREASURER_ENDPOINTS } from "./treasurer.ts";
import { UPLOAD_CONSENT } from "./uploadNotices.ts";
import { VOTE_ENDPOINTS } from "./votes.ts";

/** A backup of a year takes a thousand requests, and one slow answer of a busy board must not end it. */
const BLOCKS_PATIENCE_MS = 60_000;

const NOTHING = { in: "nothing" } as const;
const TRANSACTION = jsonResponse<TransactionView>("edso.transaction/1");

/** A block height as a path or query parameter. */
export const HEIGHT: UrlRequestFormat<Height> = {
  in: "url",
  schema: z
    .object({ height: z.string().regex(/^\d{1,15}$/) })
    .transform((asked) => height(Number(asked.height))),
  write: (at) => ({ height: String(at) }),
  refusal: { code: "API_BAD_HEIGHT", message: "height must be a non-negative integer" },
};

const noBlock = (at: Height) => ({ code: "API_NO_SUCH_BLOCK", message: `there is no block at height ${at}` });

/** Declares a read-only endpoint. */
export const get = <Asked, Answer>(
  endpoint: Omit<Endpoint<Asked, Answer>, "method">,
): Endpoint<Asked, Answer> => ({
  method: "GET",
  ...endpoint,
});
const post = <Asked, Answer>(endpoint: Omit<Endpoint<Asked, Answer>, "method">): Endpoint<Asked, Answer> => ({
  method: "POST",
  ...endpoint,
});

/** The endpoints that have one request and one response, and that the web UI's port forwards. */
export const ENDPOINTS = {
  status: get<void, StatusView>({
    path: STATUS_PATH,
    says: "Returns the status of this gateway.",
    asked: NOTHING,
    answer: jsonResponse(STATUS_SCHEMA),
  }),
  block: get<Height, StoredBlock | null>({
    path: "/api/v1/blocks/:height",
    says: "Returns a block with its certificate.",
    asked: HEIGHT,
    answer: STORED_BLOCK,
    absent: noBlock,
  }),
  blocks: get<BlockRange, readonly StoredBlock[]>({
    path: "/api/v1/blocks",
    says: "Returns consecutive blocks from the start of a range of heights. The response ends at a missing block or after about 256 KiB; request again for the rest.",
    asked: BLOCK_RANGE,
    patienceMs: BLOCKS_PATIENCE_MS,
    answer: STORED_BLOCKS,
  }),
  intervals: get<Height, readonly IntervalView[] | null>({
    path: "/api/v1/intervals/:height",
    says: "Returns the intervals that a block settled, in order.",
    asked: HEIGHT,
    answer: jsonListResponse("edso.interval/2"),
    absent: noBlock,
  }),
  headers: get<Height, Uint8Array>({
    path: "/api/v1/headers/:height",
    says: "Returns block headers and certificates starting at a height, for a light node.",
    asked: HEIGHT,
    answer: cborResponse("edso.headers/1"),
  }),
  pointers: get<Height, Uint8Array>({
    path: "/api/v1/pointers/:height",
    says: "Returns the pointers to records and their erasures starting at a height, with Merkle paths, for a light node.",
    asked: HEIGHT,
    answer: cborResponse("edso.pointers/1"),
  }),
  stateAfter: get<Height, Uint8Array | null>({
    path: "/api/v1/states/:height",
    says: "Returns the ledger state after a block, if it is stored.",
    asked: HEIGHT,
    answer: cborResponse("edso.stored-state/1"),
    absent: (at) => ({ code: "API_NO_SUCH_STATE", message: `no state is stored for height ${at}` }),
  }),
  changeAbove: get<Height, StoredChange | null>({
    path: "/api/v1/trail/:height",
    says: "Returns the next membership change after a height, with its proof.",
    asked: HEIGHT,
    answer: STORED_CHANGE,
    absent: (at) => ({
      code: "API_NO_SUCH_CHANGE",
      message: `the membership history has no entry after height ${at}`,
    }),
  }),
  volumes: get<void, readonly ArchiveRange[]>({
    path: "/api/v1/volumes",
    says: "Lists this household's statement archives, which cover pruned blocks.",
    asked: NOTHING,
    answer: ARCHIVE_RANGES,
  }),
  volume: get<Height, Uint8Array | null>({
    path: "/api/v1/volumes/:height",
    says: "Returns the statement archive that starts at a height.",
    asked: HEIGHT,
    answer: cborResponse("edso.volume/1"),
    absent: (at) => ({
      code: "API_NO_SUCH_VOLUME",
      message: `no readable statement archive starts at height ${at}`,
    }),
  }),
  frames: get<Hash, FrameSet | null>({
    path: "/api/v1/frames/:hash",
    says: "Returns the raw frames that one of this gateway's readings was decoded from.",
    asked: FRAMES_HASH,
    answer: FRAMES,
    absent: () => ({ code: "API_NO_SUCH_FRAMES", message: "no frames are stored under that hash" }),
  }),
  profile: get<ProfileQuery, readonly ProfileSample[] | null>({
    path: "/api/v1/profile",
    says: "Returns the load profile of this household's meters, oldest sample first.",
    asked: PROFILE_QUERY,
    answer: PROFILE,
    absent: () => ({
      code: "API_NO_PROFILE",
      message: "no load profile is recorded, because profile.everySeconds is 0",
    }),
  }),
  ...RECORD_ENDPOINTS,
  dso: get<void, DsoView>({
    path: "/api/v1/dso",
    says: "Returns the current DSO, the next candidates and the members that are not voters.",
    asked: NOTHING,
    answer: jsonResponse("edso.dso/1"),
  }),
  charter: get<void, StreetInfoView>({
    path: "/api/v1/charter",
    says: "Returns the street info: the current protocol version, the keys of the GridAdmin and the Regulator, and the members.",
    asked: NOTHING,
    answer: jsonResponse("edso.charter/1"),
  }),
  evidence: get<void, readonly EvidenceView[]>({
    path: "/api/v1/evidence",
    says: "Returns, for each member, the latest evidence that it signed contradictory messages.",
    asked: NOTHING,
    answer: jsonListResponse("edso.evidence/1"),
  }),
  castBallot: post<BallotRequest, TransactionView>({
    path: "/api/v1/ballot",
    says: "Casts this gateway's DSO ballot for the current term.",
    asked: BALLOT,
    answer: TRANSACTION,
  }),
  swapMeter: post<SwapRequest, TransactionView>({
    path: "/api/v1/meters/swap",
    says: "Registers that one of this gateway's meters was replaced during the current interval.",
    asked: SWAP,
    answer: TRANSACTION,
  }),
  submit: post<Uint8Array, TransactionView>({
    path: "/api/v1/transactions",
    patienceMs: STORING_PATIENCE_MS,
    says: "Submits a signed transaction to the street.",
    asked: { in: "cbor", maxBytes: MAX_TRANSACTION_BYTES },
    answer: TRANSACTION,
  }),
  ...CHANGE_ENDPOINTS,
  ...GRID_ENDPOINTS,
  ...SURPLUS_ENDPOINTS,
  uploadConsent: UPLOAD_CONSENT,
  bids: get<void, BidsView>({
    path: "/api/v1/bids",
    says: "Returns all active bids.",
    asked: NOTHING,
    answer: jsonResponse("edso.bids/1"),
  }),
  placeBid: post<BidRequest, TransactionView>({
    path: "/api/v1/bid",
    says: "Places, replaces or withdraws this gateway's bid.",
    asked: BID,
    answer: TRANSACTION,
  }),
  ...VOTE_ENDPOINTS,
  policies: get<void, PoliciesView>({
    path: "/api/v1/policy",
    says: "Returns the policies that are in force, are scheduled, or have ended but still apply to corrections.",
    asked: NOTHING,
    answer: jsonResponse("edso.policies/1"),
  }),
  tariff: get<void, TariffView>({
    path: "/api/v1/tariff",
    says: "Returns the street's currency, and its prices for today and tomorrow.",
    asked: NOTHING,
    answer: jsonResponse("edso.tariff/1"),
  }),
  queuePrices: QUEUE_PRICES,
  accounts: get<void, AccountsView>({
    path: "/api/v1/accounts",
    says: "Returns the balance of every account.",
    asked: NOTHING,
    answer: jsonResponse("edso.accounts/1"),
  }),
} as const;

/** The call with which `edso selftest` has the agent test its hardware. */
const PROBE_HARDWARE: Endpoint<void, ProbeView> = {
  method: "POST",
  path: "/api/v1/selftest",
  says: "Opens the ports, reads the meters and writes a test file with the agent's own rights, and returns the results.",
  asked: { in: "nothing" },
  answer: jsonResponse("edso.probe/1"),
};

const CONTINUE_ALONE: Endpoint<void, StatusView> = {
  method: "POST",
  path: "/api/v1/continue-alone",
  says: "Lets a restored gateway that has found no neighbour vote again.",
  asked: { in: "nothing" },
  answer: jsonResponse("edso.status/1"),
};

/** The endpoints that the web UI's port does not forward. Only the gateway's own commands can call them. */
export const SOCKET_ENDPOINTS = {
  ...CHANGE_SOCKET_ENDPOINTS,
  ...TREASURER_ENDPOINTS,
  ...COPY_ENDPOINTS,
  ...RECOVERY_ENDPOINTS,
  continueAlone: CONTINUE_ALONE,
  joining: JOINING,
  probeHardware: PROBE_HARDWARE,
  buildUpload: BUILD_UPLOAD,
  takeAnswer: TAKE_ANSWER,
} as const;

/** The event that {@link STREAMS}`.commits` sends for each committed block. */
export const commitEvent = z.object({
  height: z.int().min(0) as unknown as z.ZodType<Height, number>,
  blockHash: hash,
});
export type CommitEvent = InferReadonly<typeof commitEvent>;

/** Endpoints that stream events for as long as the connection is open. */
export const STREAMS = {
  commits: {
    method: "GET",
    path: "/api/v1/commits",
    says: "Streams committed blocks in order, without gaps. `after` is the last height that the client has seen.",
  },
  lineLoan: {
    method: "POST",
    path: "/api/v1/lines/loan",
    says: "Pauses polling on the bus at `port` and shares it with the client. Polling resumes when the connection closes.",
  },
} as const;

type ApiEndpoints = typeof ENDPOINTS & typeof SOCKET_ENDPOINTS;

/** The client interface to a running agent. Every method can throw ApiError. */
export type LocalApi = {
  readonly [Name in keyof ApiEndpoints]: (
    asked: RequestOf<ApiEndpoints[Name]>,
  ) => Promise<ResponseOf<ApiEndpoints[Name]>>;
} & {
  /**
   * Streams committed blocks in order, without gaps, until the agent stops or the signal aborts.
   *
   * @param options with `after`, the stream has every commit after that height; without it, only commits from
   *   now on
   */
  commits(options: { readonly after?: Height; readonly signal?: AbortSignal }): AsyncIterable<CommitEvent>;
};
