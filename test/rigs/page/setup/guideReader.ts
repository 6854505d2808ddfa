/** Operates a page as the reader of a guide does. It counts each action, and uses only controls that a guide names. */
import { readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Tab } from "../../../support/chromium.ts";
import { PHONE, pageFlaws } from "../../../support/pageFlaws.ts";

/** The text of a control to tap, or the label of a field with the text to type or the file to select. */
export type Action = string | readonly [label: string, value: string | { readonly file: string }];

const GUIDES = ["get-started/setup-wizard.md", "get-started/set-prices.md", "guides/household/dashboard.md"];

export class GuideReader {
  /** What axe-core found on the screens that were photographed, and the controls that no guide names. */
  readonly flaws: string[] = [];
  readonly #counts = new Map<string, { taps: number; fields: number }>();
  readonly #directory: string;
  readonly #guides = GUIDES.map((path) => plain(readFileSync(join("docs", path), "utf8"))).join("\n");

  /** Creates a reader that saves its screenshots in `directory`. */
  constructor(directory: string) {
    this.#directory = directory;
  }

  /** Performs actions, and counts them under `task`. */
  async does(task: string, tab: Tab, ...actions: readonly Action[]): Promise<void> {
    const count = this.#counts.get(task) ?? { taps: 0, fields: 0 };
    this.#counts.set(task, count);
    for (const action of actions) {
      const [label, value] = typeof action === "string" ? [action] : action;
      if (!this.#guides.includes(plain(label))) this.flaws.push(`no guide mentions "${label}"`);
      await perform(tab, action);
      count[value === undefined ? "taps" : "fields"] += 1;
    }
  }

  /** Checks a screen and saves it as `page-NAME.png`. With `isWhole`, the picture includes what is below the fold. */
  async photographs(tab: Tab, name: string, isWhole = false): Promise<void> {
    // A server's default font is unlike any phone's. Debian packages this font as fonts-inter.
    await tab.evaluate("document.documentElement.style.setProperty('--font', 'Inter, system-ui')");
    await tab.evaluate("document.activeElement?.blur(), scrollTo(0, 0)");
    this.flaws.push(...(await pageFlaws(tab)).map((flaw) => `${name}: ${flaw}`));
    const height = isWhole ? await tab.evaluate("document.documentElement.scrollHeight") : PHONE.height;
    await tab.look({ ...PHONE, height });
    await writeFile(join(this.#directory, `page-${name}.png`), await tab.picture());
    await tab.look(PHONE);
  }

  /** Returns one line for each task, with its number of actions. */
  countLines(): readonly string[] {
    return [...this.#counts].map(
      ([task, { taps, fields }]) => `${task}: ${taps + fields} actions (taps: ${taps}, fields: ${fields})`,
    );
  }
}

/** Performs actions without counting them. */
export async function perform(tab: Tab, ...actions: readonly Action[]): Promise<void> {
  for (const action of actions) {
    const [label, value] = typeof action === "string" ? [action] : action;
    if (value === undefined) await tab.press(label);
    else if (typeof value === "string") await tab.fill(label, value);
    else await tab.selectFile(label, value.file);
  }
}

/** Removes the differences between a control's text and its mention in a guide, such as the number of homes. */
function plain(text: string): string {
  return text.toLowerCase().replaceAll("’", "'").replace(/\d+/g, "N");
}
