/** Holds data from the server. The previous value stays available until the next one arrives. */

import { signal } from "@preact/signals";
import { useLayoutEffect, useMemo } from "preact/hooks";
import { usePolling } from "./polling.ts";

/** An answer of the gateway or the region. It has the kind `done` and a value, or else it is a failure. */
type AnyAnswer = { readonly kind: string; readonly value?: unknown };

/** The results of a repeated request. A component that reads one of the fields renders again when it changes. */
export type Query<Answer extends AnyAnswer> = {
  /** The newest value, or null until the first one arrives. */
  readonly value: Extract<Answer, { kind: "done" }>["value"] | null;
  /** The last answer for the current key, if it is a failure. */
  readonly failure: Exclude<Answer, { kind: "done" }> | null;
  /** The key for which `value` was loaded. */
  readonly key: string | null;
  /**
   * Sends a request. Its answer is discarded if a later request was sent in the meantime.
   *
   * @param key names what is requested, if that can change
   */
  load(read: () => Promise<Answer>, key?: string): Promise<void>;
};

/** A component's data. `isCurrent` is false until a value for the current key has arrived. */
export type Loaded<Answer extends AnyAnswer> = Pick<Query<Answer>, "value" | "failure"> & {
  readonly isCurrent: boolean;
  reload(): Promise<void>;
};

export function createQuery<Answer extends AnyAnswer>(): Query<Answer> {
  type State = Omit<Query<Answer>, "load">;
  const state = signal<State>({ value: null, failure: null, key: null });
  let latest = { key: "" };
  return {
    get value() {
      return state.value.value;
    },
    get failure() {
      return state.value.failure;
    },
    get key() {
      return state.value.key;
    },
    async load(read, key = "") {
      const request = { key };
      if (key !== latest.key && state.peek().failure !== null)
        state.value = { ...state.peek(), failure: null };
      latest = request;
      const answer = await read();
      if (request !== latest) return;
      state.value =
        answer.kind === "done"
          ? { value: answer.value, failure: null, key }
          : { ...state.peek(), failure: answer as State["failure"] };
    },
  };
}

/** Loads data when the component appears and whenever `key` changes. The data is dropped with the component. */
export function useQuery<Answer extends AnyAnswer>(
  key: string,
  read: (key: string) => Promise<Answer>,
): Loaded<Answer> {
  const loaded = useLoaded(key, read);
  useLayoutEffect(() => void loaded.reload(), [key]);
  return loaded;
}

/** Loads data, and keeps it current while the component is shown and the page is visible. */
export function usePolledQuery<Answer extends AnyAnswer>(
  read: () => Promise<Answer>,
  pauseMs: number,
): Loaded<Answer> {
  const loaded = useLoaded("", () => read());
  usePolling(loaded.reload, pauseMs);
  return loaded;
}

function useLoaded<Answer extends AnyAnswer>(
  key: string,
  read: (key: string) => Promise<Answer>,
): Loaded<Answer> {
  const query = useMemo(createQuery<Answer>, []);
  const reload = () => query.load(() => read(key), key);
  return { value: query.value, failure: query.failure, isCurrent: query.key === key, reload };
}
