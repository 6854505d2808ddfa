/** Writes the tables of the benchmarks as Markdown, and puts one into its place in a page. */

/** The comments between which a program writes its part of a page. */
export type Marks = { readonly begin: string; readonly end: string };

/**
 * Returns the page with the text between the marks replaced by `part`.
 * @throws RangeError if a mark is missing, because it is then unclear what may be replaced.
 */
export function withPart(page: string, part: string, marks: Marks): string {
  const begin = page.indexOf(marks.begin);
  const end = page.indexOf(marks.end);
  if (begin < 0 || end < begin)
    throw new RangeError(`${marks.begin} and ${marks.end} must stand in the page`);
  return `${page.slice(0, begin + marks.begin.length)}\n\n${part}\n\n${page.slice(end)}`;
}

export function tableOf([head = [], ...rows]: readonly (readonly string[])[]): string {
  const lines = [head, head.map(() => "---"), ...rows];
  return lines.map((cells) => `| ${cells.join(" | ")} |`).join("\n");
}
