/** A site loses its SD card and its admin keys after 90 days and a run of bills, and continues from its second copy. */
import { cp, readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { en } from "../../agent/ui/backup/texts/en.ts";
import { freePorts } from "../support/base/freePorts.ts";
import { eventually } from "../support/base/until.ts";
import { type Action, Chromium } from "../support/browser/chromium.ts";
import { DESK } from "../support/browser/pageFlaws.ts";
import { type AgedSite, ageSite, BACKUP_CODE } from "../support/processes/agedSite.ts";
import { buildProgram } from "../support/processes/demoProcess.ts";
import { agentAt } from "../support/processes/nextBlock.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";
import { withUsbStick } from "../support/storage/usbStick.ts";
import { OWN_CODE } from "../support/web/pageWorld.ts";
import { withGatewayPage } from "../support/web/recoveryWorld.ts";

const WHAT = "a site's second copy";
const FLATS = ["flat-1", "flat-2"];
const AGENT = { height: 1, isClockSet: true, meters: [], connected: 0, others: 0 };

const test = suite(WHAT);
let browser: Chromium;
let aged: Awaited<ReturnType<typeof ageSite>>;
test.before(async () => {
  await buildProgram();
  aged = await ageSite();
  browser = await Chromium.start();
});
test.after(() => Promise.all([browser.close(), aged.remove()]));

type Run = Awaited<ReturnType<AgedSite["bill"]>>;

test("on a USB stick restores the site, and a backup stands in while the stick is missing", () =>
  aged.withSite((site) =>
    withUsbStick(32_768, async (stick) => {
      await site.edso("config set secondCopy stick");
      await site.edso(`config set stickDirectory ${stick.stickDirectory}`);
      await site.start();
      const january = await site.bill(1);
      assert.equal(january.backups, []);
      const before = await figuresOf(site);

      await site.loseCard();
      const laptop = join(site.root, "laptop");
      await cp(stick.contents, laptop, { recursive: true });
      const [folder = ""] = await readdir(laptop);
      await recover(site, [en.restore.stick, { file: join(laptop, folder) }], january, async () => {
        assert.equal(await figuresOf(site), before);
      });
      const february = await carryOn(site, january);

      stick.pullOut();
      const march = await site.bill(3);
      assert.equal([march.numbers[0], march.backups.length], [lastOf(february) + 1, 1]);
      await site.nextBlock();
      assert.is(await site.reports("BACKUP_STICK_MISSING"), "BACKUP_STICK_MISSING");
    }),
  ));

test("on a witness restores the site, but not beside the old gateway", () =>
  aged.withSite(async (site) => {
    await site.edso("config set secondCopy witness");
    await site.start();
    await addWitness(site);
    const january = await site.bill(1);
    assert.equal(january.backups, []);
    await site.nextBlock();
    await untilWitnessed(site);
    const before = await figuresOf(site);

    await site.loseCard();
    await site.edso("backup --of gateway --out ~/copy.backup --data ~/witness");
    await recover(site, [en.restore.file, { file: join(site.root, "copy.backup") }], january, async () => {
      await untilWitnessed(site);
      assert.equal(await figuresOf(site), before);

      // No block is missing yet, so the old gateway may still be running.
      assert.is(await site.reports("NEIGHBOURS_WITNESS_AWAITED"), "NEIGHBOURS_WITNESS_AWAITED");
      assert.match(await site.edso("recover alone --yes", 69), "RESTORE_NOT_ALONE");
      await site.passInterval();
      await site.passInterval();
    });
    await carryOn(site, january);
    await untilWitnessed(site);
  }));

test("is otherwise a backup with each run of bills, and an older one leads to no number that was used", () =>
  aged.withSite(async (site) => {
    await site.start();
    const january = await site.bill(1);
    const february = await site.bill(2);
    assert.equal([january.backups.length, february.backups.length], [1, 1]);

    await site.loseCard();
    await writeFile(join(site.root, "code"), BACKUP_CODE);
    await site.edso(`restore ${january.backups[0]} --passphrase-file ~/code`);
    await site.start();
    assert.match(
      await site.edso("recover alone --yes --last-bill 20260228", 64),
      "20260228 is not the number",
    );
    await site.edso(`recover alone --yes --last-bill ${lastOf(february)}`);
    assert.equal(await site.bill(1), { ...january, backups: [] });

    const again = await site.bill(2);
    assert.equal(
      again.numbers,
      february.numbers.map((_, at) => lastOf(february) + at + 1),
    );
    assert.is((await site.bill(3)).numbers[0], lastOf(again) + 1);
    await site.edso("books items");
  }));

if (hasPrograms(WHAT, "chromium", "unshare", "nsenter")) test.run();

function lastOf({ numbers }: Run): number {
  return Math.max(...numbers.map(Number));
}

/** Returns the hash of the newest block, the balances, and each flat's statement for the 90 days. */
async function figuresOf(site: AgedSite): Promise<readonly string[]> {
  const figures = [(await site.agent.status()).ledger.head, await site.edso("site accounts --json")];
  for (const point of FLATS) {
    const statement = await site.edso(
      `statement --member ${point} --summary --from 2026-01 --to 2026-04 --csv`,
    );
    assert.match(statement, /2026-01-01.*2026-03-31/s);
    figures.push(statement);
  }
  return figures;
}

async function addWitness(site: AgedSite): Promise<void> {
  const address = `/ip4/127.0.0.1/tcp/${(await freePorts(1))[0]}`;
  await site.edso(`site init --join ~/site/genesis.cbor --name witness --listen ${address} --data ~/witness`);
  await site.change("admin admit ~/witness/enrolment.cbor --guest --yes");
  await site.nextBlock();
  await site.nextBlock();
  await site.start("witness");
  await untilWitnessed(site);
}

function untilWitnessed(site: AgedSite): Promise<void> {
  return eventually("the gateway and the witness have the same blocks", async () => {
    const [own, other] = await Promise.all([
      site.agent.status(),
      agentAt(join(site.root, "witness")).status(),
    ]);
    return own.ledger.height === other.ledger.height;
  });
}

/** Restores the gateway in the wizard, and lets it continue. `meanwhile` runs while it waits for that. */
function recover(
  site: AgedSite,
  selection: Action,
  last: Run,
  meanwhile: () => Promise<void>,
): Promise<void> {
  const { restore, start, aloneOnSite: alone } = en;
  const overrides = { ports: site.ports, nowMs: site.clock.nowMs, agentState: async () => AGENT };
  return withGatewayPage(site.data, overrides, async ({ url }) => {
    const tab = await browser.open(`${url}/#${OWN_CODE}`, DESK);
    await tab.does(start.restore, selection, [restore.code, BACKUP_CODE], restore.open);
    await tab.does(restore.isOff, restore.start);
    await tab.sees(restore.doneText);
    await site.start();
    await meanwhile();

    await tab.does(alone.isAlone, alone.submit);
    await tab.sees(alone.missingBill);
    await tab.does([alone.lastBill, `${lastOf(last)}`], alone.submit);
    await eventually("the gateway votes", async () => (await site.agent.status()).participation === "voter");
    await tab.close();
  });
}

/** Reads the old bills, changes a price with the restored admin keys, and issues the next bills. */
async function carryOn(site: AgedSite, january: Run): Promise<Run> {
  assert.equal(await site.bill(1), january);
  const prices = "--currency EUR --time-zone UTC --supplier-sells 0.35 --supplier-buys 0.08 --trade 0.2345";
  await site.change(`tariff set --from 2026-04-03 ${prices} --yes`);
  assert.match(await site.edso("tariff show"), /0\.2345|23\.45/);

  const february = await site.bill(2);
  assert.equal([february.numbers[0], february.backups], [lastOf(january) + 1, []]);
  return february;
}
