/**
 * `edso region exchange recompute`: computes an area's month from the streets' own proofs, and compares it with what
 * the statements have settled. It needs neither the service nor a login.
 */
import { deserialize, serialize } from "node:v8";
import { deflateRawSync, inflateRawSync } from "node:zlib";
import { nodeVerifier } from "../../adapters/signer/nodeVerifier.ts";
import { usageError } from "../../app/failures/appError.ts";
import { pricesText } from "../../cli/shared/terminal/exchangeText.ts";
import { sumText } from "../../cli/shared/terminal/money.ts";
import { print } from "../../cli/shared/terminal/print.ts";
import { figureTable } from "../../cli/shared/terminal/text.ts";
import { quarterHoursOfMonth } from "../../config/policy/months.ts";
import { ExchangeError, readAreaStatement } from "../../config/stored/exchangeFiles.ts";
import {
  differingFigures,
  energyOf,
  NO_FIGURES,
  priced,
  settledQuarterHour,
  sumOfFigures,
} from "../../core/exchange/figures.ts";
import type { Flow, QuarterHourRange } from "../../core/exchange/flows.ts";
import { matchQuarterHour } from "../../core/exchange/matching.ts";
import { kwhText } from "../../core/units.ts";
import { LocalTime } from "../../input/localTime.ts";
import { minorDigits } from "../../input/writtenAmount.ts";
import type { RegionDependencies } from "../cli/dependencies.ts";
import type { AreaStatement, Figures, Recomputation, StreetLines } from "./exchangeApi.ts";
import { filesByStreet, provenFlows } from "./provenFlows.ts";
import { textOf } from "./statementText.ts";

/** The flows wait compressed in pieces of this many quarter hours, so that 1,000 streets fit into memory. */
const PIECE = 96;

type Flags = { readonly statement: readonly string[]; readonly json?: boolean };
type Street = Omit<StreetLines, "lines" | "amountMicroCoins"> & { readonly stated: Figures };

/**
 * Recomputes the month of the oldest statement, and prints the comparison.
 *
 * @throws ExchangeError `EXCHANGE_FILE_INVALID`, `EXCHANGE_DIFFERS`
 */
export async function recompute(
  paths: readonly string[],
  flags: Flags,
  dependencies: RegionDependencies,
): Promise<void> {
  const statements = await readStatements(flags.statement);
  const [{ area, month, currency, timeZone, terms }] = statements;
  const streets = statedStreets(statements);
  const range = quarterHoursOfMonth(new LocalTime(timeZone), month);
  const energies = matchMonth(range, await packedFlows(paths, streets, range));
  const compared = streets.map((street, place) => {
    const recomputed = priced(energies[place] ?? NO_FIGURES, terms, minorDigits(currency));
    // The missing quarter hours follow from the others, and those of a running month depend on the time.
    const differing = differingFigures(street.stated, recomputed).filter(
      (name) => name !== "missingQuarterHours",
    );
    return { ...street, recomputed, differing };
  });
  const differing = compared.filter((street) => street.differing.length > 0).length;
  const view: Recomputation = { area, month, currency, terms, ok: differing === 0, streets: compared };
  const others = new Set(statements.flatMap(({ lines }) => lines.map((line) => line.month)));
  others.delete(month);
  const note = others.size === 0 ? "" : `note: the lines for ${[...others].join(", ")} were not recomputed\n`;
  print(flags, dependencies, view, () => recomputationText(view) + note);
  if (differing > 0)
    throw new ExchangeError("EXCHANGE_DIFFERS", {
      why: `the figures of ${differing} of ${streets.length} streets differ`,
      fix: "check that you gave all upload files of the month, and every later statement that corrects it",
    });
}

async function readStatements(
  paths: readonly string[],
): Promise<readonly [AreaStatement, ...AreaStatement[]]> {
  const statements: AreaStatement[] = [];
  for (const path of paths) {
    const statement = await readAreaStatement(path);
    const amount = statement.streets.reduce((sum, street) => sum + BigInt(street.amountMicroCoins), 0n);
    const isWhole =
      statement.streets.length === statement.streetCount &&
      hasRightSums(statement) &&
      statement.streets.every(
        (street) => sumOfFigures(street.lines).amountMicroCoins === street.amountMicroCoins,
      ) &&
      amount === BigInt(statement.streetsMicroCoins) &&
      amount === -BigInt(statement.supplierMicroCoins);
    if (!isWhole)
      throw new ExchangeError("EXCHANGE_DIFFERS", {
        why: `the streets and amounts in ${path} do not add up`,
      });
    statements.push(statement);
  }
  const [first, ...later] = statements.sort((one, other) => one.month.localeCompare(other.month));
  const isEachOnce = new Set(statements.map(({ month }) => month)).size === statements.length;
  if (first !== undefined && isEachOnce && later.every(({ area }) => area === first.area))
    return [first, ...later];
  throw usageError(
    "the statements are not of one area and different months",
    "give each month's statement once",
  );
}

/** Returns true if the area's line for each month is the sum of the streets' lines. */
function hasRightSums({ lines, streets }: AreaStatement): boolean {
  const ofStreets = streets.flatMap((street) => street.lines);
  return [...new Set([...lines, ...ofStreets].map(({ month }) => month))].every((month) => {
    const sumOf = (all: typeof lines) => sumOfFigures(all.filter((line) => line.month === month));
    return differingFigures(sumOf(lines), sumOf(ofStreets)).length === 0;
  });
}

/** Returns the streets of the first statement's month in the order of their ids, with all that was settled for it. */
function statedStreets(statements: readonly [AreaStatement, ...AreaStatement[]]): readonly Street[] {
  const streets = new Map<string, Street>();
  for (const { streetId, chainId, name, lines } of statements.flatMap((statement) => statement.streets)) {
    const own = lines.filter(({ month }) => month === statements[0].month);
    const stated = sumOfFigures([streets.get(chainId)?.stated ?? NO_FIGURES, ...own]);
    if (own.length > 0) streets.set(chainId, { streetId, chainId, name, stated });
  }
  return [...streets.values()].sort((one, other) => (one.chainId < other.chainId ? -1 : 1));
}

async function packedFlows(
  paths: readonly string[],
  streets: readonly Street[],
  range: QuarterHourRange,
): Promise<readonly (readonly Buffer[])[]> {
  const files = await filesByStreet(paths, nodeVerifier().verify);
  const listed = new Set(streets.map(({ chainId }) => chainId));
  const [foreign] = [...files].filter(([chainId]) => !listed.has(chainId));
  if (foreign !== undefined)
    throw new ExchangeError("EXCHANGE_FILE_INVALID", {
      why: `the statements do not list the street ${foreign[1].context?.genesis.microgridId ?? foreign[0]}`,
      fix: "leave out its files if it is islanded or in another area; otherwise ask the GridAdmin why it is missing",
    });
  const packed: (readonly Buffer[])[] = [];
  for (const { chainId, name } of streets) {
    const own = files.get(chainId);
    if (own === undefined || own.context === null)
      throw new ExchangeError("EXCHANGE_FILE_INVALID", {
        why: `the genesis file of ${JSON.stringify(name)} is missing`,
        fix: "give the genesis file of every street in the statement",
      });
    const flows = await provenFlows(own.context, own, range);
    packed.push(startsOf(range).map((start) => deflateRawSync(serialize(flows.slice(start, start + PIECE)))));
  }
  return packed;
}

function matchMonth(range: QuarterHourRange, packed: readonly (readonly Buffer[])[]): readonly Figures[] {
  let sums = packed.map(() => NO_FIGURES);
  for (const [piece, start] of startsOf(range).entries()) {
    const flows = packed.map((own): readonly Flow[] =>
      deserialize(inflateRawSync(own[piece] ?? Buffer.of())),
    );
    const matches = (flows[0] ?? []).map((_, place) =>
      matchQuarterHour(
        range.first + start + place,
        flows.flatMap((own) => own[place] ?? []),
      ),
    );
    sums = sums.map((sum, index) => {
      const own = (flows[index] ?? []).map((flow, place) =>
        settledQuarterHour(flow, matches[place]?.exchanged[index] ?? []),
      );
      return sumOfFigures([sum, { ...NO_FIGURES, ...energyOf(own) }]);
    });
  }
  return sums;
}

function startsOf({ count }: QuarterHourRange): readonly number[] {
  return Array.from({ length: Math.ceil(count / PIECE) }, (_, piece) => piece * PIECE);
}

function recomputationText({ area, month, currency, terms, ok, streets }: Recomputation): string {
  const rows = streets
    .toSorted((one, other) => one.name.localeCompare(other.name))
    .map(({ name, stated, recomputed, differing }) => [
      name,
      kwhText(recomputed.givenWh),
      kwhText(recomputed.takenWh),
      sumText(recomputed.amountMicroCoins, currency),
      sumText(stated.amountMicroCoins, currency),
      differing.length === 0 ? "equal" : "differs",
    ]);
  return textOf([
    `Exchange of ${area} in ${month}, recomputed from the streets' proofs`,
    `prices  ${pricesText(terms, currency)}`,
    "",
    ...figureTable(["street", "given, kWh", "taken, kWh", `amount, ${currency}`, "stated", "result"], rows),
    ...(ok ? ["", "The energy, the fuels and the money of every street equal the statements."] : []),
  ]);
}
