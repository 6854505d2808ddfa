/** The embedded database on a real file system that becomes full. */
import { rm, statfs, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { openPglite } from "../../../agent/region/database/pglite.ts";
import { failsWith } from "../../support/base/failure.ts";
import { leaveOut } from "../../support/runner/leaveOut.ts";
import { mountLack, withSmallDisk } from "../adapters/store/smallDisk.ts";

test("after a checkpoint on a full disk, statements fail at once, and a restart finds every row", async () => {
  const lack = await mountLack();
  if (lack !== null) return leaveOut("the embedded database on a full disk", lack);
  await withSmallDisk(96, async ({ directory }) => {
    const path = join(directory, "database");
    const filler = join(directory, "filler");
    const database = await openPglite(path);
    await database.query("create table kept as select 7 as number");
    const { bavail, bsize } = await statfs(directory);
    await writeFile(filler, Buffer.alloc(bavail * bsize));
    await database.query("checkpoint").catch(() => {});
    await failsWith(() => database.query("select 1"), "REGION_DATABASE_DOWN");
    await database.close().catch(() => {});
    await rm(filler);
    const reopened = await openPglite(path);
    assert.equal(await reopened.query("select number from kept").finally(() => reopened.close()), [
      { number: 7 },
    ]);
  });
});

test.run();
