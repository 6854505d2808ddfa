/** Follows the operator's guides in one street of four gateways, from routine checks to a lost quorum. */

import { hostname } from "node:os";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { storedBackupCode } from "../../../agent/app/backup/backupCodeFile.ts";
import { type House, startHouse } from "../../rigs/site/simulatedHouse.ts";
import { QUARTER_MS } from "../../support/base/quarterMs.ts";
import { eventually } from "../../support/base/until.ts";
import { waitLongerForMeters } from "../../support/devices/steppedMeters.ts";
import {
  type GuideShell,
  outputWith,
  type Reader,
  type Started,
  withSteppedShell,
} from "../../support/guides/guideShell.ts";
import { agentAt } from "../../support/processes/nextBlock.ts";

const HOMES = [1, 2, 3, 4];
const PASSPHRASE = "plum tractor velvet harbour\n";
const VOTER = /role +voter/;
/** The simulated house starts with a main meter and a solar meter, which the street does not use. */
const UNUSED_METERS = 2;

/** The street of the guides' examples. The reader is logged in to oak-1. */
class OakRoad {
  readonly #shell: GuideShell;
  readonly #house: House;
  readonly #agents = new Map<number, Started>();

  constructor(shell: GuideShell, house: House) {
    this.#shell = shell;
    this.#house = house;
  }

  async create(): Promise<void> {
    for (const home of HOMES) {
      const serial = this.#house.meters[home - 1 + UNUSED_METERS]?.serial;
      await this.#shell.run(`edso init --name oak-${home} --street oak-road --data oak-${home} \
        --line ${this.#port(home)} --meter consumption:eastron-sdm120:1:${serial} ${networkFlags(home)}`);
      await waitLongerForMeters(join(this.#shell.directory, `oak-${home}`));
    }
    await this.#shell.run(`edso admin genesis oak-?/enrolment.cbor --street oak-road --mode grid-tied \
        --admin-keys grid-admin --out genesis.cbor
      for home in oak-?; do cp genesis.cbor $home; done`);
    this.#shell.gateway = "oak-1";
    await this.start(...HOMES);
    await this.#shell.stepUntil("edso status --verbose", /interval \d+ settled[\s\S]*4 of 4 gateways/);
  }

  async start(...homes: readonly number[]): Promise<void> {
    const start = async (home: number) =>
      this.#agents.set(home, await this.#shell.startGateway(`oak-${home}`, "--no-page"));
    await Promise.all(homes.map(start));
  }

  async stop(...homes: readonly number[]): Promise<void> {
    for (const home of homes) await this.#shell.stop(this.#agents.get(home)!);
  }

  /** Returns a reader whose paths and addresses are those of this street. */
  reader(reader: Reader = {}): Reader {
    const adapt = (text: string) =>
      text
        .replace(/\/tmp\/|\/mnt\/usb\//g, "./")
        .replaceAll("oak-1.local:80", `${hostname().split(".")[0]}.local:8080`)
        .replace(":192.168.1.21", ":127.0.0.1")
        .replace("/dev/ttyUSB0", this.#port(3))
        .replace("--address /ip4/192.168.1.23/tcp/4001", networkFlags(3));
    return { ...reader, adapt };
  }

  #port(home: number): string {
    return this.#house.lines[home - 1 + UNUSED_METERS]!.path;
  }
}

test("the operator's guides work as written", () =>
  withSteppedShell(async (shell) => {
    const lines = HOMES.length + UNUSED_METERS;
    const house = await startHouse({
      flats: HOMES.length,
      lines,
      isInstant: true,
      nowMs: shell.clock.lastBoundaryMs,
    });
    try {
      const street = new OakRoad(shell, house);
      await street.create();
      await shell.follow("docs/guides/maintenance.md#update-the-gateways");
      await monitor(shell, street);
      await replaceGateway(shell, street);
      await troubleshoot(shell, street);
      await recoverQuorum(shell, street);
      await replaceKeys(shell, street);
      await clearGateway(shell, street);
    } finally {
      await house.stop();
    }
  }));

test.run();

function networkFlags(home: number): string {
  const address = `/ip4/10.99.0.1/tcp/400${home}`;
  return `--listen ${address} --address ${address}`;
}

async function monitor(shell: GuideShell, street: OakRoad): Promise<void> {
  const webUi = shell.start("edso page --data oak-1 --port 8080");
  await outputWith(["page.listening"], webUi);
  await shell.follow("docs/guides/maintenance.md#monitor-gateways-with-prometheus", street.reader());
  await shell.stop(webUi);
}

async function replaceGateway(shell: GuideShell, street: OakRoad): Promise<void> {
  const directory = join(shell.directory, "oak-1");
  const code = storedBackupCode(directory)!;
  const before = async (text: string) => {
    if (text.includes("--of oak-1")) {
      await eventually(
        "a neighbour holds the backup",
        async () => (await agentAt(directory).ownCopy()).state === "held",
      );
      await street.stop(1);
      shell.gateway = "oak-2";
    }
    if (text.includes("edso restore")) {
      shell.gateway = "oak-1";
      await shell.run("rm -r oak-1");
    }
    if (text.includes("systemctl restart")) await street.start(1);
    if (text.includes("edso status")) await shell.stepUntil("edso status", VOTER);
  };
  const reader = street.reader({
    before,
    answers: (text) => (text.includes("edso restore") ? `${code}\n` : PASSPHRASE),
  });
  await shell.follow("docs/guides/backup.md#make-a-backup,replace-a-gateway", reader);
}

/** Leaves the street without a quorum, with oak-3 and oak-4 stopped. */
async function troubleshoot(shell: GuideShell, street: OakRoad): Promise<void> {
  await shell.stepUntil("edso doctor", /read \d+ s ago[\s\S]*4 of 4 gateways[\s\S]*settling/);
  const before = async (text: string) => {
    if (!text.includes("edso peers")) return;
    await street.stop(3, 4);
    await shell.clock.stepTo(shell.clock.nowMs() + 4 * QUARTER_MS);
    await shell.until("edso status --verbose", /settled: 2 of 4 gateways online[\s\S]*LEDGER_STANDS/);
  };
  const reader = street.reader({ before, answers: () => "y\n" });
  await shell.follow(
    "docs/guides/troubleshooting.md#first-checks,nothing-is-settled,a-household-questions-its-statement,ask-for-help",
    reader,
  );
}

/** The reader works on oak-1, and this function does the same steps on oak-2. */
async function recoverQuorum(shell: GuideShell, street: OakRoad): Promise<void> {
  const before = async (text: string) => {
    if (text.includes("systemctl stop")) {
      await shell.run(
        "edso admin payment --account oak-2 --paid-in 31.20 --reason cash --yes --admin-keys grid-admin",
      );
      await street.stop(1, 2);
      await shell.run("edso recover renounce --data oak-2 --out oak-2.report");
    }
    if (text.includes("edso admin recover")) await exportLongestChain(shell);
    if (text.includes("systemctl restart")) {
      await shell.run("cp next.cbor oak-2/genesis.cbor; cp next.cbor genesis.cbor");
      await street.start(1, 2);
      await shell.stepUntil("edso status", VOTER);
    }
  };
  await shell.run("edso admin seal grid-admin --out oak-road-key.edso", PASSPHRASE);
  await shell.follow(
    "docs/guides/recovery.md#recover-with-commands",
    street.reader({ before, answers: () => PASSPHRASE }),
  );
  assert.match(shell.printed, /waiting +31\.2.* oak-2/);
  const signed = await shell.run("edso changes sign --all --yes --admin-keys grid-admin");
  await shell.stepUntil(
    "edso changes",
    new RegExp(`${/(\w{8}) {2}(waiting|applied)/.exec(signed)?.[1]} {2}applied`),
  );
  assert.is(JSON.parse(await shell.run("edso changes --json")).changes.at(-2).code, "CHANGE_EPOCH_ENDED");
}

/** oak-2 may have stored one block more than oak-1. Its export is then the larger one. */
async function exportLongestChain(shell: GuideShell): Promise<void> {
  await shell.run(`edso ledger export --format cbor --short --data oak-2 > other.cbor
    if [ $(wc -c < other.cbor) -gt $(wc -c < blocks.cbor) ]; then mv other.cbor blocks.cbor; fi`);
}

async function replaceKeys(shell: GuideShell, street: OakRoad): Promise<void> {
  await shell.run("cp oak-road-key.edso oak-1/admin.key");
  const before = async (text: string) => {
    if (text.includes("edso admin rekey")) await shell.run("cp oak-3-new/enrolment.cbor .");
    if (text.includes("edso status")) await shell.stepUntil(text, VOTER);
  };
  const answers = () => `${PASSPHRASE}y\n`;
  await shell.follow(
    "docs/guides/backup.md#replace-a-gateway-without-a-backup",
    street.reader({ before, answers }),
  );
}

async function clearGateway(shell: GuideShell, street: OakRoad): Promise<void> {
  const before = (text: string) => text.includes("edso reset") && street.stop(1);
  await shell.follow(
    "docs/guides/moves.md#reset-with-a-command",
    street.reader({ before, answers: () => "oak-1\n" }),
  );
}
