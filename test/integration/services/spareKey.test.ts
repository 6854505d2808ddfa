/** The spare key replaces a lost admin key in four blocks, whatever happens to the gateway that has the steps. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { replaceAdminKey } from "../../../agent/app/admin/spareKey.ts";
import { nameSpareKey } from "../../../agent/app/admin/succession.ts";
import { toHex } from "../../../agent/core/bytes.ts";
import { decode } from "../../../agent/core/codec.ts";
import { MAX_TRANSACTION_BYTES, signedTransaction } from "../../../agent/core/ledger/state/transaction.ts";
import { memberIdOf } from "../../../agent/core/membership/address.ts";
import { unpack } from "../../../agent/core/membership/enclosure.ts";
import type { ChangeStore } from "../../../agent/ports/changeStore.ts";
import { AdminKeyWatch } from "../../../agent/services/health/adminKeyWatch.ts";
import { LedgerService } from "../../../agent/services/ledger/ledger.ts";
import { accepted } from "../../released/formats/vector.ts";
import { failsWith } from "../../support/base/failure.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { memoryChanges } from "../../support/fakes/memoryChanges.ts";
import { memoryOutbox } from "../../support/fakes/memoryOutbox.ts";
import { memoryStore } from "../../support/fakes/memoryStore.ts";
import { MemoryStreet, signerOf } from "../../support/streets/memoryStreet.ts";

const HOMES = ["dep1", "dep2", "dep3", "dep4"];
const DAY_MS = 86_400_000;
const hexOf = (name: string) => toHex(signerOf(name).publicKey);

/** Starts a street whose spare key is named `words`. */
async function withSpareKey() {
  const stores: Record<string, ChangeStore> = {};
  const moreModules = (name: string) => {
    stores[name] ??= memoryChanges();
    return { changeStore: stores[name] };
  };
  const street = new MemoryStreet({ gateways: 4, rules: 6, moreModules });
  await street.start();
  await street.pass(2, {});

  const agent = (name: string) => street.gateway(name).agent;
  const submit = async (name: string, files: readonly Uint8Array[]) => {
    const read = (file: Uint8Array) =>
      accepted(decode(unpack(file).signed, signedTransaction, MAX_TRANSACTION_BYTES));
    return accepted(await agent(name).changes.submit(files.map((file) => ({ signed: read(file) }))));
  };
  const on = (name: string) => ({
    context: street.context,
    dataDirectory: "",
    agent: {
      charter: () => agent(name).governance.charter(),
      treasurer: async () => ({ treasurer: null }),
      submit: (file) => submit(name, [file]),
      submitChanges: ({ transactions }) =>
        submit(
          name,
          transactions.map((hex) => Uint8Array.from(Buffer.from(hex, "hex"))),
        ),
    },
  });
  await nameSpareKey(on("dep1"), signerOf("grid-admin"), signerOf("words").publicKey);
  await street.pass(2, {});
  return {
    street,
    agent,
    on,
    replace: (name: string, spare: string, admin: string) =>
      replaceAdminKey(on(name), {
        spare: signerOf(spare),
        admin: signerOf(admin),
        nextSpare: signerOf(`words of ${admin}`).publicKey,
      }),
    keys: async (name: string) => (await agent(name).governance.charter()).gridAdmin,
    isTold: async (name: string) =>
      (await agent(name).status()).health.faults.some(({ code }) => code === "ADMIN_KEY_REPLACED"),
  };
}

test("the replacement survives a power cut after each block, voids the used words, and leaves a separate Regulator", async () => {
  const { street, agent, replace, keys, isTold } = await withSpareKey();
  const { regulator } = await agent("dep1").governance.charter();
  assert.is(await isTold("dep2"), false);
  await replace("dep1", "words", "new");
  await failsWith(() => replace("dep1", "words", "second"), "SPARE_KEY_WAITING");

  for (let block = 0; block < 6; block += 1) {
    street.cutPower("dep1");
    await street.restart("dep1");
    await street.pass(1, {});
  }
  assert.equal(await keys("dep2"), { key: hexOf("new"), successor: hexOf("words of new") });
  assert.equal(
    new Set(
      agent("dep1")
        .changes.list()
        .changes.map(({ state }) => state),
    ),
    new Set(["applied"]),
  );
  assert.equal((await agent("dep1").governance.charter()).regulator, regulator);
  for (const name of HOMES) assert.is(await isTold(name), true, name);
  await failsWith(() => replace("dep1", "words", "second"), "SPARE_KEY_OTHER");
});

for (const blocks of [0, 1, 2, 3])
  test(`the GridAdmin holds a key that can go on if the gateway is destroyed after ${blocks} blocks`, async () => {
    const { street, on, replace, keys } = await withSpareKey();
    await replace("dep1", "words", "new");
    await street.pass(blocks, {});
    street.cutPower("dep1");
    await street.pass(4, {});

    const admin = (await keys("dep2")).key === hexOf("new") ? "new" : "second";
    if (admin === "new") await nameSpareKey(on("dep2"), signerOf("new"), signerOf("words of new").publicKey);
    else await replace("dep2", "words", "second");
    await street.pass(6, {});
    assert.equal(await keys("dep3"), { key: hexOf(admin), successor: hexOf(`words of ${admin}`) });
  });

test("a gateway that starts within a week of the takeover gives the notice, and a later one does not", async () => {
  const { street, replace } = await withSpareKey();
  const noticesAtStart = async () => {
    street.cutPower("dep2");
    const { storeDisk, outboxDisk } = street.gateway("dep2");
    const disks = { store: memoryStore(storeDisk), outbox: memoryOutbox(outboxDisk) };
    const modules = { ...disks, context: street.context, logger: eventLog() };
    const ledger = new LedgerService({ ...modules, self: memberIdOf(signerOf("dep2").publicKey) });
    await ledger.start();

    // With intervals of a day, a week has seven blocks.
    const inDays = {
      state: ledger.state,
      next: { genesis: { intervalMs: DAY_MS } },
      onHeight: () => () => {},
    };
    const watch = new AdminKeyWatch({ ...modules, ledger: inDays });
    watch.start();
    await street.restart("dep2");
    await street.pass(1, {});
    return watch.faults().length;
  };
  await replace("dep1", "words", "new");
  await street.pass(8, {});
  assert.is(await noticesAtStart(), 1);
  await street.pass(4, {});
  assert.is(await noticesAtStart(), 0);
});

test.run();
