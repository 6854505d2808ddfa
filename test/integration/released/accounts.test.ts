/** The bills, SEPA files, imports, backups and waiting transactions that release 0.2.0 stored keep their meaning. */

import { copyFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { Bill } from "../../../agent/api/printed/bills.ts";
import { encodeTransaction } from "../../../agent/core/ledger/state/transaction.ts";
import { askSocket } from "../../released/askSocket.ts";
import { clockAt, preload, withCommands } from "../../released/commandsOn.ts";
import { replayLedger } from "../../released/formats/storedLedger.ts";
import { hex } from "../../released/formats/vector.ts";
import { notHeld } from "../../released/heldAnswer.ts";
import { recorded, withUnpacked } from "../../released/recordedFiles.ts";
import { type StoredGateway, startGateways, stopGateways } from "../../released/storedGateway.ts";
import { unpackStreet } from "../../released/storedStreet.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { buildProgram, edso, PROGRAM } from "../../support/processes/demoProcess.ts";
import { EdsoProcess } from "../../support/processes/edsoProcess.ts";

/** The release's `--json` outputs by command line, in which `DATA` is the data directory, and its SEPA files by name. */
type Recorded = {
  readonly answers: Readonly<Record<string, unknown>>;
  readonly sepa: Readonly<Record<string, string>>;
};

const SITE = "c8f0e240/site.tar.gz";
const SITE_HEIGHT = 13;
const RECORDED_MS = Date.parse("2026-12-01T02:30:00Z");
/** The site's next block is due two seconds after this time. */
const BEFORE_BLOCK_MS = Date.parse("2026-12-01T03:00:28Z");
const { street, household, site } =
  recorded<Record<"street" | "household" | "site", Recorded>>("c8f0e240/accounts.json");

const test = suite("the accounts of c8f0e240");

test.before(buildProgram);

test("of a street give the same answers, with its critical member and its inquiry", () =>
  withTemporaryDirectory(async (directory) => {
    const gateways = await startGateways(
      await unpackStreet("c8f0e240", directory),
      ["dep1", "dep2"],
      PROGRAM,
    );
    try {
      for (const gateway of gateways) await untilServed(gateway, "/readyz");
      await answersAsBefore(gateways[0]!.directory, street);
      await answersAsBefore(gateways[1]!.directory, household);
    } finally {
      await stopGateways(gateways);
    }
  }));

test("of a site give the same answers", () =>
  withUnpacked(SITE, (directory) => answersAsBefore(join(directory, "site"), site)));

test("of a site give the same answers when they are restored from the full backup", () =>
  withUnpacked(SITE, async (directory) => {
    const data = await restore(directory, "full.backup");
    copyFileSync(join(directory, "site/bank.csv"), join(data, "bank.csv"));
    await answersAsBefore(data, site);
  }));

test("have their keys and recipients in the backup without a ledger", () =>
  withUnpacked(SITE, async (directory) => {
    const data = await restore(directory, "keys.backup");
    const keys = ["ledger", "records", "transport"].map((name) => `keys/${name}.key`);
    const lists = ["tenants", "bank-details", "bank-imports", "bill-texts"].map(
      (name) => `accounts/${name}.json`,
    );
    for (const file of ["edso.yaml", "genesis.cbor", "bill.yaml", ...keys, ...lists])
      assert.is(
        readFileSync(join(data, file), "latin1"),
        readFileSync(join(directory, "site", file), "latin1"),
        file,
      );
  }));

test("have a waiting payment, which the agent puts into its next block", () =>
  withUnpacked(SITE, async (directory) => {
    const data = join(directory, "site");
    const waiting = hex(readFileSync(join(data, "accounts/waiting/7.tx")));
    await settleNextBlock(data);
    const transactions = (await replayLedger(data)).blocks
      .slice(SITE_HEIGHT)
      .flatMap(({ body }) => body.transactions);
    const found = transactions.filter(({ signed }) => hex(encodeTransaction(signed)) === waiting);
    assert.equal(
      found.map(({ refusal }) => refusal),
      [null],
    );
  }));

test.run();

function answersAsBefore(data: string, { answers, sepa }: Recorded): Promise<void> {
  return withCommands(data, clockAt(RECORDED_MS), async (command) => {
    const ask = async (line: string) => JSON.parse(await command(`${line} --json`));
    for (const [line, answer] of Object.entries(answers)) {
      const now = await ask(line);
      const corrects = answers === street.answers && line.endsWith("--correct");
      if (corrects) assertSellerCorrected(now.bills[0].bill);
      const changed = notHeld(answer, now).filter((what) => !(corrects && what.startsWith("bills[0].")));
      assert.equal(changed, [], line);
    }
    for (const [index, [name, xml]] of Object.entries(sepa).entries()) {
      await ask(`sepa files ${index + 1} --out DATA/out`);
      assert.is(readFileSync(join(data, "out", name), "utf8"), xml);
    }
  });
}

/** The release put 0.23 of VAT on a private seller's credit note, so a correction now replaces it. */
function assertSellerCorrected({ corrects, figures: { totalCents, taxes } }: Bill): void {
  assert.equal([corrects, totalCents, taxes.map(({ taxCents }) => taxCents)], [1, -146, [0]]);
}

async function restore(directory: string, backup: string): Promise<string> {
  const data = join(directory, "restored");
  const passphrase = ["--passphrase-file", join(directory, "passphrase")];
  const { code, stderr } = await edso("restore", join(directory, backup), "--data", data, ...passphrase);
  assert.is(code, 0, stderr);
  return data;
}

/** The agent's clock starts to run when the agent is ready, so that the block does not overtake a slow start. */
async function settleNextBlock(data: string): Promise<void> {
  const clock = preload(`const { now } = Date; let fromMs;
    process.on("SIGUSR2", () => { fromMs = now(); });
    Date.now = () => ${BEFORE_BLOCK_MS} + (fromMs ? now() - fromMs : 0);`);
  const gateway = new EdsoProcess(["start", "--data", data], {
    command: [process.execPath, ...clock, PROGRAM],
  });
  const agent = { process: gateway, socket: join(data, "agent.sock") };
  try {
    await untilServed(agent, "/readyz");
    gateway.child.kill("SIGUSR2");
    await untilServed(agent, `/api/v1/blocks/${SITE_HEIGHT + 1}`);
  } finally {
    await gateway.stop();
  }
}

async function untilServed(agent: Pick<StoredGateway, "process" | "socket">, path: string): Promise<void> {
  while ((await askSocket(agent.socket, path)).status !== 200) {
    assert.ok(agent.process.isRunning, "the agent runs");
    await sleep(200);
  }
}
