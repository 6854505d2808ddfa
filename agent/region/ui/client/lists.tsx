/** Paging, search and filters for lists that the service holds. The browser loads only the page that it shows. */

import type { ComponentChildren } from "preact";
import { ask, valueOrThrow } from "./api.ts";
import { stepLink } from "./controls.tsx";
import { count } from "./measures.ts";
import { t } from "./messages.ts";
import { linkWith, parameter, withQuery } from "./route.ts";
import { state, type } from "./state.ts";

export const PAGE_ROWS = 25;
/** The most rows that every list of the service gives in one answer. */
const MAX_ROWS = 500;
/** The service refuses a longer search. */
const MAX_SEARCH_CHARACTERS = 64;
/** How long the search waits for the next key. */
const TYPING_MS = 250;

let typing: ReturnType<typeof setTimeout> | undefined;

/** Returns the API parameters of the page that the URL names. `name` is its parameter in the URL. */
export function pageQuery(name = "page", limit = PAGE_ROWS): { offset: number; limit: number } {
  const page = /^[1-9]\d{0,4}$/.test(parameter(name)) ? Number(parameter(name)) : 1;
  return { offset: (page - 1) * limit, limit };
}

/** Renders the links to the previous and the next page, unless the first page has all rows. */
export function pager(title: string, total: number, name = "page", limit = PAGE_ROWS): ComponentChildren {
  const { offset } = pageQuery(name, limit);
  if (offset === 0 && total <= limit) return null;
  const [page, last] = [offset / limit + 1, Math.max(1, Math.ceil(total / limit))];
  const link = (to: number) => linkWith({ page: parameter("page"), [name]: to === 1 ? "" : String(to) });
  const shown = t.list.rows(
    count(Math.min(total, offset + 1)),
    count(Math.min(total, offset + limit)),
    count(total),
  );
  return (
    <nav class="stepper pager" aria-label={t.list.pages(title)}>
      {stepLink("back", t.list.back, page > 1 && link(Math.min(last, page - 1)))}
      <p role="status">{shown}</p>
      {stepLink("next", t.list.next, page < last && link(page + 1))}
    </nav>
  );
}

/** Renders the field that sets the parameter `search`. Typing adds no entries to the browser's history. */
export function searchField(): ComponentChildren {
  const onInput = (event: Event) => {
    const text = (event.target as HTMLInputElement).value;
    const hash = location.hash;
    type("search", text);
    clearTimeout(typing);
    typing = setTimeout(
      () => location.hash === hash && location.replace(linkWith({ search: text.trim() })),
      TYPING_MS,
    );
  };
  const value = state.typed.search ?? parameter("search");
  const props = {
    id: "search",
    type: "search" as const,
    placeholder: t.list.search,
    maxlength: MAX_SEARCH_CHARACTERS,
  };
  return (
    <div class="field" role="search" key="search">
      <label for="search">{t.list.search}</label>
      <input {...props} autocomplete="off" value={value} onInput={onInput} />
    </div>
  );
}

/** Loads every row of a list, for a CSV file. It throws if a request fails, so that no partial file is saved. */
export async function allRows<List, Row>(
  path: string,
  query: Readonly<Record<string, string>>,
  rowsOf: (list: List) => readonly Row[],
): Promise<readonly Row[]> {
  const rows: Row[] = [];
  for (;;) {
    const page = rowsOf(
      valueOrThrow(await ask<List>(withQuery(path, { ...query, offset: rows.length, limit: MAX_ROWS }))),
    );
    rows.push(...page);
    if (page.length < MAX_ROWS) return rows;
  }
}
