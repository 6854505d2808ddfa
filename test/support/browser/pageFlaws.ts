/** Finds the flaws of a screen that do not depend on its content. */
import axe from "axe-core";
import type { Look, Tab } from "./chromium.ts";

export const PHONE: Look = { width: 390, height: 844 };
export const DESK: Look = { width: 1440, height: 900 };

/** Returns every finding of axe-core of any severity, content that is wider than the screen, and invalid figures. */
export async function pageFlaws(tab: Tab): Promise<readonly string[]> {
  if (await tab.evaluate("window.axe === undefined")) await tab.evaluate(`${axe.source}; null`);
  return tab.evaluate(`axe.run({ preload: false, resultTypes: ["violations"] }).then(({ violations }) => [
    ...violations.map(({ id, impact, nodes }) => [impact, id, nodes[0].html].join(" ")),
    ...(document.documentElement.scrollWidth > document.documentElement.clientWidth ? ["wider than the screen"] : []),
    ...(document.body.innerHTML.match(/NaN|undefined|Infinity|\\[object/g) ?? []),
  ])`);
}
