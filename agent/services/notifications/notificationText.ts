/** Writes the title and the text of a notification. */
import type { Notification, NotifiedEvent } from "../../ports/notifications.ts";

/** The gateway that sends. */
export type Sender = {
  readonly street: string;
  readonly gateway: string;
  /** Returns an RFC 3339 time in the form that the reader expects. */
  readonly timeText: (time: string) => string;
};

/** ntfy turns a text of more than 4,096 bytes into an attachment. The rest is left for the closing line. */
const MAX_TEXT_BYTES = 3_800;
const ORDER = ["begun", "reminder", "ended"] as const;
const CONFIRMATION =
  "This gateway will send a message when a fault lasts, when it ends, when credit runs low, when a vote is due and when a change is refused.";

/** Returns one message for all the events. Without events, it confirms that notifications work. */
export function notificationOf(
  { street, gateway, timeText }: Sender,
  unordered: readonly NotifiedEvent[],
): Notification {
  const events = ORDER.flatMap((kind) => unordered.filter((event) => event.kind === kind));
  const title = `${gateway} in ${street}: ${summaryOf(events)}`;
  const text =
    events.length === 0 ? CONFIRMATION : bounded(events.map((event) => paragraphOf(event, timeText)));
  return { street, gateway, title, text, events };
}

function summaryOf(events: readonly NotifiedEvent[]): string {
  const [begun = 0, reminders = 0, ended = 0] = ORDER.map(
    (kind) => events.filter((event) => event.kind === kind).length,
  );
  const parts = [
    begun > 0 && (begun === 1 ? "1 fault" : `${begun} faults`),
    reminders > 0 && (reminders === 1 ? "1 reminder" : `${reminders} reminders`),
    ended > 0 && (ended === 1 ? "1 fault has ended" : `${ended} faults have ended`),
  ];
  return parts.filter(Boolean).join(", ") || "notifications are on";
}

function paragraphOf({ kind, since, says, next }: NotifiedEvent, timeText: Sender["timeText"]): string {
  switch (kind) {
    case "begun":
      return `Since ${timeText(since)}: ${says}\nWhat to do: ${next}`;
    case "reminder":
      return `${says}\nWhat to do: ${next}`;
    case "ended":
      return `This fault, which began at ${timeText(since)}, has ended: ${says}`;
    default:
      return kind satisfies never;
  }
}

function bounded(paragraphs: readonly string[]): string {
  let bytes = 0;
  const fitting = paragraphs.filter((paragraph) => {
    bytes += new TextEncoder().encode(`${paragraph}\n\n`).length;
    return bytes <= MAX_TEXT_BYTES;
  });
  const left = paragraphs.length - fitting.length;
  return [
    ...fitting,
    ...(left > 0 ? [`There are ${left} more. \`edso status --verbose\` lists the current faults.`] : []),
  ].join("\n\n");
}
