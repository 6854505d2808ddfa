/**
 * Tracks, for every unit on a bus, the reads and writes that may still get a response. The rules are in
 * `lateAnswers.ts`.
 */
import { shapeOf } from "./answerSearch.ts";
import {
  isAmbiguous,
  type OutstandingReadList,
  probeBefore,
  stillOutstanding,
  withAnswered,
  withException,
  withSent,
} from "./lateAnswers.ts";
import {
  type AnswerShape,
  isWrite,
  type LineRead,
  type LineRequest,
  readBackOf,
  shapeOfRequest,
} from "./lineRequest.ts";

/** The outstanding requests of one bus, kept for its lifetime. All times are monotonic, in ms. */
export class OutstandingRequests {
  readonly #byUnit = new Map<number, OutstandingReadList>();

  /** Records a request that was just sent, whose response may arrive until `untilMs`. */
  noteSent(unitId: number, read: AnswerShape, untilMs: number): void {
    this.#byUnit.set(unitId, withSent(this.#of(unitId), read, untilMs));
  }

  /** Records a response from a unit. */
  noteAnswered(unitId: number, shape: AnswerShape): void {
    this.#byUnit.set(unitId, withAnswered(this.#of(unitId), shape));
  }

  /** Records an exception response from a unit. */
  noteException(unitId: number): void {
    this.#byUnit.set(unitId, withException(this.#of(unitId)));
  }

  /**
   * Records a complete frame that no caller is waiting for. Returns whether the unit had an outstanding
   * request.
   */
  noteLate(unitId: number, frame: Uint8Array, nowMs: number): boolean {
    const open = stillOutstanding(this.#of(unitId), nowMs);
    const shape = shapeOf(frame);
    this.#byUnit.set(unitId, shape === null ? withException(open) : withAnswered(open, shape));
    return open.length > 0;
  }

  /** Returns whether a late response could be mistaken for the response to `next`. */
  isAmbiguous(unitId: number, next: AnswerShape, nowMs: number): boolean {
    const open = stillOutstanding(this.#of(unitId), nowMs);
    this.#byUnit.set(unitId, open);
    return isAmbiguous(open, next);
  }

  /** Returns the probe to send before the ambiguous request `next`, or null if none is possible. */
  probeBefore(unitId: number, next: LineRequest, maxRegistersPerRead: number): LineRead | null {
    const open = this.#of(unitId);
    if (!isWrite(next)) return probeBefore(next, maxRegistersPerRead, open);

    // A write must not be sent as a probe, so the probe reads the write's target.
    const back = readBackOf(next);
    return isAmbiguous(open, shapeOfRequest(back)) ? probeBefore(back, maxRegistersPerRead, open) : back;
  }

  #of(unitId: number): OutstandingReadList {
    return this.#byUnit.get(unitId) ?? [];
  }
}
