/** Paging, search and filters for lists that the service holds. The browser loads only the page that it shows. */

import { useSignal } from "@preact/signals";
import type { VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { hash } from "../../../ui/shared/route.ts";
import { ask, valueOrThrow } from "./api.ts";
import { StepLink } from "./controls.tsx";
import { count } from "./measures.ts";
import { t } from "./messages.ts";
import { linkWith, parameter, withQuery } from "./route.ts";

export const PAGE_ROWS = 25;
/** The most rows that every list of the service gives in one answer. */
const MAX_ROWS = 500;
/** The service refuses a longer search. */
const MAX_SEARCH_CHARACTERS = 64;
/** How long the search waits for the next key. */
const TYPING_MS = 250;

/** The number of all rows, the page's parameter in the URL, and the rows of a page. */
export type Paging = { readonly total: number; readonly name?: string; readonly limit?: number };

/** Returns the API parameters of the page that the URL names. `name` is its parameter in the URL. */
export function pageQuery(name = "page", limit = PAGE_ROWS): { offset: number; limit: number } {
  const page = /^[1-9]\d{0,4}$/.test(parameter(name)) ? Number(parameter(name)) : 1;
  return { offset: (page - 1) * limit, limit };
}

/** Renders the links to the previous and the next page, unless the first page has all rows. */
export function Pager(props: Paging & { readonly title: string }): VNode | null {
  const { title, total, name = "page", limit = PAGE_ROWS } = props;
  const { offset } = pageQuery(name, limit);
  if (offset === 0 && total <= limit) return null;
  const page = offset / limit + 1;
  const last = Math.max(1, Math.ceil(total / limit));
  const link = (to: number) => linkWith({ page: parameter("page"), [name]: to === 1 ? "" : String(to) });
  const shown = t.list.rows(
    count(Math.min(total, offset + 1)),
    count(Math.min(total, offset + limit)),
    count(total),
  );
  return (
    <nav class="stepper pager" aria-label={t.list.pages(title)}>
      <StepLink direction="back" label={t.list.back} href={page > 1 && link(Math.min(last, page - 1))} />
      <p role="status">{shown}</p>
      <StepLink direction="next" label={t.list.next} href={page < last && link(page + 1)} />
    </nav>
  );
}

/** Renders the field that sets the parameter `search`. Typing adds no entries to the browser's history. */
export function SearchField(): VNode {
  const typed = useSignal<string | null>(null);
  const timer = useRef<ReturnType<typeof setTimeout> | undefined>(undefined);
  useLayoutEffect(() => {
    if (document.activeElement?.id !== "search") typed.value = null;
  }, [hash.value]);
  const onInput = (event: Event) => {
    const text = (event.target as HTMLInputElement).value;
    const before = location.hash;
    const search = () => location.hash === before && location.replace(linkWith({ search: text.trim() }));
    typed.value = text;
    clearTimeout(timer.current);
    timer.current = setTimeout(search, TYPING_MS);
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: Older browsers do not know the search element.
    <div class="field" role="search">
      <label for="search">{t.list.search}</label>
      <input
        id="search"
        type="search"
        placeholder={t.list.search}
        maxlength={MAX_SEARCH_CHARACTERS}
        autocomplete="off"
        value={typed.value ?? parameter("search")}
        onInput={onInput}
      />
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
