/** Tests what our layer adds to Playwright. The other browser tests rely on it to report faults. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { Chromium, type Tab } from "../support/browser/chromium.ts";
import { controlFlaws, PHONE, pageFlaws } from "../support/browser/pageFlaws.ts";

/** The page delays `hashchange` by this time, as a busy browser does. The test passes with any delay. */
const LATE_HASH_CHANGE_MS = 500;

const test = suite("the Chromium driver");
let browser: Chromium;
let tab: Tab;
test.before(async () => {
  browser = await Chromium.start();
  tab = await browser.open("about:blank", PHONE);
});
test.after(() => browser.close());

test("a press waits for a visible and enabled control, and returns after the next frame", async () => {
  await show(`<button hidden>Save</button><button aria-disabled="true">Save</button><button>Do not save</button>
    <button id="late" hidden onclick="requestAnimationFrame(() => (window.isSaved = true))">Save</button>`);
  await Promise.all([tab.press("Save"), tab.evaluate("late.hidden = false")]);
  assert.is(await tab.evaluate("window.isSaved"), true);
});

test("a press on a link returns only after the page has handled the new hash", async () => {
  await show(`<a href="#next">Next</a><script>
    addEventListener("hashchange", (event) => {
      if (!event.isTrusted) return void (window.isHandled = true);
      event.stopImmediatePropagation();
      setTimeout(() => dispatchEvent(new Event("hashchange")), ${LATE_HASH_CHANGE_MS});
    }, true);
  </script>`);
  await tab.press("Next");
  assert.is(await tab.evaluate("window.isHandled"), true);
});

test("an exception and a violation of the content security policy are faults", async () => {
  await show(`<script>throw new Error("planted")</script>
    <meta http-equiv="Content-Security-Policy" content="default-src 'none'"><script>window.hasRun = true</script>`);
  assert.is(await tab.evaluate("window.hasRun"), undefined);
  assert.match(tab.faults.join(), /planted.*Content Security Policy/s);
});

test("faint text and content that is too wide are flaws of a page", async () => {
  await show(
    `<meta name="viewport" content="width=device-width"><h1 style="color: #eee; width: 900px">Title</h1>`,
  );
  assert.match((await pageFlaws(tab)).join(), /color-contrast.*wider/);
});

test("a small control and a field without a label are flaws of the controls", async () => {
  await show(`<button>Small</button><input style="height: 50px">`);
  assert.match((await controlFlaws(tab)).join(), /^small: <button.*,nameless: <input[^,]*$/);
});

test.run();

/** Loads the HTML from a file, because Chromium does not follow links within a `data:` URL. */
function show(html: string): Promise<void> {
  return withTemporaryDirectory(async (directory) => {
    const path = join(directory, "page.html");
    await writeFile(path, html);
    await tab.go(pathToFileURL(path).href);
  });
}
