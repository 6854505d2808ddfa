/** The length of a quarter hour, which is the interval of a real street. */
export const QUARTER_MS = 900_000;
