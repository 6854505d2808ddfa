/**
 * The note beside a message that says whom its sender has told: `told/MARK/BITMAP`, in base64url. The bitmap is over
 * the sorted PeerIds of the street; the mark names that list, since rosters differ for a moment when a member joins.
 *
 * @source docs/sync.md, "Told directly"
 */
import { createHash } from "node:crypto";

/** Against accidents only: whoever wants to lie can set any bit. */
const MARK_BYTES = 6;

/** Says whether that gateway has been told. */
export type Told = (peerId: string) => boolean;

/** Notes about one roster. */
export type ToldNotes = {
  readonly write: (told: ReadonlySet<string>) => string;
  /** @returns null for anything but a note about this roster */
  readonly read: (text: string) => Told | null;
};

/** @param peerIds of the whole street, this gateway included, in any order */
export function toldNotes(peerIds: readonly string[]): ToldNotes {
  const sorted = [...peerIds].sort();
  const places = new Map(sorted.map((peerId, place) => [peerId, place]));
  const mark = createHash("sha256").update(sorted.join(" ")).digest().toString("base64url", 0, MARK_BYTES);
  const head = `told/${mark}/`;
  const write = (told: ReadonlySet<string>) => {
    const bitmap = Buffer.alloc(Math.ceil(sorted.length / 8));
    for (const [peerId, place] of places)
      if (told.has(peerId)) bitmap[place >> 3] = (bitmap[place >> 3] ?? 0) | bitOf(place);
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
