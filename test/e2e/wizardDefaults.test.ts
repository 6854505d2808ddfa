/** An installer scans the label, passes the browser's warning and accepts what the wizard suggests. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { loadReach } from "../../agent/config/settings/partialLoad.ts";
import { en } from "../../agent/ui/texts/en.ts";
import { eventually } from "../support/base/until.ts";
import type { Tab } from "../support/browser/chromium.ts";
import { withOwnDownloads } from "../support/browser/ownDownloads.ts";
import { PHONE, pageFlaws } from "../support/browser/pageFlaws.ts";
import { keepSpareWords } from "../support/browser/spareKey.ts";
import { fakeBench } from "../support/fakes/fakeBench.ts";
import { OWN_CODE, withPage } from "../support/web/pageWorld.ts";

const HOST = "oak-1.local";
const PASSPHRASE = "teapot violin harbour moss";

const textOf = (tab: Tab) => tab.evaluate("document.body.innerText");

test("the wizard asks for a meter's role before its wiring, and deletes the key only once it has arrived", () =>
  withPage({ bench: fakeBench() }, ({ url, directory }) =>
    withOwnDownloads(HOST, async (tab, downloads) => {
      await passWarning(tab, `${url.replace("127.0.0.1", HOST)}/#code=${OWN_CODE}`);
      await mistakeRole(tab);
      await tab.does([en.meters.name, "Oak 1"], en.meters.done);
      await tab.sees(en.meters.set.rating);
      await tab.does(
        [en.meters.rating, { option: "3 × 25 A" }],
        en.meters.done,
        "Create a street",
        "Yes, grid-connected",
      );
      await tab.does(["Name of the street", "Oak Road"], "Continue");
      await tab.sees(en.automatic.strangers);
      await tab.does("and invite later", "Set prices later");
      await tab.does([en.key.first, PASSPHRASE], [en.key.second, PASSPHRASE], en.key.begin);
      await keepSpareWords(tab);
      await tab.press(en.key.save);
      const file = join(downloads, "oak-road-key.edso");
      await eventually("the browser has saved the key", async () => existsSync(file));
      assert.ok(loadReach(join(directory, "edso.yaml"), {}).autoConnect);

      await tab.does([en.key.saved, { file: import.meta.filename }], en.key.savedDone);
      await tab.sees("This is not the new admin key");
      assert.ok(existsSync(join(directory, "grid-admin.sealed")));
      await tab.does([en.key.saved, { file }], en.key.savedDone);
      await tab.sees(en.settled.title);
      assert.not(existsSync(join(directory, "grid-admin.sealed")));
    }),
  ));

/** Follows the label's link on a phone, and does what the first page says. */
async function passWarning(tab: Tab, link: string): Promise<void> {
  await tab.look(PHONE);
  await tab.page.goto(link);
  await tab.sees("Compare its SHA-256 fingerprint");
  assert.equal(await pageFlaws(tab), []);
  assert.is(await tab.page.locator("input").count(), 0);

  await tab.page.getByRole("link", { name: "Continue with HTTPS" }).click();
  await tab.page.getByRole("button", { name: "Advanced" }).click();
  await tab.page.locator("#proceed-link").click();
}

/** Calls the solar meter a consumption meter, reverses it, and then corrects the role. */
async function mistakeRole(tab: Tab): Promise<void> {
  const { role, roles, roleQuestions, turn, turnBack, generates } = en.meters;
  await tab.sees(generates);
  await tab.choose(role, roles.consumption);
  await tab.sees(roleQuestions.consumption.text);
  assert.not.match(await textOf(tab), turn);
  await tab.does(roleQuestions.consumption.confirm, turn);
  await tab.sees(turnBack);
  await tab.choose(role, roles.generation);
  await tab.sees(generates);
}

test.run();
