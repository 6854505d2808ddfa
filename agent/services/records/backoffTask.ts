/** A task that runs when its inputs change, and is retried with exponential backoff until it succeeds. */

import { backOff } from "../../base/backOff.ts";

/** The longest backoff: one day of 15-minute intervals. */
const MAX_WAIT_BLOCKS = 96;

/**
 * Runs `work` if it is due. Call this after each block.
 *
 * @param facts a summary of the inputs; any change makes the task due
 * @param work resolves to true when nothing is left to do
 */
export type BackoffTask = (facts: string, work: () => Promise<boolean>) => Promise<void>;

/** Creates a task that is due immediately. */
export function backoffTask(): BackoffTask {
  let doneFor: string | null = null;
  let retries = 0;
  let leftBlocks = 0;
  return async (facts, work) => {
    leftBlocks -= 1;
    if (facts === doneFor && leftBlocks > 0) return;
    retries = facts === doneFor ? retries + 1 : 0;
    doneFor = facts;
    leftBlocks = backOff(retries, 1, MAX_WAIT_BLOCKS);
    if (await work()) leftBlocks = Number.POSITIVE_INFINITY;
  };
}
