/** Follows the guides for a site's manager on a running site with two flats and simulated meters. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { parse, stringify } from "yaml";
import { LocalTime } from "../../../agent/input/localTime.ts";
import { startHouse } from "../../rigs/site/simulatedHouse.ts";
import { outputWith, withGuideShell } from "../../support/guides/guideShell.ts";
import { guideText } from "../../support/guides/guideSteps.ts";

const DISCONNECTION = "docs/guides/building.md#disconnect-tenants-without-credit";
const INTERVAL_SECONDS = 2;
const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
/** The time zone of the site's prices. */
const time = new LocalTime("Europe/Berlin");

const minuteAt = (atMs: number) => time.textOf(atMs).slice(0, "2027-01-01 00:00".length);
const dayIn = (days: number) => minuteAt(Date.now() + days * DAY_MS).slice(0, "2027-01-01".length);

/** Returns a policy with the terms that the guide on disconnection shows. */
function policyText(): string {
  return stringify({
    microgrid: "elm-house",
    version: 1,
    timeZone: time.zone,
    currency: "EUR",
    supplierPaidBy: "street",
    from: dayIn(-1),
    to: dayIn(2),
    intervalSeconds: INTERVAL_SECONDS,
    tariff: [{ from: "00:00", trade: 0.22, supplierSells: 0.32, supplierBuys: 0.08 }],
    floor: 0,
    cap: 1,
    fee: 0,
    carbonRate: 0,
    ...parse(/```yaml\n(.*?) *```/s.exec(guideText(DISCONNECTION))?.[1] ?? ""),
  });
}

test("a site's manager records tenants and payments, issues bills, and approves a disconnection", async () => {
  const house = await startHouse({ flats: 2, lines: 2, timeLapse: 10, isInstant: true });
  await withGuideShell(async (shell) => {
    shell.env.TZ = time.zone;
    await writeFile(join(shell.directory, "prices.yaml"), policyText());
    await writeFile(join(shell.directory, "flats.csv"), house.list);
    const lines = house.lines.map(({ path }) => `--line ${path}`).join(" ");
    await shell.run(`edso site init --name elm-house --data site ${lines} \
        --policy prices.yaml --interval-seconds ${INTERVAL_SECONDS}
      edso site import flats.csv --data site --yes`);
    const agent = shell.start("edso start --no-page --data site");
    assert.match(await outputWith(["block.committed"], agent), "block.committed");
    await shell.until("edso site accounts --data site", /vacant: flat-1/);

    shell.gateway = "site";
    const answers = () => "y\n";
    const here = (text: string) => text.replaceAll("/tmp/", "./");
    /** Waits until a block contains the last transaction that a guide has signed. */
    const untilSettled = () => {
      const last = [...shell.printed.matchAll(/\(transaction (\d+)\)/g)].at(-1)?.[1];
      return shell.until("edso dso --data site", new RegExp(`is number ${Number(last) + 1}\\b`));
    };
    const yesterday = dayIn(-1);
    const today = dayIn(0);

    await shell.follow("docs/guides/accounts-commands.md#manage-tenants", {
      adapt: (text) =>
        here(text)
          .replace("2027-07-01", yesterday)
          .replace("2027-07-31", today)
          .replace("2028-03-31", dayIn(30)),
      answers,
      before: (text) => text.includes("--cashier-keys") && untilSettled(),
    });

    // The tenant was paid out, so the next energy that is charged causes a warning.
    await shell.until("edso site disconnections --data site", /flat-1.*warned/);
    // A billing period must end on a whole minute.
    const endMs = Math.ceil(Date.now() / MINUTE_MS) * MINUTE_MS;
    await sleep(Math.max(0, endMs - Date.now()));
    const from = yesterday;
    const to = `"${minuteAt(endMs)}"`;
    await shell.until(`edso bill 0031 --draft --from ${from} --to ${to} --data site`, /0031/);
    await shell.follow("docs/guides/accounts-commands.md#configure-the-bills,issue-a-sites-bills", {
      adapt: (text) =>
        here(text)
          .replace("--from 2027-01-01 --to 2028-01-01", `--from ${from} --to ${to}`)
          .replace("/var/lib/edso/", "site/"),
      answers,
    });
    await shell.run("ls bills/0031-bill-*.html bills/0031-bill-*.csv bills/0031-bill-*.json bills/all.csv");

    await shell.follow(DISCONNECTION, {
      answers,
      before: (text) => text.includes("--lift") && untilSettled(),
    });
    await untilSettled();
  }).finally(house.stop);
});

test.run();
