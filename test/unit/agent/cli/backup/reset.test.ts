/** `edso reset`: what it deletes, whom it asks, and when it refuses. */

import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, rmdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { countPending, openOutbox } from "../../../../../agent/adapters/journal/fileOutbox.ts";
import { existingStore } from "../../../../../agent/adapters/store/existingStore.ts";
import type { LocalApi } from "../../../../../agent/api/endpoints.ts";
import type { LedgerReader } from "../../../../../agent/app/dependencies.ts";
import { requestReset } from "../../../../../agent/config/stored/resetRequestFile.ts";
import { encode } from "../../../../../agent/core/codec.ts";
import { AgentError } from "../../../../../agent/core/errors.ts";
import { cborEnrolment } from "../../../../../agent/core/membership/enrolment.ts";
import { encodeGenesis } from "../../../../../agent/core/membership/genesis.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { stopped } from "../../../../support/commands/cliStreet.ts";
import { type CliOverrides, edso, writeConfig } from "../../../../support/commands/cliWorld.ts";
import {
  ChainBuilder,
  memberNamed,
  testContext,
  testEnrolment,
  testGenesis,
} from "../../../../support/ledger/chainBuilder.ts";
import { diskOf, settleWith } from "../../../../support/ledger/changedChain.ts";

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
  "undated-samples",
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

/** Writes a gateway of a street that dep5 has left, and that dep4 is about to leave. */
async function writeStoppedGateway(data: string, name: string, unsent: number): Promise<CliOverrides> {
  const members = [1, 2, 3, 4, 5].map((number) => testEnrolment(`dep${number}`));
  const chain = new ChainBuilder(testContext(5));
  const revoke = (who: string) => ({ kind: "revoke", member: memberNamed(chain.context, who).id }) as const;
  const kept = settleWith(chain, 5, [
    { at: 1, change: revoke("dep5") },
    { at: 5, change: revoke("dep4") },
  ]);

  await writeConfig(data);
  await mkdir(join(data, "keys"));
  await writeFile(join(data, "genesis.cbor"), encodeGenesis(testGenesis(members)));
  await writeFile(join(data, "enrolment.cbor"), encode(cborEnrolment(testEnrolment(name))));

  const path = join(data, "outbox.journal");
  const outbox = await openOutbox(path);
  for (let sequence = 1; sequence <= unsent; sequence += 1)
    await outbox.append({ sequence, bytes: new Uint8Array(1) });
  await outbox.close();

  const reader = await stopped(diskOf(chain, kept), null).openLedger!(data);
  return { openLedger: async () => ({ ...reader, unsentReadings: () => countPending(path) }) };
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
      openLedger: async () => ({ close, unsentReadings: async () => 0 }) as LedgerReader,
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

for (const [what, name, unsent, options, isDeleted] of [
  ["a member with unsent readings", "dep1", 2, [], false],
  ["a member whose owner accepts the loss", "dep1", 2, ["--accept-loss"], true],
  ["a member that was stopped before a block", "dep1", 1, [], true],
  ["a home whose removal is in a block", "dep4", 2, [], true],
  ["a former member", "dep5", 2, [], true],
] as const)
  test(`${isDeleted ? "resets" : "refuses to reset"} ${what}`, () =>
    withTemporaryDirectory(async (data) => {
      const gateway = await writeStoppedGateway(data, name, unsent);
      const run = await edso(["reset", "--data", data, "--yes", ...options], gateway);
      assert.equal([run.exit, existsSync(join(data, "outbox.journal"))], isDeleted ? [0, false] : [65, true]);
      if (!isDeleted) assert.match(run.error, /2 of its readings.*code: RESET_WOULD_LOSE/s);
    }));

for (const [what, begin] of [
  ["that the owner has confirmed in the web UI", requestReset],
  ["that was interrupted", (data: string) => rmdir(join(data, "keys"))],
] as const)
  test(`finishes a reset ${what}, although readings are in no block`, () =>
    withTemporaryDirectory(async (data) => {
      const gateway = await writeStoppedGateway(data, "dep1", 2);
      await begin(data);
      assert.is((await edso(["reset", "--data", data, "--yes"], gateway)).exit, 0);
      assert.equal(await readdir(data), []);
    }));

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
