/** What the agent needs in order to tell somebody about its faults: a channel, and a record of what it has sent. */

/** The beginning or the end of a fault, or a reminder, which has no end. */
export type NotifiedEvent = {
  readonly kind: "begun" | "ended" | "reminder";
  readonly code: string;
  readonly severity: "error" | "warning" | "info";
  readonly subject: string | null;
  /** RFC 3339. */
  readonly since: string;
  readonly says: string;
  readonly next: string;
};

/** One message. It has no events if it only confirms that notifications work. */
export type Notification = {
  readonly street: string;
  readonly gateway: string;
  readonly title: string;
  /** The whole message as plain text. */
  readonly text: string;
  readonly events: readonly NotifiedEvent[];
};

/** Delivers messages to one address. */
export interface NotificationChannel {
  /** Changes when the address changes, and does not reveal it. */
  readonly id: string;
  /** Resolves within a time limit with null, or with the reason why the message was not accepted. It never rejects. */
  send(notification: Notification): Promise<string | null>;
}

/** What has been sent on a channel and has not ended yet. */
export type SentNotifications = { readonly channel: string; readonly events: readonly NotifiedEvent[] };

/** Keeps what was sent, so that a restart repeats no message and omits no end. */
export interface SentNotificationStore {
  /** Returns null if nothing usable is stored. */
  load(): SentNotifications | null;
  /** Rejects if the record cannot be stored. */
  keep(sent: SentNotifications): Promise<void>;
}
