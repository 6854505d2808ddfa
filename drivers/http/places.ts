/** Finds values in a device's documents. `drivers/definition/httpDefinition.ts` describes the notation. */

/** The parsed responses of one device, by the names that its definition gives them. */
export type Documents = Readonly<Record<string, unknown>>;

/** Returns the value at a place, or undefined if there is none or if several would fit. */
export function valueAt(documents: Documents, place: string, variables: Documents = {}): unknown {
  const steps = place
    .split(".")
    .map((step) => step.replace(/\{(\w+)\}/g, (_, name) => textOf(variables[name])));
  return follow(documents, steps);
}

/** Returns a simple value, or a list of them, as text. Anything else gives empty text. */
export function textOf(value: unknown): string {
  const parts = Array.isArray(value) ? value : [value];
  return parts.map((part) => (part === undefined || typeof part === "object" ? "" : String(part))).join(",");
}

function follow(value: unknown, [step, ...rest]: readonly string[]): unknown {
  // A JSON null says that the device has no value, so it is treated like a missing member.
  if (step === undefined) return value ?? undefined;
  if (step === "*") return Array.isArray(value) ? sumOf(value) : value;
  if (typeof value !== "object" || value === null) return undefined;

  // Only the document's own members count, so that a step such as `constructor` finds nothing.
  const [, key, wanted] = /^\[(\w+)=(.*)\]$/.exec(step) ?? [];
  if (key === undefined && step !== "?")
    return Object.hasOwn(value, step) ? follow((value as Documents)[step], rest) : undefined;

  // `[key=text]` and `?` both search the members. A variable without a value gives empty text, which would otherwise
  // match every member that lacks the key.
  const found = Object.values(value)
    .filter((entry) => key === undefined || (wanted !== "" && textOf(follow(entry, [key])) === wanted))
    .map((entry) => follow(entry, rest))
    .filter((one) => one !== undefined);

  // Choosing among several could settle another meter's counter.
  return found.length === 1 ? found[0] : undefined;
}

function sumOf(list: readonly unknown[]): number | undefined {
  const numbers = list.filter((one) => typeof one === "number");
  return numbers.length > 0 && numbers.length === list.length
    ? numbers.reduce((sum, one) => sum + one)
    : undefined;
}
