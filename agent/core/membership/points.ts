/**
 * Points: places with meters and without a key, for which a gateway signs. To every other rule a point is a member.
 *
 * @source docs/site-rules.md, "Points"
 */

import { type Cbor, count, encode, list, oneOf, shape, text, tuple } from "../codec.ts";
import { hashBytes, hashOf } from "../hash.ts";
import { type MemberId, memberDecoder, memberIdBytes, memberIdFromBytes } from "./address.ts";
import { type EnrolledMeter, type EnrolmentBody, MEMBER_NAME, meterDecoder } from "./enrolment.ts";
import { MAX_MEMBERS } from "./genesis.ts";
import { MAX_METERS } from "./meterRoles.ts";

/** A flat or pitch; what all use, such as a stairwell; the house's plant and battery; the connection itself. */
export const POINT_KINDS = ["flat", "common", "plant", "main"] as const;
export type PointKind = (typeof POINT_KINDS)[number];

/** Sixty flats, and the main meter, a plant and two more of the house. */
export const MAX_POINTS = 64;

/** Longest encoded list in bytes: what a transaction of the GridAdmin has room for. */
export const MAX_POINTS_BYTES = 7_936;

/** What the point of the main meter is called, and no other. */
export const MAIN_NAME = "main";

/** Its id, `pointIdOf(MAIN_NAME)`. In the market it stands for the house. */
export const MAIN_POINT = "meter194y3k4ftwh68fvzswc2m4m5y6aqtmcpjqn0fm9" as MemberId;

const MAX_RATING_W = 1_000_000_000;

/** A point as the GridAdmin lists it. */
export type ListedPoint = {
  readonly name: string;
  readonly kind: PointKind;
  /** Of `main` one of the role `grid`, or none on an island. The `grid` meter of a plant may have a fuel. */
  readonly meters: readonly EnrolledMeter[];
  readonly ratingW: number;
};

/** A point, and the gateway that signs for it. */
export type Point = ListedPoint & { readonly gateway: MemberId };

/** Points that are new or take the place of those of their names, and points that end. */
export type PointsChange = {
  readonly gateway: MemberId;
  readonly listed: readonly ListedPoint[];
  readonly retired: readonly MemberId[];
};

/** @param name of a point @returns its id, which outlives its gateway; no key has it */
export function pointIdOf(name: string): MemberId {
  return memberIdFromBytes(hashBytes(hashOf(encode(["point", name]))).subarray(0, 20));
}

/** @param point any @param gateway that signs for it @returns what it would have enrolled with; nobody can call it */
export function pointBody({ name, meters, ratingW }: ListedPoint, gateway: EnrolmentBody): EnrolmentBody {
  return { ...gateway, name, meters, connectionRatingW: ratingW, peerId: "", addresses: [] };
}

/** @param change any @returns the points that it lists or ends */
export function pointsNamedBy({ listed, retired }: PointsChange): readonly MemberId[] {
  return [...listed.map(({ name }) => pointIdOf(name)), ...retired];
}

/** @param change any @returns its fields in a message */
export function cborPointsChange({ gateway, listed, retired }: PointsChange): readonly Cbor[] {
  return [memberIdBytes(gateway), listed.map(cborListed), retired.map(memberIdBytes)];
}

/** Decoder of {@link cborPointsChange}. */
export function pointsChangeDecoder(value: unknown): PointsChange {
  const [gateway, listed, retired] = tuple(
    memberDecoder,
    list(listedDecoder, MAX_POINTS),
    list(memberDecoder, MAX_POINTS),
  )(value);
  return { gateway, listed, retired };
}

/** @param points of a roster @returns their place in it; null for none */
export function cborPoints(points: readonly Point[]): Cbor {
  return points.length === 0
    ? null
    : points.map((point) => [memberIdBytes(point.gateway), cborListed(point)]);
}

/** Decoder of {@link cborPoints}, where there are some. */
export function pointsDecoder(value: unknown): readonly Point[] {
  const points = list(tuple(memberDecoder, listedDecoder), MAX_MEMBERS)(value);
  if (points.length === 0) throw shape("a point", value);
  return points.map(([gateway, listed]) => ({ ...listed, gateway }));
}

function cborListed({ name, kind, meters, ratingW }: ListedPoint): Cbor {
  return [name, kind, meters.map(({ serial, role, fuel }) => [serial, role, fuel]), ratingW];
}

function listedDecoder(value: unknown): ListedPoint {
  const [name, kind, meters, ratingW] = tuple(
    text(32, MEMBER_NAME),
    oneOf(POINT_KINDS),
    list(meterDecoder, MAX_METERS),
    count(MAX_RATING_W),
  )(value);
  return { name, kind, meters, ratingW };
}
