/** Operates the accounts screens as a reader of the guide does. It counts actions, and uses only named controls. */
import { readFileSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Chromium, Tab } from "../../support/chromium.ts";
import { PHONE, pageFlaws } from "../../support/pageFlaws.ts";

/** The text of a control, or the label of a field with what is entered. */
export type Action =
  | string
  | readonly [
      label: string,
      value: string | (Partial<Record<"file" | "option" | "date", string>> & { readonly at?: number }),
    ];
type Places = { readonly name: string; readonly downloads: string; readonly pictures: string | undefined };

const DESK = { width: 1280, height: 860 };
const GUIDES = ["administrator/month.md", "household/dashboard.md"];
const plain = (text: string) => text.toLowerCase().replaceAll("’", "'").replace(/\d+/g, "N");

export class MonthReader {
  readonly claims: boolean[] = [];
  readonly tab: Tab;
  readonly places: Places;
  readonly #guides = GUIDES.map((path) => plain(readFileSync(join("docs/guides", path), "utf8"))).join("\n");
  readonly #counts = new Map<string, number>();

  private constructor(tab: Tab, places: Places) {
    this.tab = tab;
    this.places = places;
  }

  static async open(browser: Chromium, url: string, places: Places): Promise<MonthReader> {
    const tab = await browser.open(`${url}/${places.name === "street" ? "#/accounts" : ""}`, DESK);
    return new MonthReader(tab, places);
  }

  checks(claim: string, holds: boolean): void {
    console.log(`${holds ? "ok  " : "FAIL"}  ${this.places.name}: ${claim}`);
    this.claims.push(holds);
  }

  /** Performs actions, and counts them under `task`. */
  async does(task: string, ...actions: readonly Action[]): Promise<void> {
    for (const action of actions) {
      const [label, value] = typeof action === "string" ? [action] : action;
      if (!this.#guides.includes(plain(label))) this.checks(`the guide mentions "${label}"`, false);
      if (value === undefined) await this.tab.press(label, "button, a");
      else if (typeof value === "string") await this.tab.fill(label, value);
      else if (value.file !== undefined) await this.tab.selectFile(label, value.file);
      else if (value.option !== undefined) await this.tab.choose(label, value.option, value.at);
      else await this.#setDate(label, value.date ?? "");
      this.#counts.set(task, (this.#counts.get(task) ?? 0) + 1);
    }
  }

  /** Follows a link whose text is data, such as an account's number. */
  async selects(task: string, text: string): Promise<void> {
    await this.tab.press(text, "a");
    this.#counts.set(task, (this.#counts.get(task) ?? 0) + 1);
  }

  /** Waits for a downloaded file whose name ends with `ending`, and returns its content. */
  async downloaded(_ending: string): Promise<Buffer> {
    return readFile(await this.tab.saveDownload(this.places.downloads));
  }

  /** Checks a screen with axe-core on a light desktop and a dark phone, and saves both pictures if asked to. */
  async examines(screen: string): Promise<void> {
    const { tab, places } = this;
    await tab.evaluate("document.documentElement.style.setProperty('--font', 'Inter, system-ui')");
    const flaws: string[] = [];
    for (const [suffix, look] of [
      ["-phone", { ...PHONE, scheme: "dark" }],
      ["", DESK],
    ] as const) {
      await tab.look(look);
      await tab.evaluate("document.activeElement?.blur(), scrollTo(0, 0)");
      flaws.push(...(await pageFlaws(tab)));
      if (places.pictures !== undefined)
        await writeFile(
          join(places.pictures, `month-${places.name}-${screen}${suffix}.png`),
          await tab.picture(),
        );
    }
    this.checks(`the screen "${screen}" has no flaw ${flaws.join("; ")}`, flaws.length === 0);
  }

  async close(): Promise<void> {
    const counts = [...this.#counts].map(([task, count]) => `${task} ${count}`);
    const total = [...this.#counts.values()].reduce((sum, count) => sum + count, 0);
    console.log(`${this.places.name}: ${total} actions (${counts.join(", ")})`);
    await this.tab.close();
  }

  /** Typing cannot fill a date field, because the order of its parts depends on the locale. */
  async #setDate(label: string, date: string): Promise<void> {
    await this.tab.evaluate(`{
      const { control } = [...document.querySelectorAll("label")].find((one) => one.innerText.includes(${JSON.stringify(label)}));
      control.value = "${date}";
      control.dispatchEvent(new Event("input"));
    }`);
  }
}
