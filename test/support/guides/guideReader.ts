/** Operates a page as the reader of a guide does, who can use only the controls that the guide names. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as assert from "uvu/assert";
import type { Action, Tab } from "../browser/chromium.ts";

/** Returns a function that performs actions, and fails at a control that none of these pages in `docs/` names. */
export function guideReader(
  ...pages: readonly string[]
): (tab: Tab, ...actions: readonly Action[]) => Promise<void> {
  const guides = pages.map((page) => plain(readFileSync(join("docs", page), "utf8"))).join("\n");
  return (tab, ...actions) => {
    for (const label of actions.map((action) => (typeof action === "string" ? action : action[0])))
      assert.ok(guides.includes(plain(label)), `no guide mentions "${label}"`);
    return tab.does(...actions);
  };
}

/** Removes the differences between a control's text and its mention in a guide, such as the number of homes. */
function plain(text: string): string {
  return text.toLowerCase().replaceAll("’", "'").replace(/\d+/g, "N");
}
