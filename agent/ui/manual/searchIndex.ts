/** What the build of the manual's search index and the browser must agree on. */
import type { Options } from "minisearch";

/** One section of a page. `id` is its URL. */
export type SearchEntry = {
  readonly id: string;
  readonly page: string;
  readonly title: string;
  readonly text: string;
};

export const EXCERPT_CHARACTERS = 160;

/** Most readers look for a guide, and few for the specification or a page for contributors. */
const WEIGHTS = [
  [/^\/manual\/guides\//, 3],
  [/^\/manual\/(contributing|project|reference\/protocol)\//, 0.5],
] as const;

/** People type these words in questions, and a section need not have them. */
const STOP_WORDS = new Set("a an are can do does for how i in is me my of the to what where why".split(" "));

export const SEARCH_OPTIONS: Options = {
  fields: ["page", "title", "keywords", "text"],
  processTerm: (term) => (STOP_WORDS.has(term.toLowerCase()) ? null : term.toLowerCase()),
  storeFields: ["page", "title", "excerpt"],
  searchOptions: {
    combineWith: "AND",
    prefix: true,
    fuzzy: (term) => (term.length > 5 ? 0.2 : false),
    boost: { title: 4, keywords: 4 },
    boostDocument: (url: string) => WEIGHTS.find(([folder]) => folder.test(url))?.[1] ?? 1,
  },
};
