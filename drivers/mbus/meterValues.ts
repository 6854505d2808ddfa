/**
 * Chooses an electricity meter's counters and display values from its telegrams. If the records could mean
 * more than one thing, it refuses them and gives the cause.
 *
 * @source docs/reference/mbus.md, "Which records are used"
 */
import type { TariffRule } from "../definition/mbusDefinition.ts";
import { isQuantity, type Quantity } from "../definition/quantity.ts";
import { addExact, type ExactValue } from "../reading/exact.ts";
import { type Maker, makerOf } from "./makers.ts";
import { type Direction, type Measurement, measurementOf } from "./measurement.ts";
import { type DataResponse, ELECTRICITY, type MbusResponse, mediumName } from "./response.ts";

/** One value, and how many telegrams must be read to get it. */
export type MeterValue = { readonly value: ExactValue; readonly telegrams: number };

/** What a meter shows. */
export type MeterValues = {
  readonly kind: "values";
  readonly quantities: ReadonlyMap<Quantity, MeterValue>;
  /** True if the meter has energy records whose meaning edso does not know. */
  readonly hasUnknownEnergy: boolean;
};

/** Why a meter's telegrams give no counter. */
export type Refusal = {
  readonly kind: "refused";
  readonly cause: "other-medium" | "meter-fault" | "unread" | "no-counter" | "ambiguous" | "tariffs";
  readonly why: string;
};

type Placed = Measurement & { readonly telegrams: number };
type Counter = MeterValue | Refusal | null;

/** The bit of the status byte with which a meter says that it needs service. */
const PERMANENT_ERROR = 0x08;
/** The bound of a Modbus meter's counter. Every whole number below it is exact as a JavaScript number. */
const MAX_ENERGY_WH = 10n ** 15n;
/** No meter shows a power, voltage or current this high. */
const MAX_PRESENT_VALUE = 10n ** 10n;
const PHASE_QUANTITIES = { W: "activePower", V: "voltage", A: "current" } as const;

/**
 * Returns the values in a meter's telegrams, or the reason why they cannot be used.
 *
 * @param tariffRule what the installer says about tariff counters without a total, or null
 */
export function meterValuesOf(
  responses: readonly MbusResponse[],
  tariffRule: TariffRule | null,
): MeterValues | Refusal {
  // One refused response discards all, because the missing telegram could hold the total or another tariff.
  const refusal = responses.map(refusalOf).find((one) => one !== null);
  const telegrams = responses.filter((one) => one.kind === "data");
  const [first] = telegrams;
  if (refusal !== undefined || first === undefined)
    return refusal ?? refused("unread", "there is no telegram");

  // A counter of one phase is no total. Manufacturers mark export in their own ways, and their rules see all counters,
  // because one record's meaning can depend on the others.
  const maker = makerOf(first.identity);
  const present = presentValues(telegrams);
  const energies = present.filter(({ unit, phase }) => unit === "Wh" && phase === null);
  const kinds = energies.map((energy) => maker.kindOf(energy, energies));
  const of = (direction: Direction) => energies.filter((_, at) => kinds[at] === direction);

  // The installer has read the meter's label, so that choice takes precedence over the manufacturer's rule.
  const rule = tariffRule ?? (maker.addsTariffs?.(telegrams) ? "sum" : null);
  const [imported, exported] = countersOf(of("import"), of("export"), rule);

  // A direction that is refused fails the whole meter. Leaving it out would say that the meter has no such counter.
  const quantities = new Map<Quantity, MeterValue>();
  for (const [quantity, counter] of [
    ["activeEnergyImport", imported],
    ["activeEnergyExport", exported],
  ] as const) {
    if (counter !== null && "kind" in counter) return counter;
    if (counter !== null) quantities.set(quantity, counter);
  }

  // Unknown records refuse the meter only if it has no known counter. Otherwise the caller is told of them.
  const hasUnknownEnergy = kinds.includes("unknown");
  if (quantities.size > 0)
    return {
      kind: "values",
      quantities: new Map([...quantities, ...displayValues(present, maker)]),
      hasUnknownEnergy,
    };
  return hasUnknownEnergy
    ? refused("ambiguous", "the meter marks its energy records in a way that edso does not know")
    : refused("no-counter", "the meter sends no present value of active energy");
}

function refusalOf(response: MbusResponse): Refusal | null {
  const medium = response.identity?.medium ?? ELECTRICITY;
  if (medium !== ELECTRICITY) {
    const name = mediumName(medium);
    const what = name === "other" ? `has the M-Bus medium ${medium}` : `measures ${name}`;
    return refused("other-medium", `the device ${what}, not electricity`);
  }
  if (response.kind === "data")
    return (response.status & PERMANENT_ERROR) === 0
      ? null
      : refused("meter-fault", "the meter reports a permanent error");
  if (response.kind === "unread") return refused("unread", response.why);
  return refused("meter-fault", `the meter refuses the request: ${response.why}`);
}

function presentValues(telegrams: readonly DataResponse[]): readonly Placed[] {
  return telegrams.flatMap(({ records }, at) =>
    records.flatMap((record) => {
      const one = record.function === "present" && record.storage === 0 ? measurementOf(record) : null;
      return one === null || one.isModified ? [] : { ...one, telegrams: at + 1 };
    }),
  );
}

function countersOf(
  imports: readonly Placed[],
  exports: readonly Placed[],
  rule: TariffRule | null,
): readonly [Counter, Counter] {
  if (rule !== "second-is-export")
    return [counterOf(imports, "import", rule), counterOf(exports, "export", rule)];
  const [first, second] = imports;
  if (first?.tariff === 1 && second?.tariff === 2 && imports.length === 2 && exports.length === 0)
    return [sumOf([first], "import"), sumOf([second], "export")];
  return [
    refused(
      "ambiguous",
      "the definition takes tariff 2 for export, but the meter does not send exactly the tariffs 1 and 2",
    ),
    null,
  ];
}

/** Returns the total of one direction, or else the sum of its tariffs. */
function counterOf(energies: readonly Placed[], direction: Direction, rule: TariffRule | null): Counter {
  if (energies.every(({ isAbsent }) => isAbsent)) return null;
  const totals = energies.filter(({ tariff }) => tariff === 0);
  const parts = totals.length > 0 ? totals : energies;
  const tariffs = new Set(parts.map(({ tariff }) => tariff));
  if (tariffs.size < parts.length)
    return refused(
      "ambiguous",
      `the meter sends several records that could each be its ${direction} counter`,
    );
  const isWhole = totals.length > 0 || (tariffs.has(1) && tariffs.size === 1);
  if (isWhole || rule === "sum" || parts.every((part) => part.direction !== null))
    return sumOf(parts, direction);
  return refused(
    "tariffs",
    "the meter sends tariff counters without a total, and does not say whether tariff 2 is export",
  );
}

function sumOf(parts: readonly Placed[], direction: Direction): Counter {
  const values = parts.flatMap(({ value }) => (value === null || value.numerator < 0n ? [] : value));
  const value = values.length === parts.length ? values.reduce((sum, one) => addExact(sum, one, 1)) : null;
  if (value === null || !isBelow(value, MAX_ENERGY_WH))
    return refused("meter-fault", `the meter's ${direction} counter has no valid value`);
  return { value, telegrams: Math.max(...parts.map(({ telegrams }) => telegrams)) };
}

/** Returns the power, voltages and currents. A quantity that more than one record could be is left out. */
function displayValues(present: readonly Placed[], maker: Maker): ReadonlyMap<Quantity, MeterValue> {
  const found = new Map<Quantity, MeterValue | null>();
  for (const one of present) {
    const quantity = displayQuantity(one, maker);
    const { value, telegrams } = one;
    if (quantity === null || value === null || !isBelow(value, MAX_PRESENT_VALUE)) continue;
    found.set(quantity, found.has(quantity) ? null : { value, telegrams });
  }
  // Next to a record of exported power, the record without a direction is the imported power.
  const exported = found.get("activePowerExport");
  const total = found.get("activePowerImport") ?? found.get("activePower");
  const singlePhase = found.has("activePowerL2") ? null : found.get("activePowerL1");
  if (total && exported) {
    const telegrams = Math.max(total.telegrams, exported.telegrams);
    found.set("activePower", { value: addExact(total.value, exported.value, -1), telegrams });
  } else if (singlePhase && !found.has("activePower")) found.set("activePower", singlePhase);
  return new Map([...found].flatMap(([quantity, value]) => (value === null ? [] : [[quantity, value]])));
}

function displayQuantity(one: Measurement, { marksPhases }: Maker): Quantity | null {
  const { unit, subunit, tariff, direction, makerCodes } = one;
  if (unit === "Wh" || subunit !== 0 || tariff !== 0) return null;
  // ABB appends a status, which is 0 for a valid value.
  const [marked, ...status] = makerCodes ?? [0];
  if (makerCodes !== null && (!marksPhases || status.some((code) => code !== 0))) return null;
  const phase = one.phase ?? marked;
  if (direction !== null) {
    if (unit !== "W" || phase !== 0) return null;
    return direction === "import" ? "activePowerImport" : "activePowerExport";
  }
  const name = `${PHASE_QUANTITIES[unit]}${phase === 0 ? "" : `L${phase}`}`;
  return isQuantity(name) ? name : null;
}

function isBelow({ numerator, denominator }: ExactValue, bound: bigint): boolean {
  return numerator < bound * denominator && -numerator < bound * denominator;
}

function refused(cause: Refusal["cause"], why: string): Refusal {
  return { kind: "refused", cause, why };
}
