/** Runs Chromium with its own handling of downloads. Playwright's handling skips the browser's checks. */
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { chromium } from "playwright-core";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { launchOptions, Tab, WAIT_MS } from "./chromium.ts";

/** Gives a tab in which `host` leads to loopback, and the folder into which the browser saves files. */
export function withOwnDownloads(
  host: string,
  use: (tab: Tab, folder: string) => Promise<void>,
): Promise<void> {
  return withTemporaryDirectory(async (profile) => {
    const folder = join(profile, "downloads");
    for (const name of ["Default", "downloads"]) await mkdir(join(profile, name));
    await writeFile(
      join(profile, "Default/Preferences"),
      JSON.stringify({ download: { default_directory: folder } }),
    );
    const context = await chromium.launchPersistentContext(
      profile,
      launchOptions("en-GB", { [host]: "127.0.0.1" }),
    );
    try {
      const page = context.pages()[0]!;
      page.setDefaultTimeout(WAIT_MS);
      await (await context.newCDPSession(page)).send("Browser.setDownloadBehavior", { behavior: "default" });
      await use(new Tab(page), folder);
    } finally {
      await context.close();
    }
  });
}
