import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { StoreError } from "../../../../../agent/adapters/store/storeError.ts";
import { RecoveryHosts } from "../../../../../agent/app/recovery/recoveryHosts.ts";
import { recoveryNotesFile } from "../../../../../agent/config/stored/recoveryNotesFile.ts";
import { hashOf } from "../../../../../agent/core/hash.ts";
import { memberIdOf } from "../../../../../agent/core/membership/address.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { eventLog } from "../../../../support/fakes/eventLog.ts";
import { MemoryStreet, signerOf } from "../../../../support/streets/memoryStreet.ts";

const COORDINATOR = memberIdOf(signerOf("dep1").publicKey);

test("a locked ledger is tried again, and another failure makes the gateway unable instead of ending it", () =>
  withTemporaryDirectory(async (dataDirectory) => {
    const { context, clock } = new MemoryStreet({ gateways: 2 });
    const config = { dataDirectory, genesisFile: join(dataDirectory, "genesis.cbor") } as never;
    const failures = [new StoreError("STORE_LOCKED"), new StoreError("STORE_WRITE")];
    const hosts = new RecoveryHosts(() => Promise.reject(failures.shift()));
    const host = hosts.hostFor(config, { context, clock, onRestart: () => {} });
    const log = eventLog();

    await hosts.renounceIfAsked(config, log);
    host.renounce(COORDINATOR);
    await failsWith(() => hosts.renounceIfAsked(config, log), "STORE_LOCKED");
    assert.ok(host.isAble());

    await hosts.renounceIfAsked(config, log);
    await hosts.renounceIfAsked(config, log);
    assert.equal([host.isAble(), log.events.map(({ event }) => event)], [false, ["recovery.failed"]]);
  }));

test("notes are read back only in their own epoch, and a damaged file confirms nothing", () =>
  withTemporaryDirectory(async (directory) => {
    const [first, second] = [1, 2].map((byte) => hashOf(Uint8Array.of(byte)));
    const none = { request: null, confirmed: null, report: null, recovered: null };
    const report = { coordinator: COORDINATOR, encoded: Uint8Array.of(7) };
    const recovered = { id: second, file: new Uint8Array(4 * 1_048_576), lost: [COORDINATOR] };
    const notes = { request: Uint8Array.of(5), confirmed: second, report, recovered };
    await recoveryNotesFile(directory, first).keep(notes);
    assert.ok(isDeepStrictEqual(recoveryNotesFile(directory, first).notes(), notes));
    assert.equal(recoveryNotesFile(directory, second).notes(), none);

    await writeFile(join(directory, "recovery.cbor"), "damaged");
    assert.equal(recoveryNotesFile(directory, first).notes(), none);
  }));

test.run();
