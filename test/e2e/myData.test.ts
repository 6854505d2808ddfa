/** An owner answers requests for records on a phone. The agents behind the dashboard are real. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { until } from "../support/base/until.ts";
import { Chromium, type Tab } from "../support/browser/chromium.ts";
import { choosePassword } from "../support/browser/householdTour.ts";
import { PHONE, pageFlaws } from "../support/browser/pageFlaws.ts";
import { withCommands } from "../support/commands/recordsCommands.ts";
import { idNamed, type RecordsStreet, withRecords } from "../support/streets/recordsStreet.ts";
import { householdIn, withPage } from "../support/web/pageWorld.ts";

const test = suite("My data");
const MARKUP = `<img src=x onerror=alert(1)>${"W".repeat(80)}`;

async function answer(tab: Tab, records: RecordsStreet): Promise<void> {
  await tab.evaluate('location.hash = "#/now"');
  await tab.sees("Someone has requested access to your detailed consumption");
  await tab.evaluate('location.hash = "#/neighbours"');
  await tab.sees("served first and curtailed last: dep2");
  await tab.press("My data");
  for (const text of [
    MARKUP,
    "The Regulator has read",
    "a meter is doubted",
    "31 Dec 2025",
    "Answered on 1 Jan 2026",
  ])
    await tab.sees(text);
  assert.equal(await pageFlaws(tab), []);
  await tab.press("Grant access");
  await tab.sees("Access granted until 31 Jan 2026");
  await tab.press("Deny");
  const api = await records.api();
  await until("no request waits", () => api.access().waiting.length === 0);
  await records.pass(2);
  assert.equal(
    [(await records.read("adviser", "dep2")).length, await records.read("seller", "dep2")],
    [288, "ACCESS_NOT_GRANTED"],
  );
  while (await tab.evaluate('document.body.innerText.includes("Deny")'));
  await tab.press("Revoke access");
  await until("it is revoked", () => api.access().grants[0]?.state === "revoked");
  assert.equal([await records.read("adviser", "dep1"), tab.faults], ["ACCESS_REVOKED", []]);
}

/** The proposed key reads only the own home, and the list tells it from one that reads every home. */
async function createKeys(tab: Tab, url: string): Promise<void> {
  const statusOfBlocks = async () => {
    const authorization = `Bearer ${await tab.page.locator("[role=status] code").textContent()}`;
    return (await fetch(`${url}/api/v1/blocks/1`, { headers: { authorization } })).status;
  };
  await tab.fill("Application name", "wall display");
  await tab.press("Create API key");
  await tab.sees("Reads your home and the street’s totals");
  assert.is(await statusOfBlocks(), 403);

  await tab.fill("Application name", "audit");
  await tab.page.getByLabel("all other homes").check();
  await tab.press("Create API key");
  await tab.sees("Reads every home’s consumption and balance");
  assert.is(await statusOfBlocks(), 200);
}

test("shows who asks and who has read, and confirms, refuses and revokes", () =>
  withRecords({ gateways: 2, terms: { inquiryDays: 30 } }, (records) =>
    withCommands(records, async (run, directory) => {
      await records.verdict("dep2", records.request("adviser", { reason: MARKUP }));
      for (const name of ["seller", "regulator"]) await records.read(name, "dep2");
      await run(
        `access request ${idNamed("dep1")} --keys regulator --genesis --from yesterday --reason doubt`,
      );
      await run("admin critical dep2 --admin-keys grid-admin --yes");
      await records.pass(5);
      const household = householdIn(directory, { street: async () => records.street.context });
      const browser = await Chromium.start();
      await withPage({ directory, household }, async ({ url, ask, founding }) => {
        founding.join();
        const tab = await browser.open(url, PHONE);
        await choosePassword(tab, await household.files.newCode());
        await answer(tab, records);
        await createKeys(tab, url);
        await household.files.choose({ isOpen: true });
        assert.is((await ask("/api/v1/access")).status, 403);
      }).finally(() => browser.close());
    }),
  ));

test.run();
