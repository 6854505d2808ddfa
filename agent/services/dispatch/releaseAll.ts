/** Leaves batteries and generators to their owner. */

import type { Dispatchable } from "../../ports/dispatchable.ts";
import type { Logger } from "../../ports/logger.ts";

/** Lets go of whatever this run or an earlier one holds; what fails stays held, and is logged. */
export async function releaseAll({
  dispatchables = [],
  logger,
}: {
  readonly dispatchables?: readonly Dispatchable[];
  readonly logger: Logger;
}): Promise<void> {
  for (const { driver, fuel, unitId } of dispatchables)
    if (driver.isHeld())
      await driver
        .release()
        .catch((error: unknown) => logger.error("dispatch.not-released", error, { fuel, unitId }));
}
