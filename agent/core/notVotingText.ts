/** Says why a neighbour does not vote, and what to do. The words are this gateway's own, and never the neighbour's. */
import { type ReportedCause, reportedCause } from "./reportedCause.ts";

// biome-ignore format: one cause per line
const TEXTS: Readonly<Record<ReportedCause, readonly [because: string, next: string]>> = {
  diskFull: ["its disk is full", "free space on the disk of NAME, or replace its SD card"],
  diskFailing: ["its disk is failing", "check the SD card of NAME, and replace it if the fault returns"],
  update: ["its release is too old for the street", "install the update on NAME"],
  cloned: ["a second gateway has used its key", "stop the copy of NAME's gateway"],
  recovery: ["it waits for a recovery of the street", "finish the recovery for which NAME waits (see docs/guides/recovery.md)"],
  rejoining: ["it has been restored or updated, and waits for its vote", "leave NAME switched on; if the street cannot settle a block without it, see docs/guides/recovery.md"],
};

/** Returns a few words for the blocker that a neighbour has reported, if any. */
export function causeText(blocker: string | undefined): string {
  const cause = reportedCause(blocker);
  return cause === null ? `it reports ${blocker ?? "no cause"}` : TEXTS[cause][0];
}

/**
 * Describes a voter that is online but does not vote.
 *
 * @param blocker the error code that it has reported, if any
 */
export function notVotingText(shown: string, blocker: string | undefined): { says: string; next: string } {
  const says = `${shown} is online, but does not vote`;
  if (blocker === undefined)
    return {
      says: `${says}.`,
      next: `ask the household of ${shown} to open Health, because its gateway reports no cause`,
    };

  const cause = reportedCause(blocker);
  if (cause === null)
    return { says: `${says}: ${causeText(blocker)}.`, next: `\`edso codes ${blocker}\` gives the remedy` };
  const [because, next] = TEXTS[cause];
  return { says: `${says} (${blocker}): ${because}.`, next: next.replace("NAME", () => shown) };
}
