/** Goes through the running demo's web UI as a household does, from the first visit until a gateway is killed. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { until } from "../base/until.ts";
import { DemoProcess, edso } from "../processes/demoProcess.ts";
import { Chromium, type Tab } from "./chromium.ts";
import { PHONE } from "./pageFlaws.ts";

const PASSWORD = "teapot violin harbour";
const PRINTED = /Live dashboard of (\S+?)(?:, which sells)?: (\S+) \(owner code (\S+)\)/;
const BUYER_PRINTED = /Live dashboard of (\S+), which buys: (\S+)/;
/** The simulated day starts at 09:00, which is this many intervals after midnight. */
export const FIRST_QUARTER = 36;
/** The number of intervals that the steps on one screen may take on a busy machine. */
const SCREEN_INTERVALS = 8;

export type DemoWithPage = {
  readonly demo: DemoProcess;
  readonly url: string;
  readonly code: string;
  readonly data: string;
  /** The name of the household whose dashboard is at `url`. */
  readonly name: string;
};
export type Tour = {
  /** The number of intervals that are settled before the tour opens the history. */
  readonly intervals: number;
  /** Ends the current interval of a demo on a stepped clock. */
  readonly step?: () => Promise<unknown>;
  /** Called on each screen. */
  at(screen: string, tab: Tab, street: DemoWithPage): Promise<void>;
};

export function withDemoPage(
  act: (street: DemoWithPage) => Promise<void>,
  intervalSeconds = 2,
  flags: readonly string[] = ["--seed", "42", "--grid-tied"],
): Promise<void> {
  return withTemporaryDirectory(async (directory) => {
    const demo = new DemoProcess(directory, "--interval-seconds", String(intervalSeconds), ...flags);
    try {
      await act(await printedPage(demo, directory));
    } finally {
      demo.kill("SIGTERM");
      await demo.ended();
    }
  });
}

/** Waits until the demo in a directory has printed the address of its web UI. */
export async function printedPage(demo: DemoProcess, directory: string): Promise<DemoWithPage> {
  await until("the demo prints its page", () => PRINTED.test(demo.stderr), 280_000);
  const [, name = "", url = "", code = ""] = PRINTED.exec(demo.stderr) ?? [];
  return { demo, url, code, name, data: join(directory, name) };
}

/** Returns the name and the dashboard of the household that only buys, in a demo with `--showcase`. */
export function buyerOf(demo: DemoProcess): { readonly name: string; readonly url: string } {
  const [, name = "", url = ""] = BUYER_PRINTED.exec(demo.stderr) ?? [];
  return { name, url };
}

/**
 * Shows the demo's first day on a screen. A simulated day lasts only minutes, so on a busy machine "today" may
 * already be a later day without sales.
 */
export async function openFirstDay(tab: Tab, demo: DemoProcess, screen: "history" | "money"): Promise<void> {
  const quarter = () => FIRST_QUARTER + demo.lines.length;
  await until(
    "the simulated midnight is over",
    () => (quarter() + SCREEN_INTERVALS) % 96 > SCREEN_INTERVALS + 1,
  );
  await tab.evaluate(`location.hash = "#/${screen}/day/${Math.floor(quarter() / 96)}"`);
}

/** Tours the dashboard of a demo with `--showcase`. */
export async function householdTour(street: DemoWithPage, { intervals, step, at }: Tour): Promise<void> {
  const { demo, url, code, name } = street;
  // Use a host name as on an SD card, because browsers trust loopback more than they trust a real gateway.
  const origin = url.replace("http://127.0.0.1", "https://edso.local");
  const browser = await Chromium.start("en-GB", { "edso.local": "127.0.0.1" });
  try {
    const tab = await browser.open(origin, PHONE);
    const shows = async (screen: string, text: string, ...pressed: string[]) => {
      for (const one of pressed) await tab.press(one);
      await tab.sees(text);
      await at(screen, tab, street);
    };
    await tab.sees("Settled up to");
    await shows("now", "Saved");
    await changes(tab, ".headline .figure", step);
    await shows("start", "Enter your owner code", "My data", "Set password");
    await choosePassword(tab, code);
    await shows("compare", "kWh");
    const traded = () => demo.lines.some(({ trades }) => trades.some(({ from }) => from === name));
    await until("enough is settled", () => demo.lines.length >= intervals && traded());
    for (const text of ["Open dashboard", "History"]) await tab.press(text);
    await openFirstDay(tab, demo, "history");
    const hours = Math.floor(intervals / 4);
    await tab.waitsFor(`document.querySelectorAll('details tbody tr').length >= ${hours}`);
    await shows("history", "Consumption is shown above the line");
    await shows("neighbours", "All 4 homes", "Neighbours");
    await tab.press("Money");
    await openFirstDay(tab, demo, "money");
    await shows("money", "Select an entry to see");
    await openFirstDay(tab, demo, "money");
    await savesLines(tab, join(street.data, "../downloads"));
    await tab.press("", ".links a");
    await shows("why", "This entry was verified on this device.", "Verify entry");
    assert.is(await tab.evaluate("document.querySelectorAll('.checks .warn').length"), 0);
    await tab.press("1 Wh error");
    await tab.sees("the signature is no longer valid");
    await shows("data", "With your password", "My data");
    await shows("access", "This device", "Password and devices");
    await tab.does("My home", "My data");
    await tab.press("Let my devices ask for spare power");
    await shows("devices", "None of your devices is asking", "Now");
    await shows("health", "4 of 4 gateways", "Health");
    await tab.press("Now");
    await tab.sees("Measured");
    assert.equal(tab.faults, []);
    process.kill((await demo.gateways()).get(name)!, "SIGKILL");
    await tab.sees("This value is out of date");
    await changes(tab, ".old .age");
    await shows("killed", "Your gateway is not reading the meters");
    await lockOut(tab);
    await shows("locked", "Try again in 15 min.");
    await tab.press("Forgot password?");
    await enterCode(tab, "Recovery code", (await edso("owner", "reset", "--data", street.data)).stdout);
    await tab.sees("Your gateway is not reading the meters");
    // Chromium logs each failed request: a wrong password, and a request that was in flight when the agent died.
    assert.equal(
      tab.faults.filter((fault) => !/status of (401|429|503)/.test(fault)),
      [],
    );
    assert.equal(
      [...tab.requested].filter((one) => one !== "null"),
      [origin],
    );
  } finally {
    await browser.close();
  }
}

/** Waits until the text of an element changes. `cause` runs after the text has been read. */
export async function changes(tab: Tab, selector: string, cause?: () => Promise<unknown>): Promise<void> {
  const read = () => tab.evaluate(`document.querySelector(${JSON.stringify(selector)}).textContent`);
  const before = await read();
  await cause?.();
  while ((await read()) === before) await sleep(50);
}

async function savesLines(tab: Tab, downloadPath: string): Promise<void> {
  await tab.press("Download CSV");
  assert.match(
    await readFile(await tab.saveDownload(downloadPath), "utf8"),
    /^\d+-\d+-t\d+,[-\d]+ [:\d]+,sold,[\w-]+,0,\d+,0\.180000,/m,
  );
}

export async function choosePassword(tab: Tab, code: string): Promise<void> {
  await enterCode(tab, "Owner code", code);
  await tab.sees("Check your meter readings");
}

async function enterCode(tab: Tab, label: string, code: string): Promise<void> {
  await tab.fill(label, code.trim());
  await tab.does(
    ["Password", PASSWORD],
    ["Confirm password", PASSWORD],
    "Set password",
    "I have kept the code",
  );
}

async function lockOut(tab: Tab): Promise<void> {
  await tab.press("Sign out");
  const tries = ["4 attempts", "3 attempts", "2 attempts", "1 attempt", "Too many"].map(
    (text) => ["wrong", text] as const,
  );
  for (const [password, text] of [...tries, [PASSWORD, "Too many"] as const]) {
    await tab.fill("Password", password);
    await tab.press("Sign in");
    await tab.sees(text);
  }
}
