/**
 * Computes how long a gateway waits for readings after an interval, for the DSO in a round, and for a peer's
 * response. Durations are milliseconds on the monotonic clock. The service runs the timers.
 *
 * @source docs/reference/protocol/timers.md
 */
import type { Round } from "../units.ts";
import { ConsensusError } from "./consensusError.ts";
import { allToAllMs, type RoundWork, workMs } from "./roundWork.ts";

const GRACE_SHARE = 1 / 10;
const MIN_GRACE_MS = 500;
const MAX_GRACE_MS = 30_000;
/**
 * The fraction of the longest round that a DSO may spend waiting for readings after the grace period. The
 * votes need the rest.
 */
const MAX_EXTENSION_SHARE = 1 / 4;

const BASE_TIMEOUT_SHARE = 1 / 5;
const MIN_BASE_TIMEOUT_MS = 1_000;
const MAX_BASE_TIMEOUT_MS = 3_000;
/** The first timeout is this multiple of the slowest recent proposal delays. */
const DELAY_MARGIN = 4;
const SLOW_END = 0.99;
const GROWTH_PER_ROUND = 1.5;
/** A round with a proposal may last this multiple of the median recent round. */
const DURATION_MARGIN = 2;
const MEDIAN = 0.5;
/**
 * The longest round. In Besu, doubling the timeout without a cap led to rounds of more than an hour.
 *
 * @source hyperledger/besu#7642
 */
const MAX_ROUND_MS = 60_000;
/** The cap in streets of more than 60 gateways. It is just above the allowance for the largest block after a halt. */
const MAX_ROUND_PER_GATEWAY_MS = 1_000;

const MIN_ANSWER_TIMEOUT_MS = 10_000;

/** After a power cut, a router, a gateway and its clock need a few minutes, and longer in some homes than in others. */
const MAX_STANDSTILL_WAIT_MS = 600_000;
/** A street with short intervals waits for this many of them at most. */
const STANDSTILL_WAIT_INTERVALS = 2;

/** The inputs that determine the length of a round. */
export type RoundTiming = {
  /** The interval length. Must be positive. */
  readonly intervalMs: number;
  readonly round: Round;
  /** The delays of recent proposals, each measured from the start of its round. May be empty. */
  readonly recentProposalDelaysMs: readonly number[];
  /** The durations of recent rounds that decided a block. Empty by default. */
  readonly recentRoundsMs?: readonly number[];
  /** The work of the round. Without it, the result is the shortest time that such a round gets. */
  readonly work?: RoundWork;
};

/**
 * Returns the grace period, during which readings may still arrive after the end of an interval. It is a
 * tenth of the interval, limited to between 0.5 s and 30 s.
 *
 * @throws ConsensusError `CONSENSUS_OUT_OF_RANGE` unless `intervalMs` is positive
 */
export function graceMs(intervalMs: number): number {
  return Math.round(clamp(checkedDuration(intervalMs) * GRACE_SHARE, MIN_GRACE_MS, MAX_GRACE_MS));
}

/**
 * Returns how long after the grace period a DSO may keep receiving readings before it proposes. The result is
 * 0 if the grace period is long enough for slow boards, as it is with intervals of five minutes or more.
 *
 * @param gateways the number of gateways in the roster
 * @throws ConsensusError `CONSENSUS_OUT_OF_RANGE` unless `intervalMs` is positive
 */
export function graceExtensionMs(intervalMs: number, gateways: number): number {
  const lackingMs = allowanceShare(intervalMs) * allToAllMs(gateways) - graceMs(intervalMs);
  return clamp(lackingMs, 0, longestRoundMs(intervalMs, gateways) * MAX_EXTENSION_SHARE);
}

/**
 * Returns how long to wait for a peer's response. It grows with the number of gateways, because a request may
 * be queued behind one message from each of them.
 */
export function answerTimeoutMs(gateways: number): number {
  return Math.max(MIN_ANSWER_TIMEOUT_MS, allToAllMs(gateways));
}

/**
 * Returns how long a street waits for one gateway after a standstill, in all. That is ten minutes, or two intervals
 * if those are shorter.
 *
 * @throws ConsensusError `CONSENSUS_OUT_OF_RANGE` unless `intervalMs` is positive
 */
export function standstillWaitMs(intervalMs: number): number {
  return Math.min(MAX_STANDSTILL_WAIT_MS, STANDSTILL_WAIT_INTERVALS * checkedDuration(intervalMs));
}

/**
 * Returns the timeout of a round. It grows by 50 % with each round, up to {@link longestRoundMs}.
 *
 * @throws ConsensusError `CONSENSUS_OUT_OF_RANGE`
 */
export function roundTimeoutMs(timing: RoundTiming): number {
  const intervalMs = checkedDuration(timing.intervalMs);
  const fromDelays = Math.min(
    DELAY_MARGIN * quantileMs(timing.recentProposalDelaysMs, SLOW_END),
    MAX_ROUND_MS,
  );
  const baseMs = Math.max(shortestRoundMs(intervalMs), fromDelays, fromWorkMs(timing));
  const capMs = longestRoundMs(intervalMs, timing.work?.gateways ?? 0);
  return Math.round(Math.min(baseMs * GROWTH_PER_ROUND ** timing.round, capMs));
}

/**
 * Returns the cap on every round: 60 s or one second per gateway in the roster, whichever is longer, and at
 * most one interval.
 */
export function longestRoundMs(intervalMs: number, gateways: number): number {
  return Math.min(Math.max(MAX_ROUND_MS, gateways * MAX_ROUND_PER_GATEWAY_MS), intervalMs);
}

function shortestRoundMs(intervalMs: number): number {
  return clamp(intervalMs * BASE_TIMEOUT_SHARE, MIN_BASE_TIMEOUT_MS, MAX_BASE_TIMEOUT_MS);
}

/** Intervals below 15 s need faster boards, so the allowances for work shrink as the shortest round does. */
function allowanceShare(intervalMs: number): number {
  return shortestRoundMs(intervalMs) / MAX_BASE_TIMEOUT_MS;
}

/** Measured rounds count only after the proposal, so they never delay the recall of a silent DSO. */
function fromWorkMs({ intervalMs, round, work, recentRoundsMs = [] }: RoundTiming): number {
  if (work === undefined) return 0;
  const allowedMs = allowanceShare(intervalMs) * workMs(work, round, graceMs(intervalMs));
  if (work.proposedBytes === null) return allowedMs;
  return Math.max(allowedMs, DURATION_MARGIN * quantileMs(recentRoundsMs, MEDIAN));
}

function quantileMs(durationsMs: readonly number[], share: number): number {
  const ascending = durationsMs.map(checkedDelay).sort((left, right) => left - right);
  return ascending[Math.ceil(share * ascending.length) - 1] ?? 0;
}

function clamp(value: number, min: number, max: number): number {
  return Math.min(Math.max(value, min), max);
}

function checkedDuration(valueMs: number): number {
  if (!(valueMs > 0) || !Number.isFinite(valueMs)) throw outOfRange(valueMs);
  return valueMs;
}

function checkedDelay(valueMs: number): number {
  if (!(valueMs >= 0) || !Number.isFinite(valueMs)) throw outOfRange(valueMs);
  return valueMs;
}

function outOfRange(valueMs: number): ConsensusError {
  return new ConsensusError("CONSENSUS_OUT_OF_RANGE", { valueMs: String(valueMs) });
}
