/**
 * Notices another master on an RTU bus. On a serial bus its requests arrive here. A transparent converter passes on
 * only the responses to them, which then outnumber this gateway's own requests.
 *
 * @source MODBUS over Serial Line V1.02, section 2.1 (only one master is connected to the bus)
 */
import { EXCEPTION_FLAG, leadingFrame } from "./answerSearch.ts";
import { hasValidCrc } from "./crc16.ts";
import type { Traffic } from "./linePort.ts";

/** The cause and the remedy, for a request that has failed on such a bus. */
export const OTHER_MASTER_HINT =
  "another master is querying this bus: disconnect the inverter or the other client, read the meter through the inverter, or install a second meter";

/** Every master reads registers, and the response to a write looks like its echo. */
const READ_FUNCTION_CODES: readonly number[] = [3, 4];
const REQUEST_BYTES = 8;
/** Fewer frames can be old responses that a converter has kept for its next client. */
const LEAST_FRAMES = 3;
/** A master that asks once every few minutes is still noticed. */
const HEARD_FOR_MS = 15 * 60_000;
/** This many bytes between two requests hold enough frames for a decision. */
const MAX_RECEIVED_BYTES = 1_024;
/** An echo or a response is late by no more than this many requests. */
const MAX_LATE_REQUESTS = 8;

/** Follows the traffic of one bus. */
export class OtherMasterWatch {
  #requests: readonly Uint8Array[] = [];
  #response: Uint8Array = new Uint8Array();
  #received: Uint8Array = new Uint8Array();
  /** For each unit id, the requests that have had no response. */
  readonly #owed = new Map<number, number>();
  /** For each unit id, when the last frames of another master were found, on the monotonic clock. */
  readonly #heardAtMs = new Map<number, readonly number[]>();

  /** Returns true if another master has recently queried this unit, or any unit if none is given. */
  isHeard(unitId?: number): boolean {
    const heard = unitId === undefined ? [...this.#heardAtMs.values()].flat() : this.#heardAtMs.get(unitId);
    return (heard ?? []).filter((atMs) => performance.now() - atMs < HEARD_FOR_MS).length >= LEAST_FRAMES;
  }

  /** Records bytes that were sent or received. */
  note({ direction, bytes }: Traffic): void {
    if (direction === "received") {
      if (this.#received.length < MAX_RECEIVED_BYTES) this.#received = Buffer.concat([this.#received, bytes]);
      return;
    }

    // The frames are complete only now. The start of a response can have a valid CRC, and look like a request.
    for (let at = 0; at < this.#received.length;) at += this.#take(this.#received.subarray(at));
    this.#received = new Uint8Array();

    const [unitId = 0, functionCode = 0] = bytes;
    this.#requests = [...this.#requests, bytes].slice(-MAX_LATE_REQUESTS);
    if (READ_FUNCTION_CODES.includes(functionCode))
      this.#owed.set(unitId, Math.min(MAX_LATE_REQUESTS, (this.#owed.get(unitId) ?? 0) + 1));
  }

  /** Judges the frame at the start of `bytes`, and returns its length, or 1 if no frame starts there. */
  #take(bytes: Uint8Array): number {
    const [unitId = 0, functionCode = 0] = bytes;
    if (!READ_FUNCTION_CODES.includes(functionCode & ~EXCEPTION_FLAG)) return 1;
    const request = bytes.subarray(0, REQUEST_BYTES);
    if (this.#requests.some((own) => Buffer.compare(request, own) === 0)) return REQUEST_BYTES;

    const response = leadingFrame(bytes);
    if (response !== null) {
      // Some converters deliver a response twice, and the copy may arrive after the next request.
      if (Buffer.compare(response, this.#response) === 0) return response.length;
      const owed = this.#owed.get(unitId) ?? 0;
      if (owed > 0) this.#owed.set(unitId, owed - 1);
      else this.#hear(unitId);
      this.#response = response;
      return response.length;
    }

    if (request.length < REQUEST_BYTES || !hasValidCrc(request)) return 1;
    this.#hear(unitId);
    return REQUEST_BYTES;
  }

  #hear(unitId: number): void {
    const before = this.#heardAtMs.get(unitId) ?? [];
    this.#heardAtMs.set(unitId, [...before, performance.now()].slice(-LEAST_FRAMES));
  }
}
