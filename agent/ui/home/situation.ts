/** Reads from an event what the advice depends on. The notices use the same order and the same credit. */
import type { CurtailmentView } from "../../api/status.ts";
import type { Situation } from "../bestTime/outlook.ts";
import { startOf } from "./calendar.ts";
import type { Live } from "./live.ts";

/** A sample older than this is shown as out of date. */
const OLD_SECONDS = 60;

/** Returns the curtailment order for the running interval, or else the next one. */
export function dueOrder({ nowMs, street, home }: Live): CurtailmentView | undefined {
  return home.orders.find(({ interval }) => interval >= Math.floor(nowMs / street.intervalMs));
}

/** Returns the credit in micro-coins that is left for buying from neighbours, or null if it is unlimited. */
export function creditLeft({ home: { account } }: Live): number | null {
  if (account === null || account.creditLimit === null) return null;
  return Math.max(0, Number(account.balance) + Number(account.creditLimit));
}

/** Returns true if the home's membership has ended. The gateway then no longer learns anything about the street. */
export function hasLeft({ health }: Pick<Live, "health">): boolean {
  return health.some(({ causes }) => causes.some(({ code }) => code === "MEMBERSHIP_ENDED"));
}

export function isPowerCurrent({ power, seconds }: Live): boolean {
  return power?.isCurrent === true && power.ageSeconds + seconds <= OLD_SECONDS;
}

/** Returns the present state of the home. `isLost` is true while the gateway cannot be reached. */
export function situationOf(live: Live, isLost: boolean): Omit<Situation, "forecast" | "prices"> {
  const { street, home, health, power, todayMs } = live;
  const order = isLost ? undefined : dueOrder(live);
  const last = home.orders.findLast(({ kind }) => kind === order?.kind);
  return {
    street,
    nowMs: todayMs,
    signalW: home.surplus?.unclaimedW ?? null,
    ownSpareW: isPowerCurrent(live) ? (power?.spareW ?? null) : null,
    order: last === undefined ? null : { kind: last.kind, toMs: startOf(street, last.interval + 1) },
    isFeedInRequested: home.surplus?.reason === "feed-in",
    hasFault: isLost || health[0]?.state === "bad",
    mayBuy: creditLeft(live) !== 0,
    isUnregistered: home.sharing === "unregistered",
    networkCharge: Number(home.networkCharge ?? 0),
  };
}
