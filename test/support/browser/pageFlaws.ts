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

/**
 * Returns the elements that are too small to tap, have no name, or overflow the screen.
 * @source WCAG 2.2, 2.5.5 (44 by 44), 4.1.2 and 1.4.10
 */
export function controlFlaws(tab: Tab): Promise<readonly string[]> {
  return tab.evaluate(`(() => {
    const seen = [...document.querySelectorAll("button, a, input, select, summary")].filter((each) => each.checkVisibility());
    const hit = (each) => (each.matches("[type=checkbox], [type=radio]") ? each.closest("label") : each).getBoundingClientRect();
    const small = seen.filter((each) => hit(each).height < 44 || hit(each).width < 44);
    const nameless = seen.filter((each) => !(each.labels?.[0]?.innerText ?? each.innerText).trim());
    const wide = document.documentElement.scrollWidth > innerWidth ? ["the page is wider than the screen"] : [];
    return [...small.map((each) => "small: " + each.outerHTML), ...nameless.map((each) => "nameless: " + each.outerHTML), ...wide];
  })()`);
}
