/**
 * Checks that the fields of a definition are consistent: every location can be read, no values overlap or
 * repeat, and each register has a source.
 */

import type { DriverErrorCode } from "../driverError.ts";
import { quantityFacts } from "./quantity.ts";
import {
  completeRegisters,
  type IdentityPlace,
  isReadAtOnce,
  type MeterRegister,
  placeCount,
  type RegisterPlace,
  termsOf,
  wireAddress,
} from "./register.ts";
import type { ParsedDefinition } from "./schema.ts";

const ADDRESS_SPACE = 0x10000;
/** The counters used for settlement. A definition needs at least one of them. */
const SETTLED_ENERGY: readonly string[] = ["activeEnergyImport", "activeEnergyExport"];

/** One fault in a definition, with its location. */
export type DefinitionFault = {
  /** The keys and indexes that lead to the fault from the root of the definition. */
  readonly path: readonly PropertyKey[];
  readonly code: Extract<
    DriverErrorCode,
    "DRIVER_DEFINITION" | "DRIVER_UNKNOWN_QUANTITY" | "DRIVER_OVERLAP" | "DRIVER_READ_TOO_LONG"
  >;
  readonly message: string;
  readonly fix: string;
};

type Path = readonly PropertyKey[];
type Placed<Place> = { readonly path: Path; readonly place: Place };

/**
 * Returns every fault that would make a schema-valid definition unreadable or unreliable, in definition
 * order.
 */
export function definitionFaults(definition: ParsedDefinition): readonly DefinitionFault[] {
  const registers = completeRegisters(definition);
  const complete = registers.flatMap((place, index) =>
    place === null ? [] : [{ path: ["registers", index], place }],
  );
  const identities = identityPlaces(definition);
  return [
    ...limitFaults(definition),
    ...identities.flatMap((entry) => identityFaults(definition, entry)),
    ...registers.flatMap((place, index) => (place === null ? incompleteFaults(definition, index) : [])),
    ...complete.flatMap((entry) => registerFaults(definition, entry)),
    ...(["ratios", "settings"] as const).flatMap((key) =>
      definition[key].flatMap((place, index) =>
        reachFaults(definition, [key, index], wireAddress(definition, place.address), placeCount(place)),
      ),
    ),
    ...repeatedFaults(complete),
    ...overlapFaults(complete, identities),
    ...settledFaults(definition),
  ];
}

function limitFaults({ readsInPairs, maxRegistersPerRead, timing }: ParsedDefinition) {
  const faults: DefinitionFault[] = [];
  if (readsInPairs && maxRegistersPerRead < 2)
    faults.push(fault(["maxRegistersPerRead"], "is 1, but readsInPairs is set", "use 2 or more"));
  if (timing.thinkTimeMs > timing.answerTimeoutMs)
    faults.push(
      fault(
        ["timing"],
        "has a timeout that is shorter than the meter's response time",
        "set answerTimeoutMs above thinkTimeMs",
      ),
    );
  return faults;
}

function identityPlaces(definition: ParsedDefinition): readonly Placed<IdentityPlace>[] {
  const { meterSerial, model } = definition.identification;
  const onWire = <Place extends IdentityPlace>(place: Place) => ({
    ...place,
    address: wireAddress(definition, place.address),
  });
  return [
    ...(meterSerial === undefined
      ? []
      : [{ path: ["identification", "meterSerial"], place: onWire(meterSerial) }]),
    ...(model === undefined ? [] : [{ path: ["identification", "model"], place: onWire(model) }]),
  ];
}

function identityFaults(definition: ParsedDefinition, { path, place }: Placed<IdentityPlace>) {
  const faults: DefinitionFault[] = [];
  const isText = place.type === "text";
  if (place.type.startsWith("f"))
    faults.push(fault([...path, "type"], "is a floating-point type", "use an integer type or text"));
  if (isText !== (place.registers !== undefined))
    faults.push(
      isText
        ? fault(
            path,
            "has the type text but no length",
            "add registers, set to the length of the text in registers",
          )
        : fault([...path, "registers"], "applies only to the type text", "remove it"),
    );
  const { model } = definition.identification;
  for (const [index, { value }] of (path.at(-1) === "model" ? (model?.matches ?? []) : []).entries())
    if ((typeof value === "string") !== isText)
      faults.push(
        fault(
          [...path, "matches", index, "value"],
          `is ${typeof value === "string" ? "a string" : "a number"}, which does not match the register's type`,
          isText ? "put the value in quotes" : "write the number without quotes",
        ),
      );
  return [...faults, ...reachFaults(definition, path, place.address, placeCount(place))];
}

function incompleteFaults(definition: ParsedDefinition, index: number): readonly DefinitionFault[] {
  const { defaults } = definition;
  const register = definition.registers[index];
  return (["table", "type", "source"] as const)
    .filter((key) => register?.[key] === undefined && defaults[key] === undefined)
    .map((key) => fault(["registers", index], `has no ${key}`, `add ${key} here or under defaults`));
}

function registerFaults(definition: ParsedDefinition, { path, place }: Placed<MeterRegister>) {
  const { kind } = quantityFacts(place.quantity);
  const isFloat = place.type.startsWith("f");
  const faults: DefinitionFault[] = [];

  // Counters are scaled with a fraction of integers, which `scaleOf` can build only from such a factor.
  if (!isExactFactor(place.toUnit ?? 1))
    faults.push(
      fault(
        [...path, "toUnit"],
        "is neither a whole number nor the reciprocal of one",
        "use a number such as 1000, 10, 0.1 or 0.001",
      ),
    );

  // Only a directed quantity has a sign to reverse, and a counter must never fall.
  if (place.positiveIs === "export" && kind !== "directed")
    faults.push(fault([...path, "positiveIs"], `does not apply to ${place.quantity}`, "remove it"));
  if (place.minus !== undefined && kind === "cumulative")
    faults.push(fault([...path, "minus"], "would allow a counter to decrease", "remove it"));

  if (isFloat && place.absent !== undefined)
    faults.push(
      fault(
        [...path, "absent"],
        "applies only to integers, because NaN already marks a float as absent",
        "remove it",
      ),
    );
  if (isFloat && place.scaleFactorAt !== undefined)
    faults.push(fault([...path, "scaleFactorAt"], "applies only to integers", "remove it"));

  // `termsOf` returns only the two words of such a value, so it cannot have further terms.
  const isPlain = placeCount(place) === 2 && (place.plus ?? place.minus ?? place.scaleFactorAt) === undefined;
  if (place.secondWordAt !== undefined && !isPlain)
    faults.push(
      fault(
        [...path, "secondWordAt"],
        "applies only to a 32-bit value without plus, minus or scaleFactorAt",
        "remove it",
      ),
    );

  if (place.magnitude === true && kind !== "cumulative")
    faults.push(fault([...path, "magnitude"], "applies only to counters", "remove it"));

  return [
    ...faults,
    ...rangesOf(place).flatMap(({ start, end }) => reachFaults(definition, path, start, end - start)),
  ];
}

/**
 * Returns the address ranges that must each fit into one read. A value with a scale factor or a separate
 * second word forms a single range.
 */
function rangesOf(register: MeterRegister): readonly { start: number; end: number }[] {
  const ranges = termsOf(register).map(({ address, type }) => ({
    start: address,
    end: address + placeCount({ ...register, type }),
  }));
  if (!isReadAtOnce(register)) return ranges;
  return [
    { start: Math.min(...ranges.map(({ start }) => start)), end: Math.max(...ranges.map(({ end }) => end)) },
  ];
}

function reachFaults(definition: ParsedDefinition, path: Path, address: number, count: number) {
  if (address < 0 || address + count > ADDRESS_SPACE)
    return [
      fault(
        [...path, "address"],
        `is ${address} on the wire, which is out of range`,
        "correct it or addressOffset, so that the value lies within 0 to 65535",
      ),
    ];
  const start = definition.readsInPairs ? address - (address % 2) : address;
  const odd = definition.readsInPairs ? (address + count) % 2 : 0;
  const needed = address + count + odd - start;
  if (needed <= definition.maxRegistersPerRead) return [];
  const message = `needs a read of ${needed} registers, but maxRegistersPerRead is ${definition.maxRegistersPerRead}`;
  return [{ ...fault(path, message, "correct maxRegistersPerRead"), code: "DRIVER_READ_TOO_LONG" as const }];
}

function repeatedFaults(registers: readonly Placed<MeterRegister>[]): readonly DefinitionFault[] {
  const seen = new Set<string>();
  return registers.flatMap(({ path, place }) => {
    const isRepeated = seen.has(place.quantity);
    seen.add(place.quantity);
    if (!isRepeated) return [];
    return [
      fault(
        [...path, "quantity"],
        `is ${place.quantity}, which is listed twice`,
        "remove one of the two entries",
      ),
    ];
  });
}

/**
 * Reports registers that overlap. Several values may share a scale factor, and a register that is read alone
 * may share its address with another value.
 */
function overlapFaults(
  registers: readonly Placed<MeterRegister>[],
  identities: readonly Placed<IdentityPlace>[],
): readonly DefinitionFault[] {
  const values = registers.flatMap(({ path, place }) =>
    termsOf({ ...place, scaleFactorAt: undefined }).map((term) => ({ path, place: term })),
  );
  const scales = registers.flatMap(({ path, place }) =>
    place.scaleFactorAt === undefined
      ? []
      : termsOf(place)
          .slice(-1)
          .map((scale) => ({ path, place: scale })),
  );
  const shared = new Map(scales.map((entry) => [`${entry.place.table} ${entry.place.address}`, entry]));
  const places: readonly Placed<IdentityPlace | RegisterPlace>[] = [
    ...values,
    ...shared.values(),
    ...identities.filter(({ place }) => place.readAlone !== true),
  ];
  return (["input", "holding"] as const).flatMap((table) => {
    let end = 0;
    return places
      .filter(({ place }) => place.table === table)
      .sort((left, right) => left.place.address - right.place.address)
      .flatMap(({ path, place }) => {
        const isOver = place.address < end;
        end = Math.max(end, place.address + placeCount(place));
        if (!isOver) return [];
        const message = `overlaps another value at address ${place.address} of the ${table} table`;
        return [
          { ...fault(path, message, "correct the address or the type"), code: "DRIVER_OVERLAP" as const },
        ];
      });
  });
}

function settledFaults(definition: ParsedDefinition): readonly DefinitionFault[] {
  if (definition.registers.some(({ quantity }) => SETTLED_ENERGY.includes(quantity))) return [];
  return [
    fault(
      ["registers"],
      "has no energy counter that can be used for settlement",
      `add ${SETTLED_ENERGY.join(" or ")}`,
    ),
  ];
}

function isExactFactor(toUnit: number): boolean {
  const whole = toUnit >= 1 ? toUnit : 1 / toUnit;
  return Number.isFinite(whole) && whole > 0 && Math.abs(whole - Math.round(whole)) < whole * 1e-12;
}

function fault(path: Path, message: string, fix: string): DefinitionFault {
  return { path, code: "DRIVER_DEFINITION", message, fix };
}
