/**
 * Keeps late responses from being mistaken for current ones. RTU has no transaction id, so a late response
 * looks exactly like the response to a later request with the same unit id, function code and count.
 *
 * Every read sent to a unit is therefore tracked, in order, until it is known to be finished. Before a read
 * that a late response would match, the meter is sent a probe of a different length. A server responds in
 * order, so a frame of that length proves that no older response can still arrive.
 *
 * @source MODBUS over Serial Line V1.02, section 2.4.1 (one transaction at a time, no identifier)
 */

import { type AnswerShape, type LineRead, shapeOfRequest } from "./lineRequest.ts";

/**
 * The register counts used for probes. They are even, so that meters which are read in pairs accept them.
 * There are as many as the number of consecutive failed probes that can be outstanding with the usual
 * timeouts.
 */
const PROBE_COUNTS: readonly number[] = [2, 4, 6, 8, 10, 12];
/** Coils are returned in whole bytes, so only steps of eight change the length of a response. */
const COILS_PER_BYTE = 8;
const ADDRESS_SPACE = 0x10000;

/** A run of consecutive reads with the same shape that may still get a response. */
export type OutstandingReads = AnswerShape & {
  readonly sends: number;
  /** No response is expected after this time. */
  readonly untilMs: number;
};

/**
 * A unit's outstanding reads, in the order in which they were sent. The list is bounded by the number of
 * timeouts that fit into the period in which a late response is expected.
 */
export type OutstandingReadList = readonly OutstandingReads[];

/** Returns the reads that may still get a response at the monotonic time `nowMs`. */
export function stillOutstanding(open: OutstandingReadList, nowMs: number): OutstandingReadList {
  return open.filter((reads) => reads.untilMs > nowMs);
}

/** Adds a read that was just sent, whose response may arrive until `untilMs`. */
export function withSent(
  open: OutstandingReadList,
  shape: AnswerShape,
  untilMs: number,
): OutstandingReadList {
  const last = open.at(-1);
  const { table, count, echoed } = shape;
  const sent = { table, count, ...(echoed === undefined ? {} : { echoed }), untilMs };
  if (last === undefined || !hasShape(last, shape)) return [...open, { ...sent, sends: 1 }];
  return [...open.slice(0, -1), { ...sent, sends: last.sends + 1 }];
}

/**
 * Returns the reads that remain outstanding after a response of the given shape. It belongs to the first
 * outstanding read of that shape or to a later one, so every read sent before that is finished.
 */
export function withAnswered(open: OutstandingReadList, shape: AnswerShape): OutstandingReadList {
  const index = open.findIndex((reads) => hasShape(reads, shape));
  const first = open[index];
  if (first === undefined) return open;
  const rest = open.slice(index + 1);
  return first.sends === 1 ? rest : [{ ...first, sends: first.sends - 1 }, ...rest];
}

/**
 * Returns the reads that remain outstanding after an exception response, which has no shape. It belongs to
 * the first outstanding read or to a later one, so the first is finished.
 */
export function withException(open: OutstandingReadList): OutstandingReadList {
  const [first, ...rest] = open;
  if (first === undefined || first.sends === 1) return rest;
  return [{ ...first, sends: first.sends - 1 }, ...rest];
}

/** Returns whether a late response to an outstanding read could be mistaken for the response to `next`. */
export function isAmbiguous(open: OutstandingReadList, next: AnswerShape): boolean {
  return open.some((reads) => hasShape(reads, next));
}

/**
 * Chooses a probe to send before the ambiguous read `next`: a read of the same table and address with a
 * different count. The first preference is a count that no outstanding read has, because its response proves
 * that all of them are finished. The second is a shorter read, because part of a valid read is valid too.
 *
 * @returns the probe, or null if the meter's read limit allows none
 */
export function probeBefore(
  next: LineRead,
  maxRegistersPerRead: number,
  open: OutstandingReadList = [],
): LineRead | null {
  const each = next.table === "coil" ? COILS_PER_BYTE : 1;
  const possible = PROBE_COUNTS.filter((count) => count <= maxRegistersPerRead)
    .map((count) => ({ ...next, count: count * each }))
    .filter(({ address, count }) => count !== next.count && address + count <= ADDRESS_SPACE);

  const unused = possible.filter((probe) => !isAmbiguous(open, shapeOfRequest(probe)));
  const candidates = unused.length > 0 ? unused : possible;
  return candidates.find(({ count }) => count < next.count) ?? candidates[0] ?? null;
}

function hasShape(left: AnswerShape, right: AnswerShape): boolean {
  return left.table === right.table && left.count === right.count && left.echoed === right.echoed;
}
