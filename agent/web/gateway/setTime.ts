/**
 * Sets the gateway's clock to the time of a signed-in phone.
 *
 * @source docs/reference/clock.md, "The time from a phone"
 */
import type { SettableClock } from "../../ports/settableClock.ts";
import { PageError } from "../pageError.ts";

/** A clock this close to the phone's is left alone. The request itself can take as long. */
const CLOSE_MS = 2_000;
/** A clock that cannot be set is still confirmed within this difference, as by `edso clock confirm`. */
const TOLERATED_MS = 10_000;

/**
 * Sets the clock if necessary, and confirms it until the next boot.
 *
 * @throws PageError `PAGE_CLOCK_SYNCHRONISED`, `PAGE_CLOCK_UNSETTABLE`, `PAGE_MEMORY_UNWRITABLE`
 */
export async function setTime(clock: SettableClock, phoneMs: number): Promise<void> {
  const offsetMs = Math.abs(clock.nowMs() - phoneMs);
  const step = offsetMs <= CLOSE_MS ? "set" : await clock.step(phoneMs);
  if (step !== "set" && offsetMs > TOLERATED_MS)
    throw new PageError(step === "synchronised" ? "PAGE_CLOCK_SYNCHRONISED" : "PAGE_CLOCK_UNSETTABLE");
  await clock.confirm().catch((cause: unknown) => {
    throw new PageError("PAGE_MEMORY_UNWRITABLE", {}, cause);
  });
}
