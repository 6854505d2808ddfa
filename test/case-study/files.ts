/** Builds the files of the case study, and writes them or compares them with the files on disk. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { CaseStudy } from "./caseStudy.ts";
import { figureFiles } from "./figures.ts";
import { labelsOf } from "./labels.ts";
import { tablesPage } from "./tables.ts";

/** A file that differs from what the command would write. */
export type Difference = { readonly name: string; readonly kind: "missing" | "other" | "stray" };

/** Returns the content of every file by its name. `given` holds labels by gateway name. */
export function caseStudyFiles(
  study: CaseStudy,
  given: ReadonlyMap<string, string> = new Map(),
): ReadonlyMap<string, string> {
  const labels = labelsOf(given);
  return new Map([["tables.md", tablesPage(study, labels)], ...figureFiles(study, labels)]);
}

/** Writes the files, and creates the directory if necessary. */
export function writeFiles(directory: string, files: ReadonlyMap<string, string>): void {
  mkdirSync(directory, { recursive: true });
  for (const [name, content] of files) writeFileSync(join(directory, name), content);
}

/** Returns the files that differ from those in the directory. */
export function differences(directory: string, files: ReadonlyMap<string, string>): readonly Difference[] {
  const present = new Set(readdirSync(directory));
  const wanted = [...files].flatMap(([name, content]): readonly Difference[] => {
    if (!present.has(name)) return [{ name, kind: "missing" }];
    return readFileSync(join(directory, name)).equals(Buffer.from(content)) ? [] : [{ name, kind: "other" }];
  });
  const stray = [...present]
    .filter((name) => !files.has(name))
    .map((name): Difference => ({ name, kind: "stray" }));
  return [...wanted, ...stray].sort((one, other) => (one.name < other.name ? -1 : 1));
}
