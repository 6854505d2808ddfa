/** Drives Debian's headless Chromium through its DevTools protocol. It uses a pipe, so no port is opened. */
import { type ChildProcess, spawn } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { FINISH_CLICK_CHECK, startClickCheck } from "./clickCheck.ts";
import { type Answer, DevToolsPipe } from "./devToolsPipe.ts";

const PROGRAM = "chromium";
/** This is far longer than a busy machine needs, so a wait that reaches it has failed. */
const WAIT_MS = 60_000;
const LOOKS = 1_200;

/** These flags make the browser headless, and keep it from requesting anything but the page under test. */
const FLAGS =
  "--headless=new --remote-debugging-pipe --no-sandbox --disable-gpu --disable-dev-shm-usage --no-first-run --disable-background-networking --disable-component-update --disable-sync".split(
    " ",
  );

/**
 * The keys that a test can press.
 * @source UI Events, "Legacy Key Attributes"
 */
const KEYS: Readonly<Record<string, object>> = {
  Tab: { windowsVirtualKeyCode: 9 },
  Enter: { windowsVirtualKeyCode: 13, text: "\r" },
};

/** The display settings with which a page is viewed. */
export type Look = {
  readonly width: number;
  readonly height: number;
  readonly scheme?: "light" | "dark";
  readonly isPhone?: boolean;
};

/** Owns the browser's process and its profile. */
export class Chromium {
  readonly #pipe: DevToolsPipe;
  readonly #profile: string;
  readonly #tabs = new Map<string, Tab>();

  private constructor(child: ChildProcess, profile: string) {
    this.#pipe = new DevToolsPipe(child, (session, method, params) =>
      this.#tabs.get(session)?.hear(method, params),
    );
    this.#profile = profile;
  }

  /**
   * Starts the browser in the given language. It can reach only loopback and the names that `hosts` maps to addresses.
   */
  static async start(language = "en-GB", hosts: Readonly<Record<string, string>> = {}): Promise<Chromium> {
    const profile = await mkdtemp(join(tmpdir(), "edso-chromium-"));
    const names = Object.entries(hosts).map(([name, address]) => `MAP ${name} ${address}, `);
    const flags = [
      ...FLAGS,
      `--lang=${language}`,
      `--accept-lang=${language}`,
      `--user-data-dir=${profile}`,
      `--host-resolver-rules=${names.join("")}MAP * ~NOTFOUND, EXCLUDE 127.0.0.1`,
    ];
    const env = { ...process.env, LANGUAGE: language };
    const child = spawn(PROGRAM, flags, {
      env,
      stdio: ["ignore", "ignore", "ignore", "pipe", "pipe"],
    });
    return new Chromium(child, profile);
  }

  /** Opens a tab with its own cookies, like another phone. */
  async open(url: string, look: Look): Promise<Tab> {
    const { browserContextId } = await this.send("Target.createBrowserContext");
    const { targetId } = await this.send("Target.createTarget", { url: "about:blank", browserContextId });
    const { sessionId } = await this.send("Target.attachToTarget", { targetId, flatten: true });
    const tab = new Tab(this, sessionId, browserContextId);
    this.#tabs.set(sessionId, tab);
    for (const domain of ["Page", "Runtime", "Log", "Network"]) await tab.send(`${domain}.enable`);
    await tab.look(look);
    await tab.go(url);
    return tab;
  }

  send(method: string, params: object = {}, sessionId?: string): Promise<Answer> {
    return this.#pipe.send(method, params, sessionId);
  }

  async close(): Promise<void> {
    // The browser may exit before it answers, or may be dead already.
    await this.send("Browser.close").catch(() => {});
    await this.#pipe.ended;
    await rm(this.#profile, { recursive: true, force: true, maxRetries: 5 });
  }
}

/** One page, which a test operates by its visible texts, as a person does. */
export class Tab {
  /** The errors that the browser reported, and the hosts that the page requested. */
  readonly faults: string[] = [];
  readonly requested = new Set<string>();
  /** How long the tab waits for something to appear. */
  patienceMs = WAIT_MS;
  #downloads = 0;
  readonly #browser: Chromium;
  readonly #session: string;
  readonly #context: string;

  constructor(browser: Chromium, session: string, context: string) {
    this.#browser = browser;
    this.#session = session;
    this.#context = context;
  }

  hear(method: string, params: Answer): void {
    if (method === "Runtime.exceptionThrown")
      this.faults.push(params.exceptionDetails.exception?.description);
    if (method === "Log.entryAdded" && params.entry.level === "error")
      this.faults.push(`${params.entry.text} ${params.entry.url ?? ""}`);
    if (method === "Page.downloadProgress" && params.state === "completed") this.#downloads += 1;
    if (method === "Network.requestWillBeSent") this.requested.add(new URL(params.request.url).origin);
  }

  send(method: string, params: object = {}): Promise<Answer> {
    return this.#browser.send(method, params, this.#session);
  }

  /** Navigates to the URL and waits until the document has loaded. */
  async go(url: string): Promise<void> {
    const { errorText } = await this.send("Page.navigate", { url });
    if (errorText) throw new Error(`${url} did not load: ${errorText}`);
    await this.#until(`document.readyState === "complete"`, `${url} did not finish loading`);
  }

  /** Closes the tab, so that its timers and animations stop using the processor. */
  async close(): Promise<void> {
    await this.#browser.send("Target.disposeBrowserContext", { browserContextId: this.#context });
  }

  async look({ width, height, scheme = "light", isPhone = width < 600 }: Look): Promise<void> {
    await this.send("Emulation.setDeviceMetricsOverride", {
      width,
      height,
      deviceScaleFactor: 1,
      mobile: isPhone,
    });
    const features = [{ name: "prefers-color-scheme", value: scheme }];
    await this.send("Emulation.setEmulatedMedia", { features });
  }

  /** Evaluates a JavaScript expression and returns its value. It waits for a promise. */
  async evaluate(expression: string): Promise<Answer> {
    const { result, exceptionDetails } = await this.send("Runtime.evaluate", {
      expression,
      awaitPromise: true,
      returnByValue: true,
    });
    if (exceptionDetails !== undefined) throw new Error(exceptionDetails.exception?.description);
    return result.value;
  }

  /** Waits until the text is visible. */
  async sees(text: string): Promise<void> {
    await this.#until(
      `document.body?.innerText.includes(${JSON.stringify(text)})`,
      `"${text}" is not on the page`,
    );
  }

  /** Waits until a JavaScript expression is true. */
  waitsFor(expression: string): Promise<void> {
    return this.#until(expression, `${expression} did not become true`);
  }

  /** Waits until a file was saved that no earlier call has waited for. */
  async hasDownloaded(): Promise<void> {
    await this.#until(() => this.#downloads > 0, "no file was saved");
    this.#downloads -= 1;
  }

  /** Clicks the visible control with this text exactly once. If the page moves the control, the driver aims again. */
  async press(text: string, among = "button, a, summary, label"): Promise<void> {
    const found = `[...document.querySelectorAll("${among}")].find((each) => each.innerText.includes(${JSON.stringify(text)}) && each.offsetParent !== null && each.getAttribute("aria-disabled") !== "true")`;
    await this.#until(() => this.#click(found), `no control with the text "${text}" could be pressed`);
  }

  /** Clicks at the current position of an element, and returns true if the click reached that element. */
  async #click(find: string): Promise<boolean> {
    const point = await this.evaluate(startClickCheck(find));
    if (point === null) return false;
    for (const type of ["mousePressed", "mouseReleased"])
      await this.send("Input.dispatchMouseEvent", { type, ...point, button: "left", clickCount: 1 });
    return this.evaluate(FINISH_CLICK_CHECK).catch(onNavigation(true));
  }

  /** Replaces the content of the field with this label by typing. */
  async fill(label: string, text: string): Promise<void> {
    const field = `[...document.querySelectorAll("label")].find((each) => each.innerText.includes(${JSON.stringify(label)}))?.control`;
    await this.#until(`${field} != null`, `no field is called "${label}"`);
    await this.evaluate(`${field}.focus(), ${field}.select?.()`);
    await this.send("Input.insertText", { text });
  }

  /** Selects a file on disk in the field with this label. */
  async selectFile(label: string, path: string): Promise<void> {
    const field = `[...document.querySelectorAll("label")].find((each) => each.innerText.includes(${JSON.stringify(label)}))?.control`;
    await this.#until(`${field} != null`, `no field is called "${label}"`);
    const { result } = await this.send("Runtime.evaluate", { expression: field });
    await this.send("DOM.setFileInputFiles", { objectId: result.objectId, files: [path] });
  }

  /** Types wherever the focus is. Each input is text or the name of a key, such as Tab or Enter. */
  async type(...inputs: readonly string[]): Promise<void> {
    for (const input of inputs) {
      const key = KEYS[input];
      if (key === undefined) await this.send("Input.insertText", { text: input });
      else
        for (const type of ["keyDown", "keyUp"])
          await this.send("Input.dispatchKeyEvent", { type, key: input, code: input, ...key });
    }
  }

  /** Chooses an option by its text in the list with this label. `at` selects one of several such lists. */
  async choose(label: string, option: string, at = 0): Promise<void> {
    await this.evaluate(`(() => {
      const labels = [...document.querySelectorAll("label")].filter((each) => each.innerText.includes(${JSON.stringify(label)}));
      const list = labels[${at}].control;
      list.value = [...list.options].find((each) => each.text.includes(${JSON.stringify(option)})).value;
      list.dispatchEvent(new Event("change", { bubbles: true }));
    })()`);
  }

  async #until(holds: string | (() => boolean | Promise<boolean>), otherwise: string): Promise<void> {
    const endsAtMs = performance.now() + this.patienceMs;
    while (
      (await (typeof holds === "string" ? this.evaluate(holds).catch(onNavigation(false)) : holds())) !== true
    ) {
      if (performance.now() > endsAtMs)
        throw new Error(`${otherwise}:\n${await this.evaluate("document.body.innerText")}`);
      await sleep(this.patienceMs / LOOKS);
    }
  }

  /** Returns a PNG screenshot. With `isWhole` it includes what is outside the viewport. */
  async picture(isWhole = false): Promise<Uint8Array> {
    const { data } = await this.send("Page.captureScreenshot", {
      format: "png",
      captureBeyondViewport: isWhole,
    });
    return Buffer.from(data, "base64");
  }
}

/** Returns an error handler that gives `result` if the page loaded another document while a script was running. */
function onNavigation(result: boolean): (error: Error) => boolean {
  return (error) => {
    if (/target navigated|context was destroyed/.test(error.message)) return result;
    throw error;
  };
}
