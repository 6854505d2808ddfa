/**
 * Finds the devices on an M-Bus: by a wildcard search of the secondary addresses, and at primary addresses.
 *
 * @source The M-Bus: A Documentation, Rev. 4.8, section 7.3
 */
import {
  dataRequest,
  ID_DIGITS,
  resetRequest,
  SELECTED_ADDRESS,
  selectRequest,
  TEST_ADDRESS,
} from "./frame.ts";
import { ELECTRICITY, type MbusResponse, parseResponse } from "./response.ts";
import type { MbusLink } from "./session.ts";

/** A search on one bus. */
export type Search = {
  readonly link: MbusLink;
  /** How long to wait for an acknowledgement. Most of a search is spent waiting for those that do not come. */
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
};

/** What responds to an address: nothing, several devices at once, or one device. */
export type Probed = "none" | "collision" | MbusResponse;

/** What a wildcard search reports. */
export type SearchListener = {
  onDevice(response: MbusResponse): Promise<void>;
  /** Called with an identification number at which no valid frame arrives. */
  onCollision(id: string): void;
  /** Called with the fraction of all numbers that has been searched. */
  onProgress(fraction: number): void;
};

/** A device that has acknowledged gets this long to send its data. */
const DATA_TIMEOUT_MS = 500;
/** A bus has at most 250 devices, and each can need ten selections for each of its digits. */
const MAX_SELECTIONS = 250 * ID_DIGITS * 10;
/** With more numbers than this that give no valid frame, the bus is too noisy to search. */
const MAX_COLLISIONS = 8;
const DECIMAL_DIGITS = [..."0123456789"];
/** The standard does not allow these digits, but some meters use them. F is the wildcard. */
const OTHER_DIGITS = [..."ABCDE"];
/** No meter has this number and medium. */
const NOBODY = selectRequest("99999999", 0xfe);

/**
 * Returns true if M-Bus devices respond. Bytes that also arrive when nobody is addressed do not count. Nor does
 * a single reply, which may be a telegram that a utility meter happened to send at that moment.
 */
export async function hasDevices(search: Search): Promise<boolean> {
  const isAnswered = async () =>
    (await isHeard(search, selectRequest(""))) || (await isHeard(search, resetRequest(TEST_ADDRESS)));
  return (await isAnswered()) && !(await isHeard(search, NOBODY)) && (await isAnswered());
}

/** Asks a primary address for its first telegram. */
export function probePrimary(search: Search, address: number): Promise<Probed> {
  return probe(search, resetRequest(address), address);
}

/** Selects the devices whose number starts with `leadingDigits`, and asks them for their first telegram. */
export function probeSecondary(search: Search, leadingDigits: string, medium?: number): Promise<Probed> {
  return probe(search, selectRequest(leadingDigits, medium), SELECTED_ADDRESS);
}

/** Finds every device that supports secondary addressing, in the order of their numbers. */
export async function searchSecondary(search: Search, listener: SearchListener): Promise<void> {
  let selections = 0;
  let collisions = 0;
  const isOver = () => search.signal.aborted || selections >= MAX_SELECTIONS || collisions > MAX_COLLISIONS;
  /** Returns the number of devices found. A number that several devices share counts as two. */
  const below = async (digits: string): Promise<number> => {
    if (isOver()) return 0;
    selections++;
    const probed = await confirmed(search, digits);
    if (probed === "none") {
      if (/^\d+$/.test(digits)) listener.onProgress((Number(digits) + 1) / 10 ** digits.length);
      return 0;
    }
    if (probed !== "collision") {
      await listener.onDevice(probed);
      return 1 + (await belowEach(coveredBy(probed.identity?.id ?? "", digits.length)));
    }
    if (digits.length === ID_DIGITS) {
      // A heat or water meter of another manufacturer can have the same number as an electricity meter.
      const meter = await probeSecondary(search, digits, ELECTRICITY);
      if (typeof meter !== "string") await listener.onDevice(meter);
      else if (++collisions <= MAX_COLLISIONS) listener.onCollision(digits);
      return 2;
    }
    const found = await belowEach(DECIMAL_DIGITS.map((digit) => digits + digit));
    return found >= 2 ? found : found + (await belowEach(OTHER_DIGITS.map((digit) => digits + digit)));
  };
  const belowEach = async (starts: readonly string[]): Promise<number> => {
    let found = 0;
    for (const digits of starts) found += await below(digits);
    return found;
  };
  await below("");
}

/**
 * Returns the starts of the numbers that could be hidden behind a response. A 0 bit overrides a 1 on the bus,
 * so of two new meters with the same values, only the one with fewer 1 bits in its number may be heard.
 *
 * @param fixed how many leading digits the selection had
 */
function coveredBy(id: string, fixed: number): readonly string[] {
  return [...id].flatMap((digit, at) => {
    const bits = Number.parseInt(digit, 16);
    const others = DECIMAL_DIGITS.filter((other) => other !== digit && (Number(other) & bits) === bits);
    return at < fixed ? [] : others.map((other) => id.slice(0, at) + other);
  });
}

/** Overlapping responses can happen to have a valid checksum. A real device also responds to its whole number. */
async function confirmed(search: Search, digits: string): Promise<Probed> {
  const probed = await probeSecondary(search, digits);
  if (typeof probed === "string" || digits.length === ID_DIGITS) return probed;
  const id = probed.identity?.id;
  if (id === undefined || !id.startsWith(digits)) return "collision";
  const again = await probeSecondary(search, id);
  return typeof again !== "string" && again.address === probed.address && again.identity?.id === id
    ? again
    : "collision";
}

async function probe(search: Search, opening: Uint8Array, address: number): Promise<Probed> {
  if (!(await isHeard(search, opening))) return "none";
  const timeoutMs = Math.max(search.timeoutMs, DATA_TIMEOUT_MS);
  const reply = await search.link.ask({ bytes: dataRequest(address, true), expects: "frame", timeoutMs });
  if (reply.kind === "silent") return "none";
  return reply.kind === "frame" ? parseResponse(reply.bytes) : "collision";
}

/** The acknowledgements of several devices may overlap, so any reply counts. */
async function isHeard({ link, timeoutMs }: Search, bytes: Uint8Array): Promise<boolean> {
  return (await link.ask({ bytes, expects: "acknowledged", timeoutMs })).kind !== "silent";
}
