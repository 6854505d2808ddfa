/** Makes the process of a test idle, on a fake clock. */
import { allowIdle } from "../../../agent/base/ticks.ts";
import { FakeClock } from "./fakeClock.ts";

/** Runs `use` one second after the process has become idle, which is 31 s on the clock. */
export async function withIdleProcess(use: (clock: FakeClock) => Promise<void>): Promise<void> {
  const clock = new FakeClock();
  const endIdle = allowIdle(clock);
  try {
    await clock.advance(31_000);
    await use(clock);
  } finally {
    endIdle();
  }
}
