/** Selects texts by the user's language. */

import { language } from "./locale.ts";

/** Returns the entry for the user's language. An entry can be the texts, or a function that loads them. */
export function translated<Texts>(entries: Readonly<Record<typeof language, Texts>>): Texts {
  return entries[language];
}
