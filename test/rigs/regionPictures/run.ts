/** Takes the manual's screenshots of the three parties' views from `edso region demo`, and checks each for flaws. */
import { execFileSync } from "node:child_process";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { DemoView } from "../../../agent/region/demo/demoCommand.ts";
import { ROLES, type Role } from "../../../agent/region/region.ts";
import { Chromium, type Tab } from "../../support/chromium.ts";
import { pageFlaws } from "../../support/pageFlaws.ts";
import { withRegionDemo } from "../../support/region/runningDemo.ts";
import { positionalsOf, runRig, type Totals } from "../rig.ts";

/** On an evening late in a month, the charts of the day and of the month are nearly full. */
const AT = "2027-04-28 21:00";
const WIDTH = 1280;
/** The element with which each picture ends. */
const LAST_SHOWN: Readonly<Record<Role, string>> = {
  "grid-admin": "#attention",
  regulator: "#co2",
  supplier: "#forecast-error",
};

process.exitCode = await runRig({
  name: "region-pictures",
  usage:
    "npm run rig -- region-pictures [DIRECTORY]\nWithout a directory, it retakes the screenshots in docs/pictures.",
  read: (args) => positionalsOf(args, 1)[0] ?? "docs/pictures",
  run,
});

async function run(directory: string): Promise<Totals> {
  const totals = { passed: 0, failed: 0, what: "screens" };
  await mkdir(directory, { recursive: true });
  await withRegionDemo(["--at", AT, "--json"], Date.now, async (printed) => {
    const { url, tokens } = (JSON.parse(printed) as DemoView).access!;
    const browser = await Chromium.start("en-GB");
    try {
      for (const role of ROLES) {
        const tab = await browser.open(url, { width: WIDTH, height: 900 });
        await tab.fill("Token", tokens[role]);
        await tab.type("Enter");
        const picture = withPalette(await pictureDownTo(tab, LAST_SHOWN[role]));
        await writeFile(join(directory, `region-${role}.png`), picture);
        const flaws = await pageFlaws(tab);
        console.log(`region-${role}.png ${picture.length} bytes`, ...flaws);
        totals[flaws.length === 0 ? "passed" : "failed"] += 1;
        await tab.close();
      }
    } finally {
      await browser.close();
    }
  });
  return totals;
}

/** Reduces a picture to 64 colours, because the manual is part of the gateway's packages. */
function withPalette(picture: Uint8Array): Uint8Array {
  return execFileSync("pngquant", ["--nofs", "--strip", "64", "-"], { input: picture });
}

async function pictureDownTo(tab: Tab, selector: string): Promise<Uint8Array> {
  const last = `document.querySelector("${selector}")`;
  await tab.waitsFor(`${last} !== null && document.querySelector('[aria-busy="true"]') === null`);
  // A server's default font is unlike any desktop's. Debian packages this font as fonts-inter.
  await tab.evaluate("document.body.style.fontFamily = 'Inter, system-ui'");
  const bottom: number = await tab.evaluate(`${last}.getBoundingClientRect().bottom`);
  await tab.look({ width: WIDTH, height: Math.ceil(bottom) + 16 });
  return tab.picture();
}
