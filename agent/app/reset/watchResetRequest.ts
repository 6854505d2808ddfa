/** Notices the owner's request to reset the gateway. */
import { onChangeTick } from "../../base/ticks.ts";
import { after, monotonicMs } from "../../base/timers.ts";
import { isResetRequested } from "../../config/stored/resetRequestFile.ts";

const CHECK_MS = 2_000;

/** Calls `onRequest` for as long as a reset is requested. Returns the function that stops watching. */
export function watchResetRequest(dataDirectory: string, onRequest: () => void): () => void {
  const schedule = () => onChangeTick({ after, monotonicMs }, CHECK_MS, check);
  const check = (): void => {
    cancel = schedule();
    if (isResetRequested(dataDirectory)) onRequest();
  };
  let cancel: () => void = schedule();
  return () => cancel();
}
