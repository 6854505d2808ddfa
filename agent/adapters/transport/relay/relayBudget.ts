/** Tracks how many bytes a relay has sent for each street today. */
import { DAY_MS } from "../../../core/units.ts";
import type { Clock } from "../../../ports/clock.ts";

/** Byte counts by street. They are reset at midnight UTC. */
export type RelayBudget = {
  readonly add: (street: string, bytes: number) => void;
  readonly spent: (street: string) => number;
  /** Returns false if the street has used up today's budget, or if it is null. */
  readonly isLeft: (street: string | null) => boolean;
};

/** Creates an unused budget of `bytesADay` for each street. */
export function relayBudget(clock: Pick<Clock, "nowMs">, bytesADay: number): RelayBudget {
  const spent = new Map<string, number>();
  let day = 0;
  const today = () => {
    const now = Math.floor(clock.nowMs() / DAY_MS);
    if (now !== day) spent.clear();
    day = now;
    return spent;
  };
  return {
    add: (street, bytes) => void today().set(street, (spent.get(street) ?? 0) + bytes),
    spent: (street) => today().get(street) ?? 0,
    isLeft: (street) => street !== null && (today().get(street) ?? 0) < bytesADay,
  };
}
