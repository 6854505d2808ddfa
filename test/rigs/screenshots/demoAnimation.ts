/** Records the README's animation from the playable demo: a quarter hour, a cheating DSO and a stopped one. */
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import type { Chromium, Tab } from "../../support/browser/chromium.ts";
import { askDemo, withPlayableDemo } from "../../support/processes/playableDemo.ts";
import { animatedPng, type Frame } from "./animatedPng.ts";
import { type Screenshots, SET_FONT } from "./screenshots.ts";

const LAPTOP = { width: 1366, height: 700 };
const MAX_BYTES = 1_000_000;
/** The dots on the arrows repeat after this time, which the animation shows in so many steps. */
const DRIFT = { periodMs: 1_200, steps: 6 };
/** Each button, the text that shows its outcome, and the number of periods for which that stays. */
const SCENES = [
  ["Next quarter hour", "Your street, 11:45–12:00", 3],
  ["Make the DSO cheat", "Nobody paid", 7],
  ["Stop the DSO", "computed them instead", 5],
] as const;

export function demoAnimation(browser: Chromium, shots: Screenshots): Promise<void> {
  const record = async (link: string) => {
    const tab = await browser.open(link, LAPTOP);
    await tab.sees("You sold");
    await tab.sees("Saved today");
    await tab.evaluate(SET_FONT);

    const frames = await sceneOf(tab, link, 4);
    for (const [button, outcome, periods] of SCENES) {
      frames.push(await pressed(tab, button));
      await tab.sees(outcome);
      await tab.waitsFor("document.querySelector('.demo summary')");
      frames.push(...(await sceneOf(tab, link, periods)));
    }

    const animation = animatedPng(frames);
    if (animation.length >= MAX_BYTES) throw new Error(`the animation has ${animation.length} bytes`);
    await shots.save("demo", animation);
  };
  return withTemporaryDirectory(async (directory) => {
    await withPlayableDemo(`${directory}/street`, record);
  });
}

/** A recording has no pointer, so an outline shows which button is pressed. Only the panel is in this frame. */
async function pressed(tab: Tab, text: string): Promise<Frame> {
  const mark = await tab.page.locator(".demo button", { hasText: text }).elementHandle();
  await tab.press(text);
  await mark!.evaluate(({ style }) => style.setProperty("box-shadow", "inset 0 0 0 4px #f3b41b"));
  const png = await tab.page.locator(".demo").screenshot();
  await mark!.evaluate(({ style }) => style.removeProperty("box-shadow"));
  return { png, x: 0, y: 0, ms: 2_400 };
}

/** Returns the whole screen, followed by the steps of the dots on the arrows. */
async function sceneOf(tab: Tab, link: string, periods: number): Promise<Frame[]> {
  const { page } = tab;
  const ms = DRIFT.periodMs / DRIFT.steps;
  const driftTo = (atMs: number) =>
    tab.evaluate(`for (const one of document.getAnimations())
      if (one.animationName === "drift") { one.pause(); one.currentTime = ${atMs}; } else one.finish()`);

  // The demo runs only for the first screenshot, so that the arrows stay the same for the others.
  await askDemo(link, "resume");
  await tab.sees("Next quarter hour in");
  await driftTo(0);
  const first = { png: await page.screenshot(), x: 0, y: 0, ms };
  await askDemo(link, "pause");

  const box = (await page.locator(".arrows").boundingBox())!;
  const clip = { x: box.x | 0, y: box.y | 0, width: box.width | 0, height: box.height | 0 };
  const steps: Frame[] = [];
  for (let step = 1; step <= DRIFT.steps; step++) {
    await driftTo(step * ms);
    steps.push({ png: await page.screenshot({ clip }), x: clip.x, y: clip.y, ms });
  }
  return [first, ...Array.from({ length: periods }, () => steps).flat()];
}
