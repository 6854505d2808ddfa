/** Takes a browser through the connection of a real site to a real regional service, in either language. */

import { join } from "node:path";
import * as assert from "uvu/assert";
import { loadKeys } from "../../../agent/adapters/signer/keyFiles.ts";
import { listAudit } from "../../../agent/app/access/audit.ts";
import { toHex } from "../../../agent/core/bytes.ts";
import { publicKeyOf } from "../../../agent/core/signature.ts";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { startPage } from "../browser/adminTour.ts";
import type { Chromium, Tab } from "../browser/chromium.ts";
import { PHONE } from "../browser/pageFlaws.ts";
import { signIn } from "../browser/signIn.ts";
import { edso } from "../processes/demoProcess.ts";
import { type EdsoProcess, startGateway } from "../processes/edsoProcess.ts";
import { untilAnswering } from "../processes/nextBlock.ts";
import { PASSWORD } from "../web/accessWorld.ts";
import { connectInBrowser, downloadGenesis, regionTexts, signInBrowser } from "./connectInBrowser.ts";
import { createSite } from "./siteWithBlocks.ts";
import { command, publishKeys, type RegionalService, withRegionalService } from "./withRegionalService.ts";

const INTERVAL_MS = 2_000;
const KEY = { password: PASSWORD };

type Tour = Awaited<ReturnType<typeof regionTexts>> & {
  readonly tab: Tab;
  readonly root: string;
  readonly service: RegionalService;
  /** Waits for a text, and passes the screen on under this name. */
  shows(text: string, name: string): Promise<void>;
};

/** The browser must resolve `*.local` to loopback. */
export function connectionTour(
  browser: Chromium,
  locale: string,
  onScreen: (tab: Tab, name: string) => Promise<void>,
): Promise<void> {
  return withTemporaryDirectory((root) =>
    withRegionalService(root, async (service) => {
      const data = join(root, "site");
      await createSite(data, INTERVAL_MS);
      const agent = startGateway(data, { EDSO_PAGE_PORT: "0" });
      const processes: EdsoProcess[] = [agent];
      try {
        await untilAnswering([agent]);
        const port = await startPage(data, processes);
        const tab = await browser.open(`http://edso.local:${port}/#/admin`, PHONE, { locale });
        await tab.waitsFor(`document.querySelector("h1")`);
        const texts = await regionTexts(tab);
        await signIn(tab, "password", PASSWORD);
        await tab.press(texts.region.open);
        const shows: Tour["shows"] = (text, name) => tab.sees(text).then(() => onScreen(tab, name));
        await connect({ ...texts, tab, root, service, shows });
        await takeBack({ ...texts, tab, root, service, shows }, data);
      } finally {
        await Promise.all(processes.map((one) => one.stop()));
      }
    }),
  );
}

async function connect({ tab, root, service, region, refusals, shows }: Tour): Promise<void> {
  const { EDSO_REGION_URL: url, EDSO_REGION_CA_FILE: caFile } = service.settings;
  await shows(region.states.none, "none");
  const genesis = await downloadGenesis(tab, root);
  await tab.does([region.url, url], region.review);
  await tab.sees(refusals.SENDER_CERTIFICATE!);
  const publicKey = publicKeyOf((await loadKeys(await publishKeys(root, service))).ledger);
  await connectInBrowser(tab, { url, caFile }, async () => {
    await shows("Valley (EUR)", "review");
    await tab.sees(toHex(publicKey).slice(0, 24).match(/.{4}/g)!.join(" "));
  });
  await shows(region.notAdded, "not-added");
  await command("region", "street", "add", genesis, "--area", "north", ...service.as("grid-admin"));
}

/** A new link starts a new sender, which does not wait for the pause after the refusal. */
async function takeBack(tour: Tour, data: string): Promise<void> {
  const { tab, region, t, shows } = tour;
  const step = async (kind: keyof typeof region.steps) => {
    await tab.press(region.steps[kind].title);
    await shows(region.steps[kind].text, kind);
    await tab.press(t.change.sign);
  };
  await step("disconnect");
  await tab.sees(region.states.none);
  await tab.press(region.review);
  await tab.press("", "form .quiet button");
  await signInBrowser(tab, { password: "not the password" });
  await tab.sees(t.change.wrongPassword(4).slice(0, 16));
  await signInBrowser(tab, KEY);
  await tab.sees(region.lastContact);
  await tab.waitsFor(`!document.body.innerText.includes("${region.noContact}")`);
  await shows(region.delegated, "connected");
  await step("end-delegation");
  await tab.sees(region.notDelegated);
  await step("forbid");
  await shows(region.states.forbidden, "forbidden");
  assert.match(
    (await edso("upload", "--out", join(data, "files"), "--data", data)).stderr,
    "SENDER_FORBIDDEN",
  );
  assert.equal(
    (await listAudit(data)).slice(0, 5).map(({ action }) => action),
    ["uploads-forbidden", "delegation-ended", "region-delegated", "sign-in-failed", "region-disconnected"],
  );
}
