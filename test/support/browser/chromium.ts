/** Drives the `chromium` on the PATH with Playwright, and gives tests the actions of a user. */
import { join } from "node:path";
import {
  type Browser,
  type BrowserContextOptions,
  chromium,
  type Download,
  errors,
  type LaunchOptions,
  type Locator,
  type Page,
} from "playwright-core";
import { privateOrigin } from "../../../agent/base/httpsAddress.ts";

/** A wait fails with the page's text shortly before the test runner would end the file for making no progress. */
export const WAIT_MS = 280_000;
const POLL_MS = 50;
const WIDEST_PHONE = 599;
const FLAGS = [
  "--disable-gpu",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];
const KEYS = ["Tab", "Enter"];

/** The browser dispatches `hashchange` in a later task than the click on a link, so this script records that event. */
const WATCH_LINKS = `addEventListener("click", ({ target }) => {
  const link = target.closest("a");
  if (!link?.hash || link.hash === location.hash) return;
  const handled = new Promise((resolve) => addEventListener("hashchange", resolve, { once: true }));
  window.followedLink = { url: link.href, handled };
}, true)`;
const NEXT_FRAME = `(async () => {
  if (window.followedLink?.url === location.href) await followedLink.handled;
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
})()`;

/** The display settings with which a page is viewed. */
export type Look = { readonly width: number; readonly height: number; readonly scheme?: "light" | "dark" };

/** The text of a control to press, or the label of a field with the text, file or option to enter. */
export type Action =
  | string
  | readonly [
      label: string,
      value:
        | string
        | { readonly file: string | readonly string[] }
        | { readonly option: string; readonly at?: number },
    ];

export function launchOptions(language: string, hosts: Readonly<Record<string, string>>): LaunchOptions {
  const names = Object.entries(hosts).map(([name, address]) => `MAP ${name} ${address}, `);
  return {
    executablePath: join(import.meta.dirname, "startChromium.sh"),
    args: [...FLAGS, `--host-resolver-rules=${names.join("")}MAP * ~NOTFOUND, EXCLUDE 127.0.0.1`],
    env: { ...process.env, LANGUAGE: language },
    // Playwright's handlers would keep this process alive. The browser exits when its pipe closes.
    handleSIGINT: false,
    handleSIGTERM: false,
    handleSIGHUP: false,
  };
}

/** Owns the browser's process. */
export class Chromium {
  readonly #browser: Browser;
  readonly #language: string;

  private constructor(browser: Browser, language: string) {
    this.#browser = browser;
    this.#language = language;
  }

  /**
   * Starts the browser in the given language. It can reach only loopback and the names that `hosts` maps to addresses.
   */
  static async start(language = "en-GB", hosts: Readonly<Record<string, string>> = {}): Promise<Chromium> {
    return new Chromium(await chromium.launch(launchOptions(language, hosts)), language);
  }

  /** Opens a tab with its own cookies, like another phone. Its user has accepted every certificate. */
  async open(url: string, look: Look, device: BrowserContextOptions = {}): Promise<Tab> {
    const page = await this.#browser.newPage({
      locale: this.#language,
      isMobile: look.width <= WIDEST_PHONE,
      ignoreHTTPSErrors: true,
      ...device,
    });
    page.setDefaultTimeout(WAIT_MS);
    await page.addInitScript(WATCH_LINKS);
    const tab = new Tab(page);
    await tab.look(look);
    await tab.go(url);
    return tab;
  }

  close(): Promise<void> {
    return this.#browser.close();
  }
}

/**
 * One page, which a test operates by its visible texts, as a person does. An action waits for its control, and returns
 * after the page has drawn its next frame. A text matches in part, and case matters.
 */
export class Tab {
  readonly page: Page;
  /** The errors that the browser reported, which include violations of the content security policy. */
  readonly faults: string[] = [];
  /** The origins that the page requested. */
  readonly requested = new Set<string>();
  readonly #downloads: Download[] = [];

  constructor(page: Page) {
    this.page = page;
    page.on("pageerror", (error) => this.faults.push(error.stack || error.message));
    page.on("console", (message) => {
      if (message.type() === "error") this.faults.push(`${message.text()} ${message.location().url}`);
    });
    page.on("request", (request) => this.requested.add(new URL(request.url()).origin));
    page.on("download", (download) => this.#downloads.push(download));
  }

  /** Opens a gateway's address over HTTPS unless it is on loopback, as a bookmark does. */
  async go(url: string): Promise<void> {
    await this.page.goto(url.replace(/^http:\/\/[^/#]+/, privateOrigin));
  }

  /** Closes the tab, so that its timers and animations stop using the processor. */
  close(): Promise<void> {
    return this.page.close();
  }

  async look({ width, height, scheme = "light" }: Look): Promise<void> {
    await this.page.setViewportSize({ width, height });
    await this.page.emulateMedia({ colorScheme: scheme });
  }

  /** Evaluates a JavaScript expression and returns its value. It waits for a promise. */
  // biome-ignore lint/suspicious/noExplicitAny: only the caller knows the type of its expression
  evaluate(expression: string): Promise<any> {
    return this.page.evaluate(expression);
  }

  /** Waits until the text is visible. */
  sees(text: string): Promise<void> {
    return this.waitsFor(`document.body?.innerText.includes(${JSON.stringify(text)})`);
  }

  /** Waits until a JavaScript expression is true. */
  waitsFor(expression: string): Promise<void> {
    // Playwright would pass a string to the page's `eval` at each poll, which the content security policy forbids.
    const holds = new Function(`return ${expression}`) as () => boolean;
    return this.#explained(expression, this.page.waitForFunction(holds, null, { polling: POLL_MS }));
  }

  /** Clicks the first visible and enabled control with this text. */
  press(text: string, among = "button, a, summary, label"): Promise<void> {
    const controls = this.page.locator(`:is(${among}):not([aria-disabled="true"])`);
    return this.#act(
      text,
      controls
        .filter({ hasText: containing(text), visible: true })
        .first()
        .click(),
    );
  }

  /** Replaces the content of the field with this label. A date field takes YYYY-MM-DD. */
  fill(label: string, text: string): Promise<void> {
    return this.#act(label, this.#fields(label, "input:visible, textarea:visible").first().fill(text));
  }

  selectFile(label: string, path: string | readonly string[]): Promise<void> {
    return this.#act(label, this.#fields(label, "[type=file]").first().setInputFiles(path));
  }

  /** Chooses an option by its text in the list with this label. `at` selects one of several such lists. */
  choose(label: string, option: string, at = 0): Promise<void> {
    const list = this.#fields(label, "select").nth(at);
    const found = list.locator("option", { hasText: containing(option) }).first();
    const value = found.evaluate((element: HTMLOptionElement) => element.value);
    return this.#act(
      label,
      value.then((value) => list.selectOption({ value })),
    );
  }

  /** Types wherever the focus is. Each input is text, "Tab" or "Enter". */
  async type(...inputs: readonly string[]): Promise<void> {
    const { keyboard } = this.page;
    for (const input of inputs)
      await this.#act(input, KEYS.includes(input) ? keyboard.press(input) : keyboard.insertText(input));
  }

  async does(...actions: readonly Action[]): Promise<void> {
    for (const action of actions) {
      const [label, value] = typeof action === "string" ? [action] : action;
      if (value === undefined) await this.press(label);
      else if (typeof value === "string") await this.fill(label, value);
      else if ("file" in value) await this.selectFile(label, value.file);
      else await this.choose(label, value.option, value.at);
    }
  }

  /** Waits for a download that no earlier call has saved, saves it under its own name, and returns its path. */
  async saveDownload(directory: string): Promise<string> {
    if (this.#downloads.length === 0) await this.#explained("download", this.page.waitForEvent("download"));
    const download = this.#downloads.shift()!;
    const path = join(directory, download.suggestedFilename());
    await download.saveAs(path);
    return path;
  }

  #fields(label: string, among: string): Locator {
    return this.page.getByLabel(containing(label)).and(this.page.locator(among));
  }

  async #act(subject: string, action: Promise<unknown>): Promise<void> {
    await this.#explained(subject, action);
    await this.page.evaluate(NEXT_FRAME).catch((error: Error) => {
      // The action may have loaded another document.
      if (!error.message.includes("context was destroyed")) throw error;
    });
  }

  /** Adds the page's text and faults to a time-out, because they usually show its cause. */
  async #explained(subject: string, wait: Promise<unknown>): Promise<void> {
    try {
      await wait;
    } catch (error) {
      if (!(error instanceof errors.TimeoutError)) throw error;
      throw new Error(
        [`${subject}: ${error.message}`, await this.evaluate("document.body.innerText"), ...this.faults].join(
          "\n",
        ),
      );
    }
  }
}

/** Playwright ignores the case of a string, so that "Password" would also find "Confirm password". */
function containing(text: string): RegExp {
  return new RegExp(text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"));
}
