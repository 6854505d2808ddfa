/**
 * Reads the telegrams of one meter, by its primary or its secondary address.
 *
 * @source The M-Bus: A Documentation, Rev. 4.8, sections 5.5 and 7.1
 */
import { DriverError, isWorthRetrying } from "../driverError.ts";
import { type CounterName, counterOfError } from "../modbus/counters.ts";
import {
  dataRequest,
  ID_DIGITS,
  MAX_LINK_ADDRESS,
  resetRequest,
  SELECTED_ADDRESS,
  selectRequest,
} from "./frame.ts";
import { ELECTRICITY, type MbusResponse, parseResponse } from "./response.ts";
import type { MbusLink, Reply, Request } from "./session.ts";

/** The meter to read, and how patiently. */
export type Asking = {
  readonly link: MbusLink;
  /** A primary address, or the identification number of an electricity meter. */
  readonly unitId: number;
  /** How often each request may be sent. */
  readonly attempts: number;
  readonly timeoutMs: number;
  /** Called with the outcome and the duration of each request. */
  readonly onOutcome?: (outcome: CounterName, durationMs: number) => void;
};

/** One telegram as it was received. */
export type Telegram = {
  readonly request: Uint8Array;
  readonly reply: Reply;
  readonly response: MbusResponse;
};

/** The telegrams of one read-out. */
export type Telegrams = {
  readonly telegrams: readonly Telegram[];
  /** How long the reset or the selection took. */
  readonly openingMs: number;
};

/** How much of a meter's sequence of telegrams to read. */
export type Extent = {
  /** True to omit the reset where that is safe. A meter with one telegram does not need it. */
  readonly skipsReset?: boolean;
  /** Returns true to stop although the meter has more. */
  readonly isEnough?: (responses: readonly MbusResponse[]) => boolean;
};

/** Meters send their present values first. Some follow them with a log that does not end. */
const MAX_TELEGRAMS = 16;
const HINTS = {
  silent:
    "check the level converter's power, the two bus wires, and the meter's address and baud rate; `edso meter scan --mbus` lists the meters on the bus",
  unselected:
    "edso selects only electricity meters, so a heat, water or gas meter does not respond; `edso meter test` names the device with this number",
  garbled:
    "two meters may share this address, so use their secondary addresses; otherwise the bus is overloaded or noisy, or the baud rate is too high for its length",
} as const;

/** Returns the identification number that a secondary address stands for, or null for a primary address. */
export function secondaryIdOf(unitId: number): string | null {
  return unitId > MAX_LINK_ADDRESS ? String(unitId).padStart(ID_DIGITS, "0") : null;
}

/**
 * Returns a meter to its first telegram, and reads until it has no more.
 *
 * @throws DriverError `DRIVER_TIMEOUT`, `DRIVER_CRC`, `DRIVER_WRONG_UNIT`, `DRIVER_PORT_GONE`
 */
export async function readTelegrams(asking: Asking, extent: Extent = {}): Promise<Telegrams> {
  const { link, unitId } = asking;
  const id = secondaryIdOf(unitId);
  // With a wrong bit a meter would repeat its last telegram, however old. So any failure leads to a reset.
  const knownBit = extent.skipsReset === true ? link.frameCountBits.get(unitId) : undefined;
  link.frameCountBits.delete(unitId);
  const opening = id === null ? resetRequest(unitId) : selectRequest(id, ELECTRICITY);
  const opened = knownBit === undefined ? await roundTrip(asking, opening, "acknowledged", () => {}) : null;
  const telegrams: Telegram[] = [];
  let bit = knownBit ?? true;
  do {
    const request = dataRequest(id === null ? unitId : SELECTED_ADDRESS, bit);
    const expectedId = id ?? telegrams[0]?.response.identity?.id;
    const reply = await roundTrip(asking, request, "frame", (frame) =>
      checkSender(parseResponse(frame), unitId, expectedId),
    );
    telegrams.push({ request, reply, response: parseResponse(reply.bytes) });
    bit = !bit;
  } while (goesOn(telegrams, extent));
  if (id === null) link.frameCountBits.set(unitId, bit);
  return { telegrams, openingMs: opened?.durationMs ?? 0 };
}

/** Returns a text that is equal for telegrams of the same meter with the same kinds of record. */
export function layoutOf(responses: readonly MbusResponse[]): string {
  const headers = (one: MbusResponse) =>
    one.kind === "data" ? [...one.records.map(({ header }) => header), one.hasMore] : [one.kind];
  return responses.map((one) => [one.identity?.id, ...headers(one)].join(" ")).join("\n");
}

function goesOn(telegrams: Telegram[], { isEnough }: Extent): boolean {
  const responses = telegrams.map(({ response }) => response);
  const last = responses.at(-1);
  // Some meters announce more in every telegram, and start again after the last one.
  if (responses.length > 1 && layoutOf(responses.slice(-1)) === layoutOf(responses.slice(0, 1))) {
    telegrams.pop();
    return false;
  }
  if (last?.kind !== "data" || !last.hasMore || last.identity.medium !== ELECTRICITY) return false;
  return responses.length < MAX_TELEGRAMS && isEnough?.(responses) !== true;
}

/** Sends a request until it succeeds. A repeated data request has the same frame count bit. */
async function roundTrip(
  { link, unitId, attempts, timeoutMs, onOutcome }: Asking,
  bytes: Uint8Array,
  expects: Request["expects"],
  check: (bytes: Uint8Array) => void,
): Promise<Reply> {
  for (let attempt = 1; ; attempt++) {
    const reply = await link.ask({ bytes, expects, timeoutMs });
    try {
      if (reply.kind !== expects) throw failureOf(reply, unitId, timeoutMs);
      check(reply.bytes);
      onOutcome?.("ok", reply.durationMs);
      return reply;
    } catch (error) {
      if (!(error instanceof DriverError)) throw error;
      onOutcome?.(counterOfError(error) ?? "crc", reply.durationMs);
      if (attempt >= attempts || !isWorthRetrying(error)) throw error;
    } finally {
      if (reply.hasEcho) onOutcome?.("echo", 0);
    }
  }
}

/** Rejects the late response of another meter. */
function checkSender({ address, identity }: MbusResponse, unitId: number, id: string | undefined): void {
  const isOtherAddress = unitId <= MAX_LINK_ADDRESS && address !== unitId;
  if (!isOtherAddress && (id === undefined || identity === null || identity.id === id)) return;
  const why = "a different meter responded";
  throw new DriverError("DRIVER_WRONG_UNIT", { unitId, foreignUnitId: address, why, hint: HINTS.garbled });
}

function failureOf({ kind, bytes }: Reply, unitId: number, timeoutMs: number): DriverError {
  if (kind === "silent")
    return new DriverError("DRIVER_TIMEOUT", {
      unitId,
      timeoutMs,
      why: "no response was received",
      hint: secondaryIdOf(unitId) === null ? HINTS.silent : `${HINTS.silent}; ${HINTS.unselected}`,
    });
  const why = `received ${bytes.length} bytes, but not the expected frame`;
  return new DriverError("DRIVER_CRC", { unitId, why, hint: HINTS.garbled });
}
