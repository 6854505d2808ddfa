/**
 * Schemas for the response of `GET /api/v1/status`. Energies are in whole Wh, and times are RFC 3339 in UTC.
 * Null means unknown, never zero.
 */
import * as z from "zod";
import { actuatorView } from "./actuators.ts";
import { boostRelayView } from "./boostRelay.ts";
import { clockTrust, hash, type InferReadonly } from "./commonSchemas.ts";
import { counterMismatchView } from "./counterMismatch.ts";
import { disconnectionView } from "./disconnections.ts";
import { dispatchableView } from "./dispatchables.ts";
import { mandateView } from "./governance.ts";
import { healthView } from "./health.ts";
import { diskUsageView } from "./history.ts";
import { homeReport } from "./homeReport.ts";
import { admissionView } from "./joining.ts";
import { updateView } from "./lastUpdate.ts";
import { meterView } from "./meterView.ts";
import { regionView } from "./region.ts";
import { STATUS_SCHEMA } from "./statusEndpoint.ts";
import { protocolVersionView } from "./streetInfo.ts";
import { surplusView } from "./surplus.ts";
import { uploadsView } from "./uploadNotices.ts";

export type { MeterView } from "./meterView.ts";

import { ownVoteView } from "./votes.ts";

/** The current epoch. Each recovery of the street starts a new one. */
export const epochView = z.object({
  number: z.int(),
  chainId: hash.describe(
    "The chain id that the epoch's signatures are bound to. In the first epoch it is the street's own chain id.",
  ),
  recovery: z
    .object({
      proven: z
        .boolean()
        .describe("False if too few gateways reported to prove that every decided block was kept."),
      afterHeight: z.int().describe("The height of the last block of the previous epoch."),
      reporters: z
        .array(z.string())
        .describe(
          "The names of the voters whose reports the recovery is based on. `lost` lists those declared permanently lost.",
        ),
      lost: z.array(z.string()),
    })
    .nullable()
    .describe("The recovery that started this epoch. Null in the first epoch."),
});
export type EpochView = InferReadonly<typeof epochView>;

/**
 * Whether a quorum is settling intervals. Without a quorum, metering continues and balances do not change.
 */
export const settlementView = z.object({
  state: z.enum(["settling", "no-quorum"]),
  since: z
    .string()
    .nullable()
    .describe(
      "The time at which the oldest unsettled interval could have been settled. Null while settlement is working.",
    ),
  unsettledIntervals: z
    .int()
    .describe("The number of intervals that have ended but are not closed by a block yet."),
  waitsFor: z
    .object({
      homes: z.array(z.string()).describe("The gateways whose readings are missing, or else the DSO."),
      until: z.string().describe("The time at which the street goes on without them."),
    })
    .optional()
    .describe("Present while the street has its quorum back after a standstill, but waits for readings."),
});
export type SettlementView = InferReadonly<typeof settlementView>;

/** A problem that stops a gateway from voting. */
export const blockerView = z.object({
  code: z.string(),
  because: z.string(),
  since: z.string(),
  next: z.string().describe("What to do about it."),
});
export type BlockerView = InferReadonly<typeof blockerView>;

/** How far this gateway's ledger is behind those of the other gateways. */
export const syncView = z.object({
  behindBy: z
    .int()
    .describe(
      "How many blocks other gateways claim to be ahead, or 0 when caught up. The claim is unverified until the blocks arrive.",
    ),
  source: z
    .string()
    .nullable()
    .describe(
      "The name of the gateway that blocks are being fetched from, or null if none are being fetched.",
    ),
  since: z.string().describe("The time at which this gateway fell behind or caught up."),
});
export type SyncView = InferReadonly<typeof syncView>;

/** One finding about the connectivity between this gateway and its neighbours. */
export const reachView = z.object({
  code: z.string(),
  says: z.string(),
  next: z.string().nullable().describe("How to improve it, or null if no action is needed."),
  subject: z.string().optional().describe("The address or the home that the finding names."),
});
export type ReachView = InferReadonly<typeof reachView>;

/** What a gateway knows of the routes between the homes. */
export const routesView = z.object({
  spansNetworks: z.boolean().describe("True if there is a sign that the homes are on more than one network."),
  dependsOn: z
    .array(z.string())
    .describe("The gateways without which some of the others would not reach each other."),
});
export type RoutesView = InferReadonly<typeof routesView>;

/** A problem that needs attention although the gateway is running. */
export const noticeView = z.object({
  code: z.string(),
  says: z.string(),
  next: z.string(),
  subject: z.string().optional(),
});
export type NoticeView = InferReadonly<typeof noticeView>;

/** Another member, as this gateway sees it. */
export const neighbourView = z.object({
  name: z.string(),
  isVoter: z.boolean(),
  state: z
    .enum(["connected", "heard", "away"])
    .describe(
      "`heard` means that it is online, but only reachable through other gateways. `away` means offline.",
    ),
  way: z
    .enum(["near", "far", "relay"])
    .nullable()
    .describe("The type of connection: `near` (LAN), `far` (internet) or `relay`. Null if not connected."),
  addresses: z.array(z.string()).describe("The addresses that this gateway dials to reach it, in order."),
  unusableAddresses: z
    .array(z.string())
    .describe("Addresses that it has enrolled but that cannot be dialled."),
  clockAheadMs: z.int().nullable().describe("How far its clock is ahead of this gateway's clock."),
});
export type NeighbourView = InferReadonly<typeof neighbourView>;

/** The current DSO, the start of its term and its mandate. */
export const officeView = z.object({
  dso: z.string(),
  dsoName: z.string(),
  term: z.int(),
  sinceHeight: z.int(),
  mandate: mandateView,
});
export type OfficeView = InferReadonly<typeof officeView>;

/** A curtailment order for this gateway whose interval is not settled yet. */
export const curtailmentView = z.object({
  interval: z.int(),
  kind: z.enum(["consumption", "generation"]),
  maxWh: z.int(),
  acknowledged: z.boolean().describe("True once the acknowledgement is in the ledger."),
  reason: z
    .string()
    .nullable()
    .describe(
      'Why this gateway cannot carry out the order, such as "no actuator" or a driver\'s error code. Null if it can, or has not tried yet.',
    ),
});
export type CurtailmentView = InferReadonly<typeof curtailmentView>;

/** The response of `GET /api/v1/status`. */
export const statusView = z.object({
  schema: z.literal(STATUS_SCHEMA),
  version: z.string(),
  name: z.string(),
  address: z.string(),
  microgrid: z.object({ id: z.string(), chainId: hash, mode: z.enum(["islanded", "grid-tied"]) }),
  epoch: epochView,
  now: z.string(),
  health: healthView.describe("The verdict and all current faults."),
  clock: clockTrust,
  isClockAssumed: z
    .boolean()
    .optional()
    .describe("Present if `clock.trust` is `assume`, so that `synchronised` has not been checked."),
  keepsRecords: z.boolean().optional().describe("True if load profile records are enabled in the street."),
  clockAheadMs: z
    .int()
    .nullable()
    .optional()
    .describe("How far this clock is ahead of the median of the neighbours' clocks."),
  notices: z.array(noticeView).describe("Problems that need attention, most important first."),
  neighbours: z.array(neighbourView),
  routes: routesView,
  confirmedBy: z
    .array(z.string())
    .describe("The voters that this gateway knows to have voted for the newest block."),
  homes: z.array(homeReport).describe("Every gateway, and each metering point that lacks a reading."),
  displayNames: z
    .record(z.string(), z.string())
    .optional()
    .describe("The display names that homes have chosen, by member name. They need not be unique."),
  streetName: z
    .string()
    .nullable()
    .optional()
    .describe("The street's name as it was typed, or null if only its id is known."),
  admission: admissionView.optional().describe("Present while this home is accepted but not a member yet."),
  ownVote: ownVoteView.optional().describe("Absent if member voting is not enabled."),
  surplus: surplusView.describe("The surplus signal."),
  region: regionView.optional().describe("The uploads to a regional service. Absent if none is configured."),
  uploads: uploadsView
    .optional()
    .describe("Who gets the street's totals. Absent if nothing is known of uploads."),
  boostRelay: boostRelayView.optional().describe("Absent if no boost relay is configured."),
  evcc: z
    .object({
      isFetching: z.boolean().describe("Whether evcc has fetched its grant in the last five minutes."),
    })
    .optional()
    .describe("Absent if no evcc is configured."),
  dispatchables: z
    .array(dispatchableView)
    .optional()
    .describe("Batteries and generators. Absent if there are none."),
  participation: z.enum(["voter", "observer"]),
  observesBecause: z.string().nullable().describe("Why the gateway is only observing, or null for a voter."),
  observesCode: z
    .string()
    .nullable()
    .describe("The same reason as a stable error code. The codes are in docs/reference/status.md."),
  hindrances: z
    .array(blockerView)
    .describe("Everything that stops the gateway from voting, most severe first. Empty for a voter."),
  rules: protocolVersionView.describe("The protocol version."),
  bft: z
    .boolean()
    .describe(
      "False with fewer than 4 voters. The street then tolerates a crash, but not a malicious gateway.",
    ),
  voters: z.object({
    total: z.int(),
    quorum: z.int(),
    connected: z
      .int()
      .describe(
        "The number of voters online, including this gateway. A voter counts if it is connected, or reachable through other gateways.",
      ),
  }),
  reach: z
    .array(reachView)
    .describe("Findings about connectivity with the other gateways, most important first."),
  ledger: z.object({
    height: z.int(),
    head: hash,
    lastInterval: z.int().nullable(),
    base: z
      .int()
      .describe(
        "The height of the first block in this gateway's ledger, or 0 if the ledger starts at the genesis.",
      ),
  }),
  room: diskUsageView
    .nullable()
    .optional()
    .describe("Disk usage, measured once a minute. Null while the disk's status cannot be read."),
  agreement: z.object({
    height: z.int(),
    round: z.int(),
    since: z.string(),
    ownVotes: z
      .int()
      .optional()
      .describe("The number of consensus votes that this gateway has cast since it started."),
  }),
  settlement: settlementView,
  sync: syncView,
  office: officeView.nullable(),
  meters: z.array(meterView),
  points: z
    .array(meterView.extend({ point: z.string() }))
    .optional()
    .describe("The meters of the metering points that this gateway signs for. Absent if there are none."),
  counterMismatches: z
    .array(counterMismatchView)
    .optional()
    .describe(
      "The periods in which a meter's counters disagreed with its power, oldest first. Absent if there are none.",
    ),
  cuts: z
    .array(disconnectionView)
    .optional()
    .describe("Metering points that are low on credit, warned, disconnected or protected."),
  curtailment: z.object({
    orders: z
      .array(curtailmentView)
      .describe("This gateway's curtailment orders for intervals that are not settled yet."),
    actuators: z.array(actuatorView),
  }),
  outboxReadings: z.int(),
  gossip: z.array(z.object({ channel: z.string(), verdict: z.string(), messages: z.int() })),
  refusals: z
    .array(z.object({ code: z.string(), count: z.int() }))
    .describe("The number of refused inputs since startup, by error code."),
  update: updateView
    .nullable()
    .optional()
    .describe("The result of the last update from an update file, or null if there has been none."),
});
export type StatusView = InferReadonly<typeof statusView>;
