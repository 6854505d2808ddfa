/** Loads what the current screen shows. Each part of a screen has one query, which follows the path that it asks for. */

import type { ComponentChildren } from "preact";
import { button } from "../../../ui/shared/formControls.tsx";
import { type Answer, ask, type Failure } from "./api.ts";
import { t } from "./messages.ts";
import { screenPath } from "./route.ts";
import { redraw } from "./state.ts";

/** A part of a screen, and the API path of its data. */
export type Source<Value> = {
  readonly part: string;
  readonly path: string;
  /** Returns true if the service has logged the request for a value. Only the user may repeat such a request. */
  isLogged?(value: Value): boolean;
  /** Replaces the GET request, if the data needs another or several. */
  read?(path: string): Promise<Answer<Value>>;
};

type Query = {
  readonly source: Source<unknown>;
  /** The newest result, with the path that it answers. It stays on the screen, dimmed, until the next one arrives. */
  result: { readonly path: string; readonly value: unknown } | null;
  failure: Failure | null;
  isLoading: boolean;
};

const queries = new Map<string, Query>();
const used = new Set<string>();

/** Renders a result once it is available, and until then that it is loading or why it failed. */
export function whenLoaded<Value>(
  source: Source<Value>,
  show: (value: Value) => ComponentChildren,
): ComponentChildren {
  const query = queryOf(source);
  const { result, failure } = query;
  const isCurrent = result?.path === source.path;
  const retry = button(t.retry, () => void load(query), "link");
  const problem = failure !== null && (
    <div class="notice bad" role="alert">
      <p>
        {failure.text} {isCurrent && t.outdated}
      </p>
      {retry}
    </div>
  );
  const content =
    result !== null && (isCurrent || failure === null)
      ? show(result.value as Value)
      : failure === null && (
          <p class="loading" role="status">
            {t.loading}
          </p>
        );
  return (
    <div class="loaded" key={source.part} aria-busy={!isCurrent && failure === null}>
      <div>{problem}</div>
      <div class="stack">{content}</div>
    </div>
  );
}

/** Drops the queries that the screen has not asked for since the last call. */
export function forgetUnusedQueries(): void {
  for (const key of queries.keys()) if (!used.has(key)) queries.delete(key);
  used.clear();
}

/** Loads the current screen's data again, except what the service might log. */
export function refreshQueries(): void {
  for (const query of queries.values()) {
    const { source, result } = query;
    if (source.isLogged === undefined || (result?.path === source.path && !source.isLogged(result.value)))
      void load(query);
  }
}

function queryOf(source: Source<unknown>): Query {
  const key = `${screenPath()} ${source.part}`;
  used.add(key);
  const former = queries.get(key);
  if (former?.source.path === source.path) return former;
  const query = { source, result: former?.result ?? null, failure: null, isLoading: false };
  queries.set(key, query);
  void load(query);
  return query;
}

async function load(query: Query): Promise<void> {
  if (query.isLoading) return;
  const { path, read = ask } = query.source;
  query.isLoading = true;
  const answer = await read(path);
  query.isLoading = false;
  query.failure = answer.kind === "failed" ? answer : null;
  if (answer.kind === "done") query.result = { path, value: answer.value };
  redraw();
}
