/** A restored gateway, or a second one with the same keys, never replaces a copy that has something which it lacks. */
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { keepBackupCode } from "../../../agent/app/backup/backupCodeFile.ts";
import { noteCopyContinued } from "../../../agent/config/stored/copyLineageFile.ts";
import { NEXT_CODE } from "../../support/storage/copiedGateway.ts";
import { withCopies } from "../../support/streets/copyingStreet.ts";

const OTHERS = ["dep2", "dep3", "dep4"];
const ARCHIVE = "statements/1-256.1-257.cbor.gz";
const BILL = "accounts/bills/a.json";

/** Returns a card as a restore from the holders' copy leaves it. */
async function restoredFromCopy(street) {
  const card = await street.cloneCard("dep1");
  await noteCopyContinued(card.directory, { order: street.index("dep2").head.order });
  return card;
}

/** Returns a card as a restore from a small backup of this moment leaves it. */
async function restoredFromDownload(street) {
  const card = await street.cloneCard("dep1");
  await rm(join(card.directory, "statements"), { recursive: true, force: true });
  await noteCopyContinued(card.directory, { madeAtMs: street.street.clock.nowMs() });
  return card;
}

async function assertHeld(street, path, content, code?) {
  for (const holder of OTHERS) assert.is((await street.filesAt(holder, code))[path], content, holder);
}

test("a gateway that was restored from the holders' copy continues it", () =>
  withCopies({}, async (street) => {
    await street.on("dep1", await restoredFromCopy(street));
    await street.write("dep1", BILL, "bill");
    await street.pass(2);
    await assertHeld(street, BILL, "bill");
    assert.equal(await street.faults("dep1"), []);
  }));

test("a gateway that was restored from a later small backup takes the archives before it replaces the copy", () =>
  withCopies({}, async (street) => {
    await street.write("dep1", ARCHIVE, "archive");
    await street.pass(1);
    await street.off("dep1");
    await street.write("dep1", "genesis.cbor", "recovered");
    await street.on("dep1", await restoredFromDownload(street));
    await street.pass(2);

    assert.is(await readFile(join(street.card("dep1").directory, ARCHIVE), "utf8"), "archive");
    await assertHeld(street, ARCHIVE, "archive");
    await assertHeld(street, "genesis.cbor", "recovered");
  }));

test("a gateway that was restored from an older backup keeps the newer copy, until its household makes a new code", () =>
  withCopies({}, async (street) => {
    const older = await restoredFromDownload(street);
    await street.write("dep1", BILL, "bill");
    await street.pass(1);
    await street.on("dep1", older);
    await street.pass(2);
    await street.skip(24);
    await assertHeld(street, BILL, "bill");
    assert.equal(await street.faults("dep1"), ["BACKUP_COPY_NEWER warning"]);

    await keepBackupCode(older.directory, NEXT_CODE);
    await street.pass(1);
    await assertHeld(street, BILL, undefined, NEXT_CODE);
    assert.equal(await street.faults("dep1"), []);
  }));

test("two gateways with the same keys that take turns do not replace the changes of the one that came first", () =>
  withCopies({}, async (street) => {
    const old = street.card("dep1");
    const restored = await restoredFromCopy(street);
    await street.on("dep1", restored);
    await street.write("dep1", BILL, "bill of the new card");
    await street.pass(2);

    for (const card of [old, restored, old]) {
      await street.on("dep1", card);
      if (card === old) await street.write("dep1", "accounts/tenants.json", `${street.street.clock.nowMs()}`);
      await street.pass(2);
      await assertHeld(street, BILL, "bill of the new card");
      assert.is(street.api("dep1").own().state, card === old ? "newer" : "held");
    }
  }));

test("an archive that has gone from the card comes back once, unless the ledger ends before it", () =>
  withCopies({}, async (street) => {
    const pruned = "statements/1-1.1-2.cbor.gz";
    const remove = async (path) => {
      await rm(join(street.card("dep1").directory, path));
      await street.pass(1);
    };
    for (const path of [ARCHIVE, pruned]) await street.write("dep1", path, "archive");
    await street.pass(1);
    await remove(ARCHIVE);
    await assertHeld(street, ARCHIVE, undefined);

    await remove(pruned);
    await assertHeld(street, pruned, "archive");
    await remove(pruned);
    await assertHeld(street, pruned, undefined);
  }));

test.run();
