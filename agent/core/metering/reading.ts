/**
 * A gateway's signed reading for one interval. Readings are gossiped, included in blocks, and can be traced
 * back to the meter's raw frames.
 *
 * @source docs/reference/protocol/market.md, "Quantities"; docs/reference/protocol/formats.md
 */
import {
  bytes,
  type Cbor,
  cborHash,
  count,
  type Decoder,
  encode,
  energy,
  hash,
  integer,
  interval,
  list,
  oneOf,
  shape,
  signedEnergy,
  tuple,
} from "../codec.ts";
import { type Hash, hashOf } from "../hash.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "../membership/address.ts";
import { FIRST_RELEASE } from "../membership/contracts.ts";
import { SIGNATURE_BYTES, signBytes } from "../signature.ts";
import type { IntervalIndex, Wh } from "../units.ts";
import type { Registers } from "./energy.ts";

/** The status of the gateway's clock when it signed. */
export const TIME_STATUSES = ["synchronised", "peers", "relative"] as const;
export type TimeStatus = (typeof TIME_STATUSES)[number];

/** The reasons why an interval has no measured energy. */
export const MISSING_REASONS = [
  "meter-timeout",
  "meter-error",
  "port-gone",
  "sample-off-boundary",
  "register-reset",
  "register-absent",
  "no-start-sample",
  "meters-disagree",
  "counter-stuck",
  "meter-swap",
  "meter-other",
] as const;
export type MissingReason = (typeof MISSING_REASONS)[number];

/** The registers of one enrolled meter at both ends of the interval. */
export type MeterRegisters = {
  /** The index of the meter in its member's enrolment. */
  readonly meter: number;
  readonly start: Registers;
  readonly end: Registers;
  /** The coarsest step of the registers, in thousandths of a Wh. */
  readonly resolutionMilliWh: number;
};

/** A measured interval. */
export type Measured = {
  readonly kind: "measured";
  /** When the boundary samples were taken, relative to the start and end of the interval. */
  readonly startOffsetMs: number;
  readonly endOffsetMs: number;
  readonly meters: readonly MeterRegisters[];
  readonly carryIn: Wh;
  readonly generated: Wh;
  readonly consumed: Wh;
  /** E_G − E_C. Receivers recompute it. */
  readonly position: Wh;
  /** The SHA-256 over the raw frames from which the registers were decoded. */
  readonly framesHash: Hash;
};

/** An interval without a measurement, and the reason. Nothing is estimated. */
export type Missing = { readonly kind: "missing"; readonly reason: MissingReason };

/**
 * A catch-up reading. It covers closed intervals, such as an outage, for which only the registers at the two
 * ends are known. The ledger already has both ends. The gateway's signature attests that no register was
 * reset in between.
 */
export type CatchUpContent = {
  readonly kind: "spanning";
  /** The first interval covered. The reading's own interval is the last. */
  readonly from: IntervalIndex;
  readonly meters: readonly MeterRegisters[];
};

/** What a gateway reports about one interval, or about several in a catch-up reading. */
export type Reading = {
  readonly member: MemberId;
  readonly interval: IntervalIndex;
  /** Counts this gateway's readings. A number is never reused. */
  readonly sequence: number;
  /**
   * Counts this gateway's starts. Together with the sequence number, it orders readings independently of the
   * clock.
   */
  readonly boot: number;
  /** The newest protocol version that the gateway supports. Absent for the first release. */
  readonly knows?: number;
  readonly time: TimeStatus;
  readonly content: Measured | Missing | CatchUpContent;
};

/** A reading with its gateway's signature. */
export type SignedReading = { readonly reading: Reading; readonly signature: Uint8Array };

/** The maximum size of an encoded signed reading. */
export const MAX_READING_BYTES = 512;

const VERSION = 1;

/**
 * The boot count uses the lower three bytes of its field. The fourth byte holds `knows`, which the first
 * release reads as part of the count without harm.
 */
const BOOTS = 2 ** 24;
/** The number of fields in the content of a catch-up reading. A measured reading has eight. */
const CATCH_UP_FIELDS = 2;
const offset: Decoder<number> = (value) => Number(integer(-86_400_000n, 86_400_000n)(value));

/** Converts a signed reading to its CBOR value. */
export function cborReading(signed: SignedReading): Cbor {
  return [cborBody(signed.reading), signed.signature];
}

/** Encodes a signed reading. */
export function encodeReading(signed: SignedReading): Uint8Array {
  return encode(cborReading(signed));
}

/** Decoder of a signed reading. */
export function signedReading(value: unknown): SignedReading {
  const [body, signature] = tuple(reading, bytes(SIGNATURE_BYTES))(value);
  return { reading: body, signature };
}

/** Returns the hash that identifies a reading. It does not depend on the signature. */
export function readingId(body: Reading): Hash {
  return hashOf(encode(cborBody(body)));
}

/** Returns the bytes that the gateway signs. */
export function readingSignBytes(body: Reading, chainId: Hash, epoch: number): Uint8Array {
  return signBytes({ type: "reading", chainId, epoch, height: 0, round: 0 }, readingId(body));
}

function cborBody(body: Reading): Cbor {
  return [
    VERSION,
    memberIdBytes(body.member),
    body.interval,
    body.sequence,
    (body.knows ?? FIRST_RELEASE) * BOOTS + (body.boot % BOOTS),
    TIME_STATUSES.indexOf(body.time),
    cborContent(body.content),
  ];
}

function cborContent(content: Reading["content"]): Cbor {
  switch (content.kind) {
    case "missing":
      return MISSING_REASONS.indexOf(content.reason);
    case "measured":
      return cborMeasured(content);
    case "spanning":
      return [content.from, content.meters.map(cborMeter)];
    default:
      return content satisfies never;
  }
}

function cborMeter(meter: MeterRegisters): Cbor {
  return [meter.meter, meter.resolutionMilliWh, ...meter.start, ...meter.end];
}

function cborMeasured(measured: Measured): Cbor {
  return [
    measured.startOffsetMs,
    measured.endOffsetMs,
    measured.meters.map(cborMeter),
    measured.carryIn,
    measured.generated,
    measured.consumed,
    measured.position,
    cborHash(measured.framesHash),
  ];
}

function reading(value: unknown): Reading {
  const [, member, at, sequence, boot, time, content] = tuple(
    oneOf([VERSION]),
    memberDecoder,
    interval,
    count(),
    count(0xffff_ffff),
    indexOf(TIME_STATUSES),
    contentDecoder,
  )(value);

  return {
    member,
    interval: at,
    sequence,
    boot: boot % BOOTS,
    ...(boot < BOOTS ? {} : { knows: Math.floor(boot / BOOTS) }),
    time,
    content,
  };
}

function contentDecoder(value: unknown): Reading["content"] {
  if (typeof value === "number") return { kind: "missing", reason: indexOf(MISSING_REASONS)(value) };
  // The three kinds carry no tag, and differ in their shape.
  if (Array.isArray(value) && value.length === CATCH_UP_FIELDS) {
    const [from, meters] = tuple(interval, list(meterRegisters, 4))(value);
    return { kind: "spanning", from, meters };
  }

  const [startOffsetMs, endOffsetMs, meters, carryIn, generated, consumed, position, framesHash] = tuple(
    offset,
    offset,
    list(meterRegisters, 4),
    signedEnergy,
    energy,
    energy,
    signedEnergy,
    hash,
  )(value);

  return {
    kind: "measured",
    startOffsetMs,
    endOffsetMs,
    meters,
    carryIn,
    generated,
    consumed,
    position,
    framesHash,
  };
}

/**
 * Decodes one meter. To keep readings short, it is a flat list: index, resolution, the start registers, and
 * the same number of end registers.
 */
function meterRegisters(value: unknown): MeterRegisters {
  if (!Array.isArray(value) || value.length < 2) throw shape("meter registers", value);
  const [meter, resolutionMilliWh] = tuple(count(3), count(0xffff_ffff))(value.slice(0, 2));
  const registers = list(energy, 4)(value.slice(2));
  if (registers.length % 2 === 1) throw shape("registers in pairs", value);
  const half = registers.length / 2;
  return { meter, start: registers.slice(0, half), end: registers.slice(half), resolutionMilliWh };
}

function indexOf<const T>(options: readonly T[]): Decoder<T> {
  return (value) => {
    const option = options[count(options.length - 1)(value)];
    if (option === undefined) throw shape("index", value);
    return option;
  };
}
