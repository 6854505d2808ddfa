/**
 * Manages a running gateway's invitations. It responds to invited gateways, queues their admissions,
 * and destroys its half of the GridAdmin key as soon as an invitation is used or expires.
 */

import type { ChangesView } from "../../../api/changes.ts";
import type { JoiningView } from "../../../api/joining.ts";
import { onChangeTick, onTick } from "../../../base/ticks.ts";
import { Turns } from "../../../base/turns.ts";
import { genesisFor } from "../../../config/stored/newGenesis.ts";
import { equalBytes } from "../../../core/bytes.ts";
import { encode } from "../../../core/codec.ts";
import { currentRecordOffer } from "../../../core/ledger/state/currentRecordOffer.ts";
import { hasMovedOut } from "../../../core/ledger/state/movedOut.ts";
import type { SignedTransaction } from "../../../core/ledger/state/transaction.ts";
import { enrolledMember, validateEnrolment } from "../../../core/membership/enrolment.ts";
import {
  cborPass,
  isExpired,
  isPassPeerId,
  isStillAnswered,
  type Pass,
} from "../../../core/membership/pass.ts";
import type { Verdict } from "../../../core/verdict.ts";
import {
  encodeJoinAnswer,
  encodeProgressAnswer,
  encodeTermsAnswer,
  type JoinAnswer,
  type JoinFiles,
  type JoinRefusal,
  type JoinRequest,
  MAX_JOIN_ANSWER_BYTES,
  PASS_REQUEST,
  PROGRESS_REQUEST,
  readJoinRequest,
  TERMS_REQUEST,
} from "../../../core/wire/joinRequest.ts";
import type { Change } from "../../../ports/changeStore.ts";
import type { Cancel, Clock } from "../../../ports/clock.ts";
import type { VisitorAccess } from "../../../ports/invitations.ts";
import type { Logger } from "../../../ports/logger.ts";
import type { PeerRequest } from "../../../ports/transport.ts";
import { type Application, admittedBy, hasEffect, type StreetNow, signAdmission } from "./admissions.ts";
import { momentOf } from "./invitationError.ts";
import {
  type Admission,
  destroyHalf,
  forgetInvitation,
  invitationFileNames,
  keepAdmission,
  readInvitations,
  type StoredInvitation,
  xorBytes,
} from "./invitationFiles.ts";
import { admittingChanges, isFollowed, joiningHomes, progressOf } from "./joiningHomes.ts";

/** The dependencies of {@link InvitationService}. */
export type InvitationModules = {
  readonly dataDirectory: string;
  readonly ledger: StreetNow;
  /** The agent's queue of changes. */
  readonly changes: {
    accepted(): readonly Change[];
    submitNext(
      sign: (sequence: number, waiting: readonly SignedTransaction[]) => Verdict<Admission>,
    ): Promise<Verdict<Admission>>;
  };
  readonly listChanges: () => Promise<ChangesView>;
  readonly papers: () => Promise<Omit<JoinFiles, "pass">>;
  readonly reception: VisitorAccess;
  readonly clock: Pick<Clock, "nowMs" | "monotonicMs" | "after">;
  readonly logger: Logger;
};

/** How often the agent checks the file names for invitations that the web UI or the CLI has written. */
const CHECK_EVERY_MS = 1_000;
/** How long to wait before retrying after a disk error. */
const RETRY_MS = 60_000;

/**
 * Serves the invitations. Requests are handled one at a time, so that if two gateways present the same
 * invitation, the second finds it already used.
 */
export class InvitationService {
  readonly #modules: InvitationModules;
  #kept: readonly StoredInvitation[] = [];
  #fileNames = "";
  #waiting: readonly Admission[] = [];
  readonly #turns = new Turns();
  #cancel: Cancel = () => {};
  #isStopped = false;

  constructor(modules: InvitationModules) {
    this.#modules = modules;
  }

  async start(): Promise<void> {
    this.#modules.reception.serve((request) => this.#turns.take(() => this.#serve(request)));
    await this.#wake();
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#modules.reception.serve(null);
    this.#cancel();
    await this.#turns.ended();
  }

  /** Lists the homes that were recently invited or admitted on this gateway. */
  async joining(): Promise<JoiningView> {
    const { ledger, listChanges, clock } = this.#modules;
    await this.#turns.take(() => this.#check());
    const changes = admittingChanges(ledger, (await listChanges()).changes);
    return { schema: "edso.joining/1", homes: joiningHomes(ledger, this.#kept, changes, clock.nowMs()) };
  }

  async #wake(): Promise<void> {
    const { clock, logger } = this.#modules;
    let pauseMs = CHECK_EVERY_MS;
    await this.#turns
      .take(() => this.#check())
      .catch((error: unknown) => {
        logger.error("invitation.look-failed", error);
        pauseMs = RETRY_MS;
      });
    // An open invitation expires at a set time, and a retry after an error must keep its pause.
    const isOpen = this.#kept.some(({ half }) => half !== null);
    const schedule = isOpen || pauseMs === RETRY_MS ? onTick : onChangeTick;
    if (!this.#isStopped) this.#cancel = schedule(clock, pauseMs, () => void this.#wake());
  }

  async #check(): Promise<void> {
    const { dataDirectory, reception, clock } = this.#modules;
    const fileNames = (await invitationFileNames(dataDirectory)).join();
    if (fileNames !== this.#fileNames) {
      this.#kept = await readInvitations(dataDirectory);
      this.#fileNames = fileNames;
    }
    const nowMs = clock.nowMs();
    reception.expect(this.#kept.flatMap((one) => this.#passesOf(one, nowMs)));
    reception.listenUnder(this.#kept.flatMap((one) => (this.#isAwaited(one, nowMs) && one.meeting) || []));
    this.#logLost();
    for (const { pass, half, admission } of this.#kept) {
      if (half !== null && (admission !== null || isExpired(pass, nowMs)))
        await destroyHalf(dataDirectory, pass);
      if (admission === null && !isStillAnswered(pass, nowMs)) await forgetInvitation(dataDirectory, pass);
    }
  }

  /** Returns the passes that are in force. A home that has not become a member may ask after its pass has expired. */
  #passesOf({ pass, admission }: StoredInvitation, nowMs: number): readonly Pass[] {
    if (isStillAnswered(pass, nowMs)) return admission === null ? [pass] : [pass, admission.pass];
    if (admission === null) return [];
    return this.#isJoining(pass, admission, nowMs) ? [pass, admission.pass] : [admission.pass];
  }

  /**
   * Returns true until the invitation expires, and then while its home asks for the progress of its admission. A used,
   * replaced or withdrawn invitation counts too, because only this gateway can tell its holder so.
   */
  #isAwaited({ pass, admission }: StoredInvitation, nowMs: number): boolean {
    if (admission === null) return !isExpired(pass, nowMs);

    // A home that has left again must not learn where this gateway is.
    if (hasMovedOut(this.#modules.ledger.state, enrolledMember(admission.enrolment.body))) return false;
    return !isExpired(pass, nowMs) || this.#isJoining(pass, admission, nowMs);
  }

  #isJoining(pass: Pass, admission: Admission, nowMs: number): boolean {
    if (!isFollowed(pass, nowMs)) return false;
    const { next, state } = this.#modules.ledger;
    const member = enrolledMember(admission.enrolment.body);
    return !next.roster.byId.has(member) && !state.roster.removed.includes(member);
  }

  #logLost(): void {
    const { ledger, changes, logger } = this.#modules;
    const admissions = this.#kept.flatMap(({ admission }) => admission ?? []);
    const queued =
      admissions.length === 0 ? [] : changes.accepted().filter(({ outcome }) => outcome === null);
    const waiting = admissions.filter(({ signed }) =>
      queued.some((one) => equalBytes(one.signed.signature, signed.signature)),
    );
    for (const before of this.#waiting)
      if (!waiting.some(({ pass }) => pass.peerId === before.pass.peerId) && !hasEffect(ledger, before))
        logger.warn("invitation.admission-lost", { name: before.pass.name });
    this.#waiting = waiting;
  }

  async #serve({ peerId, bytes }: PeerRequest): Promise<Uint8Array | null> {
    const { next, state } = this.#modules.ledger;
    if (equalBytes(bytes, TERMS_REQUEST)) return encodeTermsAnswer(currentRecordOffer(next.genesis, state));
    if (equalBytes(bytes, PROGRESS_REQUEST)) return this.#progress(peerId);
    if (equalBytes(bytes, PASS_REQUEST)) return this.#memberPass(peerId);
    const read = readJoinRequest(bytes);
    if (read.kind !== "accept") return null;
    await this.#check();
    const kept = this.#kept.find(({ pass }) => pass.peerId === peerId);
    const answer =
      kept === undefined ? refused("INVITATION_UNKNOWN", peerId) : await this.#answer(kept, read.value);
    if (answer.kind === "refused")
      this.#modules.logger.info("invitation.refused", { name: kept?.pass.name ?? null, code: answer.code });
    const encoded = encodeJoinAnswer(answer);
    if (encoded.length <= MAX_JOIN_ANSWER_BYTES) return encoded;
    return encodeJoinAnswer(refused("INVITATION_REFUSED", "the genesis is too long to be sent"));
  }

  /** Returns an admitted home's pass. The home asks with its invitation's key, or later with its own. */
  #memberPass(peerId: string): Uint8Array | null {
    const kept = this.#kept.find(({ pass, admission }) =>
      [pass.peerId, admission?.pass.peerId].includes(peerId),
    );
    return kept?.admission ? encode(cborPass(kept.admission.pass)) : null;
  }

  async #progress(peerId: string): Promise<Uint8Array | null> {
    const { ledger, listChanges } = this.#modules;
    const admission = this.#kept.find(({ pass }) => pass.peerId === peerId)?.admission;
    if (!admission) return null;
    const changes = admittingChanges(ledger, (await listChanges()).changes);
    const progress = progressOf(ledger, changes, enrolledMember(admission.enrolment.body));
    return encodeProgressAnswer({ progress, epoch: ledger.next.roster.epoch });
  }

  async #answer(
    { pass, half, replaces, admission }: StoredInvitation,
    asked: JoinRequest,
  ): Promise<JoinAnswer> {
    const { ledger, clock, papers } = this.#modules;
    const { enrolment } = asked;
    const handOver = async () => {
      const own = await papers();
      const genesis = genesisFor(own.genesis, ledger.next.genesis, enrolment.body.publicKey);
      return { kind: "papers", papers: { ...own, genesis, pass } } as const;
    };
    const verdict = validateEnrolment(enrolment, ledger.next.voters.verify);
    if (verdict.kind !== "accept") return refused("INVITATION_REFUSED", verdict.code);
    if (admission !== null && !equalBytes(admission.enrolment.body.publicKey, enrolment.body.publicKey))
      return refused("INVITATION_USED", pass.name);
    if (admission === null && isExpired(pass, clock.nowMs()))
      return refused("INVITATION_EXPIRED", momentOf(pass.untilSeconds ?? 0));
    if (admission === null && half === null) return refused("INVITATION_REPLACED", pass.name);
    if (enrolment.body.name !== pass.name) return refused("INVITATION_OTHER_HOME", pass.name);
    if (asked.half === null) return handOver();

    // The same gateway is retrying because it did not receive the response.
    if (admission !== null || half === null) return { kind: "admitted" };
    const adminSecret = xorBytes(half, asked.half);
    return this.#admit({ visitor: pass, replaces, enrolment, adminSecret }).finally(() =>
      adminSecret.fill(0),
    );
  }

  async #admit(application: Application): Promise<JoinAnswer> {
    const { dataDirectory, ledger, changes, reception, logger } = this.#modules;
    const { body } = application.enrolment;
    // No person reviews this enrolment before it is signed, and every gateway in the street must be able to
    // dial its addresses.
    if (!isPassPeerId(body.peerId) || !reception.isDialable(body))
      return refused("INVITATION_REFUSED", "the enrolment has an address or a PeerId that cannot be called");
    const earlier = changes.accepted().find(({ signed, outcome }) => {
      const admitted = admittedBy(signed)?.body.publicKey;
      const isCurrent = outcome === null || (outcome.code === null && hasEffect(ledger, application));
      return admitted !== undefined && equalBytes(admitted, body.publicKey) && isCurrent;
    })?.signed;
    const signed = await changes.submitNext((sequence, waiting) =>
      signAdmission(ledger, { sequence, waiting, earlier }, application),
    );
    if (signed.kind !== "accept")
      return refused("INVITATION_REFUSED", `${signed.code} ${signed.detail ?? ""}`.trim());
    await keepAdmission(dataDirectory, application.visitor, signed.value);
    logger.info("invitation.used", { name: body.name, sequence: signed.value.signed.transaction.sequence });
    await this.#check();
    return { kind: "admitted" };
  }
}

function refused(code: JoinRefusal, detail: string): JoinAnswer {
  return { kind: "refused", code, detail };
}
