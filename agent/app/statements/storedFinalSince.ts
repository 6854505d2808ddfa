/** Tells a command from when the final settlement counts on its gateway. */
import type { FinalSinceMs } from "./finalSince.ts";

/**
 * Finds the time in the bills that a gateway has issued or received. It reads them once, and loads the billing code
 * only then.
 */
export function finalSinceIn(dataDirectory: string, intervalMs: number): FinalSinceMs {
  let found: Promise<number> | undefined;
  return () => {
    found ??= import("../accounts/street/billedSince.ts").then(({ storedFinalSinceMs }) =>
      storedFinalSinceMs(dataDirectory, intervalMs),
    );
    return found;
  };
}
