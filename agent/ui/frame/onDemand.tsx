/** Loads a part of the web UI when it is first shown, so that the first screen appears sooner. */

import { signal } from "@preact/signals";
import type { ComponentChildren, FunctionComponent } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { isLost } from "../home/live.ts";
import { t } from "../home/messages.ts";
import { refreshOwner } from "./session.ts";

type Props<Part> = {
  children(part: Part): ComponentChildren;
  /** Renders the text that says why the part is not there yet. */
  fallback?(text: string): ComponentChildren;
};

/** Returns a component that passes the loaded part to its child function. */
export function onDemand<Part extends object>(load: () => Promise<Part>): FunctionComponent<Props<Part>> {
  const part = signal<Part | "notNow" | "busy" | "notLoaded">("notNow");
  const start = async () => {
    // Browsers do not repeat a failed import, so none is tried while the gateway is unreachable.
    if (isLost.value && !(await refreshOwner())) return;
    if (part.value !== "notNow") return;
    part.value = "busy";
    part.value = await load().catch(() => "notLoaded" as const);
  };
  return ({ children, fallback = (text) => <p class="quiet">{text}</p> }: Props<Part>) => {
    useLayoutEffect(() => {
      if (part.value === "notNow") void start();
    }, [isLost.value]);
    return typeof part.value === "string" ? fallback(t[part.value]) : children(part.value);
  };
}
