/**
 * Keeps everything that selects a view in the URL fragment, such as `#/energy?area=north&period=week`. Every view can
 * therefore be bookmarked, and the browser's history works.
 */

import { hash } from "../../../ui/shared/route.ts";

/** The parameters of a view. An empty value stands for the default. */
export type ViewParameters = Readonly<Record<string, string>>;

/** A screen, the street or other item that it shows, and its parameters. */
export type Route = { readonly screen: string; readonly item: string; readonly parameters: ViewParameters };

/** The parameters that stay the same when the user opens another screen. */
const SHARED = ["area", "period", "date"];
/** Another area has other months and fewer or more pages, so choosing it resets these parameters. */
const WITHIN_AREA = { month: "", deficitsPage: "" };

export function currentRoute(): Route {
  const [, screen = "", item = "", query = ""] = /^#\/([\w-]*)\/?([\w-]*)\??(.*)$/.exec(hash.value) ?? [];
  return { screen, item, parameters: Object.fromEntries(new URLSearchParams(query)) };
}

/** Returns the current screen and its item, without the parameters. */
export function screenPath(): string {
  const { screen, item } = currentRoute();
  return item === "" ? screen : `${screen}/${item}`;
}

/** Returns a parameter of the current view, or an empty string. */
export function parameter(name: string): string {
  return currentRoute().parameters[name] ?? "";
}

/** Returns the link to a screen, with the current area and period. */
export function linkTo(path: string, parameters: ViewParameters = {}): string {
  const shared = Object.fromEntries(SHARED.map((name) => [name, parameter(name)]));
  return `#/${withQuery(path, { ...shared, ...parameters })}`;
}

/**
 * Returns the link to the current view with other parameters. Its list begins at the first page again. The parameter
 * `at` names a section to scroll to.
 */
export function linkWith(changes: ViewParameters): string {
  const reset = { page: "", at: "", ...("area" in changes && WITHIN_AREA) };
  return `#/${withQuery(screenPath(), { ...currentRoute().parameters, ...reset, ...changes })}`;
}

/** Appends the parameters that are not empty to a path. */
export function withQuery(path: string, parameters: Readonly<Record<string, string | number>>): string {
  const given = Object.entries(parameters).filter(([, value]) => value !== "");
  const query = new URLSearchParams(given.map(([name, value]) => [name, String(value)])).toString();
  return query === "" ? path : `${path}?${query}`;
}
