/**
 * Sends a message when a fault has lasted, when it ends, when credit runs low, when a vote is due, when a
 * change was refused and when the admin key was replaced.
 *
 * @source docs/guides/maintenance.md, "Get a message when something fails"
 */

import type { FaultView } from "../../api/health.ts";
import { backOff } from "../../base/backOff.ts";
import { onTick } from "../../base/ticks.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { NotificationChannel, NotifiedEvent, SentNotificationStore } from "../../ports/notifications.ts";
import { notificationOf, type Sender } from "./notificationText.ts";

/** The dependencies of {@link Notifier}. */
export type NotifierModules = {
  readonly sender: Sender;
  /** Returns the current faults and reminders. */
  readonly current: () => readonly FaultView[];
  /** Returns true for a fault that is not current, but is not known to have ended either. */
  readonly mayLast: (fault: Pick<FaultView, "code" | "subject">) => boolean;
  /** How long a fault must last before it is sent. */
  readonly afterMs: number;
  readonly channel: NotificationChannel;
  readonly store: SentNotificationStore;
  readonly clock: Pick<Clock, "monotonicMs" | "after">;
  readonly logger: Pick<Logger, "info" | "warn">;
};

/** A fault or reminder that is being followed. Its times are monotonic, because a wrong clock is one of the faults. */
type Followed = {
  fault: FaultView | NotifiedEvent;
  firstMs: number;
  lastMs: number;
  /** When it was last not known to have ended. */
  possibleMs?: number;
  isSent: boolean;
};

const CHECK_MS = 30_000;
/** A fault has ended once it has been absent for this long. A restarted agent also needs time to find its faults. */
const ENDED_AFTER_MS = 120_000;
const MAX_RETRY_MS = 900_000;
/** Every metering point of the largest site can have two faults at once. */
const MAX_FOLLOWED = 600;
/** These are sent at once, and their end is not sent. */
const REMINDERS: readonly string[] = ["VOTE_DUE", "CREDIT_LOW", "CHANGE_REFUSED", "ADMIN_KEY_REPLACED"];

/** Compares the current faults with those that were sent, and sends the difference as one message. */
export class Notifier {
  readonly #modules: NotifierModules;
  readonly #followed = new Map<string, Followed>();
  #isConfirmed = false;
  #failures = 0;
  #retryAtMs = 0;
  #isStopped = false;
  #cancel: Cancel = () => {};
  #checking: Promise<void> = Promise.resolve();

  constructor(modules: NotifierModules) {
    this.#modules = modules;
  }

  start(): void {
    const { store, channel, clock } = this.#modules;
    const sent = store.load();
    this.#isConfirmed = sent?.channel === channel.id;
    const nowMs = clock.monotonicMs();
    for (const fault of this.#isConfirmed ? (sent?.events ?? []) : [])
      this.#followed.set(keyOf(fault), { fault, firstMs: nowMs, lastMs: nowMs, isSent: true });
    this.#checkRepeatedly();
  }

  /** Resolves when a message in progress has been sent or abandoned. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancel();
    await this.#checking;
  }

  #checkRepeatedly(): void {
    this.#checking = this.#check().then(() => {
      if (!this.#isStopped)
        this.#cancel = onTick(this.#modules.clock, CHECK_MS, () => this.#checkRepeatedly());
    });
  }

  async #check(): Promise<void> {
    const nowMs = this.#modules.clock.monotonicMs();
    this.#follow(nowMs);
    const due = [...this.#followed.values()].flatMap((one) => this.#eventOf(one, nowMs) ?? []);
    const isForgotten = this.#forget(nowMs, due);
    const isDue = due.length > 0 || !this.#isConfirmed;
    const isSent = isDue && nowMs >= this.#retryAtMs && (await this.#send(due));
    if (isSent || isForgotten) await this.#keep();
  }

  #follow(nowMs: number): void {
    for (const fault of this.#modules.current()) {
      if (fault.severity === "info" && !REMINDERS.includes(fault.code)) continue;
      const known = this.#followed.get(keyOf(fault));
      if (known !== undefined)
        Object.assign(known, { fault: { ...fault, since: known.fault.since }, lastMs: nowMs });
      else if (this.#followed.size < MAX_FOLLOWED)
        this.#followed.set(keyOf(fault), { fault, firstMs: nowMs, lastMs: nowMs, isSent: false });
    }
    for (const one of this.#followed.values())
      if (one.lastMs < nowMs && this.#modules.mayLast(one.fault)) one.possibleMs = nowMs;
  }

  /** A fault that has lasted but could not be sent, such as a network outage, is still sent when it has ended. */
  #eventOf(followed: Followed, nowMs: number): NotifiedEvent | null {
    const { fault, firstMs, lastMs, isSent } = followed;
    const isNew = !isSent && lastMs === nowMs;
    if (REMINDERS.includes(fault.code)) return isNew ? eventOf("reminder", fault) : null;
    if (!isSent && lastMs - firstMs < this.#modules.afterMs) return null;
    if (hasEnded(followed, nowMs)) return eventOf("ended", fault);
    return isNew ? eventOf("begun", fault) : null;
  }

  /** Drops what has ended and needs no message. Returns whether the stored record has one of them. */
  #forget(nowMs: number, due: readonly NotifiedEvent[]): boolean {
    const dueKeys = new Set(due.map(keyOf));
    const over = [...this.#followed].filter(([key, one]) => hasEnded(one, nowMs) && !dueKeys.has(key));
    for (const [key] of over) this.#followed.delete(key);
    return over.some(([, { isSent }]) => isSent);
  }

  async #send(events: readonly NotifiedEvent[]): Promise<boolean> {
    const { channel, sender, clock, logger } = this.#modules;
    const why = await channel.send(notificationOf(sender, events));
    if (why !== null) {
      if (this.#failures === 0 && !this.#isStopped)
        logger.warn("notification.failed", { code: "NOTIFY_FAILED", why });
      this.#retryAtMs = clock.monotonicMs() + backOff(this.#failures, CHECK_MS / 2, MAX_RETRY_MS);
      this.#failures += 1;
      return false;
    }
    logger.info("notification.sent", { events: events.length });
    this.#failures = 0;
    this.#isConfirmed = true;
    for (const event of events) {
      const known = this.#followed.get(keyOf(event));
      if (event.kind === "ended") this.#followed.delete(keyOf(event));
      else if (known !== undefined) known.isSent = true;
    }
    return true;
  }

  async #keep(): Promise<void> {
    const { store, channel } = this.#modules;
    const events = [...this.#followed.values()].flatMap(({ fault, isSent }) =>
      isSent ? eventOf("begun", fault) : [],
    );
    // A full or read-only disk is a fault that must still be sent. Without the record, a restart repeats a message.
    await store.keep({ channel: channel.id, events }).catch(() => {});
  }
}

function hasEnded({ lastMs, possibleMs = lastMs }: Followed, nowMs: number): boolean {
  return nowMs - Math.max(lastMs, possibleMs) >= ENDED_AFTER_MS;
}

function keyOf({ code, subject }: Pick<FaultView, "code" | "subject">): string {
  return `${code} ${subject}`;
}

function eventOf(kind: NotifiedEvent["kind"], fault: Followed["fault"]): NotifiedEvent {
  const { code, severity, subject, since, says, next } = fault;
  return { kind, code, severity, subject, since, says, next };
}
