/** Work that is due when what it depends on has changed, and ever more rarely while it does not succeed. */

/** A day of quarters of an hour. */
const MAX_WAIT_BLOCKS = 96;

/** Called after each block. @param facts that the work depends on @param work @returns of it true when nothing is left */
export type Chore = (facts: string, work: () => Promise<boolean>) => Promise<void>;

/** @returns one that is due */
export function chore(): Chore {
  let doneFor: string | null = null;
  let waitBlocks = 1;
  let leftBlocks = 0;
  return async (facts, work) => {
    leftBlocks -= 1;
    if (facts === doneFor && leftBlocks > 0) return;
    waitBlocks = facts === doneFor ? Math.min(2 * waitBlocks, MAX_WAIT_BLOCKS) : 1;
    [doneFor, leftBlocks] = [facts, waitBlocks];
    if (await work()) leftBlocks = Number.POSITIVE_INFINITY;
  };
}
