/**
 * Retries writes safely. A write that appears to have failed may have been applied, with only its response
 * lost. So it is repeated only after a read-back shows that it was not applied. A server handles requests in
 * order, so the read-back shows the state after the write.
 *
 * @source MODBUS over Serial Line V1.02, section 2.4.1 (one transaction at a time)
 */
import { DriverError, isWorthRetrying } from "../driverError.ts";

/** The operations needed to perform one write. */
export type WriteSteps<Answer> = {
  /** Maximum number of attempts, including the first. */
  readonly attempts: number;
  /**
   * Sends the write and returns the device's acknowledgement. `attempt` is counted from 1.
   *
   * @throws DriverError
   */
  send(attempt: number): Promise<Answer>;
  /**
   * Reads the target back. Returns the response if it shows the written value, and null otherwise.
   *
   * @throws DriverError
   */
  readBack(): Promise<Answer | null>;
};

/**
 * Performs a write, and reads the target back before any retry. Returns the acknowledgement, or the read-back
 * if the write was applied but not acknowledged.
 *
 * @throws DriverError of the last attempt. It is also thrown if the read-back fails, because the outcome is
 *   then unknown.
 */
export async function writeSafely<Answer>(steps: WriteSteps<Answer>): Promise<Answer> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await steps.send(attempt);
    } catch (error) {
      if (!(error instanceof DriverError && isWorthRetrying(error))) throw error;

      const shown = await steps.readBack().catch(() => {
        throw error;
      });
      if (shown !== null) return shown;
      if (attempt >= steps.attempts) throw error;
    }
  }
}
