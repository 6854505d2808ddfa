/**
 * The hour of the simulated day at which a time-lapse demo starts, both in the terminal and in the web UI.
 */
export const FIRST_HOUR = 9;
