/**
 * The note that lists a message's direct recipients: `told/MARK/BITMAP`, in base64url. The bitmap refers to
 * the street's sorted peer ids. The mark identifies that list, because rosters differ briefly when a member
 * joins.
 *
 * @source docs/reference/protocol/network.md, "Direct delivery on a LAN"
 */
import { createHash } from "node:crypto";

/** The mark only guards against accidental mismatches. A malicious sender can set any bit anyway. */
const MARK_BYTES = 6;

/** Returns true if that gateway has received the message directly. */
export type IsRecipient = (peerId: string) => boolean;

/** Encodes and decodes the notes for one roster. */
export type RecipientsNotes = {
  readonly write: (recipients: ReadonlySet<string>) => string;
  /** Returns null unless the text is a note for this roster. */
  readonly read: (text: string) => IsRecipient | null;
};

/** Returns the note codec for the peer ids of the whole street, including this gateway, in any order. */
export function recipientsNotes(peerIds: readonly string[]): RecipientsNotes {
  // The bitmap means something only for one list of gateways, so the note begins with a hash of that list.
  const sorted = [...peerIds].sort();
  const places = new Map(sorted.map((peerId, place) => [peerId, place]));
  const mark = createHash("sha256").update(sorted.join(" ")).digest().toString("base64url", 0, MARK_BYTES);
  const head = `told/${mark}/`;

  const write = (recipients: ReadonlySet<string>) => {
    const bitmap = Buffer.alloc(Math.ceil(sorted.length / 8));
    for (const [peerId, place] of places)
      if (recipients.has(peerId)) bitmap[place >> 3] = (bitmap[place >> 3] ?? 0) | bitOf(place);
    return head + bitmap.toString("base64url");
  };

  const { length } = write(new Set());
  return {
    write,
    read: (text) => {
      if (text.length !== length || !text.startsWith(head)) return null;
      const bitmap = Buffer.from(text.slice(head.length), "base64url");
      return (peerId) => {
        const place = places.get(peerId);
        return place !== undefined && ((bitmap[place >> 3] ?? 0) & bitOf(place)) !== 0;
      };
    },
  };
}

function bitOf(place: number): number {
  return 1 << (place & 7);
}
