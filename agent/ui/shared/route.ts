/** Follows the URL fragment, which names the screen in every application. */

import { type ReadonlySignal, signal } from "@preact/signals";
import { useLayoutEffect } from "preact/hooks";

const current = signal(location.hash);
addEventListener("hashchange", () => {
  current.value = location.hash;
});

/** It outlasts a component, because the next screen may belong to another page. */
let shownScreen: string | undefined;

/** The URL fragment with its `#`, or an empty string. */
export const hash: ReadonlySignal<string> = current;

/** Returns the parts of the fragment, such as `["money", "2"]` for `#/money/2`. */
export function routeParts(): readonly string[] {
  return hash.value.slice(2).split("/");
}

/** Changes the fragment without an entry in the browser's history. An empty string removes it. */
export function replaceHash(next: string): void {
  history.replaceState(null, "", next || location.pathname);
  current.value = location.hash;
}

/** Scrolls to the top and focuses the heading when `screen` changes, so that a screen reader announces it. */
export function useHeadingFocus(screen: string): void {
  useLayoutEffect(() => {
    const before = shownScreen ?? screen;
    shownScreen = screen;
    if (before === screen) return;
    document.querySelector("h1")?.focus();
    scrollTo(0, 0);
  }, [screen]);
}

/** Sets the title of the browser's tab. */
export function useTitle(title: string): void {
  useLayoutEffect(() => {
    document.title = `${title} · edso`;
  }, [title]);
}
