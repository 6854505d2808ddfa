/**
 * Suggests the name that a user probably meant: the one with the smallest edit distance if that could be a
 * typo, or else one that contains the input.
 */

/** Minimum length of an input that is matched as part of a longer name. */
const MIN_PART = 4;
/** Maximum length of an input for which a suggestion is made. */
const MAX_WORD = 64;
/** Maximum number of edits that still counts as a typo: a third of the length, but at least one. */
const maxEdits = (word: string) => Math.max(1, Math.floor(word.length / 3));

/**
 * Returns the candidate that is most similar to `word`, or undefined if none is similar enough. It does not choose
 * between equally similar ones, such as i16 and u16 for s16, because a user follows a wrong suggestion.
 */
export function nearest(word: string, candidates: readonly string[]): string | undefined {
  if (word.length > MAX_WORD) return undefined;
  const distinct = [...new Set(candidates)];
  const ranked = distinct
    .filter((candidate) => digitsOf(candidate) === digitsOf(word))
    .map((candidate) => ({ candidate, edits: editDistance(word.toLowerCase(), candidate.toLowerCase()) }))
    .filter(({ edits }) => edits <= maxEdits(word))
    .sort((left, right) => left.edits - right.edits);

  const closest = ranked.filter(({ edits }) => edits === ranked[0]?.edits).map(({ candidate }) => candidate);
  const meant = closest.length > 0 ? closest : distinct.filter((candidate) => isPartOf(word, candidate));
  return meant.length === 1 ? meant[0] : undefined;
}

/**
 * Returns a name's digits in ascending order, without the version of a schema. Other digits name another model or
 * size, and are not a typo.
 */
function digitsOf(name: string): string {
  return [...name.replace(/\/\d+$|\D/g, "")].sort().join("");
}

/** Returns whether `word` is a long enough part of `candidate` to be taken as an abbreviation of it. */
function isPartOf(word: string, candidate: string): boolean {
  return word.length >= MIN_PART && candidate.toLowerCase().includes(word.toLowerCase());
}

/**
 * Counts the insertions, deletions, substitutions and swaps of adjacent characters that turn one string into
 * the other.
 *
 * @source Damerau 1964, optimal string alignment
 */
function editDistance(from: string, to: string): number {
  const rows = [Array.from({ length: to.length + 1 }, (_, index) => index)];
  const edits = (row: number, column: number) => rows[row]?.[column] ?? Number.POSITIVE_INFINITY;
  for (let row = 1; row <= from.length; row++) {
    const current = [row];
    rows.push(current);
    for (let column = 1; column <= to.length; column++) {
      const isSame = from[row - 1] === to[column - 1];
      const isSwap = from[row - 1] === to[column - 2] && from[row - 2] === to[column - 1];
      current.push(
        Math.min(
          edits(row - 1, column) + 1,
          edits(row, column - 1) + 1,
          edits(row - 1, column - 1) + (isSame ? 0 : 1),
          isSwap ? edits(row - 2, column - 2) + 1 : Number.POSITIVE_INFINITY,
        ),
      );
    }
  }
  return edits(from.length, to.length);
}
