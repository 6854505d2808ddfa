/** Compares the two markets, and reports each case for which their encoded results differ. */

import * as dagCbor from "@ipld/dag-cbor";
import type * as fc from "fast-check";
import { equalBytes, toHex } from "../../../agent/core/bytes.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../../agent/core/membership/contracts.ts";
import { sampleOf } from "../../support/base/sampleOf.ts";
import { claimsOfFirst, drawnClaims, lineOfClaims } from "./drawClaims.ts";
import { type DrawnInterval, drawnInterval } from "./drawInterval.ts";
import { type DrawnLate, drawnLate } from "./drawLate.ts";
import { drawTariffIntervals, drawTariffLate } from "./drawTariff.ts";
import { lineOf, lineOfLate } from "./line.ts";
import { settleFirst } from "./settleFirst.ts";
import { settleLateFirst } from "./settleLateFirst.ts";
import { type PlantedFault, settleSecond } from "./settleSecond.ts";

/** An interval, a late reading or a seller's fuels: the second market's input line, and the production result. */
export type Case = { readonly line: string; readonly first: Uint8Array };

const NOTHING = new Uint8Array();

/** Draws `count` intervals, which are the same for the same count and seed. */
export function drawIntervals(count: number, seed: number): readonly DrawnInterval[] {
  return inEditions(drawnInterval, count, seed);
}

/** Draws `count` late readings, which are the same for the same count and seed. */
export function drawLate(count: number, seed: number): readonly DrawnLate[] {
  return inEditions(drawnLate, count, seed);
}

/** Returns the case of an interval. */
export function caseOf(drawn: DrawnInterval): Case {
  return { line: lineOf(drawn), first: settleFirst(drawn) };
}

/** Returns the case of a late reading. */
export function caseOfLate(drawn: DrawnLate): Case {
  return { line: lineOfLate(drawn), first: settleLateFirst(drawn) };
}

/** Draws the cases of about `count` intervals and as many late readings under tariffs. */
export function tariffCases(count: number, seed: number): readonly Case[] {
  return [...drawTariffIntervals(count, seed).map(caseOf), ...drawTariffLate(count, seed).map(caseOfLate)];
}

/** Draws the cases of `count` sellers, which are the same for the same count and seed. */
export function claimCases(count: number, seed: number): readonly Case[] {
  return sampleOf(drawnClaims(), { numRuns: count, seed }).map((drawn) => ({
    line: lineOfClaims(drawn),
    first: claimsOfFirst(drawn),
  }));
}

/**
 * Runs both markets. For each disagreement, it returns the case and both results, one line each.
 * @param fault a fault to plant in the second market
 */
export function compare(cases: readonly Case[], fault?: PlantedFault): readonly string[] {
  const second = settleSecond(
    cases.map(({ line }) => line),
    fault,
  );
  return cases.flatMap(({ line, first }, index) => {
    const theirs = second[index] ?? NOTHING;
    if (equalBytes(first, theirs)) return [];
    return [[`case    ${line}`, `edso    ${readable(first)}`, `second  ${readable(theirs)}`].join("\n")];
  });
}

/**
 * Formats an encoded result as text, with bytes in hexadecimal and without the readings. A result consists of the
 * block's entry, and the money and boundary registers after it.
 */
export function readable(encoded: Uint8Array): string {
  const [[head, second, ...rest], ...after] = dagCbor.decode<[unknown[], ...unknown[]]>(encoded);
  return JSON.stringify(
    [head, ...(Array.isArray(second) ? rest : [second, ...rest]), ...after],
    (_, value: unknown) => {
      if (value instanceof Uint8Array) return toHex(value);
      return typeof value === "bigint" ? String(value) : value;
    },
  );
}

/** Half of the cases use the newest protocol version. The others use the earlier versions in turn. */
function inEditions<Drawn>(
  drawnIn: (edition: number) => fc.Arbitrary<Drawn>,
  count: number,
  seed: number,
): readonly Drawn[] {
  const editions = Array.from({ length: count }, (_, index) =>
    index % 2 === 1 ? NEWEST_PROTOCOL_VERSION : 1 + ((index / 2) % (NEWEST_PROTOCOL_VERSION - 1)),
  );
  return [...new Set(editions)].flatMap((edition) => {
    const numRuns = editions.filter((one) => one === edition).length;
    return sampleOf(drawnIn(edition), { numRuns, seed: seed + edition }).map((drawn) => ({
      ...drawn,
      edition,
    }));
  });
}
