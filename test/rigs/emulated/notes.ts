/** Collects the test results of a run, and the figures for its table. */
import type { Totals } from "../rig.ts";

/** One line of the table. */
export type Figure = { readonly scenario: string; readonly name: string; readonly value: string };

/** Stores test results and figures, and prints each test as it finishes. */
export class Notes {
  readonly figures: Figure[] = [];
  readonly #print: (line: string) => void;
  #passed = 0;
  #failed = 0;
  #scenario = "";

  /** `print` receives whole lines. */
  constructor(print: (line: string) => void) {
    this.#print = print;
  }

  get totals(): Totals {
    return { passed: this.#passed, failed: this.#failed };
  }

  /** Sets the name of the scenario that runs next. */
  begin(name: string): void {
    this.#scenario = name;
  }

  /** Runs a test, which fails if `holds` throws. Returns the result of `holds`, or null on failure. */
  async test<T>(name: string, holds: () => Promise<T> | T): Promise<T | null> {
    try {
      const given = await holds();
      this.#passed += 1;
      this.#print(`ok    ${this.#scenario}: ${name}`);
      return given;
    } catch (error) {
      this.#failed += 1;
      this.#print(`FAIL  ${this.#scenario}: ${name}\n${indented(reasonOf(error))}`);
      return null;
    }
  }

  /** Records a measured value. Its name should include the unit. */
  figure(name: string, value: number | string): void {
    const text = typeof value === "number" && !Number.isInteger(value) ? value.toFixed(1) : String(value);
    this.figures.push({ scenario: this.#scenario, name, value: text });
    this.say(`${name}: ${text}`);
  }

  /** Prints a remark. */
  say(text: string): void {
    this.#print(`      ${this.#scenario}: ${text}`);
  }
}

/** Formats the figures as a table with aligned values, in the order given. */
export function figureTable(figures: readonly Figure[]): readonly string[] {
  const width = (of: (figure: Figure) => string): number =>
    Math.max(0, ...figures.map((one) => of(one).length));
  const scenarios = width((f) => f.scenario);
  const names = width((f) => f.name);
  const values = width((f) => f.value);
  return figures.map(
    ({ scenario, name, value }) =>
      `${scenario.padEnd(scenarios)}  ${name.padEnd(names)}  ${value.padStart(values)}`,
  );
}

/** A failed assertion of uvu has the values that differ in `details`, and not in its message. */
function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return "details" in error && error.details ? `${error.message}\n${error.details}` : error.message;
}

function indented(text: string): string {
  return text
    .split("\n")
    .map((line) => `      ${line}`)
    .join("\n");
}
