/** Stores the notifications that were sent in a file in the data directory. */
import { replaceDurably } from "../../files/durableFile.ts";
import { readSmallFile } from "../../files/smallFile.ts";
import type { NotifiedEvent, SentNotificationStore, SentNotifications } from "../../ports/notifications.ts";

/** The notifier follows at most 600 faults, and each takes less than 1 KiB. */
const MAX_FILE_BYTES = 1_048_576;

/** Returns a store that uses the file at `path`. A missing or damaged file counts as empty. */
export function sentNotificationFile(path: string): SentNotificationStore {
  return {
    load: () => storedIn(path),
    keep: (sent) => replaceDurably(path, `${JSON.stringify(sent)}\n`, { temporary: `${path}.new` }),
  };
}

function storedIn(path: string): SentNotifications | null {
  try {
    const { channel, events } = JSON.parse(
      new TextDecoder().decode(readSmallFile(path, MAX_FILE_BYTES) ?? undefined),
    );
    return typeof channel === "string" && events.every(isEvent) ? { channel, events } : null;
  } catch {
    return null;
  }
}

function isEvent({ code, since, says, next }: NotifiedEvent): boolean {
  return (
    [code, since, says, next].every((text) => typeof text === "string") && !Number.isNaN(Date.parse(since))
  );
}
