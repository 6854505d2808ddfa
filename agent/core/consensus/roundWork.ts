/**
 * How long the work of a round may take on a slow board. Each allowance is the cost measured on a server core, times
 * ten for a Pi Zero 2 W, plus half as a margin. A voter cannot know how fast the others are, so it grants this to all.
 *
 * @source docs/reference/protocol/timers.md
 */
import type { Round } from "../units.ts";

/** Sending or receiving one message. Measured: 5 ms in a street of 100. */
const MESSAGE_MS = 75;
/** Assembling one reading or transaction into a block and checking it on the way. Measured: 1 ms for each of three passes. */
const ENTRY_MS = 45;
/** Validating one byte of a proposed block. Measured: 200 ms for 64 kB. */
const BYTE_MS = 0.05;
/** A DSO stops adding intervals at 160 KiB, and a reading takes about 320 bytes of a block. */
export const MAX_ENTRIES = 512;

/** The work of one round, as one voter sees it. */
export type RoundWork = {
  /** Gateways in the roster, with or without a vote. Each message is sent to all of them. */
  readonly gateways: number;
  readonly voters: number;
  /** Readings and transactions that are waiting for a block. */
  readonly entries: number;
  /** From the commit of the parent block on this gateway until the round's timer started, in ms. */
  readonly sinceParentMs: number;
  /** The size of the round's block; null until the DSO has proposed one. */
  readonly proposedBytes: number | null;
};

/**
 * Returns the time allowed until the proposal must have arrived or, once it has, until the round must be
 * decided.
 */
export function workMs(work: RoundWork, round: Round, graceMs: number): number {
  const { gateways, voters, entries, sinceParentMs, proposedBytes } = work;
  const phaseMs = (gateways + voters) * MESSAGE_MS;
  const votingMs = 2 * phaseMs;
  // A slow DSO may still be reading what this gateway has already handled: the ROUND_CHANGEs of a later round, or
  // else the votes on the parent block and the readings.
  const backlogMs =
    round > 0 ? phaseMs : Math.max(0, votingMs - sinceParentMs, allToAllMs(gateways) - graceMs);
  const proposingMs = backlogMs + Math.min(entries, MAX_ENTRIES) * ENTRY_MS + gateways * MESSAGE_MS;
  return proposedBytes === null ? proposingMs : proposingMs + proposedBytes * BYTE_MS + votingMs;
}

/** Returns the time allowed for sending one message to each gateway and receiving one from each. */
export function allToAllMs(gateways: number): number {
  return 2 * gateways * MESSAGE_MS;
}
