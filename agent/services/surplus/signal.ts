/**
 * Runs the surplus signal of a gateway whose household has turned it on. Once a second, it passes the meter's
 * power to the advisor, publishes the note that is due, and reports the advice. No other service waits for it.
 */
import type { ClaimRequest, SurplusView } from "../../api/surplus.ts";
import { onTick } from "../../base/ticks.ts";
import { signerFor } from "../../core/membership/roster.ts";
import { encodeNote, type Note, noteSignBytes } from "../../core/surplus/note.ts";
import { surplusTiming } from "../../core/surplus/timing.ts";
import { type Refusal, reject } from "../../core/verdict.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { Dispatchable } from "../../ports/dispatchable.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Signer } from "../../ports/signer.ts";
import type { SurplusChoices } from "../../ports/surplusConsent.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import { Advisor, type Situation } from "./advisor.ts";
import { type BlockerModules, blockerOf, notForwardedBy } from "./blockers.ts";
import { MAX_DEVICES } from "./claims.ts";
import { followLedger, type LedgerFeedModules, readHistory } from "./ledgerFeed.ts";
import { MeterPower, type MeterPowerModules } from "./meterPower.ts";

/** The dependencies of the running signal. */
export type SignalModules = BlockerModules &
  LedgerFeedModules &
  MeterPowerModules & {
    readonly ledger: Pick<LedgerService, "wireRoster">;
    readonly clock: Clock;
    readonly signer: Signer;
    readonly dispatchables?: readonly Dispatchable[];
    readonly logger: Logger;
  };

/** How the running signal learns the household's choices and reports its advice. */
export type SignalOptions = { readonly consent: () => SurplusChoices; readonly onAdvice: () => void };

/** The part of the API's response that only a running signal has. */
export type SignalView = Omit<SurplusView, "schema" | "consent" | "fixed">;

const TICK_MS = 1_000;

/** The running signal. */
export class SurplusSignal {
  readonly #options: SignalOptions;
  readonly #modules: SignalModules;
  readonly #advisor: Advisor;
  readonly #meters: MeterPower;
  /** The work in progress, by its name in the log. */
  readonly #busy = new Map<string, Promise<void>>();
  readonly #failing = new Set<string>();
  #measuredAtMs: number | null = null;
  #notesSent = 0;
  #isStopped = false;
  #cancel: Cancel = () => {};
  #stopFollowing = () => {};

  constructor(options: SignalOptions, modules: SignalModules) {
    const timing = surplusTiming(modules.ledger.next.genesis);
    this.#options = options;
    this.#modules = modules;
    this.#meters = new MeterPower(timing, modules);
    this.#advisor = new Advisor(modules.self, timing, hasBattery(modules), (device) =>
      this.#meters.mostW(device),
    );
  }

  start(): void {
    const { settled } = this.#advisor;
    this.#stopFollowing = followLedger(this.#modules, settled);
    this.#begin("history", () => readHistory(this.#modules, settled, () => this.#isStopped));
    this.#tick();
  }

  /** Stops at once. It resolves when the ledger is no longer being read. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancel();
    this.#stopFollowing();
    await this.#busy.get("history");
  }

  /** Returns the advice as of now. */
  view(): SignalView {
    const now = this.#situation();
    this.#measure(now);
    const advice = this.#advisor.advise(now);
    return {
      ...advice,
      neighbours: { ...advice.neighbours, notForwardedBy: notForwardedBy(this.#modules) },
      notesSent: this.#notesSent,
    };
  }

  /** Takes a neighbour's valid note. */
  hear(note: Note): void {
    const { self, ledger, clock } = this.#modules;
    if (note.member === self) return;
    const { roster } = ledger.next;
    const signed = roster.members.filter(({ id }) => signerFor(roster, id) === note.member);
    const ratingW = signed.reduce((sum, { connectionRatingW }) => sum + connectionRatingW, 0);
    this.#advisor.notes.add(note, ratingW, clock.monotonicMs());
  }

  /** Places or renews a claim. Returns why it is refused, or null. */
  claim(request: ClaimRequest): Refusal | null {
    const point = this.#meters.pointOf(request.device);
    if (request.point !== undefined && request.point !== point)
      return reject(
        "SURPLUS_UNKNOWN_POINT",
        `device ${request.device} is not named after a flat ${request.point} of this site`,
      );
    const placed = point === null ? request : { ...request, point };
    if (this.#advisor.claims.place(placed, this.#modules.clock.monotonicMs())) return null;
    return reject("SURPLUS_TOO_MANY_DEVICES", `${MAX_DEVICES} devices already have a claim`);
  }

  /** Ends the claim of one device, or of all if none is named. */
  withdraw(device?: string): void {
    this.#advisor.claims.withdraw(device);
  }

  #tick(): void {
    this.#cancel = onTick(this.#modules.clock, TICK_MS, () => this.#tick());
    this.#begin("meters", () => this.#meters.refresh(() => this.#isStopped, this.#drawingDevices()));
    this.#begin("advice", async () => this.#options.onAdvice());
    this.#begin("note", () => this.#sendNote());
  }

  #drawingDevices(): readonly string[] {
    const claims = this.#advisor.claims.standing(this.#modules.clock.monotonicMs());
    return claims.flatMap(({ request: { device, powerW } }) => (powerW > 0 ? device : []));
  }

  #situation(): Situation {
    const { clock } = this.#modules;
    const consent = this.#options.consent();
    const blocker = blockerOf(this.#modules);
    return { wallMs: clock.nowMs(), monotonicMs: clock.monotonicMs(), consent, blocker };
  }

  /** Passes a sample to the advisor if it is new. */
  #measure(now: Situation): void {
    const power = this.#meters.current();
    const { totalW, powers } = this.#advisor.settled;
    const othersW = this.#meters.isMainMeter ? totalW - (powers.get(this.#modules.self) ?? 0) : 0;
    if (power?.atMs !== this.#measuredAtMs) this.#advisor.measure(power && power.powerW - othersW, now);
    this.#measuredAtMs = power?.atMs ?? null;
  }

  async #sendNote(): Promise<void> {
    const { transport, signer, ledger, peerPresence } = this.#modules;
    const topic = transport.surplusTopic;
    if (this.#isStopped || !peerPresence.peers().some(({ member }) => topic?.isSubscribed(member.peerId)))
      return;
    const now = this.#situation();
    const due = this.#advisor.dueNote(now);
    if (due === null) return;
    const signature = await signer.sign(noteSignBytes(due.note, ledger.wireRoster.chainId));
    // The household may have withdrawn its consent while the note was being signed.
    if (this.#isStopped || (now.consent.sharesPower && !this.#options.consent().sharesPower)) return;
    if (!(await topic?.publish(encodeNote({ ...due.note, signature })))) return;
    due.onSent();
    this.#notesSent += 1;
  }

  /** Starts work unless it is still in progress. A failure is logged once, and never stops the gateway. */
  #begin(work: string, run: () => Promise<void>): void {
    if (this.#busy.has(work)) return;
    const ended = run().then(
      () => void this.#failing.delete(work),
      (error: unknown) => {
        if (!this.#failing.has(work)) this.#modules.logger.error("surplus.failed", error, { work });
        this.#failing.add(work);
      },
    );
    this.#busy.set(
      work,
      ended.then(() => void this.#busy.delete(work)),
    );
  }
}

/** Returns true if a meter or a setting of this gateway shows a battery. */
function hasBattery({ self, ledger, dispatchables = [] }: SignalModules): boolean {
  const { roster } = ledger.next;
  const meters = roster.members.flatMap(({ id, meters }) => (signerFor(roster, id) === self ? meters : []));
  return (
    meters.some(({ fuel }) => fuel === "battery") || dispatchables.some(({ kind }) => kind === "battery")
  );
}
