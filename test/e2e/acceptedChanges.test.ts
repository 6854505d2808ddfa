/** Accepted changes in the built program, with real processes, disks and libp2p. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { ChangesView } from "../../agent/api/changes.ts";
import { submitJoinRequest } from "../../agent/app/founding/invitations/joinRequest.ts";
import { liveClock } from "../support/base/liveClock.ts";
import { QUARTER_MS } from "../support/base/quarterMs.ts";
import { until } from "../support/base/until.ts";
import { type GuideShell, outputWith, type Started, withSteppedShell } from "../support/guides/guideShell.ts";
import { stepUntil, untilConnected } from "../support/processes/nextBlock.ts";
import { lowerProtocolVersion } from "../support/streets/olderGenesis.ts";

const test = suite("accepted changes");

const PRICES = "--currency EUR --time-zone Europe/Vienna --supplier-sells 0.32 --supplier-buys 0.08";
const MAX_STEPS = 5;
const ADMIN = "--admin-keys admin --data h1";
const addressOf = (home: number) => `/ip4/127.0.0.1/tcp/${4100 + home}`;

async function createStreet(shell: GuideShell, homes: number, founders: number, protocolVersion?: number) {
  for (let home = 1; home <= homes; home += 1)
    await shell.run(`edso init --name h${home} --street lab --data h${home} --no-open-port --line $PWD/no-tty \\
      --meter consumption:eastron-sdm630:1:9000000${home} --listen ${addressOf(home)} --address ${addressOf(home)}`);
  await shell.run(`edso admin genesis h[1-${founders}]/enrolment.cbor --out genesis.cbor --admin-keys admin --street lab \\
      --mode grid-tied ${PRICES} --supplier-paid-by homes`);
  if (protocolVersion !== undefined)
    await lowerProtocolVersion(
      `${shell.directory}/genesis.cbor`,
      `${shell.directory}/admin`,
      protocolVersion,
    );
  await shell.run(`for home in h[1-${founders}]; do cp genesis.cbor $home; done`);
}

function start(shell: GuideShell, name: string): Promise<Started> {
  return shell.startGateway(name, "--no-page");
}

async function kill({ child, exit }: Started): Promise<void> {
  child.kill("SIGKILL");
  await exit;
}

async function decided(shell: GuideShell) {
  const { changes }: ChangesView = JSON.parse(
    await shell.stepUntil("edso changes --json --data h1", /^(?!.*"waiting")/),
  );
  return changes.map(({ kind, state, code }) => `${kind} ${code ?? state}`);
}

test("a payment and prices survive a restart and a power cut, and expired prices can be signed again", () =>
  withSteppedShell(async (shell) => {
    await createStreet(shell, 3, 3);
    // One of three gateways makes no block, so the changes are certain to be waiting.
    const first = await start(shell, "h1");
    await shell.run(`edso admin payment --account h2 --paid-in 31.20 --reason cash --yes ${ADMIN}
      edso tariff set --trade 0.22 --from $(date -d '3 days' +%F) --yes ${ADMIN}`);
    await shell.stop(first);
    await kill(await start(shell, "h1"));
    const one = await start(shell, "h1");
    const others = [await start(shell, "h2"), await start(shell, "h3")];
    assert.equal(await decided(shell), ["payment applied", "policy applied"]);
    await shell.stepUntil("edso accounts --data h2", /h2.*31\.20/);

    for (const other of others) await kill(other);
    // The time until a standstill begins again if the gateway handles its neighbours' last messages after a step.
    const standsStill = async () => {
      const status = await shell.run("edso status --json --data h1 || true");
      return status.includes("no-quorum");
    };
    const pass = () => shell.clock.stepTo(shell.clock.nowMs() + 2 * QUARTER_MS);
    assert.ok(await stepUntil(standsStill, pass, MAX_STEPS));
    assert.match(
      await shell.run(`edso tariff set --trade 0.21 --cancel-scheduled --yes ${ADMIN}`),
      "makes no blocks",
    );
    await kill(one);

    // The neighbours go on beyond the start of the prices, which only the absent gateway knows.
    await shell.clock.stepTo(shell.clock.nowMs() + 8 * QUARTER_MS);
    for (const name of ["h2", "h3"]) await start(shell, name);
    await shell.nextBlock();
    await start(shell, "h1");
    assert.is((await decided(shell)).at(-1), "policy POLICY_PAST");
    assert.match(await shell.run("edso status --data h1 || true"), /policy.*refused/);
    assert.match(await shell.run("edso changes --data h1"), /refused.*why:.*POLICY_PAST.*edso changes sign/s);
    assert.match(
      await shell.run(`edso changes sign --all ${ADMIN}`, "n\n", 64),
      /0\.21.*SIGNING_UNCONFIRMED/s,
    );
    await shell.run(`edso changes sign --all --yes ${ADMIN}`);
    await shell.stepUntil("edso tariff show --data h2", /0\.21 EUR/);
    assert.not.match(await shell.run("edso status --json --data h1 || true"), "CHANGE_REFUSED");
  }));

test("a payment before two invited homes join and a price change after them all survive a power cut", () =>
  withSteppedShell(async (shell) => {
    await createStreet(shell, 4, 2, 5);
    const first = await start(shell, "h1");
    await shell.run(`edso admin payment --account h1 --paid-in 5 --reason rent --yes ${ADMIN}
      for home in h3 h4; do
        edso street invite $home --address ${addressOf(1)} --out $home.txt ${ADMIN}
        edso street join --file $home.txt --data $home
      done
      edso tariff set --supplier-sells 0.34 --from $(date -d '3 days' +%F) --yes ${ADMIN}`);
    await kill(first);
    for (const name of ["h1", "h2"]) await start(shell, name);
    assert.equal(await decided(shell), [
      "payment applied",
      "roster applied",
      "roster applied",
      "policy applied",
    ]);
    assert.match(await shell.run("edso street-info --data h1"), /h3.*h4/s);
  }));

test("an invitation from the setup wizard admits a home through a relay", () =>
  withSteppedShell(async (shell) => {
    await createStreet(shell, 2, 1);
    const server = shell.start(`edso relay genesis.cbor --data relay --listen ${addressOf(0)}`);
    const relay = /\/p2p\/\w+/.exec(await outputWith(["/p2p/"], server));
    await shell.run(`echo 'relays: [${addressOf(0)}${relay}]' >> h1/edso.yaml`);
    await start(shell, "h1");
    const { code, ways } = JSON.parse(await shell.run(`edso street invite h2 --json ${ADMIN} 2> /dev/null`));
    assert.equal(ways, [addressOf(0)]);
    await Promise.all([
      submitJoinRequest(join(shell.directory, "h2"), code, [], false, liveClock),
      until("the wizard has stored its request", () =>
        existsSync(join(shell.directory, "h2/founding/join-asked")),
      ).then(() => shell.run("edso street join --from-page --data h2")),
    ]);
    assert.equal(await decided(shell), ["roster applied"]);
  }));

test("a site keeps what was submitted through its socket before an import, and reports a damaged queue", () =>
  withSteppedShell(async (shell) => {
    await shell.run(
      `edso site init --name elm --data elm --line a=$PWD/no-tty --listen ${addressOf(1)} ${PRICES}`,
    );
    // The shell does not know this gateway, so it ends no interval, and the changes stay in the queue.
    const startSite = async () => {
      const started = shell.start("edso start --no-page --data elm");
      await untilConnected([{ directory: join(shell.directory, "elm") }]);
      return started;
    };
    const first = await startSite();
    await shell.run(`edso admin payment --account supplier --paid-out 5 --reason invoice --yes --data elm --out one.tx
      edso submit one.tx --socket elm/agent.sock`);
    await kill(first);
    await shell.run(`printf 'name,meter,line,unit,serial\\nflat-1,eastron-sdm120,a,1,101\\n' > meters.csv
      edso site import meters.csv --no-compare --yes --data elm`);
    const second = await startSite();
    const info = JSON.parse(await shell.run("edso street-info --json --data elm"));
    assert.is(info.nextAdminSequence + (info.waitingAdminTransactions?.length ?? 0), 3);
    await kill(second);
    await shell.run("sed -i s/manually/manuallx/ elm/changes.cbor");
    await startSite();
    const codes = async () =>
      JSON.parse(await shell.run("edso status --json --data elm || true")).notices.map(
        ({ code }: { code: string }) => code,
      );
    assert.is(
      (await codes()).find((code: string) => code.startsWith("CHANGE")),
      "CHANGES_DAMAGED",
    );
    await shell.run("rm elm/changes.cbor.damaged");
    assert.not((await codes()).includes("CHANGES_DAMAGED"));
  }));

test.run();
