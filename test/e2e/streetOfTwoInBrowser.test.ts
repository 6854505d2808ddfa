/** One of two real gateways loses its SD card, and the wizard alone brings the street back. */

import { rm, writeFile } from "node:fs/promises";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { en as t } from "../../agent/ui/backup/texts/en.ts";
import { QUARTER_MS } from "../support/base/quarterMs.ts";
import { Chromium } from "../support/browser/chromium.ts";
import { PHONE } from "../support/browser/pageFlaws.ts";
import { agentAt } from "../support/processes/nextBlock.ts";
import { type SteppedStreet, withSteppedStreet } from "../support/processes/steppedStreet.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";
import { OWN_CODE } from "../support/web/pageWorld.ts";
import { withGatewayPage } from "../support/web/recoveryWorld.ts";

const HOMES = ["oak-1", "oak-2"];
const PASSPHRASE = "copper lantern meadow river";

test("a street of two settles again after a restore in the wizard, in its first epoch", () =>
  withSteppedStreet(async (street) => {
    await writeFile(street.path("words"), `${PASSPHRASE}\n`);
    for (const name of HOMES) await street.enrol(name);
    await street.found(HOMES);
    await Promise.all(HOMES.map((name) => street.start(name)));
    await street.run("backup --out ~/old.backup --passphrase-file ~/words --data ~/oak-1");
    await street.nextBlock();
    const lost = await street.nextBlock();
    await street.end("oak-1", "SIGKILL");
    await rm(street.path("oak-1"), { recursive: true });
    await street.clock.stepTo(street.clock.lastBoundaryMs() + 2 * QUARTER_MS);

    await restoreInWizard(street);
    await street.start("oak-1");
    await street.until("oak-1", async (agent) => (await agent.status()).participation === "voter");
    assert.ok((await street.nextBlock()) > lost);
    const first = await agentAt(street.path("oak-1")).status();
    const second = await agentAt(street.path("oak-2")).status();
    assert.equal([first.ledger.head, first.participation], [second.ledger.head, "voter"]);
  }));

async function restoreInWizard(street: SteppedStreet): Promise<void> {
  const browser = await Chromium.start();
  const given = { ports: [street.lines.get("oak-1")!.path], nowMs: street.clock.nowMs };
  await withGatewayPage(street.path("oak-1"), given, async ({ url }) => {
    const tab = await browser.open(`${url}/#${OWN_CODE}`, PHONE, { locale: "en-GB" });
    await tab.does(
      t.start.restore,
      [t.restore.file, { file: street.path("old.backup") }],
      [t.restore.code, PASSPHRASE],
      t.restore.open,
      t.restore.isOff,
      t.restore.start,
    );
    await tab.sees(t.restore.doneText);
  }).finally(() => browser.close());
}

if (hasPrograms("a restore in the browser", "chromium")) test.run();
