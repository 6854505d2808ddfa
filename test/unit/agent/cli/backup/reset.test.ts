/** `edso reset`: what it deletes, whom it asks, and when it refuses. */

import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { existingStore } from "../../../../../agent/adapters/store/existingStore.ts";
import type { LocalApi } from "../../../../../agent/api/endpoints.ts";
import type { LedgerReader } from "../../../../../agent/app/dependencies.ts";
import { AgentError } from "../../../../../agent/core/errors.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { type CliOverrides, edso, writeConfig } from "../../../../support/commands/cliWorld.ts";

/** The files that a gateway has after some months. */
const MADE = [
  "genesis.cbor",
  "votes.journal",
  "votes.journal.damaged",
  "outbox.journal",
  "actuators.json",
  "mqtt-sensors.json",
  "mqtt-totals.json",
  "meter-series.json",
  "counter-checks.json",
  "meter-records.json",
  "mismatch-reports.cbor",
  "recovery.cbor",
  "upload-choices.cbor",
  "upload-notices.cbor",
  "baselines.cbor",
  "changes.cbor",
  "notified.json",
  "addresses.cbor",
  "dht-nodes.json",
  "prices.queue",
  "clock-set",
  "bill.yaml",
];
const FOLDERS = ["keys", "ledger", "ledger.damaged-1766174400000", "frames", "profile", "definitions"];
const failing = (code: string) => () => Promise.reject(new AgentError(code));
const ABSENT: CliOverrides = { openLedger: failing("LEDGER_MISSING") };

const test = suite("edso reset");

async function withGateway(use: (data: string) => Promise<void>): Promise<void> {
  await withTemporaryDirectory(async (data) => {
    await writeConfig(data);
    for (const name of FOLDERS) await mkdir(join(data, name));
    for (const name of [...MADE, "keys/ledger.key", "notes.txt"]) await writeFile(join(data, name), "x");
    await use(data);
  });
}

test("deletes all that edso made once the gateway's name is typed, and nothing else", async () => {
  await withGateway(async (data) => {
    const run = await edso(["reset", "--data", data], { ...ABSENT, answers: ["dep1"] });
    assert.equal([run.exit, run.error], [0, ""]);
    for (const name of [...MADE, ...FOLDERS, "edso.yaml"]) assert.match(run.out, `  ${join(data, name)}\n`);
    assert.match(run.out, "kept, because edso did not create them: notes.txt");
    assert.match(run.out, `edso backup --full --data ${data} --out FILE`);
    assert.equal(await readdir(data), ["notes.txt"]);
  });
});

test("keeps the certificate whose fingerprint is on the label, and no other file of the owner", async () => {
  await withGateway(async (data) => {
    await mkdir(join(data, "owner"));
    for (const name of ["gateway.pem", "certificate.pem", "choices.json"])
      await writeFile(join(data, "owner", name), name);

    const run = await edso(["reset", "--data", data, "--yes"], ABSENT);
    assert.match(run.out, "kept, because edso did not create them: notes.txt\n");
    assert.equal((await readdir(data, { recursive: true })).sort(), [
      "notes.txt",
      "owner",
      "owner/gateway.pem",
    ]);
  });
});

for (const name of ["accounts", "community"])
  test(`warns before it asks whether to delete ${name}/`, async () => {
    await withGateway(async (data) => {
      await mkdir(join(data, name));
      const run = await edso(["reset", "--data", data], { ...ABSENT, answers: ["no"] });
      assert.match(run.error, /warning: this gateway has accounts.*RESET_UNCONFIRMED/s);
    });
  });

test("resets a gateway that never had a ledger, without creating one", async () => {
  await withTemporaryDirectory(async (data) => {
    await writeConfig(data);
    await mkdir(join(data, "keys"));
    const refusal = await existingStore(join(data, "ledger")).then(
      (store) => store.close(),
      (error) => error,
    );
    assert.equal([refusal?.code, existsSync(join(data, "ledger"))], ["LEDGER_MISSING", false]);
    const run = await edso(["reset", "--data", data, "--yes"], { openLedger: () => Promise.reject(refusal) });
    assert.equal([run.exit, await readdir(data)], [0, []]);
  });
});

test("deletes nothing without the name or --yes", async () => {
  await withGateway(async (data) => {
    const before = await readdir(data);
    for (const answers of ["", ["yes"], ["dep2"]] as const) {
      const run = await edso(["reset", "--data", data], { ...ABSENT, answers });
      assert.is(run.exit, 64);
      assert.match(run.error, "code: RESET_UNCONFIRMED");
      assert.equal(await readdir(data), before);
    }
    const run = await edso(["reset", "--data", data, "--yes"], ABSENT);
    assert.equal([run.exit, await readdir(data)], [0, ["notes.txt"]]);
  });
});

test("refuses while the agent runs, and keeps it from starting until the keys are gone", async () => {
  await withGateway(async (data) => {
    const locked = await edso(["reset", "--data", data, "--yes"], { openLedger: failing("STORE_LOCKED") });
    assert.is(locked.exit, 75);
    assert.ok(existsSync(join(data, "keys/ledger.key")));
    const atClose: boolean[] = [];
    const close = async () =>
      void atClose.push(existsSync(join(data, "keys")), existsSync(join(data, "ledger")));
    const run = await edso(["reset", "--data", data, "--yes"], {
      openLedger: async () => ({ close }) as LedgerReader,
    });
    assert.equal([run.exit, atClose], [0, [false, true]]);
  });
});

test("refuses while an agent answers, whatever the state of its ledger", async () => {
  await withGateway(async (data) => {
    for (const status of [async () => ({}), failing("API_MALFORMED")]) {
      const run = await edso(["reset", "--data", data, "--yes"], {
        openLedger: failing("STORE_DAMAGED"),
        agentClient: () => ({ status }) as unknown as LocalApi,
      });
      assert.is(run.exit, 75);
      assert.match(run.error, "code: RESET_AGENT_RUNS");
      assert.ok(existsSync(join(data, "keys/ledger.key")));
    }
  });
});

test("a damaged ledger does not prevent a reset, but a failing disk does", async () => {
  await withGateway(async (data) => {
    const failed = await edso(["reset", "--data", data, "--yes"], { openLedger: failing("STORE_READ") });
    assert.equal([failed.exit, existsSync(join(data, "keys"))], [74, true]);
    const run = await edso(["reset", "--data", data, "--yes"], { openLedger: failing("STORE_DAMAGED") });
    assert.is(run.exit, 0);
  });
});

test("deletes every file that the reference of the data directory lists, except a site's admin keys", async () => {
  const page = await readFile(
    join(import.meta.dirname, "../../../../../docs/reference/data-directory.md"),
    "utf8",
  );
  const listed = (page.match(/^\| `[^|]+/gm) ?? []).flatMap(
    (cell) => cell.match(/(?<=`)[\w.-]+(?=[/`])/g) ?? [],
  );
  assert.ok(listed.length > 30);
  await withTemporaryDirectory(async (data) => {
    await writeConfig(data);
    for (const name of listed) await writeFile(join(data, name), "x");
    await edso(["reset", "--data", data, "--yes"], ABSENT);
    assert.equal(await readdir(data), ["grid-admin"]);
  });
});

test("deletes nothing while the gateway has the only copy of the admin key", async () => {
  await withGateway(async (data) => {
    await writeFile(join(data, "grid-admin.sealed"), "x");
    const before = await readdir(data);
    const run = await edso(["reset", "--data", data, "--yes"], ABSENT);
    assert.match(run.error, "code: RESET_KEY_UNSAVED");
    assert.equal(await readdir(data), before);
  });
});

test.run();
