/**
 * Follows this gateway's own admission until it is a member. The street refuses its connections until a block
 * contains the admission, so it asks its inviter as a visitor.
 *
 * @source docs/reference/protocol/invitations.md, "How the new home follows its admission"
 */
import { isDeepStrictEqual } from "node:util";
import type { AdmissionView } from "../../../api/joining.ts";
import { onTick } from "../../../base/ticks.ts";
import { hashOf } from "../../../core/hash.ts";
import { type LedgerContext, newestEpoch } from "../../../core/ledger/state/context.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import { AUTOMATIC_ROUTE } from "../../../core/membership/invitationCode.ts";
import {
  type JoiningProgress,
  PROGRESS_REQUEST,
  readProgressAnswer,
} from "../../../core/wire/joinRequest.ts";
import type { Cancel, Clock } from "../../../ports/clock.ts";
import type { Logger } from "../../../ports/logger.ts";
import { readOwnFounder } from "../foundingFiles.ts";
import { progressOnLedger, type StreetNow } from "./admissions.ts";
import { readInviter } from "./invitationFiles.ts";
import { hasJoinRequest, runJoinRequest } from "./joinRequest.ts";
import { fetchNewerGenesis, type JoinOptions, joinStreet } from "./joinStreet.ts";
import {
  keepOwnAdmission,
  type OwnAdmission,
  readOwnAdmission,
  readVisit,
  type Visit,
} from "./ownAdmissionFiles.ts";

/** The dependencies of {@link AdmissionWatch}. */
export type AdmissionWatchModules = JoinOptions & {
  readonly context: LedgerContext;
  readonly self: MemberId;
  readonly clock: Pick<Clock, "nowMs" | "monotonicMs" | "after">;
  readonly logger: Logger;
  /** Starts the agent again, so that it reads a new genesis or inviter. */
  readonly onRenew: () => void;
};

/** How often the files are checked for a new invitation. */
const CHECK_EVERY_MS = 2_000;
/** A visit takes a few kilobytes, and a relay allows a visitor 4 MB a day. */
const ASK_EVERY_MS = 180_000;
/** A restart of the inviter, or of its router, misses fewer requests than this. */
const MAX_UNANSWERED = 5;
/** The wait that is assumed while no time is known. It lets a few homes join one after another. */
const ASSUMED_INTERVALS = 8;
/** How far past its time an admission may be. One other change of the roster delays it by less. */
const LATE_INTERVALS = 4;
const ACCEPTED: JoiningProgress = { state: "accepted", atMs: null, code: null };

/** Owns the stored progress of this gateway's admission, and the requests to its inviter. */
export class AdmissionWatch {
  readonly #modules: AdmissionWatchModules;
  /** Null for a gateway that no street has accepted with an invitation or a setup code. */
  #own: OwnAdmission | null = null;
  #stored: OwnAdmission | null = null;
  #visit: Visit | null = null;
  #unanswered = 0;
  #askAtMs = 0;
  #checked: Promise<void> = Promise.resolve();
  #cancel: Cancel = () => {};
  readonly #stopping = new AbortController();

  constructor(modules: AdmissionWatchModules) {
    this.#modules = modules;
  }

  /** Reads the stored progress. Call it before the agent starts, so that its first health check raises no alarm. */
  async open(): Promise<void> {
    const { dataDirectory } = this.#modules.gateway;
    this.#own = this.#stored = await readOwnAdmission(dataDirectory);
    const acceptedBy = (await readInviter(dataDirectory)) ?? (await readOwnFounder(dataDirectory));
    if (acceptedBy !== null && this.#own?.state !== "active") await this.#readVisit();
  }

  start(ledger: StreetNow): void {
    if (this.#stopping.signal.aborted || this.#own === null || this.#stored?.state === "active") return;
    const { clock, logger } = this.#modules;
    const checkAfter = (pauseMs: number) => {
      this.#cancel = onTick(clock, pauseMs, () => this.start(ledger));
    };
    this.#checked = this.#check(ledger).then(
      () => checkAfter(CHECK_EVERY_MS),
      (error: unknown) => {
        logger.error("admission.check-failed", error);
        checkAfter(ASK_EVERY_MS);
      },
    );
  }

  /** Resolves once no check is running. */
  settled(): Promise<void> {
    return this.#checked;
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    await this.settled();
    this.#cancel();
  }

  /** Returns the state of the admission, or null if this gateway is a member or knows of no admission. */
  view(ledger: StreetNow): AdmissionView | null {
    const { self, clock, context } = this.#modules;
    // The inviter's report comes first, because it knows of a failure or a vote before the ledger does.
    const onLedger = progressOnLedger(ledger, self);
    const own = this.#own ?? (onLedger && { ...onLedger, dueMs: onLedger.atMs ?? 0 });
    if (own === null || own.state === "active" || onLedger?.state === "active") return null;

    const shown = { at: own.atMs === null ? null : new Date(own.atMs).toISOString(), code: own.code };
    if (own.state === "failed") return { state: "failed", ...shown };
    // A silent inviter matters only until the ledger shows the admission.
    if (onLedger === null && this.#unanswered >= MAX_UNANSWERED) return { state: "unreachable", ...shown };
    const isLate = clock.nowMs() > own.dueMs + LATE_INTERVALS * context.genesis.intervalMs;
    return { state: isLate ? "late" : own.state === "voting" ? "voting" : "accepted", ...shown };
  }

  async #check(ledger: StreetNow): Promise<void> {
    const { self, gateway, logger } = this.#modules;
    if (ledger.next.roster.byId.has(self) || ledger.state.roster.removed.includes(self))
      this.#note({ ...ACCEPTED, state: "active" });
    else {
      await this.#takeNewInvitation();
      // A recovery may have dropped the block in which this gateway's own ledger has the admission.
      const onLedger = this.#own?.state === "failed" ? null : progressOnLedger(ledger, self);
      const progress = (await this.#askInviter()) ?? onLedger;
      // A home that is active on its inviter's ledger still has to fetch that ledger.
      if (progress !== null && progress.state !== "active") this.#note(progress);
      else if (progress !== null && this.#own?.state !== "accepted") this.#note(ACCEPTED);
    }
    const own = this.#own;
    if (own === null || isDeepStrictEqual(own, this.#stored)) return;
    await keepOwnAdmission(gateway.dataDirectory, own);
    this.#stored = own;
    logger.info("admission.changed", { state: own.state, at: this.view(ledger)?.at ?? null, code: own.code });
  }

  async #takeNewInvitation(): Promise<void> {
    const { gateway, logger, onRenew } = this.#modules;
    const before = this.#visit;
    const join = (code: string, addresses: readonly string[], isAutomatic: boolean) =>
      joinStreet(this.#modules, code, addresses, true, isAutomatic);
    // edso.service handles the web UI's request only when it starts, and it is running already.
    if (hasJoinRequest(gateway.dataDirectory))
      await runJoinRequest(gateway, join, true).catch((error: unknown) =>
        logger.error("admission.not-joined", error),
      );
    await this.#readVisit();
    if (this.#visit?.inviter !== before?.inviter) onRenew();
  }

  /** Reads how to reach the inviter. A new invitation discards the progress of the one before. */
  async #readVisit(): Promise<void> {
    this.#visit = await readVisit(this.#modules.gateway.dataDirectory);
    const visitId = this.#visit && hashOf(this.#visit.secretKey);
    if (this.#own?.visitId === visitId) return;
    this.#own = { ...ACCEPTED, visitId, dueMs: this.#assumedDueMs() };
    this.#unanswered = this.#askAtMs = 0;
  }

  #note(progress: JoiningProgress): void {
    const own = this.#own;
    if (own === null) return;
    const isSameWait = own.state === progress.state && (own.atMs !== null || progress.atMs === null);
    this.#own = {
      ...own,
      ...progress,
      dueMs: isSameWait ? own.dueMs : (progress.atMs ?? this.#assumedDueMs()),
    };
  }

  #assumedDueMs(): number {
    const { clock, context } = this.#modules;
    return Math.round(clock.nowMs()) + ASSUMED_INTERVALS * context.genesis.intervalMs;
  }

  /** Asks the inviter if that is due. An inviter that accepts the connection is reachable, even if it does not respond. */
  async #askInviter(): Promise<JoiningProgress | null> {
    const { clock, context, callInviter, gateway, onRenew } = this.#modules;
    if (this.#visit === null || clock.monotonicMs() < this.#askAtMs) return null;
    const { secretKey, inviter, routes } = this.#visit;
    const { signal } = this.#stopping;
    const plan = { secretKey, isInviter: (peerId: string) => peerId === inviter, request: PROGRESS_REQUEST };
    this.#askAtMs = clock.monotonicMs() + Math.min(ASK_EVERY_MS, context.genesis.intervalMs);
    // The household may have turned automatic connections off since it joined.
    for (const address of routes.filter(
      (route) => route !== AUTOMATIC_ROUTE || this.#modules.isAutomatic(),
    )) {
      const visit = signal.aborted ? "unreachable" : await callInviter({ ...plan, address, signal });
      if (visit === "unreachable") continue;
      this.#unanswered = 0;
      if (visit === "turned-away") continue;
      try {
        const read = readProgressAnswer(visit.answer);
        if (read.kind !== "accept") return null;
        if (read.value.epoch > newestEpoch(context).number && (await fetchNewerGenesis(gateway, visit)))
          onRenew();
        return read.value.progress;
      } finally {
        await visit.end();
      }
    }
    this.#unanswered += 1;
    return null;
  }
}
