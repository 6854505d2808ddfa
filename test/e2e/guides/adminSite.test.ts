/** Follows the guides for a site's manager on a running site with two flats and simulated meters. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import { parse, stringify } from "yaml";
import { LocalTime } from "../../../agent/input/localTime.ts";
import { startHouse } from "../../rigs/site/simulatedHouse.ts";
import { type GuideShell, withSteppedShell } from "../../support/guides/guideShell.ts";
import { guideText } from "../../support/guides/guideSteps.ts";

const DISCONNECTION = "docs/guides/building.md#disconnect-tenants-without-credit";
const DAY_MS = 86_400_000;
/** The time zone of the site's prices. */
const time = new LocalTime("Europe/Berlin");

const minuteAt = (atMs: number) => time.textOf(atMs).slice(0, "2027-01-01 00:00".length);
const dayIn = ({ clock }: GuideShell, days: number) =>
  minuteAt(clock.nowMs() + days * DAY_MS).slice(0, "2027-01-01".length);

/** Returns a policy with the terms that the guide on disconnection shows. */
function policyText(shell: GuideShell): string {
  return stringify({
    microgrid: "elm-house",
    version: 1,
    timeZone: time.zone,
    currency: "EUR",
    supplierPaidBy: "street",
    from: dayIn(shell, -1),
    to: dayIn(shell, 2),
    intervalSeconds: 900,
    tariff: [{ from: "00:00", trade: 0.22, supplierSells: 0.32, supplierBuys: 0.08 }],
    floor: 0,
    cap: 1,
    fee: 0,
    carbonRate: 0,
    ...parse(/```yaml\n(.*?) *```/s.exec(guideText(DISCONNECTION))?.[1] ?? ""),
  });
}

test("a site's manager records tenants and payments, issues bills, and approves a disconnection", () =>
  withSteppedShell(async (shell) => {
    const house = await startHouse({
      flats: 2,
      lines: 2,
      isInstant: true,
      nowMs: shell.clock.lastBoundaryMs,
    });
    try {
      shell.env.TZ = time.zone;
      await writeFile(join(shell.directory, "prices.yaml"), policyText(shell));
      await writeFile(join(shell.directory, "flats.csv"), house.list);
      const lines = house.lines.map(({ path }) => `--line ${path}`).join(" ");
      await shell.run(`edso site init --name elm-house --data site ${lines} \
        --policy prices.yaml
      edso site import flats.csv --data site --yes`);
      await shell.startGateway("site", "--no-page");
      await shell.stepUntil("edso site accounts --data site", /vacant: flat-1/);

      shell.gateway = "site";
      const answers = () => "y\n";
      const here = (text: string) => text.replaceAll("/tmp/", "./");
      /** Waits until a block contains the last transaction that a guide has signed. */
      const untilSettled = () => {
        const last = [...shell.printed.matchAll(/\(transaction (\d+)\)/g)].at(-1)?.[1];
        return shell.stepUntil("edso dso --data site", new RegExp(`is number ${Number(last) + 1}\\b`));
      };
      const yesterday = dayIn(shell, -1);
      const today = dayIn(shell, 0);

      await shell.follow("docs/guides/accounts-commands.md#manage-tenants", {
        adapt: (text) =>
          here(text)
            .replace("2027-07-01", yesterday)
            .replace("2027-07-31", today)
            .replace("2028-03-31", dayIn(shell, 30)),
        answers,
        before: (text) => text.includes("--cashier-keys") && untilSettled(),
      });

      // The tenant was paid out, so the next energy that is charged causes a warning.
      await shell.stepUntil("edso site disconnections --data site", /flat-1.*warned/);
      const from = yesterday;
      const to = `"${minuteAt(shell.clock.lastBoundaryMs())}"`;
      await shell.stepUntil(`edso bill 0031 --draft --from ${from} --to ${to} --data site`, /0031/);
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
    } finally {
      await house.stop();
    }
  }));

test.run();
