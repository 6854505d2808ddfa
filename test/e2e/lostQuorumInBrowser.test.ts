/** A street of four real gateways loses two, and recovers in Chromium although its processes are killed at each step. */

import { execFileSync } from "node:child_process";
import { copyFile, readFile, writeFile } from "node:fs/promises";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { loadKeys } from "../../agent/adapters/signer/keyFiles.ts";
import { sealAdminKey } from "../../agent/app/admin/sealedAdminKey.ts";
import { en } from "../../agent/ui/admin/texts/en.ts";
import { en as enSpare } from "../../agent/ui/adminKey/spareTexts.ts";
import { enProblems } from "../../agent/ui/home/texts/enProblems.ts";
import { en as enSetup } from "../../agent/ui/texts/en.ts";
import { startPage } from "../support/browser/adminTour.ts";
import { Chromium, type Tab } from "../support/browser/chromium.ts";
import { giveAdminKey } from "../support/browser/giveAdminKey.ts";
import { PHONE, pageFlaws } from "../support/browser/pageFlaws.ts";
import { signIn } from "../support/browser/signIn.ts";
import { CHEAP_SCRYPT } from "../support/fakes/cheapScrypt.ts";
import { EdsoProcess, startGateway, TRUSTED_CLOCK } from "../support/processes/edsoProcess.ts";
import { agentAt, passBoundary, stepDuring, untilAnswering } from "../support/processes/nextBlock.ts";
import { withSteppedStreet } from "../support/processes/steppedStreet.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";
import { PASSWORD } from "../support/web/accessWorld.ts";
import { spareKeyOf } from "../support/web/spareWords.ts";

const HOMES = ["oak-1", "oak-2", "oak-3", "oak-4"];
const [ADMIN, NEIGHBOUR, LOST, KEPT] = HOMES;
const PASSPHRASE = "copper lantern meadow river";
const SPARE = spareKeyOf("spare");
const t = en.recovery;

/** Gives a test the steps of the story, on a street whose last two gateways have just been lost. */
function withLostQuorum(use) {
  return withSteppedStreet(async (street) => {
    for (const name of HOMES) await street.enrol(name);
    await street.found(HOMES);
    const key = { file: street.path("key.edso"), passphrase: PASSPHRASE };
    await writeFile(
      key.file,
      await sealAdminKey(await loadKeys(street.path("admin")), PASSPHRASE, CHEAP_SCRYPT),
    );
    await Promise.all(HOMES.map((name) => street.start(name)));
    await street.nextBlock();
    await street.run(`admin successor ${SPARE.publicKey} --yes --admin-keys ~/admin --data ~/${ADMIN}`);
    for (let block = 0; block < 2; block++) await street.nextBlock();

    for (const name of [LOST, KEPT]) await street.end(name, "SIGKILL");
    await street.until(ADMIN, async (agent) => (await agent.status()).voters.connected === 2);
    await passBoundary(street.clock, street.running);

    const browser = await Chromium.start();
    const pages = new Map();
    try {
      await use({ street, key, ...stepsOn(street, browser, pages) });
    } finally {
      await browser.close();
      await Promise.all([...pages.values()].map(({ process }) => process.stop()));
    }
  });
}

function stepsOn(street, browser, pages) {
  const open = async (home: string, screen: string): Promise<Tab> => {
    if (!pages.has(home)) {
      const started = [];
      const port = await startPage(street.path(home), started);
      pages.set(home, { port, process: started[0] });
    }
    const url = `http://127.0.0.1:${pages.get(home).port}/#/${screen}`;
    const tab = await browser.open(url, PHONE, { locale: "en-GB" });
    await signIn(tab, "password", PASSWORD);
    return tab;
  };

  /** Kills a home's agent and its web UI, and starts both again. */
  const kill = async (home: string) => {
    const { port, process } = pages.get(home);
    await Promise.all([street.end(home, "SIGKILL"), process.stop("SIGKILL")]);
    const words = ["page", "--data", street.path(home), "--port", `${port}`, "--address", "127.0.0.1"];
    const page = new EdsoProcess(words, { settings: TRUSTED_CLOCK });
    pages.set(home, { port, process: page });
    await Promise.all([street.restart(home), page.logged("page.listening")]);
  };

  /** An agent does not answer while it restarts. */
  const until = (home: string, holds) => street.until(home, (agent) => holds(agent).catch(() => false));
  const reaches = (home: string, stage: string) =>
    until(home, async (agent) => (await agent.recovery()).stage === stage);
  const entered = (home: string) => until(home, async (agent) => (await agent.status()).epoch.number === 1);
  return { open, kill, until, reaches, entered };
}

async function confirm(tab: Tab, button: string) {
  await tab.does([enSetup.change.password, PASSWORD], button);
}

async function shows(tab: Tab, text: string) {
  await tab.sees(text);
  assert.equal(await pageFlaws(tab), [], text);
}

test("two of four gateways recover their street, and neither kills nor the lost gateways fork it", () =>
  withLostQuorum(async ({ street, key, open, kill, until, reaches, entered }) => {
    const status = (home) => agentAt(street.path(home)).status();
    const before = (await status(ADMIN)).ledger;

    // Health leads to the screen. A request without a ticked home is refused, and of two ticked homes one is declared lost.
    const admin = await open(ADMIN, "health");
    await admin.does(t.title, t.review);
    await shows(admin, en.refusals.RECOVERY_TOO_FEW);
    await admin.does(t.isGone(LOST), t.isGone(KEPT), t.review);
    await admin.sees(t.lost(LOST));
    await shows(admin, t.kept(KEPT));
    await giveAdminKey(admin, key);
    await admin.press(enSetup.change.sign);
    await shows(admin, t.confirmText);
    await kill(ADMIN);

    // One confirmation survives a kill, and makes nobody renounce.
    const neighbour = await open(NEIGHBOUR, "health");
    await neighbour.sees(enProblems.recoveryWaiting.title);
    await neighbour.press(t.title);
    await neighbour.sees(t.lost(LOST));
    await confirm(neighbour, t.confirm);
    await neighbour.sees(t.homes.confirmed);
    await kill(NEIGHBOUR);
    await until(NEIGHBOUR, async (agent) => {
      const states = (await agent.recovery()).homes.map(({ state }) => state);
      return states.includes("ready") && states.includes("confirmed");
    });
    assert.is((await status(NEIGHBOUR)).participation, "voter");

    // Both gateways are killed as soon as the first has renounced.
    const renouncing = [...street.running].map((gateway) => gateway.logged("recovery.renounced"));
    await confirm(admin, t.confirm);
    await Promise.race(renouncing);
    await Promise.all([kill(ADMIN), kill(NEIGHBOUR)]);
    await reaches(ADMIN, "signable");
    await kill(ADMIN);

    // Two tabs review the same recovery. The first signs with the spare key, and the gateway is killed before anybody has it.
    const second = await open(ADMIN, "admin/recovery");
    for (const tab of [admin, second]) await tab.press(t.steps.complete);
    await shows(second, t.reviews.complete);
    await giveAdminKey(second, key);
    await admin.page.getByLabel(enSpare.signs).check();
    await admin.page.getByLabel(enSpare.words).fill(SPARE.words);
    await street.end(NEIGHBOUR, "SIGKILL");
    const installed = street.running[0].logged("recovery.installed");
    await admin.press(enSetup.change.sign);
    await installed;
    await kill(ADMIN);
    await entered(ADMIN);
    const genesis = await readFile(street.path(ADMIN, "genesis.cbor"));
    await second.press(enSetup.change.sign);
    await second.sees(en.refusals.RECOVERY_OUTDATED);

    // The neighbour fetches the genesis by itself, and is killed when it has stored it.
    await street.restart(NEIGHBOUR);
    await street.running.find(({ directory }) => directory.endsWith(NEIGHBOUR)).logged("recovery.installed");
    await kill(NEIGHBOUR);
    await entered(NEIGHBOUR);

    // The street waits ten minutes for the readings of the absent home before it settles.
    const settled = until(ADMIN, async (agent) => (await agent.status()).ledger.height > before.height);
    await stepDuring(settled, () => passBoundary(street.clock, street.running));
    await street.nextBlock();
    await shows(neighbour, t.recovered);
    const { epoch } = await status(ADMIN);
    assert.equal([epoch.recovery.proven, epoch.recovery.lost], [true, [LOST]]);

    // Both lost gateways come back. They find each other, but have no quorum for the intervals that have ended.
    const lost = startGateway(
      street.path(LOST),
      { EDSO_PAGE_PORT: "0" },
      { command: [process.execPath, street.program] },
    );
    try {
      await Promise.all([street.restart(KEPT), untilAnswering([lost])]);
      await reaches(KEPT, "offered");
      await reaches(LOST, "lost");
      await until(LOST, async (agent) => (await agent.status()).voters.connected === 2);
      for (const home of [LOST, KEPT]) assert.equal((await status(home)).ledger.head, before.head);

      // The home that was not declared lost joins only when its household says so.
      const kept = await open(KEPT, "admin/recovery");
      await shows(kept, t.joinText);
      await confirm(kept, t.join);
      await entered(KEPT);
      await street.nextBlock();
      const left = await status(LOST);
      assert.equal([left.epoch.number, left.ledger.head], [0, before.head]);
    } finally {
      await lost.stop();
    }

    const { head } = (await status(ADMIN)).ledger;
    for (const home of [ADMIN, NEIGHBOUR, KEPT]) {
      assert.is((await status(home)).ledger.head, head);
      assert.is((await agentAt(street.path(home)).block(before.height)).blockHash, before.head);
      assert.equal(await agentAt(street.path(home)).evidence(), []);
      assert.equal(await readFile(street.path(home, "genesis.cbor")), genesis);
      assert.match(await street.run(`ledger verify --data ~/${home}`), "ledger is valid");
    }
    await refusesSecondRecovery(street);
  }));

/** Somebody tries with commands to continue the former epoch on the gateway that was declared lost. */
async function refusesSecondRecovery(street): Promise<void> {
  const renounce = `recover renounce --data ~/${LOST} --out ~/report`;
  assert.match(await street.run(renounce, 65), "RECOVERY_SECOND");
  const notes = await readFile(street.path(LOST, "recovery.cbor"));
  await street.run(`${renounce} --force`);
  const exported = ["ledger", "export", "--format", "cbor", "--data", street.path(LOST)];
  await writeFile(street.path("blocks"), execFileSync(process.execPath, [street.program, ...exported]));

  // The gateway on which the browser signed has a record, and another computer has none.
  const recover = `admin recover ~/report --blocks ~/blocks --admin-keys ~/admin --force --out ~/second.cbor`;
  await copyFile(street.path("genesis.cbor"), street.path(ADMIN, "former.cbor"));
  assert.match(await street.run(`${recover} --genesis ~/${ADMIN}/former.cbor`, 65), "RECOVERY_SECOND");
  await street.run(`${recover} --genesis ~/genesis.cbor`);

  // The gateway has learnt of the first recovery again since it reported.
  await writeFile(street.path(LOST, "recovery.cbor"), notes);
  await copyFile(street.path("second.cbor"), street.path(LOST, "genesis.cbor"));
  assert.match(await street.run(`start --data ~/${LOST}`, 78), "EPOCH_OTHER_GENESIS");
}

if (hasPrograms("a lost quorum in the browser", "chromium")) test.run();
