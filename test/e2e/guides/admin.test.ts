/** Follows the GridAdmin's guides on a street from `edso street create`, and on one with an older protocol version. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { NEWEST_PROTOCOL_VERSION } from "../../../agent/core/membership/contracts.ts";
import { type GuideShell, withSteppedShell } from "../../support/guides/guideShell.ts";
import { lowerProtocolVersion } from "../../support/streets/olderGenesis.ts";

const PASSPHRASE = "kettle orbit velvet sandal\n";
const CONFIRMED = `${PASSPHRASE}y\n`;
const DAY_MS = 86_400_000;
const HOME = "--street oak-road --area feeder-1 --rating-watts 50000";

/** Stand-ins that run the gateway's commands locally, with `gateway-home` as the installer's folder there. */
const REMOTE_SHIMS = {
  ssh: 'if [ "$1" = -t ]; then shift; fi; shift; cd gateway-home; USER=$(id -un) exec sh -c "$*"',
  scp: 'exec cp $(echo "$*" | sed "s#[^ ]*:#gateway-home/#")',
};

const dayIn = ({ clock }: GuideShell, days: number) =>
  new Date(clock.nowMs() + days * DAY_MS).toISOString().slice(0, 10);

function onGateway(text: string): string {
  return text.replaceAll("/tmp/", "gateway-tmp/").replaceAll(" -o edso ", " ");
}

/** Replaces a guide's example of `--sequence` with the number that the reader would look up. */
async function withNextSequence(shell: GuideShell, text: string): Promise<string> {
  if (!text.includes("--sequence")) return text;
  const { nextAdminSequence } = JSON.parse(await shell.run("edso dso --json"));
  return text.replace(/--sequence \d+/, `--sequence ${nextAdminSequence}`);
}

async function prepareGateway(shell: GuideShell): Promise<void> {
  for (const [name, script] of Object.entries(REMOTE_SHIMS))
    await writeFile(join(shell.directory, ".bin", name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  // The street makes blocks without readings, so no meter has to answer.
  await shell.run(`mkdir gateway-tmp gateway-home && ln -s ../gateway-tmp gateway-home/
    edso init --name oak-1 ${HOME} --data gateway --line "$PWD/no-line" \
      --meter generation:eastron-sdm120:1:101:biogas --meter grid:eastron-sdm630:2:102 \
      --meter generation:eastron-sdm120:3:103:battery --address /ip4/127.0.0.1/tcp/4001`);
}

async function startGateway(shell: GuideShell): Promise<void> {
  shell.gateway = "gateway";
  await shell.startGateway("gateway", "--no-page");
  await shell.nextBlock();
  assert.is(await shell.nextBlock(), 1);
}

test("a street from `edso street create` gets prices, payments and grid instructions", () =>
  withSteppedShell(async (shell) => {
    await prepareGateway(shell);
    await shell.run(
      `edso street create --street oak-road --alone --mode grid-tied --data gateway \
        --admin-key oak-road-key.edso`,
      PASSPHRASE,
    );
    await startGateway(shell);
    const until = (command: string, wanted: RegExp) =>
      shell.stepUntil(`edso ${command} --data gateway`, wanted);

    await shell.run("edso admin unseal oak-road-key.edso --out grid-admin", PASSPHRASE);
    await shell.follow("docs/guides/keys.md#sign-with-a-command,sign-offline", {
      adapt: (text) => withNextSequence(shell, onGateway(text)),
      answers: () => CONFIRMED,
    });
    await shell.follow("docs/guides/prices.md#change-the-prices-with-a-command", {
      adapt: (text) => text.replace("2027-02-01", dayIn(shell, 4)),
      answers: () => CONFIRMED,
      before: (text) => text.includes("weekend") && until("tariff show", /policy 1, in force/),
    });
    assert.match(shell.printed, "in EUR/kWh: trade 0.20, supplier sells 0.32, supplier buys 0.08");
    await shell.follow("docs/guides/prices.md#sign-a-policy-file,use-a-separate-regulator,use-an-auction", {
      adapt: (text) =>
        withNextSequence(
          shell,
          onGateway(text).replace("2027-03-01", dayIn(shell, 5)).replace("2030-01-01", dayIn(shell, 400)),
        ),
      answers: () => CONFIRMED,
      before: (text) => text.includes("bid list") && until("bid list", /sell/),
    });
    await shell.follow("docs/guides/accounts-commands.md#issue-a-streets-bills", {
      adapt: (text) =>
        // This street has no settled month, so test/integration/accounts/street.test.ts runs these commands.
        onGateway(/edso (bill|pay) /.test(text) ? "true" : text)
          .replace("2027-01", `${dayIn(shell, 0).slice(0, 7)} --time-zone UTC`)
          .replace("--reverses 4", `--reverses ${shell.printed.match(/\d+(?= of the GridAdmin)/g)?.at(-1)}`),
      answers: () => CONFIRMED,
    });
    await shell.follow("docs/guides/recovery.md#hand-over-the-streets-accounts", { answers: () => "y\n" });
    await shell.follow(
      "docs/guides/batteries.md#grid-instructions,offer-a-device-by-hand,buy-only-from-certain-sources",
      {
        adapt: (text) =>
          onGateway(text).replaceAll("2027-01-04", dayIn(shell, 2)).replace("2027-04-01", dayIn(shell, 3)),
        answers: () => CONFIRMED,
        before: async (text) => {
          if (text.includes("admin instruction")) await shell.run("cp supply.cbor gateway-tmp/");
          if (text.includes("offer withdraw")) await until("grid", /biogas/);
          if (text.includes("restriction withdraw")) await until("grid", /Source restrictions/);
        },
      },
    );
  }));

test("a street upgrades its protocol version and replaces both keys", () =>
  withSteppedShell(async (shell) => {
    await prepareGateway(shell);
    await shell.run(
      `edso admin genesis gateway/enrolment.cbor --out genesis.cbor --admin-keys grid-admin --street oak-road \
        --mode grid-tied
      edso admin seal grid-admin --out gateway/admin.key`,
      PASSPHRASE,
    );
    await lowerProtocolVersion(`${shell.directory}/genesis.cbor`, `${shell.directory}/grid-admin`, 4);
    await shell.run("cp genesis.cbor gateway/");
    await startGateway(shell);
    await shell.follow("docs/guides/maintenance.md#upgrade-the-protocol-version", {
      adapt: onGateway,
      answers: () => CONFIRMED,
      before: (text) =>
        text.includes("edso status") &&
        shell.stepUntil(
          "edso street-info --json --data gateway",
          new RegExp(`"inForce":{"edition":${NEWEST_PROTOCOL_VERSION}`),
        ),
    });
    await shell.follow("docs/guides/keys.md#create-the-words", {
      adapt: onGateway,
      answers: () => CONFIRMED,
    });
    const untilApplied = () => shell.stepUntil("edso changes --data gateway", /^(?!.*waiting)/s);
    await untilApplied();

    // The reader has the words on paper, and this test needs them too.
    const shown = await shell.run("edso admin spare-key --admin-keys grid-admin --data gateway", "y\n");
    await untilApplied();
    await shell.follow("docs/guides/keys.md#use-the-words", {
      adapt: onGateway,
      answers: () => `${shown.match(/^ +\d+\. .*$/gm)!.join("\n")}\n${CONFIRMED}`,
    });
    await untilApplied();
    await shell.run(
      "edso admin issue --to oak-1 --amount 1 --admin-key gateway/new-admin.key --data gateway",
      CONFIRMED,
    );
  }));

test.run();
