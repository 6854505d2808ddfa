/** Reads and searches the manual that the built program's web UI serves, in Chromium and without a network. */
import { get } from "node:http";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { PAGE_PATH, urlOf } from "../../agent/ui/shared/manualPages.ts";
import { freePorts } from "../support/base/freePorts.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { eventually } from "../support/base/until.ts";
import { Chromium } from "../support/browser/chromium.ts";
import { DESK, PHONE, pageFlaws } from "../support/browser/pageFlaws.ts";
import { buildProgram, edso } from "../support/processes/demoProcess.ts";
import { EdsoProcess } from "../support/processes/edsoProcess.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";

const test = suite("the manual on a gateway");

function withWebUi(use: (origin: string) => Promise<void>): Promise<void> {
  return withTemporaryDirectory(async (data) => {
    await buildProgram();
    const [port] = await freePorts(1);
    const page = new EdsoProcess(["page", "--data", data, "--address", "127.0.0.1", "--port", `${port}`]);
    try {
      await page.logged("page.listening");
      await use(`http://127.0.0.1:${port}`);
    } finally {
      await page.stop();
    }
  });
}

test("every link, anchor and picture of the manual exists, and so does each page that an error code names", () =>
  withWebUi(async (origin) => {
    const advice = (await edso("codes", "--markdown")).stdout.matchAll(new RegExp(PAGE_PATH, "g"));
    const targets = new Set(["/manual", ...[...advice].map(([, page]) => urlOf(page!))]);
    assert.ok(targets.has("/manual/guides/troubleshooting.html#set-the-clock"));
    const bodies = new Map<string, string>();
    for (const target of targets) {
      const [path = "", anchor] = target.split("#");
      if (!bodies.has(path)) {
        const response = await fetch(origin + path);
        assert.is(response.status, 200, path);
        const body = path.endsWith(".js") ? "" : await response.text();
        bodies.set(path, body);
        assert.not.match(body, /<(img|script)[^>]* src="(?!\/manual\/)/, `${path} loads from elsewhere`);
        for (const [, link] of body.matchAll(
          /<(?:a|img|link|script) [^>]*(?:href|src)="((?:\/manual\/|#)[^"]*)"/g,
        ))
          targets.add(link!.startsWith("#") ? path + link : link!);
        assert.not.match(body, /<a href="(?![a-z]+:|[/#])/, `${path} has a link into the sources`);
      }
      if (anchor) assert.ok(bodies.get(path)?.includes(` id="${decodeURIComponent(anchor)}"`), target);
    }
    assert.ok(bodies.has("/manual/reference/protocol/consensus.html"));
    assert.not.match(
      bodies.get("/manual/reference/error-codes.html") ?? " docs/",
      / docs\//,
      "a path is no link",
    );
  }));

test("no path leads out of the manual's folder", () =>
  withWebUi(async (origin) => {
    // `fetch` would resolve the dots itself.
    const status = (path: string) =>
      new Promise((resolve) => get(origin, { path }, (response) => resolve(response.resume().statusCode)));
    assert.is(await status("/manual/index.html"), 200);
    for (const path of [
      "nothing.html",
      "guides",
      "..%2Fmanual%2Findex.html",
      "index.html%00",
      "index.html/x.js",
    ])
      assert.is(await status(`/manual/${path}`), 404, path);
  }));

if (hasPrograms("the manual in the browser", "chromium"))
  test("a phone gets from the wizard to its guide, and finds a task and an error code", () =>
    withWebUi(async (origin) => {
      const browser = await Chromium.start();
      try {
        const tab = await browser.open(origin, PHONE);
        await tab.sees("Help in the manual");
        await tab.go(await tab.evaluate('document.querySelector(".help a").href'));
        await tab.sees("Plan the street");
        assert.equal(await pageFlaws(tab), []);
        const isLoaded =
          "[...document.images].every((image) => image.naturalWidth > 0) && document.images.length > 0";
        await eventually("the pictures are shown", () => tab.evaluate(isLoaded));
        for (const [words, first] of Object.entries({
          "forgoten password": "guides/dashboard.html#reset-a-forgotten-password",
          DRIVER_CRC: "reference/error-codes.html#DRIVER_CRC",
          "how do I pay my bill": "guides/dashboard.html#pay-and-get-paid",
          "page.port": "reference/configuration.html#setting-page.port",
          "wallbox xylophone": "guides/surplus.html#charge-a-car-with-evcc",
          "replace a meter": "guides/meters.html#replace-a-meter",
        })) {
          await tab.evaluate(`{ const field = document.querySelector("input");
            field.value = "${words}"; field.dispatchEvent(new Event("input")); }`);
          const found = () => tab.evaluate('document.querySelector("#results a")?.href');
          await eventually(first, async () => (await found()) === `${origin}/manual/${first}`);
        }
        await tab.look({ ...DESK, scheme: "dark" });
        assert.equal(await pageFlaws(tab), []);
        await tab.press("Connect, add and replace meters: Replace a meter");
        await tab.sees("The ledger knows each meter by its serial number");
        await tab.look(PHONE);
        await tab.go(`${origin}/manual/reference/error-codes.html#DRIVER_PORT_GONE`);
        const edges = `[...document.querySelectorAll(":target td")].map((td) => td.getBoundingClientRect().right)`;
        const overflow = await tab.evaluate(`Math.max(...${edges}) - document.documentElement.clientWidth`);
        assert.ok(overflow > -100 && overflow <= 0, `the advice ends ${overflow} px beyond the screen`);
      } finally {
        await browser.close();
      }
    }));

test.run();
