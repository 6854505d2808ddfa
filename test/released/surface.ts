/**
 * The surface of a release is its public interface, listed as phrases such as `flag --seed of edso demo`, each with a
 * value. If the current product lacks a phrase or has changed its value, compatibility is broken. New phrases are
 * allowed.
 */

/** Maps each phrase to its value, which is empty if only its presence matters. */
export type Surface = Readonly<Record<string, string>>;

/** One entry of a surface. */
export type Phrase = readonly [phrase: string, value: string];

/** How a surface was observed. */
export type Looked = {
  /** True if the observation depends on timing, as on a running street, where lists may be empty and values unknown. */
  readonly mayVary: boolean;
};

const FIELD = /^field (\S+) (of .*)$/;
const BOUND = /^(least|most) /;
/** These phrases list alternatives or requirements. The list may lose entries, but it may not gain any. */
const SHRINKING_LIST = /^(output field|required) /;
const LIST_SEPARATOR = " | ";
/** The phrases that describe a flag's properties. */
const OF_FLAG = /^(?:leaving out|default of|choice \S+ for) (-\S+ of .+)$/;

/** Returns a line for each phrase of a release that the current product no longer satisfies. */
export function broken(
  before: Surface,
  today: Surface,
  looked: Looked = { mayVary: false },
): readonly string[] {
  return Object.entries(before).flatMap(([phrase, was]) => {
    const is = today[phrase];
    if (FIELD.test(phrase)) return brokenField(phrase, was, today, looked);
    const flag = OF_FLAG.exec(phrase)?.[1];
    if (flag !== undefined && today[`flag ${flag}`] === undefined) return [];
    if (is === undefined) return [`${phrase} is gone`];
    return isHeld(phrase, was, is) ? [] : [`${phrase} is ${is}, and was ${was || "empty"}`];
  });
}

/** Counts the phrases by their first word. */
export function countKinds(surface: Surface): Readonly<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const phrase of Object.keys(surface)) {
    const kind = phrase.split(" ", 1)[0] ?? "";
    counts[kind] = (counts[kind] ?? 0) + 1;
  }
  return counts;
}

/** Returns the value of a phrase that is a list. */
export function listValue(entries: Iterable<string>): string {
  return [...new Set(entries)].sort().join(LIST_SEPARATOR);
}

/** A range may grow, an input may require less, and an output may have fewer types. */
function isHeld(phrase: string, was: string, is: string): boolean {
  if (SHRINKING_LIST.test(phrase)) {
    const known = was.split(LIST_SEPARATOR);
    const isKnown = (entry: string) =>
      known.includes(entry) || (entry === "integer" && known.includes("number"));
    return is === "" || is.split(LIST_SEPARATOR).every(isKnown);
  }
  const bound = BOUND.exec(phrase)?.[1];
  if (bound === undefined) return is === was;
  return bound === "least" ? Number(is) <= Number(was) : Number(is) >= Number(was);
}

/** If a whole subtree is missing, only the field at its root is reported. */
function brokenField(phrase: string, was: string, today: Surface, { mayVary }: Looked): readonly string[] {
  const [, path = "", of = ""] = FIELD.exec(phrase) ?? [];
  const is = today[phrase];
  if (is === undefined) {
    const parent = parentOf(path);
    const isUnseen =
      parent !== "" &&
      today[`field ${parent} ${of}`]?.includes(path.endsWith("[]") ? "list" : "map") !== true;
    return isUnseen || (mayVary && path.endsWith("[]")) ? [] : [`${phrase} is gone`];
  }
  const known = [...was.split(" or "), ...(mayVary ? ["null"] : [])];
  const isKnown = is.split(" or ").every((kind) => known.includes(kind));
  return isKnown || (mayVary && was === "null") ? [] : [`${phrase} is ${is}, and was ${was}`];
}

function parentOf(path: string): string {
  return path.endsWith("[]") ? path.slice(0, -2) : path.slice(0, Math.max(0, path.lastIndexOf(".")));
}
