/** What a relay has sent for each street today. */
import type { Clock } from "../../../ports/clock.ts";

const DAY_MS = 86_400_000;

/** Counts by street; a new day (UTC) begins at nothing. */
export type RelayBudget = {
  readonly add: (street: string, bytes: number) => void;
  readonly spent: (street: string) => number;
  /** @returns false once a street has had its share of today, and for none */
  readonly isLeft: (street: string | null) => boolean;
};

/** @param clock that tells the day @param bytesADay of each street @returns nothing spent yet */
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
