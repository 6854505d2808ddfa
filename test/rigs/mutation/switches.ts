/** Compiles mutations into a source text as switches, so that one bundle serves all mutants of a run. */
import type { Mutation } from "./mutations.ts";

/** The function that the switches call with the number of a mutation. It returns true for the active one. */
export const SWITCH = "$isMutated";

/**
 * Returns a source that behaves like `source` until one of its switches is on.
 *
 * @param mutations of all files; the index of a mutation is the number of its switch
 */
export function withSwitches(file: string, source: string, mutations: readonly Mutation[]): string {
  const outermostFirst = [...mutations.entries()]
    .filter(([, mutation]) => mutation.file === file)
    .sort(([, left], [, right]) => left.start - right.start || right.end - left.end);
  const render = (from: number, to: number): string => {
    let text = "";
    let position = from;
    for (let next = outermostFirst[0]; next !== undefined && next[1].end <= to; next = outermostFirst[0]) {
      outermostFirst.shift();
      const [number, { start, end, replacement }] = next;
      const isOn = `${SWITCH}(${number})`;
      const original = render(start, end);
      text += source.slice(position, start);
      text +=
        replacement === null
          ? `{ if (!${isOn}) ${original} }`
          : `(${isOn} ? (${replacement}) : (${original}))`;
      position = end;
    }
    return text + source.slice(position, to);
  };
  return render(0, source.length);
}
