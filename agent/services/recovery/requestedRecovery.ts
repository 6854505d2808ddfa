/**
 * Takes this gateway through a recovery that the GridAdmin has requested. It answers the request, has the epoch
 * renounced once its household and enough others have confirmed, and installs the genesis of the next epoch.
 *
 * @source docs/reference/protocol/recovery-requests.md
 */

import type { RecoveryApi, RecoveryProgress } from "../../api/recovery.ts";
import { onChangeTick, onTick } from "../../base/ticks.ts";
import { Turns } from "../../base/turns.ts";
import { equalBytes } from "../../core/bytes.ts";
import { type Hash, hashOf } from "../../core/hash.ts";
import { newestEpoch } from "../../core/ledger/state/context.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { accept, ignore, type Verdict } from "../../core/verdict.ts";
import {
  answerSignBytes,
  encodeDocument,
  isNewerRequest,
  type RecoveryAnswer,
  type RecoveryDocument,
  type RecoveryRequest,
  readDocument,
  requestId,
  type SignedAnswer,
  type SignedRequest,
} from "../../core/wire/recoveryDocuments.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { RecoveryNotes, SignedRecovery } from "../../ports/recovery.ts";
import type { Signer } from "../../ports/signer.ts";
import type { RequestChannel, Transport } from "../../ports/transport.ts";
import type { Refusals } from "../base/refusals.ts";
import { DocumentExchange, type Documents } from "./documentExchange.ts";
import { isOpen, isVoter, ownStanding, type ProgressModules, progressOf, stageIn } from "./progress.ts";
import { type NextGenesis, validateAnswer, validateGenesis, validateRequest } from "./validateDocuments.ts";

export type RecoveryModules = ProgressModules & {
  readonly channel: RequestChannel;
  readonly transport: Pick<Transport, "peers">;
  readonly signer: Pick<Signer, "sign">;
  readonly clock: Pick<Clock, "after" | "monotonicMs" | "nowMs">;
  readonly refusals: Pick<Refusals, "note">;
  readonly logger: Logger;
};

/** People wait at their screens for each step of an open request. At other times, fewer checks save CPU time. */
const CHECK_MS = { open: 1_000, idle: 5_000 } as const;
/**
 * A gateway that has just come back may bring a withdrawal, or may no longer be what its last answer says. The first
 * to renounce therefore waits long enough to have asked every neighbour again.
 */
const AGREED_MS = 20_000;

/** Its failures never stop the agent. */
export class RequestedRecovery implements RecoveryApi {
  readonly #modules: RecoveryModules;
  readonly #exchange: DocumentExchange;
  /** Every change takes its turn, so that no decision rests on something that is being replaced. */
  readonly #turns = new Turns();
  readonly #answers = new Map<MemberId, SignedAnswer>();
  #notes: RecoveryNotes;
  #request: SignedRequest | null = null;
  #next: SignedRecovery | null;
  #isInstalled = false;
  #validatedAt: number | null = null;
  #agreedAtMs: number | null = null;
  #documents: Documents = new Map();
  #ownGenesis: Documents | null = null;
  #isStopped = true;
  #cancel: Cancel = () => {};

  constructor(modules: RecoveryModules) {
    this.#modules = modules;
    this.#notes = modules.recoveryHost.notes();
    this.#next = this.#notes.recovered;
    this.#exchange = new DocumentExchange({
      ...modules,
      epoch: newestEpoch(modules.context).number,
      current: () => this.#documents,
      forEarlier: () => this.#genesisForEarlier(),
      take: (document) => this.#inTurn(() => this.#take(document, false)),
    });
  }

  async start(): Promise<void> {
    this.#isStopped = false;
    const stored = this.#notes.request && readDocument(this.#notes.request);
    if (stored?.kind === "accept" && stored.value.kind === "request") this.#request = stored.value;
    this.#dropInvalidRequest();

    await this.#answerRequest();
    this.#list();
    this.#modules.channel.serve((request) => this.#exchange.answer(request));
    this.#wake();
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancel();
    await this.#turns.ended();
  }

  /** True if a signed recovery has removed this gateway from the street. */
  get isDeclaredLost(): boolean {
    return this.#next?.lost.includes(this.#modules.self) ?? false;
  }

  /** True while the recovery waits for this gateway's household. */
  get awaitsHousehold(): boolean {
    if (this.#next !== null) return !this.#isInstalled && !this.isDeclaredLost;
    const own = this.#answers.get(this.#modules.self)?.answer;
    return own?.isAble === true && !own.isConfirmed && isOpen(this.#stage());
  }

  progress(): RecoveryProgress {
    return progressOf(this.#modules, { ...this.#known(), next: this.#next, isInstalled: this.#isInstalled });
  }

  reports(): readonly Uint8Array[] {
    return this.#known().answers.flatMap(({ report, isConfirmed }) =>
      isConfirmed && report?.coordinator === this.#modules.self ? [report.encoded] : [],
    );
  }

  submit(document: Uint8Array): Promise<Verdict<null>> {
    return this.#inTurn(() => this.#take(document, true));
  }

  confirm(id: Hash): Promise<Verdict<null>> {
    return this.#inTurn(async () => {
      if (this.#next?.id === id) return this.#install(this.#next);

      const own = this.#answers.get(this.#modules.self)?.answer;
      if (this.#next !== null || own?.request !== id) return ignore("RECOVERY_OUTDATED");
      if (!own.isAble) return ignore("RECOVERY_UNABLE");
      if (!isOpen(this.#stage())) return ignore("RECOVERY_OUTDATED");

      await this.#keep({ confirmed: id });
      this.#modules.logger.info("recovery.confirmed", { request: id });
      await this.#answerRequest();
      return accept(null);
    });
  }

  #wake(): void {
    if (this.#isStopped) return;
    const isActive = this.#next === null ? isOpen(this.#stage()) : !this.isDeclaredLost;
    const schedule = isActive ? onTick : onChangeTick;
    this.#cancel = schedule(this.#modules.clock, isActive ? CHECK_MS.open : CHECK_MS.idle, () => {
      this.#inTurn(() => this.#check())
        .catch((error: unknown) => this.#fail(error))
        .finally(() => this.#wake());
    });
  }

  async #check(): Promise<Verdict<null>> {
    const { recoveryHost: host, transport, standsStill, voteJournal } = this.#modules;
    this.#dropInvalidRequest();
    await this.#answerRequest();

    const stage = this.#stage();
    const coordinator = this.#renouncesFor(stage);
    if (host.mayRestart() && (this.#isInstalled || coordinator !== null)) {
      // Nothing may change between this decision and the end of the run.
      this.#isStopped = true;
      if (coordinator === null) host.restart();
      else host.renounce(coordinator);
      return accept(null);
    }

    // A gateway of a later epoch has other gossip topics and does not count as connected, so all are asked.
    const isWaiting = isOpen(stage) || voteJournal.renounced() !== null || standsStill();
    for (const { peerId } of transport.peers())
      this.#exchange.askIfDue(peerId, isWaiting).catch((error: unknown) => this.#fail(error));
    return accept(null);
  }

  /** A block can replace the key that signed the request, or remove a voter that the request names. */
  #dropInvalidRequest(): void {
    const { height } = this.#modules.ledger.state;
    if (this.#request === null || height === this.#validatedAt) return;

    this.#validatedAt = height;
    if (validateRequest(this.#modules, this.#request).kind === "accept") return;
    this.#request = null;
    this.#answers.clear();
    this.#list();
  }

  /** Returns the request's coordinator if this gateway is to renounce now, and null otherwise. */
  #renouncesFor(stage: RecoveryProgress["stage"]): MemberId | null {
    const { self, clock } = this.#modules;
    const isAgreed = this.#next === null && (stage === "renouncing" || stage === "signable");
    this.#agreedAtMs = isAgreed ? (this.#agreedAtMs ?? clock.monotonicMs()) : null;

    const own = this.#answers.get(self)?.answer;
    if (this.#agreedAtMs === null || !isVoter(this.#modules)) return null;
    if (!own?.isAble || !own.isConfirmed || own.report !== null) return null;

    // The restarts of those that have reported would begin the wait again and again.
    const { request, answers } = this.#known();
    const hasBegun = answers.some(({ report }) => report !== null);
    const hasWaited = clock.monotonicMs() - this.#agreedAtMs >= AGREED_MS;
    return hasBegun || hasWaited ? (request?.coordinator ?? null) : null;
  }

  /** @param isOwn true if the document comes from this gateway's own web UI */
  async #take(encoded: Uint8Array, isOwn: boolean): Promise<Verdict<null>> {
    const read = readDocument(encoded);
    if (read.kind !== "accept") return read;

    // Once a recovery is signed, no other recovery and no other request may follow in this epoch.
    const document = read.value;
    const isCorrection = document.kind === "genesis" && !isOwn && (await this.#hasUnfitGenesis());
    if (this.#next !== null && !isCorrection) return ignore("RECOVERY_OUTDATED");

    switch (document.kind) {
      case "request":
        return this.#takeRequest(document);
      case "answer":
        return this.#takeAnswer(document);
      case "genesis":
        return this.#takeGenesis(document.file, isOwn);
      default:
        return document satisfies never;
    }
  }

  /** A copy that a member has altered may show that only when the ledger has grown, and must not block a good one. */
  async #hasUnfitGenesis(): Promise<boolean> {
    if (this.#next === null || this.#isInstalled) return false;
    return (await validateGenesis(this.#modules, this.#next.file)).kind !== "accept";
  }

  async #takeRequest(signed: SignedRequest): Promise<Verdict<null>> {
    const valid = validateRequest(this.#modules, signed);
    if (valid.kind !== "accept") return valid;
    if (!isNewerRequest(signed.request, this.#request?.request ?? null)) return ignore("RECOVERY_OUTDATED");

    await this.#keep({ request: encodeDocument(signed) });
    this.#request = signed;
    this.#answers.clear();
    const { number, coordinator } = signed.request;
    this.#modules.logger.info(coordinator === null ? "recovery.withdrawn" : "recovery.requested", { number });
    await this.#answerRequest();
    this.#list();
    return valid;
  }

  #takeAnswer(signed: SignedAnswer): Verdict<null> {
    const { member, request, counter } = signed.answer;
    const isOfRequest = this.#request !== null && request === requestId(this.#request.request);
    const isNewer = counter > (this.#answers.get(member)?.answer.counter ?? -1);
    if (!isOfRequest || !isNewer) return ignore("RECOVERY_OUTDATED");

    const valid = validateAnswer(this.#modules, signed);
    if (valid.kind !== "accept") return valid;
    this.#answers.set(member, signed);
    this.#list();
    return valid;
  }

  async #takeGenesis(file: Uint8Array, isOwn: boolean): Promise<Verdict<null>> {
    const valid = await validateGenesis(this.#modules, file);
    if (valid.kind !== "accept") return valid;

    const next = valid.value;
    if (isOwn) return this.#install(next);

    // A household that has confirmed exactly this outcome is not asked again.
    const request = this.#request?.request;
    const isConfirmed = request !== undefined && this.#notes.confirmed === requestId(request);
    if (isConfirmed && isAsRequested(next, request) && (await this.#install(next)).kind === "accept")
      return accept(null);

    // A gateway that forgot in a restart that its epoch has ended could take part in a second recovery.
    await this.#keep({ recovered: next });
    this.#next = next;
    this.#list();
    return accept(null);
  }

  /** The genesis is on the disk before any neighbour can fetch it, so a crash cannot lead to a second recovery. */
  async #install(offered: SignedRecovery): Promise<Verdict<null>> {
    const { self, recoveryHost, logger } = this.#modules;
    if (offered.lost.includes(self)) return ignore("RECOVERY_DECLARED_LOST");
    if (!recoveryHost.isAble()) return ignore("RECOVERY_UNABLE");

    // The ledger may have grown since the genesis was offered.
    const valid = await validateGenesis(this.#modules, offered.file);
    if (valid.kind !== "accept") return valid;

    // The next start refuses any other genesis that somebody puts in this one's place.
    await this.#keep({ recovered: offered });
    await recoveryHost.install(offered.file);
    this.#next = offered;
    this.#isInstalled = true;
    this.#list();
    logger.info("recovery.installed", { chainId: offered.id });
    return accept(null);
  }

  /** Signs a new answer if this gateway is a member and its last answer no longer holds. */
  async #answerRequest(): Promise<void> {
    const { self, context, ledger, clock, signer } = this.#modules;
    if (this.#request === null) return;
    if (!ledger.next.roster.byId.has(self)) return this.#list();

    const epoch = newestEpoch(context);
    const last = this.#answers.get(self)?.answer;
    const same = {
      ...ownStanding(this.#modules, this.#request.request, this.#notes),
      counter: last?.counter ?? 0,
    };
    if (last && equalBytes(answerSignBytes(same, epoch), answerSignBytes(last, epoch))) return;

    // Answers are not stored. If the clock has gone back, a neighbour returns the last one, which is then outbid.
    const answer = { ...same, counter: Math.max(same.counter + 1, clock.nowMs()) };
    const signature = await signer.sign(answerSignBytes(answer, epoch));
    this.#answers.set(self, { kind: "answer", answer, signature });
    this.#list();
  }

  async #keep(changed: Partial<RecoveryNotes>): Promise<void> {
    const notes = { ...this.#notes, ...changed };
    await this.#modules.recoveryHost.keep(notes);
    this.#notes = notes;
  }

  /** The request comes before the answers, so that a neighbour learns of a withdrawal before it acts on them. */
  #list(): void {
    this.#documents =
      this.#next === null
        ? byHash([...(this.#request === null ? [] : [this.#request]), ...this.#answers.values()])
        : byHash([{ kind: "genesis", file: this.#next.file }]);
  }

  async #genesisForEarlier(): Promise<Documents> {
    const { context, recoveryHost } = this.#modules;
    if (newestEpoch(context).number === 0) return new Map();

    const file = this.#ownGenesis ? null : await recoveryHost.genesis().catch(() => null);
    if (file !== null) this.#ownGenesis = byHash([{ kind: "genesis", file }]);
    return this.#ownGenesis ?? new Map();
  }

  #known(): { readonly request: RecoveryRequest | null; readonly answers: readonly RecoveryAnswer[] } {
    const answers = [...this.#answers.values()].map(({ answer }) => answer);
    return { request: this.#request?.request ?? null, answers };
  }

  #stage(): RecoveryProgress["stage"] {
    return stageIn(this.#modules, this.#known());
  }

  #inTurn(act: () => Promise<Verdict<null>>): Promise<Verdict<null>> {
    return this.#turns.take(async () => (this.#isStopped ? ignore("RECOVERY_RESTARTING") : act()));
  }

  #fail(error: unknown): void {
    if (!this.#isStopped) this.#modules.logger.error("recovery.failed", error);
  }
}

function isAsRequested({ recoveries, lost }: NextGenesis, request: RecoveryRequest): boolean {
  const [recovery, ...later] = recoveries;
  return later.length === 0 && !recovery?.successor && lost.every((id) => request.lost.includes(id));
}

function byHash(documents: readonly RecoveryDocument[]): Documents {
  return new Map(documents.map(encodeDocument).map((encoded) => [hashOf(encoded), encoded]));
}
