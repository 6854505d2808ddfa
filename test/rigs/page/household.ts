/**
 * Tours the dashboard against the demo, at phone and desktop sizes and in both colour schemes: `npm run rig -- page
 * [DIRECTORY]`. With a directory, the rig saves every screenshot there. Without one, it retakes those of
 * docs/guides/household/dashboard.md. With `--sizes` it takes none, and reports what the browser has loaded.
 * The tour also compares the money of a seller and of a buyer with independent sums.
 */
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pageAssets } from "../../../agent/web/shared/assets.ts";
import { Chromium, type Tab } from "../../support/chromium.ts";
import { buildProgram } from "../../support/demoProcess.ts";
import {
  buyerOf,
  changes,
  type DemoWithPage,
  householdTour,
  withDemoPage,
} from "../../support/householdTour.ts";
import { DESK, PHONE, pageFlaws } from "../../support/pageFlaws.ts";
import { until } from "../../support/until.ts";
import { optionsOrExit, parseFlags } from "../rig.ts";
import { wrongMoney } from "./moneyOnScreen.ts";

const IN_DOCS =
  /^(now-desk-light|history-desk-dark|(start|neighbours|money|why)-phone-light|(now|killed)-phone-dark|(buyer|prices|heater|data)-phone-light)$/;
// The P14 benchmark looks for the text "--sizes" in this file to learn that the flag exists.
const { directory, isSizesOnly, isFirstOnly } = optionsOrExit({
  name: "page",
  usage: `npm run rig -- page [DIRECTORY | --sizes | --first-screen]
--first-screen is like --sizes, but ends the tour at the first screen.`,
  read: (args) => {
    const { values, positionals } = parseFlags({
      args: [...args],
      allowPositionals: true,
      options: {
        sizes: { type: "boolean", default: false },
        "first-screen": { type: "boolean", default: false },
      },
    });
    const isFirstOnly = values["first-screen"];
    return { directory: positionals[0], isSizesOnly: values.sizes || isFirstOnly, isFirstOnly };
  },
});
const into = directory ?? "docs/pictures";
const INTERVAL_SECONDS = isSizesOnly ? 2 : 5;
/** The time allowed for a screen's API requests to be answered. */
const SETTLE_MS = 400;
/** A server's default font is unlike any phone's. Debian packages this font as fonts-inter. */
const SET_FONT = "document.documentElement.style.setProperty('--font', 'Inter, system-ui')";
/** The scripts that bring the interesting part of a screen into view. */
const SCROLLS: Readonly<Record<string, string>> = {
  why: "scrollTo(0, 1e5)",
  prices: "scrollTo(0, 1e5)",
  heater: "document.querySelector('.best').scrollIntoView({ block: 'center' })",
  data: "document.querySelector('#claims').closest('section').scrollIntoView({ block: 'center' })",
};
/** Thrown from a screen to end the tour early. */
const TOUR_ENDED = new Error("the tour was ended early");
const flaws: string[] = [];
let looks = 0;

if (!isSizesOnly) await mkdir(into, { recursive: true });
await buildProgram();
const assets = pageAssets();
await withDemoPage(
  (street) => householdTour(street, { intervals: isSizesOnly ? 4 : 32, at }),
  INTERVAL_SECONDS,
  ["--showcase"],
).catch((error: unknown) => {
  if (error !== TOUR_ENDED) throw error;
});
console.log(`every file, with set-up and both languages: ${kilobytes(assets.map(({ path }) => path))}`);
console.log([...flaws, `${looks} looks, ${flaws.length} flaws`].join("\n"));
process.exitCode = flaws.length === 0 ? 0 : 1;

async function at(screen: string, tab: Tab, { demo, name }: DemoWithPage): Promise<void> {
  await tab.evaluate(SET_FONT);
  await tab.evaluate("performance.setResourceTimingBufferSize(1e5)");
  if (screen === "now" && !isSizesOnly) {
    await measureDelay(tab, demo);
    await watchHeater(demo);
  }
  if (screen === "now" || screen === "locked") {
    const paths = await tab.evaluate(
      "performance.getEntriesByType('resource').map(({ name }) => new URL(name).pathname)",
    );
    console.log(
      `${screen === "now" ? "first screen" : "all that the household has loaded"}: ${kilobytes(["/", ...paths])}`,
    );
  }
  if (isFirstOnly) throw TOUR_ENDED;
  if (isSizesOnly) return;
  if (screen === "locked") console.log(`console:\n${tab.faults.join("\n")}`);
  await lookAt(screen, tab);
  if (screen !== "money") return;
  flaws.push(...(await wrongMoney(tab, demo, name)));
  await visitBuyer(demo);
}

/** Waits until the buyer's dashboard says that its water heater runs on the neighbours' surplus. */
async function watchHeater(demo: DemoWithPage["demo"]): Promise<void> {
  const browser = await Chromium.start("en-GB");
  try {
    const tab = await browser.open(buyerOf(demo).url, PHONE);
    await tab.sees("It uses power that your neighbours have to spare.");
    console.log(`the dashboard shows the water heater running after ${demo.lines.length} intervals`);
    await tab.evaluate(SET_FONT);
    await lookAt("heater", tab);
  } finally {
    await browser.close();
  }
}

async function visitBuyer(demo: DemoWithPage["demo"]): Promise<void> {
  const { name, url } = buyerOf(demo);
  const browser = await Chromium.start("en-GB");
  try {
    const tab = await browser.open(url, PHONE);
    await tab.sees("Tomorrow");
    await tab.evaluate(SET_FONT);
    await lookAt("prices", tab);
    flaws.push(...(await wrongMoney(tab, demo, name)));
    await lookAt("buyer", tab);
    await tab.press("Year");
    await tab.sees("Monthly totals");
    await lookAt("year", tab);
  } finally {
    await browser.close();
  }
}

async function lookAt(screen: string, tab: Tab): Promise<void> {
  for (const [size, look] of Object.entries({ desk: DESK, phone: PHONE }))
    for (const scheme of ["dark", "light"] as const) {
      const name = `${screen}-${size}-${scheme}`;
      await tab.look({ ...look, scheme });
      await tab.evaluate(SCROLLS[screen] ?? "scrollTo(0, 0)");
      await sleep(SETTLE_MS);
      if (directory !== undefined || IN_DOCS.test(name))
        await writeFile(join(into, `home-${name}.png`), await tab.picture());
      flaws.push(...(await pageFlaws(tab)).map((flaw) => `${name}: ${flaw}`));
      looks += 1;
    }
}

async function measureDelay(tab: Tab, demo: DemoWithPage["demo"]): Promise<void> {
  await until("the street has run for a while", () => demo.lines.length >= 4);
  const delays: number[] = [];
  while (delays.length < 8) {
    await changes(tab, ".stack:nth-child(2) h2");
    const [seenMs, heading] = [
      Date.now(),
      await tab.evaluate("document.querySelector('.stack:nth-child(2) h2').textContent"),
    ];
    const [hour = 0, minute = 0] = heading.slice(-5).split(":").map(Number);
    const end = demo.lines[0]!.interval + (hour - 9) * 4 + minute / 15;
    delays.push(seenMs - end * INTERVAL_SECONDS * 1_000);
  }
  console.log(
    `from the end of an interval of ${INTERVAL_SECONDS} s to its trades on the screen, ms: ${delays.join(" ")}`,
  );
}

function kilobytes(paths: readonly string[]): string {
  const bytes = assets
    .filter(({ path }) => paths.includes(path))
    .reduce((sum, { gzipped }) => sum + gzipped.length, 0);
  return `${(bytes / 1_000).toFixed(1)} kB gzipped`;
}
