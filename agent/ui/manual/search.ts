/** Searches the manual in the browser. The index is loaded when the reader first types. */
import MiniSearch, { type SearchResult } from "minisearch";
import { EXCERPT_CHARACTERS, SEARCH_OPTIONS } from "./searchIndex.ts";

const MAX_RESULTS = 20;
const field = document.querySelector("input") as HTMLInputElement;
const results = document.querySelector("#results") as HTMLElement;
const [status, list] = [...results.children] as [HTMLElement, HTMLElement];

let index: Promise<MiniSearch> | undefined;

field.addEventListener("input", () => void search());
field.addEventListener("keydown", ({ key }) => key === "Enter" && list.querySelector("a")?.click());
// A result on the same page loads nothing, so the list must close before the browser scrolls.
list.addEventListener("click", ({ target }) => {
  if (target instanceof HTMLAnchorElement) results.hidden = true;
});

async function search(): Promise<void> {
  results.hidden = field.value.trim() === "";
  if (results.hidden) return;
  if (index === undefined) status.textContent = "Loading the index …";
  index ??= loadIndex();
  try {
    const sections = await index;
    const complete = sections.search(field.value);
    const found = complete.length > 0 ? complete : sections.search(field.value, { combineWith: "OR" });
    status.textContent = complete.length === 0 ? "No section contains all of these words." : "";
    list.replaceChildren(...found.slice(0, MAX_RESULTS).map(itemOf));
  } catch {
    index = undefined;
    status.textContent = "The index could not be loaded. Check the connection, and type again.";
  }
}

async function loadIndex(): Promise<MiniSearch> {
  const response = await fetch("/manual/search.json");
  if (!response.ok) throw new Error(response.statusText);
  return MiniSearch.loadJSON(await response.text(), SEARCH_OPTIONS);
}

function itemOf({ id, page, title, excerpt }: SearchResult): HTMLElement {
  const item = document.createElement("li");
  const textContent = title === page ? page : `${page}: ${title}`;
  item.append(
    Object.assign(document.createElement("a"), { href: id, textContent }),
    excerpt.length < EXCERPT_CHARACTERS ? excerpt : excerpt.replace(/\S*$/, "…"),
  );
  return item;
}
