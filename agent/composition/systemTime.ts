/** The time that commands, routes and operations get from the composition layer. */

/** Returns the system time in Unix milliseconds. */
export function systemNowMs(): number {
  return Date.now();
}
