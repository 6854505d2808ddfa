/** Tests that the JSON in the files about the meters has the expected shape. */

export type Test = (value: unknown) => boolean;

export const isNumber: Test = Number.isFinite;
export const isText: Test = (value) => typeof value === "string";
export const isFlag: Test = (value) => typeof value === "boolean";
export const isFlows = object({}, "importWh exportWh");
export const ENERGIES = { counted: isFlows, implied: isFlows };
export const METER = {
  point: orNull(isText),
  meter: isNumber,
  role: oneOf("consumption generation grid"),
  serial: isText,
};

/** `numbers` names further fields that must be numbers, separated by spaces. */
export function object(fields: Readonly<Record<string, Test>>, numbers?: string): Test {
  const tests = [
    ...Object.entries(fields),
    ...(numbers?.split(" ") ?? []).map((name) => [name, isNumber] as const),
  ];
  return (value) =>
    typeof value === "object" &&
    value !== null &&
    tests.every(([name, test]) => test(Reflect.get(value, name)));
}

export function orNull(test: Test): Test {
  return (value) => value === null || test(value);
}

export function oneOf(words: string): Test {
  return (value) => words.split(" ").some((word) => word === value);
}

export function listOf(test: Test, most = Number.POSITIVE_INFINITY): Test {
  return (value) => Array.isArray(value) && value.length <= most && value.every(test);
}

/** Parses a file, or returns null if it is damaged. */
export function parsed<Stored>(bytes: Uint8Array, isStored: Test): Stored | null {
  try {
    const stored: Stored = JSON.parse(new TextDecoder().decode(bytes));
    return isStored(stored) ? stored : null;
  } catch {
    return null;
  }
}
