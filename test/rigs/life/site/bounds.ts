/** What the checks allow where meters and clocks cannot know the truth, each with its reason. */

import { DAY_MS, HOUR_MS, QUARTER_MS } from "./time.ts";

/** The ratings that `edso site import` assumes. The plant has that of the main meter. */
export const RATING_W = { flat: 17_250, main: 172_500 } as const;

/** A real policy keeps blocks for 60 days or more. The genesis here says less, so that a month includes pruning. */
export const KEEP_DAYS = 10;

/** A meter may be read this long before or after the boundary, so what passes meanwhile may count in either interval. */
export const SAMPLING_MS = 9_000;

/**
 * A lone gateway has no second source of time. If its trusted clock is wrong by up to this much, it may close intervals
 * by that clock, and the ledger may lead, and prune early, by the same amount. No other wrong clock may move it.
 */
export const FOLLOWED_STEP_MS = 16 * HOUR_MS;

/** At a start, a trusted clock that is ahead by up to this much looks like a power cut. No plan includes such a clock. */
export const FOLLOWED_AT_START_MS = 21 * DAY_MS;

/** After an incident, the gateway needs one boundary to read its meters, and one interval to measure. */
export const RECOVERY_MS = 2 * QUARTER_MS;

/** A mean price is rounded to a micro-coin per kWh, first for each interval and then for the span. This is per Wh. */
export const PRICE_ROUNDING = 0.002;

/** The hours of UTC in which the site's policy allows disconnections. */
export const CUT_HOURS = { from: 6, until: 20 } as const;
