/** Loads the data of one part of a screen, and keeps it current. */

import type { ComponentChildren, VNode } from "preact";
import { useAction } from "../../../ui/shared/action.ts";
import { Button } from "../../../ui/shared/form.tsx";
import { usePolling } from "../../../ui/shared/polling.ts";
import { useQuery } from "../../../ui/shared/query.ts";
import { type Answer, ask } from "./api.ts";
import { t } from "./messages.ts";
import { REFRESH_MS } from "./session.ts";

type Props<Value> = {
  /** The API path of the data. When it changes, the old data stays on the screen, dimmed, until the new arrives. */
  readonly path: string;
  /** Returns true if the service has logged the request for a value. Only the user may repeat such a request. */
  isLogged?(value: Value): boolean;
  /** Replaces the GET request, if the data needs another or several. */
  read?(path: string): Promise<Answer<Value>>;
  children(value: Value): ComponentChildren;
};

/** Renders a result once it is available, and until then that it is loading or why it failed. */
export function Loaded<Value>({ path, isLogged, read = ask, children }: Props<Value>): VNode {
  const { value, failure, isCurrent, reload } = useQuery(path, read);
  const reloading = useAction();
  const isLoading = !isCurrent && failure === null;
  const mayRepeat = isLogged === undefined ? !isLoading : isCurrent && value !== null && !isLogged(value);
  usePolling(() => mayRepeat && reloading.run(reload), REFRESH_MS);
  return (
    <div class="loaded" aria-busy={isLoading}>
      <div>
        {failure !== null && (
          <div class="notice bad" role="alert">
            <p>
              {failure.text} {isCurrent && t.outdated}
            </p>
            <Button kind="link" onClick={() => reloading.run(reload)}>
              {t.retry}
            </Button>
          </div>
        )}
      </div>
      <div class="stack">{(isCurrent || isLoading) && (value === null ? <Loading /> : children(value))}</div>
    </div>
  );
}

export function Loading(): VNode {
  return (
    <p class="loading" role="status">
      {t.loading}
    </p>
  );
}
