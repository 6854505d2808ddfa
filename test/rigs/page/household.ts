/**
 * Tours the dashboard against the demo, and reports what the browser has loaded. Without `--sizes`, the rig also
 * measures when trades appear, and compares the money of a seller and of a buyer with independent sums.
 */
import { pageAssets } from "../../../agent/web/shared/assets.ts";
import { until } from "../../support/base/until.ts";
import { Chromium, type Tab } from "../../support/browser/chromium.ts";
import {
  buyerOf,
  changes,
  type DemoWithPage,
  householdTour,
  withDemoPage,
} from "../../support/browser/householdTour.ts";
import { PHONE } from "../../support/browser/pageFlaws.ts";
import { buildProgram } from "../../support/processes/demoProcess.ts";
import { optionsOrExit, parseFlags } from "../rig.ts";
import { wrongMoney } from "./moneyOnScreen.ts";

// The P14 benchmark looks for the text "--sizes" in this file to learn that the flag exists.
const { isSizesOnly, isFirstOnly } = optionsOrExit({
  name: "page",
  usage: `npm run rig -- page [--sizes | --first-screen]
--first-screen is like --sizes, but ends the tour at the first screen.`,
  read: (args) => {
    const { values } = parseFlags({
      args: [...args],
      options: {
        sizes: { type: "boolean", default: false },
        "first-screen": { type: "boolean", default: false },
      },
    });
    const isFirstOnly = values["first-screen"];
    return { isSizesOnly: values.sizes || isFirstOnly, isFirstOnly };
  },
});
const INTERVAL_SECONDS = isSizesOnly ? 2 : 5;
/** Thrown from a screen to end the tour early. */
const TOUR_ENDED = new Error("the tour was ended early");
const flaws: string[] = [];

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
console.log([...flaws, `${flaws.length} flaws`].join("\n"));
process.exitCode = flaws.length === 0 ? 0 : 1;

async function at(screen: string, tab: Tab, { demo, name }: DemoWithPage): Promise<void> {
  await tab.evaluate("performance.setResourceTimingBufferSize(1e5)");
  if (screen === "now" && !isSizesOnly) await measureDelay(tab, demo);
  if (screen === "now" || screen === "locked") {
    const paths = await tab.evaluate(
      "performance.getEntriesByType('resource').map(({ name }) => new URL(name).pathname)",
    );
    console.log(
      `${screen === "now" ? "first screen" : "all that the household has loaded"}: ${kilobytes(["/", ...paths])}`,
    );
  }
  if (isFirstOnly) throw TOUR_ENDED;
  if (isSizesOnly || screen !== "money") return;
  flaws.push(...(await wrongMoney(tab, demo, name)));
  await visitBuyer(demo);
}

async function visitBuyer(demo: DemoWithPage["demo"]): Promise<void> {
  const { name, url } = buyerOf(demo);
  const browser = await Chromium.start("en-GB");
  try {
    const tab = await browser.open(url, PHONE);
    await tab.sees("Tomorrow");
    flaws.push(...(await wrongMoney(tab, demo, name)));
  } finally {
    await browser.close();
  }
}

async function measureDelay(tab: Tab, demo: DemoWithPage["demo"]): Promise<void> {
  await until("the street has run for a while", () => demo.lines.length >= 4);
  const delays: number[] = [];
  while (delays.length < 8) {
    await changes(tab, ".street-card h2");
    const seenMs = Date.now();
    const heading = await tab.evaluate("document.querySelector('.street-card h2').textContent");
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
