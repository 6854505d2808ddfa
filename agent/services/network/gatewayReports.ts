/**
 * Tells the street this gateway's release and what stops it from voting, and collects the same of every other gateway.
 * It needs neither a block nor the disk, so it works during a standstill and on a full disk.
 *
 * @source docs/reference/protocol/gateway-reports.md
 */
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { chainIdOf } from "../../core/membership/genesis.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import {
  encodeGatewayReports,
  type GatewayState,
  gatewayReportSignBytes,
  MAX_GATEWAY_COUNTER,
  MAX_GATEWAY_REPORTS_BYTES,
  readGatewayReports,
  reportableState,
  validateGatewayReport,
} from "../../core/wire/gatewayReports.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Transport } from "../../ports/transport.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import { type MemberRecordModules, MemberRecordSharing, type RecordKind } from "./memberRecordSharing.ts";

/** The dependencies of {@link GatewayReports}. */
export type GatewayReportModules = Omit<MemberRecordModules, "chainId" | "members" | "verify"> & {
  readonly context: LedgerContext;
  readonly ledger: Pick<LedgerService, "next" | "state">;
  /** Returns how many blocks ahead the peers claim to be. */
  readonly behindBy: () => number;
  readonly own: () => GatewayState;
  /** Returns the height of the newest certificate that has a member's vote, or 0 if none is known. */
  readonly votedAt: (member: RosterMember["id"]) => number;
  readonly transport: Pick<Transport, "gatewayReportChannel">;
  readonly logger: Pick<Logger, "warn">;
};

/** Holds the reports of all gateways in memory. */
export class GatewayReports {
  readonly #modules: GatewayReportModules;
  readonly #sharing: MemberRecordSharing<GatewayState>;
  /** The street's height when each report arrived. */
  readonly #arrivedAt = new WeakMap<GatewayState, number>();

  constructor(modules: GatewayReportModules) {
    const { context, ledger } = modules;
    this.#modules = modules;
    this.#sharing = new MemberRecordSharing(this.#kind(), {
      ...modules,
      chainId: chainIdOf(context.genesis),
      members: () => ledger.next.roster.members,
      verify: context.voters.verify,
    });
  }

  start(): void {
    this.#sharing.start();
  }

  stop(): Promise<void> {
    return this.#sharing.stop();
  }

  /** Returns what a gateway reports, or null if it has reported nothing or its report is known to be out of date. */
  of({ id, peerId }: Pick<RosterMember, "id" | "peerId">): GatewayState | null {
    const { self, own, votedAt } = this.#modules;
    if (id === self) return own();

    // A gateway that has gone back to a release without reports cannot withdraw its last one.
    const report = this.#sharing.of(id);
    if (report === undefined || this.#sharing.isRefusedBy(peerId)) return null;

    // It may have voted for the next block just before it was blocked.
    const hasVotedSince = votedAt(id) > (this.#arrivedAt.get(report) ?? Number.POSITIVE_INFINITY) + 1;
    return report.blocker !== null && hasVotedSince ? null : report;
  }

  #kind(): RecordKind<GatewayState> {
    const { transport, own, ledger, behindBy, logger } = this.#modules;
    return {
      origin: "gateway-reports",
      channel: transport.gatewayReportChannel,
      maxBytes: MAX_GATEWAY_REPORTS_BYTES,
      maxCounter: MAX_GATEWAY_COUNTER,
      encode: encodeGatewayReports,
      read: readGatewayReports,
      signBytes: gatewayReportSignBytes,
      validate: validateGatewayReport,
      next: (last) => {
        const state = reportableState(own());
        return state.release === last?.release && state.blocker === last.blocker ? null : state;
      },
      stored: () => null,
      keep: async (_, reports) => {
        const height = ledger.state.height + behindBy();
        for (const report of reports) if (!this.#arrivedAt.has(report)) this.#arrivedAt.set(report, height);
      },
      onFailure: (error) => logger.warn("gateway-reports.failed", { reason: String(error) }),
    };
  }
}
