/** The tolerances of the oracle, each with its reason. docs/contributing/simulations.md lists further ones. */

/** Meters are read up to 0.2 s before a boundary, in which a connection of 17 kW carries just under 1 Wh. */
export const SAMPLING_WH = 1;

/** Each trade, fee and premium is rounded to a micro-coin, and a home has at most a dozen of them in an interval. */
export const ROUNDING_MICRO_COINS = 40;

/** Proportional shares are rounded to whole Wh. */
export const SHARE_ROUNDING_WH = 2;

/** The longest gap in which the ledger assumes that generation and consumption met as they did around the gap. */
export const NETTING_INTERVALS = 24;

/** After an incident, a gateway needs the next boundary to begin an interval, and a doubted meter one more. */
export const RECOVERY_INTERVALS = 2;

/** An order follows from one interval and binds the second one after it. */
export const ORDER_DELAY = 2;

/**
 * The street learns of a sunnier hour or a broken promise only from its meters, and needs one order to correct it. A
 * member may also fall short of an offer three times. The fourth miss of the limit in a row is therefore a fault.
 */
export const MOST_MISSES = 3;

/** A limited roof is adjusted every 30 s. In that time a roof of 6.5 kW generates 54 Wh. */
export const CONTROL_WH = 55;

/** A device is looked at every 30 s, and a block reaches the gateway 31 s after the boundary. */
export const REACTION_MS = 61_000;
