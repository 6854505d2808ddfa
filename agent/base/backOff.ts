/** The pause before something that has failed is tried again. */

/** Returns `first` after no earlier retry, and twice as much after each, up to `longest`. Any unit will do. */
export function backOff(retries: number, first: number, longest = Number.POSITIVE_INFINITY): number {
  return Math.min(longest, first * 2 ** retries);
}
